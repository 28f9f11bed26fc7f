/** The fold's state for the list of changes. The values in it are immutable, so keyframes and frames share them. */
import { ordinalsUpTo, type StoreNote } from '../../sim/index.ts';
import type { RequestState } from '../frame/callPhase.ts';
import type { ActionChange, Change, ChangeData, ClusterFacts, LeaseTimer, WriteEntry } from '../frame/changeTypes.ts';

export interface ChangeState {
  list: readonly Change[];
  /** The instant of the rows whose changes are not in the list yet. Infinity: there are none. */
  instant: number;
  /** The earliest time at which a request, watch or member that is still waiting becomes late. */
  deadline: number;
  /** Found in the rows of `instant`. */
  actions: readonly ActionChange[];
  found: readonly ChangeData[];
  mayClusterDiffer: boolean;
  cluster: ClusterFacts;
  /** The highest index that any member has applied, and the highest of those that changed a key. */
  applied: number;
  lastWrite: number;
  /** By ordinal - 1. */
  readonly replicas: Replica[];
  oldData: readonly number[];
  /** The open calls of commands, by id. */
  readonly calls: Map<number, CommandCall>;
  /** The latest command of each client, and of each lease that a client keeps alive. */
  readonly commands: Map<string, TypedCommand>;
  /** The writes of commands whose outcome is still to be listed, by call. */
  readonly writes: Map<number, OpenWrite>;
  /** The network has copied a message, so a write may have a second entry. */
  hasCopies: boolean;
  /** By id. */
  readonly leases: Map<string, LeaseTimer>;
  /** The user has staged a campaign of the members with these ordinals, and it has no outcome yet. */
  readonly staged: Map<number, 'pending' | 'begun'>;
  alarm: StoreNote['alarm'];
}

export interface Replica {
  /** The highest index that it has applied, also in an earlier process. */
  readonly applied: number;
  /** Since when it has lacked an entry, with its applied index and its number of snapshots then. `isLate`: for longer than replication takes. */
  readonly lag?: { readonly since: number; readonly from: number; readonly snapshots: number; readonly isLate: boolean };
}

export interface CommandCall {
  /** The key of its command, and that command's first call and name. */
  readonly key: string;
  readonly first: number;
  readonly name: string;
  /** Since when it may count as waiting; undefined if it waits by design, or was listed as waiting. */
  readonly awaitedSince: number | undefined;
  /** The request waited here when it became late. */
  readonly firstWait?: RequestState | undefined;
  readonly listsResult: 'always' | 'ifFailed' | 'never';
}

export interface TypedCommand {
  readonly name: string;
  readonly firstCall: number;
  /** The text of its first call. */
  readonly text: string;
  /** A later call is a part of it only if it begins in this interval. */
  readonly from: number;
  readonly until: number;
}

export interface OpenWrite extends WriteEntry {
  /** Undefined while its call is open. */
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
      members: voters.map(() => ({ presence: 'present', since: 0, arrival: 'back', leads: 0, campaigns: 0 })),
      shortage: undefined,
      hasHadLeader: false,
      clients: [],
      voters,
      learners: [],
      isJoint: false,
      generation: 0,
      loss: undefined,
      breach: undefined,
      rejections: [],
      campaigns: [],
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
  };
}

export function cloneChangeState(state: ChangeState): ChangeState {
  const { replicas, calls, commands, writes, leases } = state;
  const maps = { calls: new Map(calls), commands: new Map(commands), writes: new Map(writes), leases: new Map(leases) };
  return { ...state, replicas: replicas.slice(), staged: new Map(state.staged), ...maps };
}
