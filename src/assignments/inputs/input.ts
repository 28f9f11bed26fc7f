/** The input types of the submission reader, and its limits (docs/assignments.md). */
import { fail, octetsOf, utf8Encode } from '../../base/index.ts';
import type { DocumentError, Received } from '../model.ts';

export type Input = InputFile | InputFolder;

export interface InputFile {
  readonly name: string;
  /** If it is known before reading. */
  readonly size?: number | undefined;
  read(): Promise<Uint8Array>;
}

export interface InputFolder {
  /** Its path, which begins the names of its inputs. */
  readonly name: string;
  list(): Promise<readonly Input[]>;
}

/** A file that was given or is in a folder. */
export const MAX_INPUT_BYTES = 200_000_000;
/** An entry of an archive, unpacked. */
export const MAX_ENTRY_BYTES = 20_000_000;

export const LIMITS = {
  /** Bytes of all archive entries in one file. */
  unpacked: 250_000_000,
  /** Archives and mails inside each other. */
  depth: 5,
  /** Entries, mails, attachments and links in one file. */
  parts: 10_000,
  /** Lines of all mails in one file. The parser's time grows with them. */
  lines: 5_000_000,
  /** Files and folders below one folder. */
  files: 10_000,
} as const;

export function overLimit(limit: keyof typeof LIMITS): DocumentError {
  return { code: 'limit', limit, most: LIMITS[limit] };
}

export function tooLarge(count: number, most: number): DocumentError {
  return { code: 'long', unit: 'bytes', count, most };
}

export function unreadable(error: unknown): DocumentError {
  return { code: 'unreadable', message: error instanceof Error ? error.message : String(error) };
}

export function failedInput(source: string, error: DocumentError, role?: 'extra'): readonly Received[] {
  return [{ source, read: fail(error), role }];
}

/** A link, or text that was pasted. */
export function inputOfText(name: string, text: string): InputFile {
  return { name, read: async () => octetsOf(utf8Encode(text)) };
}
