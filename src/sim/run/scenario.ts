/** The scenario: a run's initial configuration and its defaults. With the journal it reproduces every message, on any machine. */
import { assert, type Bytes } from '../../base/index.ts';
import { type MemberAddress, optionsError, type RestoreOptions, type ServerOptions } from '../../engine/server/index.ts';
import type { SwitchFields } from './unsafeSwitches.ts';

/** Virtual time: an integer number of microseconds since the run's start. */
export type SimTime = number;

export const MILLISECOND: SimTime = 1_000;
export const SECOND: SimTime = 1_000_000;
/** The longest run that a file can hold, and the time at which the page stops. */
export const MAX_RUN_TIME: SimTime = 24 * 3_600 * SECOND;
/** etcd: TickMs = 100. */
export const TICK: SimTime = 100 * MILLISECOND;
/** Number of member slots, for the initial members and those that join later. */
export const MAX_MEMBERS = 9;

/** 1, 2, …, `count`. */
export function ordinalsUpTo(count: number): number[] {
  return Array.from({ length: count }, (_, i) => i + 1);
}

/** The log and hard state on an initial member's disk at time 0. */
export interface PresetLog {
  /** The term of each entry, from index 1. The entry at index 3 with term 2 is `put i3 t2`. */
  readonly terms: readonly number[];
  /** The member's current term. */
  readonly term: number;
  /** The ordinal of the member that it voted for in that term; 0 = none. */
  readonly vote: number;
  /** The last index that it knows to be committed. */
  readonly commit: number;
}

export interface Scenario extends SwitchFields {
  /** Feeds every random stream of the run. */
  readonly seed: number;
  /** Number of initial members, 1 … 9; others can join later. */
  readonly members: number;
  /** Wall time at virtual 0, in ms since 1970; log stamps and generated ids derive from it. */
  readonly epoch: number;
  /** One way between members, µs; each message takes latency ± jitter. At least 1 after jitter. */
  readonly latency: SimTime;
  readonly jitter: SimTime;
  /** Links that differ from the rest: `${from}>${to}` → latency, µs. */
  readonly uneven: Readonly<Record<string, SimTime>>;
  /** One way between a client and a member, µs. */
  readonly clientLatency: SimTime;
  /** Duration of a disk sync, µs. */
  readonly diskSync: SimTime;
  /** How Raft writes to the disk (`engine/server/disk/storageWrites.ts`). etcd's server writes synchronously. */
  readonly storageWrites: 'sync' | 'async';
  readonly preVote: boolean;
  /**
   * 'lean': the membership is preset and the log empty, so the first leader has term 1 and its no-op entry index 1.
   * 'etcd': like the real server, one entry per member at term 1, the first leader at term 2, then one entry in which each member
   * publishes its name, and one with the cluster version.
   */
  readonly boot: 'lean' | 'etcd';
  /** Entries that are applied between two snapshots on the disk. etcd: --snapshot-count. */
  readonly snapshotCount: number;
  /** Entries retained before a snapshot's index for slow followers. etcd: --snapshot-catchup-entries. */
  readonly catchUpEntries: number;
  /**
   * By ordinal: a member's election timeouts in ticks, used cyclically. It takes the next one at each boot and whenever it becomes
   * follower, candidate or leader. Omitted: drawn from the seed, 10 … 19.
   */
  readonly electionTimeouts?: Readonly<Record<number, readonly number[]>>;
  /** By ordinal: preset logs, with which a lean cluster starts in a given situation. Omitted: all logs are empty. */
  readonly logs?: Readonly<Record<number, PresetLog>>;
  /** Limits each MsgApp to one entry, so that replication can be paused between entries. Omitted: as many as fit. */
  readonly oneEntry?: boolean;
  /** Server flags of the members. Omitted: etcd's defaults. */
  readonly options?: ServerOptions;
  /** Quota of each member's store, as etcd's --quota-backend-bytes. Negative: none. Omitted or 0: 2 GiB. */
  readonly quotaBytes?: number;
  /** Link bandwidth in bytes per second. It applies to snapshots only, because other messages are small. */
  readonly bandwidth: number;
  /** What etcd reports. 'explorer': n1 at n1:2379, …; 'loopback': m1 at 127.0.0.1:23719, … as recorded sessions have it. */
  readonly naming: 'explorer' | 'loopback';
  /** The members' client ports on 127.0.0.1, by ordinal - 1. Omitted: the addresses that `naming` gives. */
  readonly clientPorts?: readonly number[];
  /** The URLs of the first member, which decide its id. Omitted: those that `naming` gives. */
  readonly firstMemberUrls?: Omit<MemberAddress, 'name'>;
  /** A file from `snapshot save`, from which every initial member is restored. Omitted: the disks are empty. */
  readonly snapshot?: Bytes;
  /** How the restore changes the snapshot's revisions. Omitted: it keeps them. */
  readonly restoreOptions?: RestoreOptions;
  /**
   * Members also dial the peers that they have removed, so two forced members make each other exit, as in earlier releases. Only
   * the grader sets it, and no file stores it.
   */
  readonly dialsEveryPeer?: boolean;
}

/** A cluster with etcd's defaults on a fault-free network. */
export function freshScenario(members: number, seed: number): Scenario {
  const scenario: Scenario = {
    seed,
    members,
    epoch: 1_767_225_600_000,
    latency: 10 * MILLISECOND,
    jitter: 2 * MILLISECOND,
    uneven: {},
    clientLatency: 1 * MILLISECOND,
    diskSync: 2 * MILLISECOND,
    storageWrites: 'sync',
    preVote: true,
    checkQuorum: true,
    boot: 'lean',
    snapshotCount: 10_000,
    catchUpEntries: 5_000,
    bandwidth: 10_000_000,
    naming: 'explorer',
  };
  assertScenario(scenario);
  return scenario;
}

/** Throws if the scenario is invalid. The rest of the simulation relies on these conditions. */
export function assertScenario(scenario: Scenario): void {
  assert(Number.isInteger(scenario.seed) && Math.abs(scenario.seed) < 2 ** 32, 'a seed is an integer below 2^32', {
    seed: scenario.seed,
  });
  assert(
    Number.isInteger(scenario.members) && scenario.members >= 1 && scenario.members <= MAX_MEMBERS,
    'a cluster has 1 to 9 members',
    {
      members: scenario.members,
    },
  );
  for (const latency of [scenario.latency, ...Object.values(scenario.uneven)]) {
    assert(
      Number.isSafeInteger(latency) && latency - scenario.jitter >= 1,
      'link latency minus jitter is an integer of at least 1 µs',
      { latency },
    );
  }
  assert(Number.isSafeInteger(scenario.jitter) && scenario.jitter >= 0, 'jitter is a non-negative integer', {
    jitter: scenario.jitter,
  });
  assert(
    Number.isSafeInteger(scenario.clientLatency) && scenario.clientLatency >= 1,
    'clientLatency is an integer of at least 1 µs',
    {},
  );
  const { snapshotCount, catchUpEntries, bandwidth } = scenario;
  assert(Number.isSafeInteger(snapshotCount) && snapshotCount >= 1, 'snapshotCount is a positive integer', { snapshotCount });
  assert(Number.isSafeInteger(catchUpEntries) && catchUpEntries >= 0, 'catchUpEntries is a non-negative integer', {
    catchUpEntries,
  });
  assert(Number.isSafeInteger(bandwidth) && bandwidth >= 1, 'bandwidth is a positive integer', { bandwidth });
  const hasSnapshot = scenario.snapshot !== undefined || scenario.restoreOptions === undefined;
  assert(hasSnapshot, 'restoreOptions come with a snapshot', { ...scenario.restoreOptions });
  const { quotaBytes = 0 } = scenario;
  assert(Number.isSafeInteger(quotaBytes), 'quotaBytes is an integer', { quotaBytes });
  for (const ticks of Object.values(scenario.electionTimeouts ?? {})) {
    const isValid = ticks.length > 0 && ticks.every((each) => Number.isSafeInteger(each) && each >= 1);
    assert(isValid, 'electionTimeouts are non-empty lists of positive integers', { ticks });
  }
  assert(areLogsPossible(scenario), 'the preset logs are reachable in Raft', {});
  const problem = optionsError(scenario.options ?? {});
  assert(problem === undefined, problem ?? '', {});
  assert(Number.isSafeInteger(scenario.diskSync) && scenario.diskSync >= 0, 'diskSync is a non-negative integer', {});
}

/** Whether Raft could have produced the preset logs: terms never decrease, Log Matching holds, and committed prefixes agree. */
export function areLogsPossible({ logs = {}, members, boot, snapshot }: Scenario): boolean {
  const all = Object.entries(logs);
  if (all.length > 0 && (boot !== 'lean' || snapshot !== undefined)) return false;
  const entries = all.map(([, { terms }]) => terms);
  const committed = committedIn(logs);
  return all.every(([ordinal, { terms, term, vote, commit }]) => {
    const isInRange = Number(ordinal) <= members && vote <= members && commit <= terms.length && term >= (terms.at(-1) ?? 0);
    const isRising = terms.every((each, i) => each >= Math.max(1, terms[i - 1] ?? 0));
    const isCommitConsistent = terms.slice(0, commit).every((each, i) => each === committed[i]);
    // Raft §5.3: Log Matching.
    const isMatching = entries.every((other) => {
      const last = terms.findLastIndex((each, i) => each === other[i]);
      return terms.slice(0, last + 1).every((each, i) => each === other[i]);
    });
    return isInRange && isRising && isCommitConsistent && isMatching;
  });
}

/** The terms of the longest prefix that any member knows to be committed. */
export function committedIn(logs: NonNullable<Scenario['logs']>): readonly number[] {
  const known = Object.values(logs).map(({ terms, commit }) => terms.slice(0, commit));
  return known.reduce((longest, each) => (each.length > longest.length ? each : longest), []);
}

/**
 * The name and URLs of the member in a slot, even if it has yet to join.
 *
 * @param ordinal 1 … {@link MAX_MEMBERS}
 */
export function addressOf({ naming, clientPorts, firstMemberUrls }: Scenario, ordinal: number): MemberAddress {
  const port = clientPorts?.[ordinal - 1];
  const localUrls = port === undefined ? undefined : [`http://127.0.0.1:${port}`];
  if (naming === 'explorer') {
    if (ordinal === 1 && firstMemberUrls !== undefined)
      return { name: 'n1', peerUrls: firstMemberUrls.peerUrls, clientUrls: localUrls ?? firstMemberUrls.clientUrls };
    return { name: `n${ordinal}`, peerUrls: [`http://n${ordinal}:2380`], clientUrls: localUrls ?? [`http://n${ordinal}:2379`] };
  }
  return {
    name: `m${ordinal}`,
    peerUrls: [`http://127.0.0.1:238${ordinal}0`],
    clientUrls: localUrls ?? [`http://127.0.0.1:237${ordinal}9`],
  };
}
