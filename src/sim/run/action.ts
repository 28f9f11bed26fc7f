/** The user actions on a cluster, as plain data. The journal consists of these alone. */
import type { Bytes } from '../../base/index.ts';
import type { ApiRequest } from '../../engine/server/index.ts';
import type { Links, MessageFault } from './messageFaults.ts';
import type { SimTime } from './scenario.ts';

/** Why a directed link is cut. A link carries messages again when its last cause is gone. */
export type CutCause = 'hand' | `isolate:${number}` | `wall:${number}`;

/** The line that draws a partition on the stage, in fractions of its width and height. It does not affect the simulation. */
export interface WallLine {
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
}

/** The line of a partition that nobody has drawn. The stage moves it to where it separates the two sides. */
export const MIDDLE_LINE: WallLine = { x1: 0.5, y1: 0, x2: 0.5, y2: 1 };

/** A fault of one client, or its repair. */
export type ClientFault =
  /**
   * Pauses the client's programs as SIGSTOP does. They run outside the simulation, so this changes nothing in it:
   * `consoleClients.ts` passes it on at its time.
   */
  | { readonly type: 'pauseClient'; readonly client: number }
  | { readonly type: 'resumeClient'; readonly client: number }
  /** Resets the client's connections and refuses new ones. Requests that are in flight still reach their member. */
  | { readonly type: 'isolateClient'; readonly client: number }
  | { readonly type: 'rejoinClient'; readonly client: number };

/** A fault or a repair. Each has a row in `runs/faults/table.ts` and in `view/fold/faults/table.ts`. */
export type Fault =
  | ClientFault
  /** Kills the process: memory is lost, synced writes remain. No effect on a member that is not running. */
  | { readonly type: 'crash'; readonly member: number }
  /**
   * Boots a process, either from its disk or as a new member (after `member add` with that slot's peer URL). No effect on a running
   * member or on a slot that the cluster does not know.
   */
  | { readonly type: 'restart'; readonly member: number }
  /**
   * Boots a process with one of etcd's flags: `--initial-cluster-state existing`, which matters only if its data directory is
   * empty, or `--force-new-cluster`, which matters only if it is not. No effect on a running member.
   */
  | { readonly type: 'startExisting'; readonly member: number }
  | { readonly type: 'forceNewCluster'; readonly member: number }
  /**
   * Sends SIGTERM: the member refuses new clients, transfers its leadership and exits. No effect on a member that is not running.
   */
  | { readonly type: 'shutdown'; readonly member: number }
  /** Deletes the data directory. No effect on a running member. `isDestroyed`: the machine is gone too, and never starts again. */
  | { readonly type: 'wipe'; readonly member: number; readonly isDestroyed?: boolean | undefined }
  /**
   * Starts a cluster of `size` members from a snapshot. A `bumpRevision` above 0 also marks earlier revisions as compacted. No
   * effect unless every member is wiped.
   */
  | {
      readonly type: 'restore';
      readonly size: number;
      readonly bumpRevision: number;
      /** The ordinals of `--initial-cluster`. Omitted: the scenario's initial members. */
      readonly members?: readonly number[] | undefined;
      /** A file from `snapshot save`. Omitted: the scenario's. */
      readonly snapshot?: Bytes | undefined;
    }
  /** Pauses the process as SIGSTOP does; its input queues up. No effect on a member that is not running. */
  | { readonly type: 'pause'; readonly member: number }
  /** Resumes a paused process with its queued input. Missed ticks are skipped. */
  | { readonly type: 'resume'; readonly member: number }
  /**
   * Expires the election timers of these members at the same instant. If messages from a stopped member are still in flight to
   * them, it waits for those, which would reset the timers. No effect on a leader, a learner or a member that is not running.
   */
  | { readonly type: 'electionTimeout'; readonly members: readonly number[] }
  /**
   * Sets the election timeout of every running member to `chosenTimeoutTicks`, until Raft draws its next one. No timer is
   * restarted.
   */
  | { readonly type: 'timeoutFirst'; readonly member: number }
  /**
   * Sets how long an fsync takes on a member's machine, in µs, including the one in progress. `stall`: it does not return. Omitted:
   * the scenario's duration.
   */
  | { readonly type: 'disk'; readonly member: number; readonly syncTime?: SimTime | 'stall' }
  /**
   * Sets the rate of a machine's clock (1 = correct), or moves its wall clock by `jump` µs. With neither, the rate returns to 1 and
   * the wall clock to the correct time.
   */
  | { readonly type: 'clock'; readonly member: number; readonly rate?: number; readonly jump?: number }
  | MessageFault
  /** Starts the background workload, or replaces its settings. A rate of 0 stops it. */
  | {
      readonly type: 'workload';
      /** Requests per second. */
      readonly rate: number;
      /** The percentage of requests that are linearizable reads; the others are puts. */
      readonly reads: number;
      /** The number of keys that the requests are spread over. */
      readonly keys: number;
    }
  /** Cuts directed links [from, to]. Messages in flight on them, and all later ones, are lost. */
  | {
      readonly type: 'cut';
      readonly cause: CutCause;
      readonly links: Links;
      readonly wall?: WallLine;
    }
  /** Removes one cause from the links; `'all'` removes every cause. */
  | { readonly type: 'heal'; readonly cause: CutCause | 'all'; readonly links: Links }
  /** Sets the latency of these directed links, ± the scenario's jitter. Omitted: resets it to the scenario's latency. */
  | { readonly type: 'slow'; readonly links: Links; readonly latency?: SimTime };

export type FaultOf<Type extends Fault['type']> = Extract<Fault, { readonly type: Type }>;

/** The settings of a background workload. */
export type Workload = Omit<FaultOf<'workload'>, 'type'>;

export type Action =
  | Fault
  /**
   * A client request. `endpoints` are member ordinals in the client's order (0 = an address without a member). `timeout` is in µs;
   * undefined = none.
   */
  | {
      readonly type: 'call';
      readonly client: number;
      /** Chosen by the caller; unique in a run. */
      readonly call: number;
      readonly endpoints: readonly number[];
      readonly request: ApiRequest;
      readonly timeout: SimTime | undefined;
      /** For streams: the member ends the stream after three election timeouts without a leader. */
      readonly requireLeader: boolean;
      /** The auth token from an `authenticate` call. Omitted: unauthenticated. */
      readonly token?: Bytes | undefined;
      /** Credentials with which the client logs in again if its token is rejected. Omitted: it does not. */
      readonly login?: { readonly name: Bytes; readonly password: Bytes } | undefined;
      /** Try each endpoint at most once. Omitted: retry as etcd's client library does. */
      readonly once?: boolean | undefined;
      /** The command as typed, for the timeline; '' leaves the call unlabelled. */
      readonly text: string;
    }
  /** The client cancels a call (Ctrl-C, or the end of a watch). */
  | { readonly type: 'cancel'; readonly call: number };

/** Whether the action starts a member's process, with or without a flag. */
export function isStart(action: Action): action is FaultOf<'restart' | 'startExisting' | 'forceNewCluster'> {
  return action.type === 'restart' || action.type === 'startExisting' || action.type === 'forceNewCluster';
}

/**
 * The election timeout that `timeoutFirst` gives its member, or the longest possible one for the others. With CheckQuorum, voters
 * ignore a candidate for `electionTicks` after the last heartbeat; two more ticks allow for the phase of their ticks and for
 * jitter.
 */
export function chosenTimeoutTicks(electionTicks: number, isFirst: boolean): number {
  const longest = 2 * electionTicks - 1;
  return isFirst ? Math.min(electionTicks + 2, longest) : longest;
}

export type CallAction = Extract<Action, { readonly type: 'call' }>;

/** The page uses this client for requests that bypass the consoles, and a lesson for its `replace` lines. */
export const PAGE_CLIENT = 90;

/** Whether the page makes the call for itself, as when a member's menu asks for the id that its command needs. */
export function isPageLookUp({ client, request }: Pick<CallAction, 'client' | 'request'>): boolean {
  return client === PAGE_CLIENT && (request.type === 'memberList' || request.type === 'snapshot');
}

export function isFault(action: Action): action is Fault {
  return action.type !== 'call' && action.type !== 'cancel';
}

/** Actions of the same instant are executed by `order`, before the members' events of that time. */
export interface JournalEntry {
  readonly at: SimTime;
  /** Counts from 0 through the whole journal. */
  readonly order: number;
  readonly action: Action;
}
