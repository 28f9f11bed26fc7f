/**
 * Synchronous bcrypt password hashing with a caller-supplied salt, compatible with Go's golang.org/x/crypto/bcrypt. The `bcryptjs`
 * package cannot replace it: it takes only text and encodes it as UTF-8, while etcd hashes arbitrary bytes.
 */
import { assert } from './assert.ts';
import { type Bytes, bigEndian32 } from './bytes.ts';

/** Maximum password length in bytes. As in Go's library, longer passwords are rejected. */
export const BCRYPT_MAX_PASSWORD = 72;
export const BCRYPT_MIN_COST = 4;
export const BCRYPT_MAX_COST = 31;

const PREFIX = '$2a$';
const ALPHABET = './ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789';
const SALT_SIZE = 16;
const SALT_CHARS = 22;
/** bcrypt outputs only 23 of the 24 digest bytes. */
const DIGEST_SIZE = 23;
/** "OrpheanBeholderScryDoubt" as six words. */
const TEXT = [0x4f727068, 0x65616e42, 0x65686f6c, 0x64657253, 0x63727944, 0x6f756274];
const SUBKEYS = 18;
const BOX_WORDS = 1024;

/**
 * Hashes a password into the form `$2a$04$` + salt + digest. Provos and Mazières, "A Future-Adaptable Password Scheme", USENIX
 * 1999, section 4. The first call in a process computes the digits of π, which takes about 60 ms.
 *
 * @param cost 4 … 31; cost 4 takes about 1 ms, and each increment doubles the time
 * @param salt 16 bytes
 */
export function bcryptHash(password: Bytes, cost: number, salt: Bytes): Bytes {
  assert(password.length <= BCRYPT_MAX_PASSWORD, 'a password has at most 72 bytes', { length: password.length });
  assert(cost >= BCRYPT_MIN_COST && cost <= BCRYPT_MAX_COST, 'bcrypt has a cost between 4 and 31', { cost });
  assert(salt.length === SALT_SIZE, 'a salt has 16 bytes', { length: salt.length });
  const key = wordsOf(`${password}\0`, SUBKEYS);
  const saltWords = wordsOf(salt, 4);
  const noSalt = [0, 0, 0, 0];
  const cipher = createCipher();
  expandKey(cipher, saltWords, key);
  const saltKey = wordsOf(salt, SUBKEYS);
  let rounds = 1;
  for (let i = 0; i < cost; i++) rounds *= 2;
  for (let round = 0; round < rounds; round++) {
    expandKey(cipher, noSalt, key);
    expandKey(cipher, noSalt, saltKey);
  }
  let digest = '';
  for (let i = 0; i < TEXT.length; i += 2) {
    cipher.block[0] = TEXT[i] ?? 0;
    cipher.block[1] = TEXT[i + 1] ?? 0;
    for (let n = 0; n < 64; n++) encipher(cipher);
    digest += bigEndian32(cipher.block[0] ?? 0) + bigEndian32(cipher.block[1] ?? 0);
  }
  const encoded = encodeBase64(salt) + encodeBase64(digest.slice(0, DIGEST_SIZE));
  return `${PREFIX}${String(cost).padStart(2, '0')}$${encoded}`;
}

/** Verifies a password against a hash. A malformed hash matches nothing. */
export function bcryptMatches(hash: Bytes, password: Bytes): boolean {
  const cost = Number(/^\$2a\$(\d\d)\$[./A-Za-z0-9]{53}$/.exec(hash)?.[1] ?? 0);
  if (cost < BCRYPT_MIN_COST || cost > BCRYPT_MAX_COST || password.length > BCRYPT_MAX_PASSWORD) return false;
  const salt = decodeBase64(hash.slice(7, 7 + SALT_CHARS)).slice(0, SALT_SIZE);
  return bcryptHash(password, cost, salt) === hash;
}

/** Blowfish state: the subkeys, the four S-boxes in one array, and the two halves of the current block. */
interface Cipher {
  readonly subkeys: Int32Array;
  readonly boxes: Int32Array;
  readonly block: Int32Array;
}

let initial: Int32Array | undefined;

/** The S-boxes and subkeys are initialized from the fractional digits of π. */
function createCipher(): Cipher {
  initial ??= fractionOfPi(SUBKEYS + BOX_WORDS);
  return { subkeys: initial.slice(0, SUBKEYS), boxes: initial.slice(SUBKEYS), block: new Int32Array(2) };
}

function expandKey(cipher: Cipher, salt: readonly number[], key: readonly number[]): void {
  const { subkeys, boxes, block } = cipher;
  for (let i = 0; i < SUBKEYS; i++) subkeys[i] = (subkeys[i] ?? 0) ^ (key[i] ?? 0);
  block.fill(0);
  let at = 0;
  const fill = (words: Int32Array) => {
    for (let i = 0; i < words.length; i += 2) {
      block[0] = (block[0] ?? 0) ^ (salt[at] ?? 0);
      block[1] = (block[1] ?? 0) ^ (salt[at + 1] ?? 0);
      at = (at + 2) % 4;
      encipher(cipher);
      words[i] = block[0] ?? 0;
      words[i + 1] = block[1] ?? 0;
    }
  };
  fill(subkeys);
  fill(boxes);
}

function encipher({ subkeys, boxes, block }: Cipher): void {
  // Indices are in range: bytes into boxes of 256 words, and 18 subkeys.
  let left = (block[0] as number) ^ (subkeys[0] as number);
  let right = block[1] as number;
  for (let i = 1; i <= 16; i += 2) {
    right ^= mix(boxes, left) ^ (subkeys[i] as number);
    left ^= mix(boxes, right) ^ (subkeys[i + 1] as number);
  }
  block[0] = right ^ (subkeys[17] as number);
  block[1] = left;
}

function mix(boxes: Int32Array, word: number): number {
  const sum = ((boxes[word >>> 24] as number) + (boxes[256 + ((word >>> 16) & 0xff)] as number)) | 0;
  return ((sum ^ (boxes[512 + ((word >>> 8) & 0xff)] as number)) + (boxes[768 + (word & 0xff)] as number)) | 0;
}

/** Reads `count` big-endian 32-bit words, cycling through the bytes. */
function wordsOf(bytes: Bytes, count: number): number[] {
  const words: number[] = [];
  for (let at = 0; words.length < count;) {
    let word = 0;
    for (let i = 0; i < 4; i++, at++) word = (word << 8) | bytes.charCodeAt(at % bytes.length);
    words.push(word);
  }
  return words;
}

/** Base64 with bcrypt's alphabet and no padding. */
function encodeBase64(bytes: Bytes): string {
  let out = '';
  for (let at = 0; at < bytes.length; at += 3) {
    // NaN is 0 in bitwise operations.
    const a = bytes.charCodeAt(at);
    const b = bytes.charCodeAt(at + 1);
    const c = bytes.charCodeAt(at + 2);
    const four = [a >> 2, ((a & 3) << 4) | (b >> 4), ((b & 15) << 2) | (c >> 6), c & 63];
    const used = Math.min(3, bytes.length - at) + 1;
    for (const digit of four.slice(0, used)) out += ALPHABET.charAt(digit);
  }
  return out;
}

function decodeBase64(encoded: string): Bytes {
  let out = '';
  let bits = 0;
  let count = 0;
  for (const char of encoded) {
    bits = ((bits << 6) | ALPHABET.indexOf(char)) & 0xffff;
    count += 6;
    if (count < 8) continue;
    count -= 8;
    out += String.fromCharCode((bits >> count) & 0xff);
  }
  return out;
}

/** The first 32-bit words of the fractional part of π = 3.243f6a88…, by Machin's formula. */
function fractionOfPi(words: number): Int32Array {
  const guardBits = 64n;
  const bits = BigInt(words * 32);
  const one = 1n << (bits + guardBits);
  const pi = (16n * inverseTangent(one, 5n) - 4n * inverseTangent(one, 239n)) >> guardBits;
  const hex = (pi & ((1n << bits) - 1n)).toString(16).padStart(words * 8, '0');
  return Int32Array.from({ length: words }, (_, i) => Number.parseInt(hex.slice(i * 8, i * 8 + 8), 16) | 0);
}

/** `one` times the arc tangent of 1 / inverse. */
function inverseTangent(one: bigint, inverse: bigint): bigint {
  const square = inverse * inverse;
  let power = one / inverse;
  let sum = power;
  let sign = -1n;
  for (let divisor = 3n; power > 0n; divisor += 2n, sign = -sign) {
    power /= square;
    sum += (sign * power) / divisor;
  }
  return sum;
}
