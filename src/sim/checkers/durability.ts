/** Checks that synced entries survive a restart, that commits rest on a majority of disks, and that acknowledged writes stay. */
import { chunkAt } from '../../base/index.ts';
import { callRef } from '../causality/eventRef.ts';
import type { ClientNotification, EntryRecord } from '../kernel/index.ts';
import type { Row } from '../run/trace.ts';
import {
  type ClusterModel,
  factAt,
  isSameEntry,
  type LogSlot,
  type MemberModel,
  RETAINED_ENTRIES,
  summaryOf,
  type VoterSets,
} from './clusterModel.ts';
import { reportContradiction } from './contradictions.ts';
import type { AcknowledgedWrite, EntrySummary, FactOrigin } from './facts.ts';
import { addExcused, count } from './findings.ts';
import { excuseOfCopy, excuseOfEntry } from './wipes.ts';

/** The log read back at boot must have every entry that was durable. */
export function compareRestored(model: ClusterModel, { log }: MemberModel, booting: NonNullable<MemberModel['booting']>): void {
  const { row, expected, syncRow } = booting;
  if (expected.end > 1) count(model.findings.checks.durability, row.time);
  for (let index = Math.max(expected.start, log.start); index < expected.end; index++) {
    const slot = chunkAt(expected, index);
    if (slot === undefined || isSameEntry(slot, chunkAt(log, index))) continue;
    const facts = () =>
      [factAt(syncRow, { type: 'synced', index: syncRow.index }), factAt(row, { type: 'restartedWithout', index })] as const;
    reportContradiction(model, { rule: 'durability', row, term: slot.term, index, facts });
    return;
  }
}

/** An entry that a leader commits must be on the disks of a majority, in both halves of a joint configuration. */
export function requireQuorum(model: ClusterModel, leader: MemberModel, index: number, slot: LogSlot, row: Row): void {
  count(model.findings.checks.durability, row.time);
  let holderMask = 0;
  for (const { ordinal, durable, log } of model.members)
    if (durable >= index && (index < log.start || isSameEntry(slot, chunkAt(log, index)))) holderMask |= 1 << (ordinal - 1);
  const hasQuorum = (mask: number) =>
    withoutMajority(leader.config, mask) === undefined ||
    (leader.configAt === row.time && withoutMajority(leader.configBefore, mask) === undefined);
  const setWithoutMajority = withoutMajority(leader.config, holderMask);
  if (setWithoutMajority === undefined || hasQuorum(holderMask)) return;
  const excuses = model.members.map((member, i) => ((holderMask >> i) & 1 ? undefined : excuseOfCopy(model, member, index, slot)));
  const counted = excuses.reduce((mask, excuse, i) => (excuse === undefined ? mask : mask | (1 << i)), holderMask);
  const excuse = hasQuorum(counted) ? excuses.find(Boolean) : undefined;
  const facts = () => {
    const holders = model.members
      .map(({ ordinal }) => ordinal)
      .filter((ordinal) => ((holderMask & setWithoutMajority.mask) >> (ordinal - 1)) & 1);
    return [
      factAt(row, { type: 'copies', index, holders, voters: setWithoutMajority.size }),
      factAt(row, { type: 'committed', entry: summaryOf(index, slot) }),
    ] as const;
  };
  reportContradiction(model, { rule: 'quorumCommit', row, term: slot.term, index, excuse, facts });
}

/** The set of voters of which `holderMask` is no majority, if there is one. */
function withoutMajority(config: VoterSets, holderMask: number): { readonly mask: number; readonly size: number } | undefined {
  const check = (mask: number, unplaced: number) => {
    const size = bitCount(mask) + unplaced;
    return 2 * bitCount(mask & holderMask) > size ? undefined : { mask, size };
  };
  return (
    check(config.voters, config.unplaced) ?? (config.outgoing === 0 ? undefined : check(config.outgoing, config.unplacedOutgoing))
  );
}

function bitCount(mask: number): number {
  let bits = 0;
  for (let rest = mask; rest !== 0; rest &= rest - 1) bits++;
  return bits;
}

/** Notes which call an entry belongs to. A login is an entry of its call too, and is left out with the kind `other`. */
export function recordProposal(model: ClusterModel, record: EntryRecord): void {
  const { call, kind } = record;
  if (call === 0 || kind === 'other') return;
  const early = model.earlyAcknowledgements.get(call);
  if (early === undefined) setBounded(model.proposals, call, [...(model.proposals.get(call) ?? []), record]);
  else {
    model.earlyAcknowledgements.delete(call);
    acknowledge(model, early, record);
  }
}

/** Notes that a call has ended. If it was a successful write, its entry must stay in the log. */
export function recordOutcome(model: ClusterModel, { call, time, client, outcome }: ClientNotification & { type: 'end' }): void {
  const records = model.proposals.get(call);
  model.proposals.delete(call);
  if (outcome.type !== 'ok' || (records === undefined && outcome.response.type !== 'put')) return;
  const origin: FactOrigin = { time, member: 0, client, event: callRef('end', call, time) };
  if (records === undefined) {
    setBounded(model.earlyAcknowledgements, call, origin);
    return;
  }
  // A call that was retried has several entries, and the response is that of a committed one.
  const record =
    records.length === 1
      ? records[0]
      : (records.find((each) => isEntry(model, each, chunkAt(model.committed, each.index)?.slot)) ??
        records.findLast(({ generation = 0 }) => generation !== model.generation));
  if (record !== undefined) acknowledge(model, origin, record);
}

function acknowledge(model: ClusterModel, origin: FactOrigin, record: EntryRecord): void {
  const { call, index, term, kind, key, value, generation = 0 } = record;
  const { time, member, client, event } = origin; // a field after a spread is several times slower
  const write: AcknowledgedWrite = {
    time,
    member,
    client,
    event,
    type: 'acknowledged',
    call,
    entry: { index, term, kind, key, value },
  };
  if (generation !== model.generation) {
    // The cluster that was replaced is still serving writes.
    if (model.origin !== undefined && index >= model.generationStart)
      addExcused(model.findings, 'lostWrite', model.origin, origin.time, [write]);
    return;
  }
  if (index < model.committed.start) return;
  count(model.findings.checks.durability, origin.time);
  const known = chunkAt(model.committed, index);
  if (known === undefined || isEntry(model, write.entry, known.slot)) {
    model.acknowledged.set(index, write);
    return;
  }
  const facts = () => [factAt(known.row, { type: 'committed', entry: summaryOf(index, known.slot) }), write] as const;
  const excuse = excuseOfEntry(model, index, Math.min(term, known.slot.term));
  reportContradiction(model, { rule: 'lostWrite', row: origin, term, index, excuse, facts });
}

/**
 * An entry that a leader commits displaces an acknowledged write at its index. It also displaces those of older terms after it,
 * because terms never decrease along a log.
 */
export function requireWritesKept(model: ClusterModel, leader: MemberModel, index: number, slot: LogSlot, row: Row): void {
  const { acknowledged } = model;
  let lost = acknowledged.get(index);
  if (lost !== undefined && isEntry(model, lost.entry, slot)) lost = undefined;
  if (lost === undefined && chunkAt(leader.log, index - 1)?.term !== slot.term)
    lost = [...acknowledged.values()].find(({ entry }) => entry.index > index && entry.term < slot.term);
  if (lost === undefined) return;
  const write = lost;
  const facts = () => [write, factAt(row, { type: 'committed', entry: summaryOf(index, slot) })] as const;
  const { term, index: lostIndex } = write.entry;
  const excuse = excuseOfEntry(model, lostIndex, Math.min(term, slot.term));
  // An excused loss is counted once.
  if (reportContradiction(model, { rule: 'lostWrite', row, term, index: lostIndex, excuse, facts })) acknowledged.delete(lostIndex);
}

export function forgetOldWrites({ acknowledged, committed }: ClusterModel): void {
  for (const index of acknowledged.keys()) if (index < committed.start) acknowledged.delete(index);
}

/** Index and term identify an entry until some check has failed. Only then is the entry decoded. */
function isEntry(model: ClusterModel, entry: EntrySummary, slot: LogSlot | undefined): boolean {
  if (entry.term !== slot?.term) return false;
  if (!model.hasContradiction || slot.content === undefined) return true;
  const { kind, key, value } = summaryOf(entry.index, slot);
  return kind === entry.kind && key === entry.key && value === entry.value;
}

/** Sets a key, and forgets all others if there are too many: an entry may be appended after its call has ended. */
function setBounded<T>(map: Map<number, T>, key: number, value: T): void {
  if (map.size >= 4 * RETAINED_ENTRIES) map.clear();
  map.set(key, value);
}
