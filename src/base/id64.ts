/** 64-bit ids of members, clusters, leases and requests, stored as hex strings. */
import { assert } from './assert.ts';
import type { Brand } from './brand.ts';

/** A 64-bit id as 16 lower-case hex digits, zero-padded: the order of the strings is the order of the ids. */
export type Id64 = Brand<string, 'Id64'>;

/** The zero id, which means "none". */
export const ZERO_ID = '0000000000000000' as Id64; // 16 hex digits

/** @param value 0 … 2^64 - 1 */
export function toId64(value: bigint | number): Id64 {
  const big = BigInt(value);
  assert(big >= 0n && big < 1n << 64n, 'a 64-bit id fits into 64 bits', { value: big });
  return intern(big.toString(16).padStart(16, '0')) as Id64; // padded to 16 hex digits
}

/** Hex without padding, as etcd prints ids. */
export function formatHex(id: Id64): string {
  let start = 0;
  while (start < 15 && id.charCodeAt(start) === 48) start++;
  return id.slice(start);
}

/** Unsigned decimal, as in etcdctl's `json` and `fields` output. */
export function formatDecimal(id: Id64): string {
  return BigInt(`0x${id}`).toString();
}

/** Signed decimal, as etcd prints lease ids. */
export function formatSigned(id: Id64): string {
  return BigInt.asIntN(64, BigInt(`0x${id}`)).toString();
}

/**
 * Interns a string by using it as a property name, so that comparing two ids is a pointer comparison. The engine compares ids
 * several times per step, and was about 14% slower without this.
 */
function intern(text: string): string {
  return Object.keys({ [text]: 0 })[0] ?? text;
}

/** Shortens a lease id for a label. Its start identifies the member that granted it, and its end is that member's counter. */
export function shortHex(hex: string): string {
  return hex.length > 7 ? `${hex.slice(0, 3)}…${hex.slice(-3)}` : hex;
}
