/** Converts etcdctl's `--prefix` and `--from-key` flags to key ranges (etcd-io/etcd:client/v3/op.go, getPrefix). */
import type { Bytes } from '../../base/index.ts';

/** Returns the first key after all keys that begin with `prefix`, or a zero byte if there is none. */
export function prefixEnd(prefix: Bytes): Bytes {
  for (let i = prefix.length - 1; i >= 0; i--) {
    const byte = prefix.charCodeAt(i);
    if (byte < 0xff) return prefix.slice(0, i) + String.fromCharCode(byte + 1);
  }
  return '\0';
}

/** Returns the range for `--prefix`, `--from-key` or neither. With either flag, an empty key means all keys. */
export function keyRange(
  key: Bytes,
  prefix: boolean,
  fromKey: boolean,
  end: Bytes,
): { readonly key: Bytes; readonly rangeEnd: Bytes } {
  if (fromKey || (prefix && key === '')) return { key: key === '' ? '\0' : key, rangeEnd: '\0' };
  return { key, rangeEnd: prefix ? prefixEnd(key) : end };
}
