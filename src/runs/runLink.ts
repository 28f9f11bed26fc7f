/**
 * Encodes a run as the value of the URL fragment `#run=`: the format version, the compressed JSON in base64url, and a checksum of four
 * characters. The checksum is alphanumeric because link detectors drop a trailing `-` or `_`.
 */
import {
  type Bytes,
  base64Decode,
  base64Encode,
  createHash,
  fail,
  hashDigest,
  hashText,
  ok,
  type Result,
  utf8Decode,
  utf8Encode,
} from '../base/index.ts';
import { compress, decompress } from './compression/arithmeticCoder.ts';
import { primedModel } from './compression/primingText.ts';
import { formatVersionOf, writeRun } from './format/run.ts';
import type { RunReadError } from './model/errors.ts';
import { MAX_LINK_CHARACTERS, MAX_LINK_JSON_BYTES } from './model/limits.ts';
import { LATEST_FORMAT_VERSION, type SavedRun } from './model/savedRun.ts';
import { type ReadRun, readRunText } from './runFile.ts';

/** Fails if the run is too long for a link. */
export function encodeRunLink(run: SavedRun): Result<string, Extract<RunReadError, { code: 'long' }>> {
  const text = utf8Encode(JSON.stringify(writeRun(run)));
  if (text.length > MAX_LINK_JSON_BYTES)
    return fail({ code: 'long', unit: 'bytes', count: text.length, most: MAX_LINK_JSON_BYTES });
  const payload = `${formatVersionOf(run)}${toBase64Url(compress(text, primedModel()))}`;
  const address = payload + checksum(payload);
  const [count, most] = [address.length, MAX_LINK_CHARACTERS];
  return count > most ? fail({ code: 'long', unit: 'characters', count, most }) : ok(address);
}

/** Decodes the value of `#run=`. Ignores white space and trailing punctuation. */
export function decodeRunLink(text: string): Result<ReadRun, RunReadError> {
  const [count, most] = [text.length, MAX_LINK_CHARACTERS];
  if (count > most) return fail({ code: 'long', unit: 'characters', count, most });
  const address = text.replace(/\s/g, '').replace(/[^\w]+$/, '');
  const version = Number(/^[1-9]/.exec(address)?.[0] ?? 0);
  if (version > LATEST_FORMAT_VERSION) return fail({ code: 'newer', version, known: LATEST_FORMAT_VERSION });
  const payload = address.slice(0, -CHECKSUM_LENGTH);
  const compressed =
    payload === '' || checksum(payload) !== address.slice(-CHECKSUM_LENGTH) ? undefined : fromBase64Url(payload.slice(1));
  if (version === 0 || compressed === undefined) return fail({ code: 'damaged' });
  const packed = decompress(compressed, primedModel(), MAX_LINK_JSON_BYTES);
  if (packed === undefined) return fail({ code: 'long', unit: 'bytes', count: MAX_LINK_JSON_BYTES + 1, most: MAX_LINK_JSON_BYTES });
  const read = readRunText(utf8Decode(packed));
  // A link has no line numbers.
  return read.ok || read.error.code !== 'content' ? read : fail({ ...read.error, line: 0 });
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

function toBase64Url(bytes: Bytes): string {
  return base64Encode(bytes).replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '');
}

function fromBase64Url(encoded: string): Bytes | undefined {
  return base64Decode(encoded.replaceAll('-', '+').replaceAll('_', '/'));
}
