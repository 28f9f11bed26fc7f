/** The fold's state for the list of changes. The values in it are immutable, so keyframes and frames share them. */
import { linkTable, ordinalsUpTo, type StoreNote } from '../../sim/index.ts';
import type { RequestState } from '../frame/callPhase.ts';
import type { ActionChange, Change, ChangeData, ClusterFacts, LeaseTimer, WriteEntry } from '../frame/changeTypes.ts';
import type { FollowedMessage, RuleSample } from './followedMessages.ts';

export interface ChangeState {
  list: readonly Change[];
  /** The time of the rows whose changes are not listed yet, or Infinity if there are no such rows. */
  instant: number;
  /** The next request, watch or member that is still waiting becomes late at this time. */
  deadline: number;
  /** These actions and changes were found in the rows of `instant`. */
  actions: readonly ActionChange[];
  found: readonly ChangeData[];
  mayClusterDiffer: boolean;
  cluster: ClusterFacts;
  /** No member has applied more than `applied`. Of those entries, `lastWrite` is the last that changed a key. */
  applied: number;
  lastWrite: number;
  /** A member's position is its ordinal - 1. */
  readonly replicas: Replica[];
  oldData: readonly number[];
  /** This maps the id of each open call to its command. */
  readonly calls: Map<number, CommandCall>;
  /** This holds the latest command of each client, and of each lease that a client keeps alive. */
  readonly commands: Map<string, TypedCommand>;
  /** The outcome of these calls' writes is still to be listed. */
  readonly writes: Map<number, OpenWrite>;
  /** The network has copied a message, so a write may have a second entry. */
  hasCopies: boolean;
  /** This maps a lease's id to its countdown. */
  readonly leases: Map<string, LeaseTimer>;
  /** The user has staged a campaign of the members with these ordinals, and it has no outcome yet. */
  readonly staged: Map<number, 'pending' | 'begun'>;
  alarm: StoreNote['alarm'];
  followed: readonly FollowedMessage[];
  /** The keys are the groups of the faults that stay in effect. */
  samples: Readonly<Partial<Record<string, RuleSample>>>;
}

export interface Replica {
  /** The member has applied up to this index, perhaps in an earlier process. */
  readonly applied: number;
  /** The member has yet to apply entries. `snapshots` was its count of installed snapshots when it fell behind. */
  readonly lag?: Lag & { readonly snapshots: number };
  /** During the lag, its disk also lacked entries. */
  readonly gap?: Lag | undefined;
}

/** A member fell behind at `since`, at the index `from`. When it was last behind, the cluster had applied up to `to`. */
export interface Lag {
  readonly since: number;
  readonly from: number;
  readonly to: number;
  readonly isLate: boolean;
}

export interface CommandCall {
  /** These fields identify the call's command: its key in `commands`, its first call and its name. */
  readonly key: string;
  readonly first: number;
  readonly name: string;
  /** The call may count as waiting from this time on. It is undefined if the call waits by design, or was listed as waiting. */
  readonly awaitedSince: number | undefined;
  /** The request waited here when it became late. */
  readonly firstWait?: RequestState | undefined;
  readonly listsResult: 'always' | 'ifFailed' | 'never';
}

export interface TypedCommand {
  readonly name: string;
  readonly firstCall: number;
  /** The command's first call has this text. */
  readonly text: string;
  /** The number of endpoints that it asks one by one, once it has begun to. */
  readonly endpointCount?: number | undefined;
  /** A later call is a part of the command only if it begins in this interval. */
  readonly from: number;
  readonly until: number;
}

export interface OpenWrite extends WriteEntry {
  /** The outcome is undefined while the call is open. */
  readonly outcome?: { readonly at: number; readonly isOk: boolean };
}

export function createChangeState(members: number): ChangeState {
  const voters = ordinalsUpTo(members);
  return {
    list: [],
    instant: Number.POSITIVE_INFINITY,
    deadline: Number.POSITIVE_INFINITY,
    actions: [],
    found: [],
    mayClusterDiffer: false,
    cluster: {
      members: voters.map(() => ({
        presence: 'present',
        since: 0,
        arrival: 'back',
        leads: 0,
        campaigns: 0,
        reached: voters,
        reachesQuorum: true,
      })),
      shortage: undefined,
      cut: linkTable(() => false),
      hasHadLeader: false,
      clients: [],
      voters,
      learners: [],
      unplacedVoters: 0,
      isJoint: false,
      generation: 0,
      loss: undefined,
      breach: undefined,
      rejections: [],
      sentVotes: [],
      campaigns: [],
      periods: [],
    },
    applied: 0,
    lastWrite: 0,
    replicas: [],
    oldData: [],
    calls: new Map(),
    commands: new Map(),
    writes: new Map(),
    hasCopies: false,
    leases: new Map(),
    staged: new Map(),
    alarm: undefined,
    followed: [],
    samples: {},
  };
}

export function cloneChangeState(state: ChangeState): ChangeState {
  const { replicas, calls, commands, writes, leases } = state;
  const maps = { calls: new Map(calls), commands: new Map(commands), writes: new Map(writes), leases: new Map(leases) };
  return { ...state, replicas: replicas.slice(), staged: new Map(state.staged), ...maps };
}
