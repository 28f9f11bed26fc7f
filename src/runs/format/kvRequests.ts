/** Shapes of KV requests: the fields of etcd's API, with zero values omitted. */
import { ZERO_ID } from '../../base/index.ts';
import type { Compare, RangeRequest, TxnOperation, TxnRequest } from '../../engine/server/index.ts';
import { BYTES, NUMBER } from '../notation/sharedShapes.ts';
import { list, type Named, named, record, required, variants, withDefault } from '../validation/containers.ts';
import { flag, id64, word } from '../validation/scalars.ts';
import type { Shape } from '../validation/shape.ts';

const LIST = { most: 100_000 };
const RESULT = word('equal', 'greater', 'less', 'notEqual');
const condition = { key: required(BYTES), rangeEnd: withDefault(BYTES, ''), result: withDefault(RESULT, 'equal') };

const COMPARE = named('compare', () =>
  variants<'target', Compare>('target', {
    version: record({ ...condition, version: required(NUMBER) }),
    create: record({ ...condition, createRevision: required(NUMBER) }),
    mod: record({ ...condition, modRevision: required(NUMBER) }),
    value: record({ ...condition, value: required(BYTES) }),
    lease: record({ ...condition, lease: required(id64) }),
  }),
);

export const RANGE = record<Omit<RangeRequest, 'type'>>({
  key: required(BYTES),
  rangeEnd: withDefault(BYTES, '', 'Up to this key; left out: the key alone'),
  limit: withDefault(NUMBER, 0),
  revision: withDefault(NUMBER, 0),
  sortOrder: withDefault(word('none', 'ascend', 'descend'), 'none'),
  sortTarget: withDefault(word('key', 'version', 'create', 'mod', 'value'), 'key'),
  serializable: withDefault(flag, false),
  keysOnly: withDefault(flag, false),
  countOnly: withDefault(flag, false),
  minModRevision: withDefault(NUMBER, 0),
  maxModRevision: withDefault(NUMBER, 0),
  minCreateRevision: withDefault(NUMBER, 0),
  maxCreateRevision: withDefault(NUMBER, 0),
});

export const PUT = record({
  key: required(BYTES),
  value: withDefault(BYTES, ''),
  lease: withDefault(id64, ZERO_ID),
  prevKv: withDefault(flag, false),
  ignoreValue: withDefault(flag, false),
  ignoreLease: withDefault(flag, false),
});

export const DELETE_RANGE = record({
  key: required(BYTES),
  rangeEnd: withDefault(BYTES, ''),
  prevKv: withDefault(flag, false),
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
  compare: withDefault(list(COMPARE, LIST), []),
  success: withDefault(list(OPERATION, LIST), []),
  failure: withDefault(list(OPERATION, LIST), []),
});

export const KV_DEFINITIONS = [COMPARE, OPERATION];
