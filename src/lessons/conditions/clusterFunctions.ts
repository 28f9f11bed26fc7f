/** The functions that conditions can call on a cluster. They read only the current frame and the journal, so the page can evaluate them. */
import { assert, deepEqual } from '../../base/index.ts';
import type { JournalEntry } from '../../sim/index.ts';
import {
  appliedValue,
  type CallFrame,
  committedTerm,
  type Frame,
  isPaused,
  isPresent,
  logEnd,
  logTerm,
  type MemberFrame,
  topLeader,
} from '../../view/index.ts';
import type { Value, Vocabulary } from './evaluate.ts';
import { leaseCount, removalCount, restoreBump, timeSinceAlarm } from './operations.ts';
import { compactedRevision, keyRevisions, revisionAfter } from './revisions.ts';
import type { Signature } from './typeCheck.ts';

/** A run at one moment. */
export interface RunMoment {
  readonly frame: Frame;
  /** The actions up to that moment. */
  readonly journal: readonly JournalEntry[];
}

/** Members are ordinals (0 = none), and times are in µs. */
const FUNCTIONS = {
  /** The leader of the highest term. */
  leader: ({ frame }: RunMoment) => topLeader({ members: running(frame) })?.ordinal ?? 0,
  /** Number of running members that consider themselves leader. */
  leaders: ({ frame }: RunMoment) => running(frame).filter(({ role }) => role === 'leader').length,
  /** `stopped` for any member that is not running, including a paused one. */
  role: (moment: RunMoment, n: Value) => (isUp(moment, n) ? (memberOf(moment, n)?.role ?? '') : 'stopped'),
  term: (moment: RunMoment, n: Value) => memberOf(moment, n)?.term ?? 0,
  /** The member it voted for in its current term. */
  vote: (moment: RunMoment, n: Value) => memberOf(moment, n)?.vote ?? 0,
  commit: (moment: RunMoment, n: Value) => memberOf(moment, n)?.commitIndex ?? 0,
  applied: (moment: RunMoment, n: Value) => memberOf(moment, n)?.appliedIndex ?? 0,
  /** Index of the first entry that it has not compacted. */
  first: (moment: RunMoment, n: Value) => memberOf(moment, n)?.firstIndex ?? 0,
  /** Index of its last entry. */
  last: (moment: RunMoment, n: Value) => lastOf(memberOf(moment, n)),
  termAt: (moment: RunMoment, n: Value, index: Value) => termAt(memberOf(moment, n), Number(index)),
  /** The terms of all its entries, concatenated. */
  terms: (moment: RunMoment, n: Value) => {
    const member = memberOf(moment, n);
    return Array.from({ length: lastOf(member) }, (_, i) => termAt(member, i + 1)).join('');
  },
  /** The leader's match index for a member. */
  match: (moment: RunMoment, leader: Value, n: Value) => memberOf(moment, leader)?.progress[Number(n) - 1]?.match ?? 0,
  /** Number of snapshots from leaders that it has installed. */
  snaps: (moment: RunMoment, n: Value) => memberOf(moment, n)?.snapshotsInstalled ?? 0,
  /** Number of voters, running or not, in the latest configuration that any member has applied. */
  voters: ({ frame: { config } }: RunMoment) => config.voters.length + config.unplacedVoters,
  removals: ({ frame, journal }: RunMoment) => removalCount(frame, journal),
  leases: (moment: RunMoment, n: Value) => leaseCount(moment.frame, memberOf(moment, n)?.appliedIndex ?? 0),
  sinceAlarm: ({ frame }: RunMoment) => timeSinceAlarm(frame),
  bumped: ({ frame, journal }: RunMoment) => restoreBump(frame, journal),
  quorum: ({ frame }: RunMoment) => frame.quorum,
  isVoter: (moment: RunMoment, n: Value) => memberOf(moment, n)?.isVoter ?? false,
  isLearner: (moment: RunMoment, n: Value) => memberOf(moment, n)?.isLearner ?? false,
  /** A key's value in a member's own store; '' if the key is absent. */
  kv: (moment: RunMoment, n: Value, key: Value) => valueAt(moment, Number(n), String(key)) ?? '',
  /** Number of keys with this prefix in a member's own store. */
  keys: (moment: RunMoment, n: Value, prefix: Value) =>
    [...new Set([...moment.frame.initialStore.values.keys(), ...moment.frame.changes.keys()])].filter(
      (key) => key.startsWith(String(prefix)) && valueAt(moment, Number(n), key) !== undefined,
    ).length,
  /** Whether a member's own store has a key that has not been written since the latest restore or forced start. */
  inherited: (moment: RunMoment, n: Value, key: Value) => {
    const member = memberOf(moment, n);
    const applied = member && appliedValue(moment.frame, member, String(key));
    return applied?.value !== undefined && applied.index <= (moment.frame.newCluster?.index ?? 0);
  },
  /** The revision of a member's own store. */
  rev: (moment: RunMoment, n: Value) => revisionAfter(moment.frame, memberOf(moment, n)?.appliedIndex ?? 0),
  /** A key's version, create_revision and mod_revision in a member's own store; 0 if the key is absent. */
  ver: (moment: RunMoment, n: Value, key: Value) => keyRevisions(moment.frame, memberOf(moment, n), String(key)).version,
  create: (moment: RunMoment, n: Value, key: Value) => keyRevisions(moment.frame, memberOf(moment, n), String(key)).create,
  mod: (moment: RunMoment, n: Value, key: Value) => keyRevisions(moment.frame, memberOf(moment, n), String(key)).mod,
  /** The revision that a member's own store was last compacted at. */
  compacted: (moment: RunMoment, n: Value) => compactedRevision(moment.frame, memberOf(moment, n)?.appliedIndex ?? 0),
  /** Whether a transaction that repeats an earlier one exactly has just been answered. */
  retried: ({ frame, journal }: RunMoment) => {
    const txns = journal.flatMap(({ action }) => (action.type === 'call' && action.request.type === 'txn' ? [action] : []));
    return frame.calls.some(({ id, kind, state }) => {
      const request = kind === 'txn' && state === 'ok' ? txns.find(({ call }) => call === id)?.request : undefined;
      return request !== undefined && txns.some((earlier) => earlier.call < id && deepEqual(earlier.request, request));
    });
  },
  /** Time since the run began. */
  now: ({ frame }: RunMoment) => frame.time,
  /** Number of actions of this kind so far. */
  did: ({ journal }: RunMoment, verb: Value) =>
    journal.filter(({ action }) => action.type === (ACTION_TYPES[String(verb)] ?? verb)).length,
  /** Number of terms between the entry that last changed a key and the next committed entry: how long the write stayed undecided. */
  outlived: ({ frame }: RunMoment, key: Value) => {
    // On the page, `changes` also holds those of later moments.
    const applied = Math.max(...frame.members.map(({ appliedIndex }) => appliedIndex));
    const index = frame.changes.get(String(key))?.findLast((change) => change.index <= applied)?.index ?? 0;
    const next = committedTerm(frame, index + 1);
    return index === 0 || next === 0 ? 0 : next - committedTerm(frame, index);
  },
  /** Time since the last fault or repair. Client requests do not count. */
  since: ({ frame, journal }: RunMoment) => frame.time - (journal.findLast(({ action }) => isFaultOrRepair(action))?.at ?? 0),
  /** Time since the current partition began; 0 if there is none. */
  parted: ({ frame, journal }: RunMoment) => {
    const last = journal.findLast(({ action }) => action.type === 'cut' || action.type === 'heal');
    return frame.islands.length > 1 && last !== undefined ? frame.time - last.at : 0;
  },
  /**
   * Latency of the slowest put that has just succeeded; 0 if there is none. Puts that began before the last fault or repair do not
   * count.
   */
  answered: ({ frame, journal }: RunMoment) => {
    const changedAt = journal.findLast(({ action }) => isFaultOrRepair(action))?.at ?? 0;
    const puts = frame.calls.filter(({ kind, state, begunAt }) => kind === 'put' && state === 'ok' && begunAt >= changedAt);
    return Math.max(0, ...puts.map(({ begunAt, endedAt }) => endedAt - begunAt));
  },
  /** Number of distinct values that simultaneous serializable reads of one key have just returned. */
  answers: (moment: RunMoment) =>
    Math.max(
      0,
      ...serializableReads(moment).map((reads) => new Set(reads.map(({ member, key }) => valueAt(moment, member, key))).size),
    ),
} as const;

/** Journal action types, for the verbs that have another name there. */
const ACTION_TYPES: Readonly<Record<string, string>> = { stop: 'crash', start: 'restart', timeout: 'electionTimeout' };

export const CLUSTER_FUNCTIONS: Readonly<Record<keyof typeof FUNCTIONS, Signature>> = {
  leader: { parameters: [], result: 'member', isOptional: true },
  leaders: { parameters: [], result: 'number', isOptional: true },
  role: { parameters: ['member'], result: 'role' },
  term: { parameters: ['member'], result: 'number' },
  vote: { parameters: ['member'], result: 'member', isOptional: true },
  commit: { parameters: ['member'], result: 'number' },
  applied: { parameters: ['member'], result: 'number' },
  first: { parameters: ['member'], result: 'number' },
  last: { parameters: ['member'], result: 'number' },
  termAt: { parameters: ['member', 'number'], result: 'number' },
  terms: { parameters: ['member'], result: 'text' },
  match: { parameters: ['member', 'member'], result: 'number' },
  snaps: { parameters: ['member'], result: 'number', isOptional: true },
  voters: { parameters: [], result: 'number' },
  removals: { parameters: [], result: 'number', isOptional: true },
  leases: { parameters: ['member'], result: 'number', isOptional: true },
  sinceAlarm: { parameters: [], result: 'time', isOptional: true },
  bumped: { parameters: [], result: 'number', isOptional: true },
  quorum: { parameters: [], result: 'number' },
  isVoter: { parameters: ['member'], result: 'boolean' },
  isLearner: { parameters: ['member'], result: 'boolean' },
  // Frames hold only the start of each value (`src/sim/host/displayNotes.ts`).
  kv: { parameters: ['member', 'text'], result: 'text', isOptional: true, maxBytes: 128 },
  keys: { parameters: ['member', 'text'], result: 'number', isOptional: true },
  inherited: { parameters: ['member', 'text'], result: 'boolean' },
  rev: { parameters: ['member'], result: 'number' },
  ver: { parameters: ['member', 'text'], result: 'number', isOptional: true },
  create: { parameters: ['member', 'text'], result: 'number', isOptional: true },
  mod: { parameters: ['member', 'text'], result: 'number', isOptional: true },
  compacted: { parameters: ['member'], result: 'number', isOptional: true },
  retried: { parameters: [], result: 'boolean' },
  now: { parameters: [], result: 'time' },
  did: { parameters: ['action'], result: 'number', isOptional: true },
  outlived: { parameters: ['text'], result: 'number', isOptional: true },
  since: { parameters: [], result: 'time' },
  parted: { parameters: [], result: 'time', isOptional: true },
  answered: { parameters: [], result: 'time', isOptional: true },
  answers: { parameters: [], result: 'number', isOptional: true },
};

/** Binds the cluster functions to one moment of a run. */
export function factsOf(moment: RunMoment): Vocabulary {
  const functions: Readonly<Record<string, (moment: RunMoment, ...args: readonly Value[]) => Value>> = FUNCTIONS;
  return {
    call(name, args) {
      const fn = functions[name];
      assert(fn !== undefined, 'a condition is type-checked before it is evaluated', { name });
      const reason = whyNoValue(moment, name, args);
      return reason === undefined ? fn(moment, ...args) : { reason };
    },
    running: running(moment.frame).map(({ ordinal }) => ordinal),
  };
}

/** The functions that need a store's whole history, which a frame lacks after a restore. */
const REVISIONS: readonly string[] = ['rev', 'ver', 'create', 'mod', 'compacted'];
/** The functions that read a member's volatile state. Its term, vote and log are on its disk, and can be read while it is stopped. */
const VOLATILE: ReadonlySet<string> = new Set(['commit', 'applied', 'match', 'kv', 'keys', 'inherited', ...REVISIONS]);

function whyNoValue(moment: RunMoment, name: string, args: readonly Value[]): string | undefined {
  const signatures: Readonly<Record<string, Signature>> = CLUSTER_FUNCTIONS;
  for (const ordinal of args.filter((_, i) => signatures[name]?.parameters[i] === 'member')) {
    if (ordinal === 0) return `${name} was called with no member (0)`;
    const member = memberOf(moment, ordinal);
    if (member === undefined || !(member.hasStarted || isPresent(member))) return `n${ordinal} is not a member`;
  }
  const member = VOLATILE.has(name) ? memberOf(moment, args[0] ?? 0) : undefined;
  if (member === undefined) return undefined;
  if (REVISIONS.includes(name) && isRestored(moment)) return 'the cluster was restored from a snapshot';
  if (member.health !== 'up') return `n${member.ordinal} is stopped`;
  return name === 'match' && member.role !== 'leader' ? `n${member.ordinal} is not a leader` : undefined;
}

function isRestored({ frame, journal }: RunMoment): boolean {
  return frame.initialStore.index > 0 || journal.some(({ action }) => action.type === 'restore' && action.snapshot !== undefined);
}

function isFaultOrRepair({ type }: JournalEntry['action']): boolean {
  return type !== 'call' && type !== 'cancel';
}

/** Without those that are paused. */
function running(frame: Frame): readonly MemberFrame[] {
  return frame.members.filter(({ health, ordinal }) => health === 'up' && !isPaused(frame, ordinal));
}

function memberOf({ frame }: RunMoment, ordinal: Value): MemberFrame | undefined {
  return frame.members[Number(ordinal) - 1];
}

function isUp(moment: RunMoment, ordinal: Value): boolean {
  return running(moment.frame).some((member) => member.ordinal === Number(ordinal));
}

function lastOf(member: MemberFrame | undefined): number {
  return member === undefined ? 0 : logEnd(member.log);
}

function termAt(member: MemberFrame | undefined, index: number): number {
  return member === undefined ? 0 : logTerm(member.log, index);
}

function valueAt(moment: RunMoment, ordinal: number, key: string): string | undefined {
  const member = memberOf(moment, ordinal);
  return member && appliedValue(moment.frame, member, key).value;
}

/** Serializable reads that have just been answered, grouped by key and start time. */
function serializableReads({ frame, journal }: RunMoment): readonly (readonly CallFrame[])[] {
  const own = new Set(
    journal.flatMap(({ action }) =>
      action.type === 'call' && action.request.type === 'range' && action.request.serializable ? [action.call] : [],
    ),
  );
  const groups = new Map<string, CallFrame[]>();
  for (const call of frame.calls) {
    if (call.state !== 'ok' || !own.has(call.id)) continue;
    const group = `${call.begunAt} ${call.key}`;
    groups.set(group, [...(groups.get(group) ?? []), call]);
  }
  return [...groups.values()];
}
