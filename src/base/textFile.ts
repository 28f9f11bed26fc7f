/** Decodes text files. A byte-order mark selects UTF-8 or UTF-16, and a file without one is UTF-8. No code page is guessed. */
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';
import { type Bytes, octetsOf } from './bytes.ts';

/** Browsers and Node both have it; this layer is compiled without the types of either. */
declare const TextDecoder: new (encoding: string, options?: { fatal: boolean }) => { decode(data: Uint8Array): string };

/** The reason why {@link readText} refuses a file, for the messages that are always in English. */
export const NOT_TEXT = 'it is not valid text: save it as text in UTF-8';

/**
 * Decodes a file, and normalizes its line endings to `\n`.
 *
 * @returns undefined if the file has invalid bytes, or a NUL, which no text has
 */
export function readText(file: Bytes): string | undefined {
  const octets = octetsOf(file);
  const text = decodeStrictly(octets, getBOMEncoding(octets) ?? 'utf-8');
  return text === undefined || text.includes('\0') ? undefined : withLineFeeds(text);
}

/** Decodes a file that is only searched. Links and headers are ASCII, so they are also found among invalid bytes. */
export function decodeForSearch(octets: Uint8Array): string {
  return new TextDecoder(getBOMEncoding(octets) ?? 'utf-8').decode(octets);
}

export function hasByteOrderMark(octets: Uint8Array): boolean {
  return getBOMEncoding(octets) !== null;
}

/** @returns undefined unless the bytes are valid in this encoding */
export function decodeStrictly(octets: Uint8Array, encoding: string): string | undefined {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(octets);
  } catch {
    return undefined;
  }
}

/** A lone CR counts as a line ending only in text that has no LF. */
export function withLineFeeds(text: string): string {
  return text.includes('\n') ? text.replaceAll('\r\n', '\n') : text.replaceAll('\r', '\n');
}
