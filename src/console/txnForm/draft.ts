/** The fields of the txn form as text, and their translation to an etcdctl command. */
import { assert, fail, ok, type Result, toId64, utf8Encode } from '../../base/index.ts';
import type { Compare, CompareResult, TxnOperation } from '../../engine/server/api/index.ts';
import { parseGoInt } from '../parse/goText.ts';
import { toAscii } from '../parse/lookalikeCharacters.ts';
import { etcdctlCommand } from '../print/etcdctlCommand.ts';
import { defaultDelete, defaultPut, rangeRequest } from '../program/defaultRequests.ts';
import { keyRange } from '../program/keyRange.ts';

export interface CompareDraft {
  readonly target: Exclude<Compare['target'], 'lease'>;
  readonly key: string;
  readonly result: CompareResult;
  readonly operand: string;
}

export const OPERATION_KINDS = ['put', 'get', 'del', 'put --lease', 'get --prefix', 'get --rev', 'del --prefix'] as const;

/** Fields that the kind does not use keep their text, and are ignored. */
export interface OperationDraft {
  readonly kind: (typeof OPERATION_KINDS)[number];
  readonly key: string;
  readonly value: string;
  readonly lease: string;
  readonly revision: string;
}

export interface TxnDraft {
  readonly compare: readonly CompareDraft[];
  readonly success: readonly OperationDraft[];
  readonly failure: readonly OperationDraft[];
}

/** A field that etcdctl or etcd would reject. */
export interface DraftProblem {
  readonly part: keyof TxnDraft;
  readonly row: number;
  readonly field: 'key' | 'operand' | 'lease' | 'revision';
}

export const BLANK_COMPARE: CompareDraft = { target: 'value', key: '', result: 'equal', operand: '' };
export const BLANK_OPERATION: OperationDraft = { kind: 'put', key: '', value: '', lease: '', revision: '' };

/** Undefined: the row is blank. */
type RowResult<T> = Result<T, DraftProblem['field']> | undefined;

/** Skips blank rows. If all are blank, the first key is reported as missing. */
export function commandOfDraft(draft: TxnDraft): Result<string, DraftProblem> {
  const compare = collect('compare', draft.compare.map(compareOf));
  if (!compare.ok) return compare;
  const success = collect('success', draft.success.map(operationOf));
  if (!success.ok) return success;
  const failure = collect('failure', draft.failure.map(operationOf));
  if (!failure.ok) return failure;
  if ([compare, success, failure].every(({ value }) => value.length === 0)) return fail({ part: 'compare', row: 0, field: 'key' });
  const command = etcdctlCommand({ type: 'txn', compare: compare.value, success: success.value, failure: failure.value }, []);
  assert(command !== undefined, 'the form has only fields that etcdctl can send');
  return ok(command);
}

function collect<T>(part: keyof TxnDraft, rows: readonly RowResult<T>[]): Result<T[], DraftProblem> {
  const items: T[] = [];
  for (const [row, result] of rows.entries()) {
    if (result?.ok === false) return fail({ part, row, field: result.error });
    if (result !== undefined) items.push(result.value);
  }
  return ok(items);
}

function compareOf({ target, key, result, operand }: CompareDraft): RowResult<Compare> {
  if (key === '') return operand === '' ? undefined : fail('key');
  const common = { key: utf8Encode(key), rangeEnd: '', result };
  if (target === 'value') return ok({ ...common, target, value: utf8Encode(operand) });
  const number = integerOf(operand);
  if (number === undefined) return fail('operand');
  if (target === 'version') return ok({ ...common, target, version: number });
  return ok(target === 'create' ? { ...common, target, createRevision: number } : { ...common, target, modRevision: number });
}

function operationOf(row: OperationDraft): RowResult<TxnOperation> {
  const { kind, value } = row;
  const { key, rangeEnd } = keyRange(utf8Encode(row.key), kind.endsWith('--prefix'), false, '');
  if (key === '') return kind === 'get' || kind === 'del' || (kind === 'put' && value === '') ? undefined : fail('key');
  if (kind.startsWith('del')) return ok({ ...defaultDelete(key), rangeEnd });
  if (kind.startsWith('get')) {
    const revision = kind === 'get --rev' ? integerOf(row.revision) : 0;
    return revision === undefined ? fail('revision') : ok({ ...rangeRequest(key, rangeEnd), revision });
  }
  const lease = parseGoInt(kind === 'put' ? '0' : toAscii(row.lease).trim(), 16);
  return lease.ok ? ok(defaultPut(key, utf8Encode(value), toId64(BigInt.asUintN(64, lease.value)))) : fail('lease');
}

/** Up to 15 digits are exact in a number. No version or revision is negative. */
function integerOf(text: string): number | undefined {
  const digits = toAscii(text).trim();
  return /^\d{1,15}$/.test(digits) ? Number(digits) : undefined;
}
