/** The types for faults in frames and on the timeline. `../fold/faults/table.ts` computes them. */
import type { ClientFault, Fault, FaultOf, Links, Machines, MessageFault, MessageRule, Workload } from '../../sim/index.ts';

/** Immutable: frames, keyframes and checkpoints share it. */
export interface ActiveFaults {
  /** The numbers of the clients that are paused, and of those that are isolated. */
  readonly pausedClients: readonly number[];
  readonly isolatedClients: readonly number[];
  /** The cuts other than walls: one entry for each isolated member, and one for all cuts by hand. */
  readonly cuts: readonly (Pick<FaultOf<'cut'>, 'cause' | 'links'> & PartitionOrigin)[];
  readonly workload?: Workload | undefined;
  /** Ordinals of the members whose process is paused. Query it with `isPaused`. */
  readonly paused: readonly number[];
  /** Latency in µs by `from>to`. Other links have the scenario's latency. */
  readonly latencies: Readonly<Record<string, number>>;
  /** The rules that drop, hold, duplicate or reorder messages, oldest first. */
  readonly rules: readonly MessageRule[];
  /** Disk and clock faults; absent until the first one. */
  readonly machines?: Machines;
  /** By ordinal: the fsync in progress on a slow or stalled disk. Query it with `isInFaultySync`. */
  readonly syncs?: Readonly<Partial<Record<number, FaultySync>>>;
}

export interface PartitionOrigin {
  /**
   * The links of the one action that partitioned the network, also if some have been healed since. They decide the members' seats.
   */
  readonly originalLinks?: Links;
}

export interface FaultySync {
  readonly since: number;
  /** It blocks the Ready loop, as in etcd; false with asynchronous storage writes. */
  readonly isBlocking: boolean;
}

export const NO_FAULTS: ActiveFaults = { pausedClients: [], isolatedClients: [], cuts: [], paused: [], latencies: {}, rules: [] };

type ProcessActionName = 'stop' | 'start' | 'pause' | 'resume' | 'timeout' | 'first';
type MachineActionName = 'diskSlow' | 'diskStall' | 'diskOk' | 'clockRate' | 'clockJump' | 'clockOk';
export type MessageActionName = Exclude<MessageFault['type'], 'healMessages'>;
type LifecycleActionName = 'shutdown' | 'wipe' | 'startExisting' | 'forceNewCluster' | 'restore';
type LinkActionName = 'cut' | 'isolate' | 'split' | 'heal' | 'slow';

/** The facts from which timeline labels, toasts and branch names are worded. Branches store it, so names and values must stay. */
export interface ActionDescription {
  /** The key of its texts in `i18n`. */
  readonly is:
    | ProcessActionName
    | LifecycleActionName
    | MachineActionName
    | LinkActionName
    | MessageActionName
    | ClientFault['type']
    | 'workload'
    | 'call';
  /** The members that it names, or the two ends of its link. Empty if it affects several links. */
  readonly members: readonly number[];
  /** If this is set, the texts name every link. */
  readonly links?: Links | 'all';
  /** The command line of a call, or a fault's argument if its texts show it; otherwise ''. */
  readonly text: string;
  /** The message types whose dropping and holding a release ends. Omitted where the active rules are unknown. */
  readonly ended?: Readonly<Record<'dropped' | 'held', readonly string[]>>;
  /** `oneWay`: from the first member to the second. `absent`: the message that it names was not in flight.
   * `inbound`, `outbound`: only to, or only from, its member. `split`: a heal that removes a wall. `reset`: the usual latency.
   * `all`: every link, or every link among its members. `each`: the same fault for each of its members. */
  readonly variant?: 'oneWay' | 'inbound' | 'outbound' | 'absent' | 'split' | 'reset' | 'all' | 'each';
}

/** An entry in the list of active faults. */
export interface ActiveFault {
  /** Formatted with the `active` text of its kind. */
  readonly description: ActionDescription;
  /** The actions that end it; empty if none can. */
  readonly undo: readonly Fault[];
}
