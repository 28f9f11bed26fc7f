/** Tells the kind of a file from its name and first bytes. */
import { bytesOfFile } from './snapshotFile.ts';

/** The start of a JSON object in UTF-8 or UTF-16, with or without a BOM. */
const JSON_START = /^(?:\xef\xbb\xbf|\xff\xfe|\xfe\xff)?[\s\0]*\{/;
const DOCUMENT = /"format"\s*:\s*"etcdscope (?:assignment|submission)/;
/** A link, also inside a link scanner's, or the start of a ZIP archive, a mailbox or a mail. */
const MAY_HOLD_DOCUMENTS = /(?:[#*]|23)(?:assignment|submission)[=%-]|^PK|^From |^(?:[\w-]+:.*\r?\n(?:[ \t].*\r?\n)*){2}/;
/** Enough for the headers of a mail. */
const HEAD_SIZE = 32_768;

/** Whether the file's name or first bytes suggest a run. It may still be invalid. */
export async function isRunFile(file: File): Promise<boolean> {
  const head = await headOf(file);
  return (file.name.endsWith('.json') || JSON_START.test(head)) && !isDocument(head);
}

/** Empty if the file cannot be read; its reader then reports the error. */
export function headOf(file: File): Promise<string> {
  return bytesOfFile(file.slice(0, HEAD_SIZE)).catch(() => '');
}

/** Without its NULs, UTF-16 reads as ASCII. */
export function isDocument(head: string): boolean {
  return (JSON_START.test(head) ? DOCUMENT : MAY_HOLD_DOCUMENTS).test(head.replaceAll('\0', ''));
}
