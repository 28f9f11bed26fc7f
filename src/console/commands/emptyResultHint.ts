/** Builds the hint that explains why `get` printed nothing. */
import { type Bytes, utf8Decode } from '../../base/index.ts';
import type { RangeRequest, RangeResponse } from '../../engine/server/api/index.ts';
import type { Hint, RequestedRange } from '../program/hints.ts';

/** The revision of a store that has never been written to. */
const FIRST_REVISION = 1;

/** @param args the positional arguments of `get` */
export function hintForEmptyResult(
  request: RangeRequest,
  { count, header }: RangeResponse,
  args: readonly Bytes[],
  isPrefix: boolean,
  isFromKey: boolean,
): Hint {
  const { revision, serializable } = request;
  const range = requestedRange(args.map(utf8Decode), isPrefix, isFromKey);
  const isNew = revision === 0 && header.revision <= FIRST_REVISION;
  if (range.is === 'key' && revision === 0 && !serializable && !isNew && count === 0) return { code: 'noSuchKey', key: range.key };
  return {
    code: 'nothingFound',
    range: isNew ? { is: 'all' } : range,
    revision,
    isFiltered: count > 0,
    isOwnStore: serializable,
  };
}

function requestedRange([key = '', end]: readonly string[], isPrefix: boolean, isFromKey: boolean): RequestedRange {
  if (key === '' && (isPrefix || isFromKey)) return { is: 'all' };
  if (isPrefix) return { is: 'prefix', prefix: key };
  if (isFromKey || end === '\0') return { is: 'from', key };
  if (end === undefined || end === '') return { is: 'key', key };
  return { is: key < end ? 'range' : 'backwards', key, end };
}
