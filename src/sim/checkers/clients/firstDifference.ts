/** Finds the first field in which a response differs from the model's result. */
import type { Bytes } from '../../../base/index.ts';
import type { KeyValue } from '../../../engine/server/index.ts';
import type { ResponseDetail } from './findings.ts';
import type { ModelResponse } from './modelRequests.ts';

export interface Difference {
  readonly expected: ResponseDetail;
  readonly observed: ResponseDetail;
}

type FieldValue = string | number | boolean | undefined;

export function resultDifference(expected: ModelResponse, observed: ModelResponse): Difference | undefined {
  if (expected.type === 'range' && observed.type === 'range') {
    return (
      listDifference(expected.kvs, observed.kvs) ??
      fieldDifference('count', expected.count, observed.count) ??
      fieldDifference('more', expected.more, observed.more)
    );
  }
  if (expected.type === 'put' && observed.type === 'put') return pairDifference(expected.prevKv, observed.prevKv);
  if (expected.type === 'deleteRange' && observed.type === 'deleteRange') {
    return fieldDifference('deleted', expected.deleted, observed.deleted) ?? listDifference(expected.prevKvs, observed.prevKvs);
  }
  if (expected.type !== 'txn' || observed.type !== 'txn') return fieldDifference('response', expected.type, observed.type);
  let difference =
    fieldDifference('succeeded', expected.succeeded, observed.succeeded) ??
    fieldDifference('responses', expected.responses.length, observed.responses.length);
  for (const [i, result] of expected.responses.entries()) difference ??= resultDifference(result, observed.responses[i] ?? result);
  return difference;
}

function listDifference(expected: readonly KeyValue[], observed: readonly KeyValue[]): Difference | undefined {
  for (let i = 0; i < Math.max(expected.length, observed.length); i++) {
    const wanted = expected[i];
    const found = observed[i];
    if (wanted === undefined || found === undefined || wanted.key === found.key) {
      const difference = pairDifference(wanted, found);
      if (difference !== undefined) return difference;
    } else if (!observed.some(({ key }) => key === wanted.key)) return pairDifference(wanted, undefined);
    else if (!expected.some(({ key }) => key === found.key)) return pairDifference(undefined, found);
    else return fieldDifference(`kvs[${i}].key`, wanted.key, found.key);
  }
  return undefined;
}

export function pairDifference(expected: KeyValue | undefined, observed: KeyValue | undefined): Difference | undefined {
  const key = expected?.key ?? observed?.key;
  return (
    fieldDifference('value', expected?.value, observed?.value, key) ??
    fieldDifference('key', expected?.key, observed?.key) ??
    fieldDifference('mod_revision', expected?.modRevision, observed?.modRevision, key) ??
    fieldDifference('create_revision', expected?.createRevision, observed?.createRevision, key) ??
    fieldDifference('version', expected?.version, observed?.version, key) ??
    fieldDifference('lease', expected?.lease, observed?.lease, key)
  );
}

export function fieldDifference(
  field: string,
  expected: FieldValue,
  observed: FieldValue,
  key: Bytes = '',
): Difference | undefined {
  if (expected === observed) return undefined;
  return { expected: { field, key, value: expected?.toString() }, observed: { field, key, value: observed?.toString() } };
}

/** A key's value at this version, as a detail of a fact. */
export function valueDetail({ key, version, value }: KeyValue): ResponseDetail {
  return { field: 'value', key, value: version === 0 ? undefined : value };
}
