/**
 * Encodes JSON as the value of a URL fragment: the format version, the compressed JSON in base64url, and a checksum of four
 * characters. The checksum is alphanumeric because link detectors drop a trailing `-` or `_`.
 */
import {
  type Bytes,
  base64Decode,
  createHash,
  fail,
  hashDigest,
  hashText,
  ok,
  type Result,
  toBase64Url,
  utf8Decode,
  utf8Encode,
} from '../base/index.ts';
import { compress, decompress } from './compression/arithmeticCoder.ts';
import type { CompressionModel } from './compression/model.ts';
import type { RunReadError } from './model/errors.ts';

/** A kind of link. */
export interface LinkFormat {
  readonly latestVersion: number;
  readonly maxCharacters: number;
  /** Decompressed size; decoding stops there. */
  readonly maxJsonBytes: number;
  /** Returns a fresh copy of the primed model. */
  readonly model: () => CompressionModel;
}

export type TooLong = Extract<RunReadError, { code: 'long' }>;

export function encodeLink(json: string, version: number, format: LinkFormat): Result<string, TooLong> {
  const text = utf8Encode(json);
  if (text.length > format.maxJsonBytes)
    return fail({ code: 'long', unit: 'bytes', count: text.length, most: format.maxJsonBytes });
  const payload = `${version}${toBase64Url(compress(text, format.model()))}`;
  const linkText = payload + checksum(payload);
  const count = linkText.length;
  const most = format.maxCharacters;
  return count > most ? fail({ code: 'long', unit: 'characters', count, most }) : ok(linkText);
}

/** Ignores white space and trailing punctuation. @returns the JSON */
export function decodeLink(text: string, format: LinkFormat): Result<string, RunReadError> {
  const { latestVersion, maxJsonBytes } = format;
  const count = text.length;
  const most = format.maxCharacters;
  if (count > most) return fail({ code: 'long', unit: 'characters', count, most });
  const linkText = text.replace(/\s/g, '').replace(/[^\w]+$/, '');
  const version = Number(/^[1-9]/.exec(linkText)?.[0] ?? 0);
  if (version > latestVersion) return fail({ code: 'newer', version, known: latestVersion });
  const payload = linkText.slice(0, -CHECKSUM_LENGTH);
  const compressed =
    payload === '' || checksum(payload) !== linkText.slice(-CHECKSUM_LENGTH) ? undefined : fromBase64Url(payload.slice(1));
  if (version === 0 || compressed === undefined) return fail({ code: 'damaged' });
  const decompressed = decompress(compressed, format.model(), maxJsonBytes);
  if (decompressed === undefined) return fail({ code: 'long', unit: 'bytes', count: maxJsonBytes + 1, most: maxJsonBytes });
  return ok(utf8Decode(decompressed));
}

const CHECKSUM_LENGTH = 4;
const ALPHABET = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';

function checksum(payload: string): string {
  const hash = createHash();
  hashText(hash, payload);
  let rest = Number.parseInt(hashDigest(hash).slice(0, 12), 16);
  let encoded = '';
  for (let i = 0; i < CHECKSUM_LENGTH; i++) {
    encoded += ALPHABET.charAt(rest % ALPHABET.length);
    rest = Math.floor(rest / ALPHABET.length);
  }
  return encoded;
}

function fromBase64Url(encoded: string): Bytes | undefined {
  return base64Decode(encoded.replaceAll('-', '+').replaceAll('_', '/'));
}
