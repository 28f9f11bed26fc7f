/**
 * The functions that conditions can call on a cluster. They read only the current frame and the journal, so the page can evaluate
 * them.
 */
import { assert, deepEqual } from '../../base/index.ts';
import type { JournalEntry } from '../../sim/index.ts';
import {
  appliedLease,
  appliedValue,
  type CallFrame,
  type CommandResult,
  committedTerm,
  countGuardedWrites,
  type Frame,
  hasComparedModRevision,
  highestTermLeader,
  isPaused,
  isPresent,
  logEnd,
  logTerm,
  type MemberFrame,
} from '../../view/index.ts';
import type { ConditionEnvironment, Value } from './evaluate.ts';
import { hasWrongPeerUrl, leaseCount, removalCount, restoreBump, timeSinceAlarm } from './operations.ts';
import { compactedRevision, keyRevisions, revisionAfter } from './revisions.ts';
import type { Signature } from './typeCheck.ts';

/** A run at one moment. */
export interface RunPoint {
  readonly frame: Frame;
  /** The actions up to that moment. */
  readonly journal: readonly JournalEntry[];
}

/** Members are ordinals (0 = none), and times are in µs. */
const FUNCTIONS = {
  /** The leader of the highest term. */
  leader: ({ frame }: RunPoint) => highestTermLeader({ members: running(frame) })?.ordinal ?? 0,
  /** Number of running members that consider themselves leader. */
  leaders: ({ frame }: RunPoint) => running(frame).filter(({ role }) => role === 'leader').length,
  /** `stopped` for any member that is not running, including a paused one. */
  role: (point: RunPoint, n: Value) => (isUp(point, n) ? (memberOf(point, n)?.role ?? '') : 'stopped'),
  term: (point: RunPoint, n: Value) => memberOf(point, n)?.term ?? 0,
  /** The member it voted for in its current term. */
  vote: (point: RunPoint, n: Value) => memberOf(point, n)?.vote ?? 0,
  commit: (point: RunPoint, n: Value) => memberOf(point, n)?.commitIndex ?? 0,
  applied: (point: RunPoint, n: Value) => memberOf(point, n)?.appliedIndex ?? 0,
  /** Index of the first entry that it has not compacted. */
  first: (point: RunPoint, n: Value) => memberOf(point, n)?.firstIndex ?? 0,
  /** Index of its last entry. */
  last: (point: RunPoint, n: Value) => lastOf(memberOf(point, n)),
  termAt: (point: RunPoint, n: Value, index: Value) => termAt(memberOf(point, n), Number(index)),
  /** The terms of all its entries, concatenated. */
  terms: (point: RunPoint, n: Value) => {
    const member = memberOf(point, n);
    return Array.from({ length: lastOf(member) }, (_, i) => termAt(member, i + 1)).join('');
  },
  /** The leader's match index for a member. */
  match: (point: RunPoint, leader: Value, n: Value) => memberOf(point, leader)?.progress[Number(n) - 1]?.match ?? 0,
  /** Number of snapshots from leaders that it has installed. */
  snaps: (point: RunPoint, n: Value) => memberOf(point, n)?.snapshotsInstalled ?? 0,
  /** Number of voters, running or not, in the latest configuration that any member has applied. */
  voters: ({ frame: { config } }: RunPoint) => config.voters.length + config.unplacedVoters,
  learners: ({ frame }: RunPoint) => frame.config.learners.length,
  wrongPeerUrl: ({ frame, journal }: RunPoint) => hasWrongPeerUrl(frame, journal),
  removals: ({ frame, journal }: RunPoint) => removalCount(frame, journal),
  leases: (point: RunPoint, n: Value) => leaseCount(point.frame, memberOf(point, n)?.appliedIndex ?? 0),
  sinceAlarm: ({ frame }: RunPoint) => timeSinceAlarm(frame),
  bumped: ({ frame, journal }: RunPoint) => restoreBump(frame, journal),
  quorum: ({ frame }: RunPoint) => frame.quorum,
  isVoter: (point: RunPoint, n: Value) => memberOf(point, n)?.isVoter ?? false,
  isLearner: (point: RunPoint, n: Value) => memberOf(point, n)?.isLearner ?? false,
  /** A key's value in a member's own store; '' if the key is absent. */
  kv: (point: RunPoint, n: Value, key: Value) => valueAt(point, Number(n), String(key)) ?? '',
  /** Number of keys with this prefix in a member's own store. */
  keys: (point: RunPoint, n: Value, prefix: Value) =>
    [...new Set([...point.frame.initialStore.values.keys(), ...point.frame.changes.keys()])].filter(
      (key) => key.startsWith(String(prefix)) && valueAt(point, Number(n), key) !== undefined,
    ).length,
  /** Whether a member's own store has a key that has not been written since the latest restore or forced start. */
  inherited: (point: RunPoint, n: Value, key: Value) => {
    const member = memberOf(point, n);
    const applied = member && appliedValue(point.frame, member, String(key));
    return applied?.value !== undefined && applied.index <= (point.frame.newCluster?.index ?? 0);
  },
  /** The revision of a member's own store. */
  rev: (point: RunPoint, n: Value) => revisionAfter(point.frame, memberOf(point, n)?.appliedIndex ?? 0),
  /** A key's version, create_revision and mod_revision in a member's own store; 0 if the key is absent. */
  ver: (point: RunPoint, n: Value, key: Value) => keyRevisions(point.frame, memberOf(point, n), String(key)).version,
  create: (point: RunPoint, n: Value, key: Value) => keyRevisions(point.frame, memberOf(point, n), String(key)).create,
  mod: (point: RunPoint, n: Value, key: Value) => keyRevisions(point.frame, memberOf(point, n), String(key)).mod,
  /** The revision that a member's own store was last compacted at. */
  compacted: (point: RunPoint, n: Value) => compactedRevision(point.frame, memberOf(point, n)?.appliedIndex ?? 0),
  /** Whether a transaction that repeats an earlier one exactly has just been answered. */
  retried: ({ frame, journal }: RunPoint) => {
    const txns = journal.flatMap(({ action }) => (action.type === 'call' && action.request.type === 'txn' ? [action] : []));
    return frame.calls.some(({ id, kind, state }) => {
      const request = kind === 'txn' && state === 'ok' ? txns.find(({ call }) => call === id)?.request : undefined;
      return request !== undefined && txns.some((earlier) => earlier.call < id && deepEqual(earlier.request, request));
    });
  },
  /**
   * Number of txns that a member has applied which put this value only while the key `guard` exists, whichever branch they took.
   */
  guarded: (point: RunPoint, n: Value, key: Value, value: Value, guard: Value) =>
    countGuardedWrites(point.frame, point.journal, memberOf(point, n)?.appliedIndex ?? 0, {
      key: String(key),
      value: String(value),
      guard: String(guard),
    }),
  /** Whether a key's last write in a member's own store is a txn's put that a later mod_revision would have prevented. */
  comparedMod: (point: RunPoint, n: Value, key: Value) =>
    hasComparedModRevision(point.frame, point.journal, memberOf(point, n)?.appliedIndex ?? 0, String(key)),
  /** The id of a key's lease in a member's own store; '' if it has none. */
  leaseOf: (point: RunPoint, n: Value, key: Value) =>
    appliedLease(point.frame, point.journal, memberOf(point, n)?.appliedIndex ?? 0, String(key)) ?? '',
  /** Time since the run began. */
  now: ({ frame }: RunPoint) => frame.time,
  /** Number of actions of this kind so far. */
  did: ({ journal }: RunPoint, verb: Value) =>
    journal.filter(({ action }) => action.type === (ACTION_TYPES[String(verb)] ?? verb)).length,
  /**
   * Number of terms between the entry that last changed a key and the next committed entry: how long the write stayed undecided.
   */
  outlived: ({ frame }: RunPoint, key: Value) => {
    // On the page, `changes` also holds those of later moments.
    const applied = Math.max(...frame.members.map(({ appliedIndex }) => appliedIndex));
    const index = frame.changes.get(String(key))?.findLast((change) => change.index <= applied)?.index ?? 0;
    const next = committedTerm(frame, index + 1);
    return index === 0 || next === 0 ? 0 : next - committedTerm(frame, index);
  },
  /** Time since the last fault or repair. Client requests do not count. */
  since: ({ frame, journal }: RunPoint) => frame.time - lastChangeAt(journal),
  /** Time since the current partition began; 0 if there is none. */
  parted: ({ frame, journal }: RunPoint) => {
    const last = journal.findLast(({ action }) => action.type === 'cut' || action.type === 'heal');
    return frame.islands.length > 1 && last !== undefined ? frame.time - last.at : 0;
  },
  /**
   * Latency of the slowest put that has just succeeded; 0 if there is none. Puts that began before the last fault or repair do not
   * count.
   */
  answered: ({ frame, journal }: RunPoint) => {
    const changedAt = lastChangeAt(journal);
    const puts = frame.calls.filter(({ kind, state, begunAt }) => kind === 'put' && state === 'ok' && begunAt >= changedAt);
    return Math.max(0, ...puts.map(({ begunAt, endedAt }) => endedAt - begunAt));
  },
  /** 'ok' or 'failed', for the latest command of this kind that has ended since the last fault or repair; '' if there is none. */
  outcome: (point: RunPoint, command: Value) => {
    const last = latestResult(point, command);
    if (last === undefined) return '';
    return ['failed', 'compacted', 'futureRevision', 'leaseMissing'].includes(last.type) ? 'failed' : 'ok';
  },
  /** The member that this command tried last; 0 if there is none. */
  asked: (point: RunPoint, command: Value) => latestResult(point, command)?.member ?? 0,
  /** Number of distinct values that simultaneous serializable reads of one key have just returned. */
  answers: (point: RunPoint) =>
    Math.max(
      0,
      ...serializableReads(point).map((reads) => new Set(reads.map(({ member, key }) => valueAt(point, member, key))).size),
    ),
} as const;

function latestResult({ frame, journal }: RunPoint, command: Value): CommandResult | undefined {
  const request = command === 'get' ? 'range' : command;
  const last = frame.callIndex.commands.findLast(({ result }) => result.request === request && result.at <= frame.time)?.result;
  return last === undefined || last.at < lastChangeAt(journal) ? undefined : last;
}

function lastChangeAt(journal: RunPoint['journal']): number {
  return journal.findLast(({ action }) => isFaultOrRepair(action))?.at ?? 0;
}

/** Journal action types, for the verbs that have another name there. */
const ACTION_TYPES: Readonly<Record<string, string>> = {
  stop: 'crash',
  start: 'restart',
  timeout: 'electionTimeout',
  first: 'timeoutFirst',
};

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
  learners: { parameters: [], result: 'number', isOptional: true },
  wrongPeerUrl: { parameters: [], result: 'boolean' },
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
  guarded: { parameters: ['member', 'text', 'text', 'text'], result: 'number', isOptional: true },
  comparedMod: { parameters: ['member', 'text'], result: 'boolean' },
  leaseOf: { parameters: ['member', 'text'], result: 'text', isOptional: true },
  now: { parameters: [], result: 'time' },
  did: { parameters: ['action'], result: 'number', isOptional: true },
  outlived: { parameters: ['text'], result: 'number', isOptional: true },
  since: { parameters: [], result: 'time' },
  parted: { parameters: [], result: 'time', isOptional: true },
  answered: { parameters: [], result: 'time', isOptional: true },
  outcome: { parameters: ['text'], result: 'text', isOptional: true },
  asked: { parameters: ['text'], result: 'member', isOptional: true },
  answers: { parameters: [], result: 'number', isOptional: true },
};

/** Binds the cluster functions to one moment of a run. */
export function environmentOf(point: RunPoint): ConditionEnvironment {
  const functions: Readonly<Record<string, (point: RunPoint, ...args: readonly Value[]) => Value>> = FUNCTIONS;
  return {
    call(name, args) {
      const fn = functions[name];
      assert(fn !== undefined, 'a condition is type-checked before it is evaluated', { name });
      const reason = whyNoValue(point, name, args);
      return reason === undefined ? fn(point, ...args) : { reason };
    },
    running: running(point.frame).map(({ ordinal }) => ordinal),
  };
}

/** The functions that need a store's whole history, which a frame lacks after a restore. */
const REVISIONS: readonly string[] = ['rev', 'ver', 'create', 'mod', 'compacted', 'guarded', 'comparedMod', 'leaseOf'];
/**
 * The functions that read a member's volatile state. Its term, vote and log are on its disk, and can be read while it is stopped.
 */
const VOLATILE: ReadonlySet<string> = new Set(['commit', 'applied', 'match', 'kv', 'keys', 'inherited', ...REVISIONS]);

function whyNoValue(point: RunPoint, name: string, args: readonly Value[]): string | undefined {
  const signatures: Readonly<Record<string, Signature>> = CLUSTER_FUNCTIONS;
  for (const ordinal of args.filter((_, i) => signatures[name]?.parameters[i] === 'member')) {
    if (ordinal === 0) return `${name} was called with no member (0)`;
    const member = memberOf(point, ordinal);
    if (member === undefined || !(member.hasStarted || isPresent(member))) return `n${ordinal} is not a member`;
  }
  const member = VOLATILE.has(name) ? memberOf(point, args[0] ?? 0) : undefined;
  if (member === undefined) return undefined;
  if (REVISIONS.includes(name) && isRestored(point)) return 'the cluster was restored from a snapshot';
  if (member.health !== 'up') return `n${member.ordinal} is stopped`;
  return name === 'match' && member.role !== 'leader' ? `n${member.ordinal} is not a leader` : undefined;
}

function isRestored({ frame, journal }: RunPoint): boolean {
  return frame.initialStore.index > 0 || journal.some(({ action }) => action.type === 'restore' && action.snapshot !== undefined);
}

function isFaultOrRepair({ type }: JournalEntry['action']): boolean {
  return type !== 'call' && type !== 'cancel';
}

/** Without those that are paused. */
function running(frame: Frame): readonly MemberFrame[] {
  return frame.members.filter(({ health, ordinal }) => health === 'up' && !isPaused(frame, ordinal));
}

function memberOf({ frame }: RunPoint, ordinal: Value): MemberFrame | undefined {
  return frame.members[Number(ordinal) - 1];
}

function isUp(point: RunPoint, ordinal: Value): boolean {
  return running(point.frame).some((member) => member.ordinal === Number(ordinal));
}

function lastOf(member: MemberFrame | undefined): number {
  return member === undefined ? 0 : logEnd(member.log);
}

function termAt(member: MemberFrame | undefined, index: number): number {
  return member === undefined ? 0 : logTerm(member.log, index);
}

function valueAt(point: RunPoint, ordinal: number, key: string): string | undefined {
  const member = memberOf(point, ordinal);
  return member && appliedValue(point.frame, member, key).value;
}

/** Serializable reads that have just been answered, grouped by key and start time. */
function serializableReads({ frame, journal }: RunPoint): readonly (readonly CallFrame[])[] {
  const serializableCalls = new Set(
    journal.flatMap(({ action }) =>
      action.type === 'call' && action.request.type === 'range' && action.request.serializable ? [action.call] : [],
    ),
  );
  const groups = new Map<string, CallFrame[]>();
  for (const call of frame.calls) {
    if (call.state !== 'ok' || !serializableCalls.has(call.id)) continue;
    const group = `${call.begunAt} ${call.key}`;
    groups.set(group, [...(groups.get(group) ?? []), call]);
  }
  return [...groups.values()];
}
