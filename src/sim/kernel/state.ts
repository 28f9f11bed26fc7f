/** The kernel's state, which is plain data between two advances. All queues are ordered by (time, source, sequence). */
import { assert, clonePrng, type Id64, type Prng, ZERO_ID } from '../../base/index.ts';
import type { MemberId } from '../../engine/raft/index.ts';
import type { ClusterIdentity, DiskRecord, MemberInfo } from '../../engine/server/index.ts';
import {
  type CallEnd,
  type Client,
  type ClientEffect,
  type ClientEvent,
  cloneClient,
  createClient,
  type FailedAttempt,
} from '../environment/client/state.ts';
import { cloneDisk, createDisk, type Disk, diskSynced, diskWrite } from '../environment/disk.ts';
import { linkTable } from '../environment/linkTable.ts';
import type { Machines } from '../environment/machine.ts';
import { cloneNetwork, createNetwork, type Network } from '../environment/network.ts';
import type {
  ChangeNote,
  Delivery,
  EntryNote,
  Host,
  HostLine,
  HostResult,
  InputObserver,
  StatusNote,
  StoreNote,
} from '../host/index.ts';
import type { CallAction, JournalEntry } from '../run/action.ts';
import { clusterOf, initialDiskRecords } from '../run/initialCluster.ts';
import type { MessageRule } from '../run/messageFaults.ts';
import { MAX_MEMBERS, type Scenario, type SimTime } from '../run/scenario.ts';
import { createTraceHash, type Row, type TraceHash } from '../run/trace.ts';
import type { RunningWorkload } from '../run/workload.ts';
import { type KernelRules, rulesOf } from '../unsafe/brokenRules.ts';
import type { SentPeerChange, TransportConnection } from './connectionState.ts';
import { createEventQueue, type EventQueue } from './eventQueue.ts';

/** Display summary of an appended entry, with the call that proposed it. */
export type EntryRecord = Omit<EntryNote, 'requestId'> & {
  /** 0 = none. */
  readonly call: number;
  /** With unsafe switches, where a term can have two leaders: the ordinal of the one that appended it. */
  readonly leader?: number;
};

/** A client's report to its caller: a stream message, a failed attempt, or the end of a call. */
export type ClientNotification =
  /** The start of a workload's call, which is not in the journal. */
  | { readonly type: 'begin'; readonly time: SimTime; readonly client: number; readonly call: number; readonly action: CallAction }
  | {
      readonly type: 'message';
      readonly time: SimTime;
      readonly client: number;
      readonly call: number;
      readonly response: StreamMessage;
    }
  | ({ readonly type: 'failed'; readonly time: SimTime; readonly client: number; readonly call: number } & FailedAttempt)
  | { readonly type: 'end'; readonly time: SimTime; readonly client: number; readonly call: number; readonly outcome: CallEnd };

type StreamMessage = Extract<ClientEffect, { type: 'deliver' }>['response'];

/** An exception that ended a member's process. */
export interface MemberException {
  readonly member: number;
  readonly time: SimTime;
  readonly message: string;
  readonly stack: string;
}

/** The kernel's output since the last {@link takeReleased}: rows in order, and the data that accompanies them. */
export interface ReleasedOutput {
  readonly rows: readonly Row[];
  /** Executed user actions. Rows refer to them by `order`. */
  readonly actions: readonly JournalEntry[];
  readonly entries: readonly EntryRecord[];
  /** Key changes, from the first member that applied each entry, by ascending index; see also `ChangeNote.applied`. */
  readonly changes: readonly ChangeNote[];
  /** Both in time order for each member. */
  readonly stores: readonly StoreNote[];
  readonly statuses: readonly StatusNote[];
  readonly notifications: readonly ClientNotification[];
  readonly thrown: readonly MemberException[];
}

export interface QueuedDelivery {
  readonly time: SimTime;
  readonly source: number;
  readonly sequence: number;
  readonly input: Delivery['input'];
  /** The process that it was sent to; a later process at the same address does not receive it. */
  readonly incarnation: number;
  /** The sender's ordinal, for reporting a loss; 0 = not sent by a member. */
  readonly from: number;
  readonly client: number;
  readonly attempt: number;
  /** Message id, or call number. */
  readonly ref: number;
  /** Set on a connection's timeout notification, which is dropped if the connection has changed since. */
  readonly connection?: { readonly index: number; readonly version: number };
}

export interface KernelMember {
  readonly ordinal: number;
  /** `ZERO_ID` if no member has ever run in this slot. */
  id: MemberId;
  isUp: boolean;
  /** Paused as by SIGSTOP: input stays in its inbox. */
  isPaused: boolean;
  /** It has received SIGTERM, and refuses new client requests. */
  isShuttingDown: boolean;
  incarnation: number;
  /**
   * Identifies the history of its log. `--force-new-cluster` begins a new generation, in which indexes, terms and revisions of the
   * old one are used again for other entries. A member that joins takes the roster's generation. 0 in most runs.
   */
  generation: number;
  /** `wiped`: deleted, and no process has booted since. `joined`: created after that, by `--initial-cluster-state existing`. */
  dataDir: 'initial' | 'wiped' | 'joined';
  /** Its machine is gone, and never starts again. */
  isDestroyed?: boolean;
  /** The member list that its process would give to a peer. */
  memberList: readonly MemberInfo[];
  /** The members whose removal its latest process has applied. */
  removedIds: readonly MemberId[];
  /** The end of its last process, with the log lines of that instant, which no host holds any more. */
  lastStop: { readonly time: SimTime; readonly lines: readonly HostLine[] } | undefined;
  /** Read it through {@link sortedInbox} where the order matters. */
  inbox: QueuedDelivery[];
  isInboxSorted: boolean;
  disk: Disk;
  nextLocal: SimTime;
  /** Messages sent so far. */
  sent: number;
  /** Sequence counter for events that its address generates without a process, such as refusals. */
  addressSequence: number;
}

export interface KernelClient {
  readonly client: Client;
  inbox: EventQueue<QueuedEvent>;
  sequence: number;
}

export interface QueuedEvent {
  readonly time: SimTime;
  readonly source: number;
  readonly sequence: number;
  readonly event: ClientEvent;
}

export interface PendingRow {
  readonly source: number;
  readonly sequence: number;
  readonly time: SimTime;
  /** undefined for a notification without a row. */
  readonly row: Row | undefined;
  /** The client notification at that instant, if any. */
  readonly notifications: ClientNotification | undefined;
}

/** A rule with the journal order of its action. */
export type OrderedRule = MessageRule & { readonly order: number };

export interface MessageFaults {
  rules: readonly OrderedRule[];
  /** By link index, oldest first. Each keeps the time at which it would have arrived. */
  readonly held: Map<number, readonly QueuedDelivery[]>;
  /** By link index; created by a link's first random fault. */
  readonly streams: Map<number, Prng>;
}

export interface Kernel {
  readonly scenario: Scenario;
  readonly rules: KernelRules;
  /** Every event before this time has happened. */
  now: SimTime;
  /** By ordinal - 1: the initial members, then further slots, which are created on first use. */
  readonly members: KernelMember[];
  /** The cluster's membership, according to the member with the highest applied index in the latest generation. */
  membership: { readonly generation: number; readonly index: number; readonly members: readonly MemberInfo[] };
  /** A wipe or a forced new cluster has broken Raft's assumptions, so a panic is no longer a bug. */
  hasLostData: boolean;
  /** The slot of every member that has ever been in the roster, by id; 0 = it has none. */
  readonly places: Map<MemberId, number>;
  /** Connections between members, as a link table. Each is stored at the link from the lower ordinal to the higher. */
  readonly connections: TransportConnection[];
  /** A link table: at the link from a peer to the member that observes it. */
  readonly peerChanges: (SentPeerChange | undefined)[];
  readonly network: Network;
  /** Disk and clock faults; absent until the first one. */
  machines?: Machines;
  readonly messageFaults: MessageFaults;
  readonly clients: Map<number, KernelClient>;
  workload?: RunningWorkload | undefined;
  /** All user actions, executed and scheduled. */
  readonly journal: JournalEntry[];
  /** Number of journal entries that have been executed. */
  done: number;
  /** Call numbers by the request id in their log entry. */
  readonly calls: Map<Id64, number>;
  pendingRows: PendingRow[];
  released: { [Part in keyof ReleasedOutput]: ReleasedOutput[Part][number][] };
  /** The cluster of the latest `restore`, which replaces the scenario's. */
  restoredCluster?: ClusterIdentity;
  /** Index of the last entry whose changes were released, by generation. */
  readonly lastEmittedChange: number[];
  actionSequence: number;
  readonly hash: TraceHash;
  /** The row budget (`rowBudget.ts`), counted in the rows of `hash`; Infinity = none. Set it before the first advance. */
  maxRows: number;
  /** The time at which the budget ends the run; Infinity until the trace has `maxRows` rows. */
  budgetEnd: SimTime;
  /** The virtual second of the last released row, and the number of rows before that second. */
  rowSecond: { readonly index: number; readonly rowsBefore: number };
  hasStarted: boolean;
  /** Remove it before the kernel is cloned or serialized. */
  observer?: RunObserver | undefined;
}

/** Watches an inline run without affecting it. Each node's calls are in time order, but nodes run ahead of each other. */
export interface RunObserver extends InputObserver {
  onBoot(host: Host, time: SimTime): void;
  /** A member has booted or run. The rows of its result follow. */
  onResult(member: number, result: HostResult): void;
  onRow(row: Row, source: number, sequence: number): void;
  /** Called before the client handles the event. */
  onClientEvent(client: Client, queued: QueuedEvent): void;
  /** The effects of the client's last event, or of the action that is being executed. */
  onClientEffects(client: Client, time: SimTime, effects: readonly ClientEffect[]): void;
}

/** Source numbers break ties within an instant: user actions (0), members by ordinal, clients, then addresses without a process. */
export const CLIENT_SOURCE = 100;
export const ADDRESS_SOURCE = 1_000;

/** A message's id is its sender's ordinal times this, plus the number of its earlier messages. */
export const MESSAGE_IDS_PER_MEMBER = 1_000_000_000;

/** A cluster at time 0. @param rules only an inline run can have others than its scenario's */
export function createKernel(scenario: Scenario, rules: KernelRules = rulesOf(scenario.unsafe)): Kernel {
  const cluster = clusterOf(scenario);
  const initialRecords = initialDiskRecords(scenario);
  return {
    scenario,
    rules,
    now: 0,
    membership: { generation: 0, index: 0, members: cluster.members },
    hasLostData: false,
    places: new Map(cluster.members.map((member, i) => [member.id, i + 1])),
    connections: linkTable(() => ({ isUp: false, version: 0, notifiedAt: 0 })),
    peerChanges: linkTable(() => undefined),
    members: cluster.members.map((member, i) => createMember(i + 1, member.id, initialRecords[i] ?? [])),
    network: createNetwork(scenario),
    messageFaults: { rules: [], held: new Map(), streams: new Map() },
    clients: new Map(),
    journal: [],
    done: 0,
    calls: new Map(),
    pendingRows: [],
    released: emptyOutput(),
    lastEmittedChange: [0],
    actionSequence: 0,
    hash: createTraceHash(),
    maxRows: Number.POSITIVE_INFINITY,
    budgetEnd: Number.POSITIVE_INFINITY,
    rowSecond: { index: 0, rowsBefore: 0 },
    hasStarted: false,
  };
}

/** A copy that behaves exactly as the original would. Call only between two advances. */
export function cloneKernel(kernel: Kernel): Kernel {
  return {
    ...kernel,
    members: kernel.members.map((member) => ({ ...member, inbox: member.inbox.slice(), disk: cloneDisk(member.disk) })),
    places: new Map(kernel.places),
    connections: kernel.connections.slice(),
    peerChanges: kernel.peerChanges.slice(),
    network: cloneNetwork(kernel.network),
    messageFaults: {
      rules: kernel.messageFaults.rules,
      held: new Map(kernel.messageFaults.held),
      streams: new Map([...kernel.messageFaults.streams].map(([link, stream]) => [link, clonePrng(stream)])),
    },
    journal: kernel.journal.slice(),
    clients: new Map(
      [...kernel.clients].map(([ordinal, { client, inbox, sequence }]) => [
        ordinal,
        { client: cloneClient(client), inbox: { heap: inbox.heap.slice() }, sequence },
      ]),
    ),
    calls: new Map(kernel.calls),
    lastEmittedChange: kernel.lastEmittedChange.slice(),
    pendingRows: kernel.pendingRows.slice(),
    released: {
      rows: kernel.released.rows.slice(),
      actions: kernel.released.actions.slice(),
      entries: kernel.released.entries.slice(),
      changes: kernel.released.changes.slice(),
      stores: kernel.released.stores.slice(),
      statuses: kernel.released.statuses.slice(),
      notifications: kernel.released.notifications.slice(),
      thrown: kernel.released.thrown.slice(),
    },
    hash: { hash: { ...kernel.hash.hash }, rows: kernel.hash.rows },
  };
}

/** Returns and clears the released output. */
export function takeReleased(kernel: Kernel): ReleasedOutput {
  const released = kernel.released;
  kernel.released = emptyOutput();
  return released;
}

function emptyOutput(): Kernel['released'] {
  return { rows: [], actions: [], entries: [], changes: [], stores: [], statuses: [], notifications: [], thrown: [] };
}

/** The highest ordinal of a slot in which a member has ever run. */
export function memberCount(kernel: Kernel): number {
  return kernel.members.findLastIndex((member) => member.id !== ZERO_ID) + 1;
}

export function memberOf(kernel: Kernel, ordinal: number): KernelMember {
  assert(Number.isInteger(ordinal) && ordinal >= 1 && ordinal <= MAX_MEMBERS, 'the ordinal is that of a member slot', { ordinal });
  while (kernel.members.length < ordinal) kernel.members.push(createMember(kernel.members.length + 1, ZERO_ID, []));
  return kernel.members[ordinal - 1] as KernelMember; // the loop above has created it
}

/** Creates the client on first use. */
export function clientOf(kernel: Kernel, ordinal: number): KernelClient {
  let client = kernel.clients.get(ordinal);
  if (client === undefined) {
    client = { client: createClient(kernel.scenario.seed, ordinal), inbox: createEventQueue(), sequence: 0 };
    kernel.clients.set(ordinal, client);
  }
  return client;
}

function createMember(ordinal: number, id: MemberId, records: readonly DiskRecord[]): KernelMember {
  const disk = createDisk();
  diskSynced(disk, diskWrite(disk, records, false));
  return {
    ordinal,
    id,
    isUp: false,
    isPaused: false,
    isShuttingDown: false,
    incarnation: 0,
    generation: 0,
    dataDir: 'initial',
    memberList: [],
    removedIds: [],
    lastStop: undefined,
    inbox: [],
    isInboxSorted: true,
    disk,
    nextLocal: Number.POSITIVE_INFINITY,
    sent: 0,
    addressSequence: 0,
  };
}
