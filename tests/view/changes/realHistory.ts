/** Remembers what has happened in a run so far, from the simulation's output and its members. */
import { ZERO_ID } from '../../../src/base/index.ts';
import {
  type CallAction,
  type ClientNotification,
  type EntryRecord,
  type InlineRun,
  isWorkloadCall,
  type ReleasedOutput,
  ROW_KIND,
  type Row,
} from '../../../src/sim/index.ts';
import type { Change, Frame } from '../../../src/view/index.ts';
import { memberIn, type RealMember, type State, termAt } from './realCluster.ts';

export interface Instant {
  readonly time: number;
  readonly run: InlineRun;
  readonly before: State;
  readonly after: State;
  readonly released: ReleasedOutput;
  readonly past: ReturnType<typeof createPast>;
  readonly frame: Frame;
  /** The changes of this instant, and the earlier ones that they have replaced. */
  readonly added: readonly Change[];
  readonly replaced: readonly Change[];
}

export function createPast() {
  return {
    calls: new Map<number, CallAction>(),
    outcomes: new Map<number, Extract<ClientNotification, { type: 'end' }>['outcome']>(),
    /** A call was last sent to this member. */
    endpoints: new Map<number, number>(),
    /** These clients have typed a command. */
    actors: new Set<number>(),
    refusals: [] as Row[],
    /** Entries have changed these keys, in this order. */
    changedKeys: [] as string[],
    /** A watch has received this many events. */
    eventCounts: new Map<number, number>(),
    /** These leases were revoked by an entry that no client asked for. */
    expiries: [] as { readonly lease: string; readonly index: number; readonly at: number; readonly keys: readonly string[] }[],
    /** By ordinal: how far the cluster has come since the member was last level with it, as of its latest lag. */
    latestLag: [] as number[],
    levelAt: [] as number[],
    /** This client has asked to create the key of a lock or election. */
    lockOwners: new Map<string, number>(),
    /** These clients have been paused, or their watch was listed as behind. */
    delayedClients: new Set<number>(),
    firstWaits: [] as Extract<Change, { type: 'waits' }>[],
    /** These members have won an election, in this order. */
    winners: [] as RealMember[],
    /** A leader has last tried to hand over to the member with this id. */
    transferees: new Map<string, RealMember['transferee']>(),
    /** No client asked for these entries. They are keyed by `term/index`. */
    internalEntries: new Map<string, EntryRecord>(),
    /** A lease has these keys in the newest store. */
    leasedKeys: new Map<string, readonly string[]>(),
    /** This is the configuration before the present instant, or before the joint consensus that is in progress. */
    config: undefined as Pick<State, 'voters' | 'learners'> | undefined,
    /** A watch has received the event of this key and value last. */
    lastEvents: new Map<number, { readonly key: string; readonly value: string }>(),
    /** By call: the entries that leaders have appended for it. */
    entries: new Map<number, EntryRecord[]>(),
    /** By index: the term of the entry that was applied. */
    applied: [] as (number | undefined)[],
    /** By ordinal: the highest index that the member has applied. */
    appliedBy: [] as number[],
    /** By the call of a watch: its member's and the cluster's revision at its creation, and the revision of its latest event. */
    createdAt: new Map<number, { readonly own: number; readonly highest: number; readonly changes: number }>(),
    watchedUpTo: new Map<number, number>(),
    /** By client: the events that it has received, and that the list has counted. */
    received: new Map<number, number>(),
    counted: new Map<number, number>(),
    pausedClients: new Set<number>(),
    /** Neither a switch nor lost data has broken Raft's guarantees. */
    isSafe: true,
  };
}

export const highestApplied = ({ past }: Instant) => past.applied.length - 1;
export const tookEffect = ({ past }: Pick<Instant, 'past'>, call: number) =>
  (past.entries.get(call) ?? []).some(({ term, index }) => past.applied[index] === term);
export const watchesOf = ({ past }: Instant, client: number) =>
  [...past.calls.values()].filter(
    (each) => each.client === client && each.request.type === 'watch' && !past.outcomes.has(each.call),
  );

export function remember({ past, released, before, after, run, added, replaced, time }: Instant): void {
  past.isSafe &&= !run.kernel.hasLostData && after.generation === 0 && !run.kernel.scenario.unsafe?.length;
  for (const { action } of released.actions) {
    if (action.type === 'call') past.calls.set(action.call, action);
    if (action.type === 'call' && /^(?:put|del|get|watch) k/.test(action.text)) past.actors.add(action.client);
    if (action.type === 'pauseClient') past.pausedClients.add(action.client);
    if (action.type === 'pauseClient') past.delayedClients.add(action.client);
    if (action.type === 'call' && action.request.type === 'txn')
      for (const { key } of action.request.compare) past.lockOwners.set(key, action.client);
    if (action.type === 'resumeClient') past.pausedClients.delete(action.client);
  }
  for (const entry of released.entries)
    if (entry.call > 0 && !isWorkloadCall(entry.call))
      past.entries.set(entry.call, [...(past.entries.get(entry.call) ?? []), entry]);
  for (const entry of released.entries) if (entry.call === 0) past.internalEntries.set(`${entry.term}/${entry.index}`, entry);
  for (const { key, isRepeated } of released.changes) if (!isRepeated) past.changedKeys.push(key);
  for (const row of released.rows) {
    if (row.kind === ROW_KIND.refusal) past.refusals.push(row);
    if (row.kind === ROW_KIND.call) past.endpoints.set(row.ref, row.b);
  }
  if (before.members.some(({ isJoint, applied }) => !isJoint && applied >= past.applied.length - 1)) past.config = before;
  for (const member of after.members) {
    if (member.leads && !memberIn(before, member.name)?.leads) past.winners.push(member);
    if (member.isUp && member.transferee !== ZERO_ID) past.transferees.set(member.name, member.transferee);
    const isNewest = member.applied >= past.applied.length;
    past.appliedBy[member.ordinal] = Math.max(past.appliedBy[member.ordinal] ?? 0, member.applied);
    for (let index = past.applied.length; index <= member.applied; index++) {
      past.applied[index] = termAt(member, index) ?? compactedTerm(before, member, index);
      const entry = past.internalEntries.get(`${past.applied[index]}/${index}`);
      const keys = entry?.kind === 'lease' && !member.leases.includes(entry.key) && past.leasedKeys.get(entry.key);
      if (keys && past.leasedKeys.delete(entry.key)) past.expiries.push({ lease: entry.key, index, at: time, keys });
    }
    if (isNewest) past.leasedKeys = new Map(member.leasedKeys);
  }
  for (const { ordinal, applied } of after.members) {
    const highest = past.applied.length - 1;
    if (applied >= highest) past.levelAt[ordinal] = applied;
    else past.latestLag[ordinal] = highest - (past.levelAt[ordinal] ?? 0);
  }
  const add = (counts: Map<number, number>, client: number, count: number) => counts.set(client, (counts.get(client) ?? 0) + count);
  for (const each of released.notifications) {
    if (each.type === 'end') past.outcomes.set(each.call, each.outcome);
    if (each.type !== 'message' || each.response.type !== 'watch') continue;
    const { events } = each.response;
    const highest = Math.max(...after.members.map(({ revision }) => revision));
    if (!past.createdAt.has(each.call))
      past.createdAt.set(each.call, { own: each.response.header.revision, highest, changes: past.changedKeys.length });
    for (const { kv } of events) past.lastEvents.set(each.call, kv);
    // A watch that resumes before its first event repeats the revision at which it was created.
    const createdAt = past.createdAt.get(each.call)?.own ?? 0;
    add(past.eventCounts, each.call, events.filter(({ kv }) => kv.modRevision > createdAt).length);
    add(past.received, each.client, events.length);
    if (events.length > 0) past.watchedUpTo.set(each.call, events.at(-1)?.kv.modRevision ?? 0);
  }
  for (const change of added) {
    if (change.type === 'waits') past.firstWaits.push(change);
    if (change.type === 'watchMissed') past.delayedClients.add(change.client);
  }
  for (const change of [...added, ...replaced])
    if (change.type === 'watchEvents')
      for (const client of change.clients) add(past.counted, client, added.includes(change) ? change.count : -change.count);
}

/** A member can apply an entry and compact it at one instant. */
const compactedTerm = (before: State, { name }: RealMember, index: number) => {
  const old = memberIn(before, name);
  return old && termAt(old, index);
};
