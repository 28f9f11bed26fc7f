/** Converts etcdctl's `--prefix` and `--from-key` flags to key ranges (etcd-io/etcd:client/v3/op.go, getPrefix). */
import { type Bytes, prefixEnd } from '../../base/index.ts';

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
