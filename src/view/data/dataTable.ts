/** Builds the table of data, which has a row for each of the keys that matter most and a column for each member. */

import { keyBytes } from '../../base/index.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { stopLabelOf } from '../frame/stopLabel.ts';
import { hasBusyClients } from '../frame/workload.ts';
import { groupMembers, isPartlySplit } from '../selectors/logGrid.ts';
import {
  type AppliedStore,
  type AppliedValue,
  appliedValue,
  isOutdated,
  isWorkloadKey,
  keyCount,
  keysThatMayDiffer,
  newestStore,
  storeOf,
  valueIn,
} from './appliedStore.ts';
import { givenKeys, latestOwnKeys } from './givenKeys.ts';

export interface DataColumn {
  /** Ordinal. */
  readonly member: number;
  readonly name: string;
  readonly state: 'running' | 'down' | 'wiped' | 'notStarted';
  /** Why it is down, unless it has crashed. */
  readonly stopLabel?: string | undefined;
  /** The label of its side of a partition; '' = none. */
  readonly group: string;
  /** A partition separates it from the previous column. */
  readonly isWalled: boolean;
}

export interface DataCell extends AppliedValue {
  /** Another member has applied a later write of the key. */
  readonly isOld: boolean;
}

export interface DataRow {
  readonly key: string;
  readonly isInQuestion: boolean;
  /** One for each column; undefined for a member that is not running. */
  readonly cells: readonly (DataCell | undefined)[];
}

export interface DataTable {
  /** In the order of the log's rows. */
  readonly columns: readonly DataColumn[];
  /** In byte order. */
  readonly rows: readonly DataRow[];
  /** The number of keys that have no row. */
  readonly otherKeys: number;
  /** How many of those differ. Undefined if fewer than two members run, or if the number changes too fast to be read. */
  readonly differingOtherKeys: number | undefined;
  /** Messages still pass one way across a wall. */
  readonly isPartlySplit: boolean;
}

/**
 * The rows go to the key in question, then to the keys that differ, and then to those that were written last. A key of the given
 * logs counts only while it is in question.
 */
export function dataTable(frame: Frame, maxRows: number, keyInQuestion: string | undefined): DataTable {
  const groups = groupMembers(frame);
  const members = groups.flatMap((group) => group.members);
  const running = members.filter(({ health }) => health === 'up');
  const newest = newestStore(frame);
  const given = new Set([...givenKeys(frame)].filter((key) => key !== keyInQuestion));
  const differing = differingKeys(frame, running).filter((key) => !given.has(key));
  const exists = (key: string) => valueIn(newest, key).value !== undefined;

  const asked = keyInQuestion !== undefined && hasRow(frame, keyInQuestion, differing) ? [keyInQuestion] : [];
  const wanted = new Set([...asked, ...differing.filter((key) => !isWorkloadKey(key)), ...latestOwnKeys(frame, maxRows)]);
  const keys = [...wanted].slice(0, maxRows).sort(compareBytes);

  const otherDiffering = differing.filter((key) => !keys.includes(key));
  const ownKeyCount = keyCount(newest) - given.size;
  const otherKeys = ownKeyCount - keys.filter(exists).length + otherDiffering.filter((key) => !exists(key)).length;
  const isComparable = running.length > 1 && (!hasBusyClients(frame) || frame.oldData.length > 0);
  return {
    columns: groups.flatMap((group, at) =>
      group.members.map((member, place) => columnOf(member, group.label, at > 0 && place === 0)),
    ),
    rows: keys.map((key) => ({
      key,
      isInQuestion: key === keyInQuestion,
      cells: members.map((member) => (member.health === 'up' ? cellOf(frame, member, key) : undefined)),
    })),
    otherKeys,
    differingOtherKeys: isComparable ? otherDiffering.length : undefined,
    isPartlySplit: isPartlySplit(frame),
  };
}

/** A key in question has a row from the moment that its put is sent, and keeps it after a delete. A misspelt get adds none. */
function hasRow(frame: Frame, key: string, differing: readonly string[]): boolean {
  const { value, index } = valueIn(newestStore(frame), key);
  const isBeingPut = frame.calls.some((call) => call.kind === 'put' && call.key === key && call.state === 'open');
  return value !== undefined || index > 0 || isBeingPut || differing.includes(key);
}

/** The keys in which a running member differs from the newest store, from the one that was changed last. */
function differingKeys(frame: Frame, running: readonly MemberFrame[]): readonly string[] {
  const newest = newestStore(frame);
  const changedAt = new Map<string, number>();
  for (const store of distinctStores(running.map((member) => storeOf(frame, member)))) {
    for (const key of keysThatMayDiffer(store, newest)) {
      if (changedAt.has(key)) continue;
      const own = valueIn(store, key);
      const latest = valueIn(newest, key);
      // Values are truncated, so equal texts may stand for different values.
      const differs = own.value !== latest.value || (own.value !== undefined && own.index !== latest.index);
      if (differs) changedAt.set(key, Math.max(own.index, latest.index));
    }
  }
  return [...changedAt].sort(([, a], [, b]) => b - a).map(([key]) => key);
}

function distinctStores(stores: readonly AppliedStore[]): readonly AppliedStore[] {
  const isSame = (a: AppliedStore, b: AppliedStore) => a.changes === b.changes && a.appliedIndex === b.appliedIndex;
  return stores.filter((store, at) => stores.findIndex((other) => isSame(store, other)) === at);
}

function columnOf(member: MemberFrame, group: string, isWalled: boolean): DataColumn {
  return {
    member: member.ordinal,
    name: member.name,
    state: stateOf(member),
    stopLabel: stopLabelOf(member)?.type,
    group,
    isWalled,
  };
}

function stateOf({ health, isWiped, hasStarted }: MemberFrame): DataColumn['state'] {
  if (health === 'up') return 'running';
  if (!hasStarted) return 'notStarted';
  return isWiped ? 'wiped' : 'down';
}

function cellOf(frame: Frame, member: MemberFrame, key: string): DataCell {
  return { ...appliedValue(frame, member, key), isOld: isOutdated(frame, member, key) };
}

function compareBytes(a: string, b: string): number {
  return keyBytes(a) < keyBytes(b) ? -1 : 1;
}
