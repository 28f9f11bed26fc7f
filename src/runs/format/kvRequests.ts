/** Shapes of KV requests: the fields of etcd's API, with zero values omitted. */
import { ZERO_ID } from '../../base/index.ts';
import type { Compare, RangeRequest, TxnOperation, TxnRequest } from '../../engine/server/index.ts';
import { list, type Named, named, needed, record, usually, variants } from '../shape/containers.ts';
import type { Shape } from '../shape/shape.ts';
import { flag, id64, word } from '../shape/values.ts';
import { BYTES, NUMBER } from './units.ts';

const LIST = { most: 100_000 };
const RESULT = word('equal', 'greater', 'less', 'notEqual');
const condition = { key: needed(BYTES), rangeEnd: usually(BYTES, ''), result: usually(RESULT, 'equal') };

const COMPARE = named('compare', () =>
  variants<'target', Compare>('target', {
    version: record({ ...condition, version: needed(NUMBER) }),
    create: record({ ...condition, createRevision: needed(NUMBER) }),
    mod: record({ ...condition, modRevision: needed(NUMBER) }),
    value: record({ ...condition, value: needed(BYTES) }),
    lease: record({ ...condition, lease: needed(id64) }),
  }),
);

export const RANGE = record<Omit<RangeRequest, 'type'>>({
  key: needed(BYTES),
  rangeEnd: usually(BYTES, '', 'Up to this key; left out: the key alone'),
  limit: usually(NUMBER, 0),
  revision: usually(NUMBER, 0),
  sortOrder: usually(word('none', 'ascend', 'descend'), 'none'),
  sortTarget: usually(word('key', 'version', 'create', 'mod', 'value'), 'key'),
  serializable: usually(flag, false),
  keysOnly: usually(flag, false),
  countOnly: usually(flag, false),
  minModRevision: usually(NUMBER, 0),
  maxModRevision: usually(NUMBER, 0),
  minCreateRevision: usually(NUMBER, 0),
  maxCreateRevision: usually(NUMBER, 0),
});

export const PUT = record({
  key: needed(BYTES),
  value: usually(BYTES, ''),
  lease: usually(id64, ZERO_ID),
  prevKv: usually(flag, false),
  ignoreValue: usually(flag, false),
  ignoreLease: usually(flag, false),
});

export const DELETE_RANGE = record({
  key: needed(BYTES),
  rangeEnd: usually(BYTES, ''),
  prevKv: usually(flag, false),
});

const OPERATION: Named<TxnOperation> = named('operation', () =>
  variants<'type', TxnOperation>('type', {
    range: RANGE,
    put: PUT,
    deleteRange: DELETE_RANGE,
    txn: TXN,
    empty: record({}),
  }),
);

export const TXN: Shape<Omit<TxnRequest, 'type'>> = record<Omit<TxnRequest, 'type'>>({
  compare: usually(list(COMPARE, LIST), []),
  success: usually(list(OPERATION, LIST), []),
  failure: usually(list(OPERATION, LIST), []),
});

export const KV_DEFINITIONS = [COMPARE, OPERATION];
