/** The state of a host, and the types of its inputs and results. */
import type { Chunks } from '../../base/index.ts';
import type { MemberId, Raft, TrackerConfig } from '../../engine/raft/index.ts';
import type { Member, MemberConfig, MemberInput, MemberOutput, PeerObservation, PutHeadroom } from '../../engine/server/index.ts';
import type { Machines } from '../environment/machine.ts';
import type { SimTime } from '../run/scenario.ts';
import type { Row } from '../run/trace.ts';
import type { ListedSwitch } from '../run/unsafeSwitches.ts';

/** The configuration with which a member's process is started. */
export interface HostConfig {
  readonly ordinal: number;
  /** Counts the processes started in this slot, from 1. */
  readonly incarnation: number;
  /** See `KernelMember.generation`. */
  readonly generation: number;
  /** If it begins a generation: the one that its disk was written in, and the commit index there. */
  readonly forcedFrom?: { readonly generation: number; readonly commit: number };
  readonly member: MemberConfig;
  /** Ids by ordinal - 1; `ZERO_ID` for an unused slot. */
  readonly ids: readonly MemberId[];
  /** The peer URL of each slot, by ordinal - 1. It identifies members that are added later. */
  readonly peerUrls: readonly string[];
  /** Duration of a disk sync, µs. */
  readonly diskSync: SimTime;
  /** The disk and clock faults at the time of the boot. */
  readonly machines?: Machines;
  /** The scenario's switches, from which another thread derives the member's rules. */
  readonly unsafe?: readonly ListedSwitch[];
}

/** An external input to a member. Ordered by (time, source, sequence). */
export interface Delivery {
  readonly time: SimTime;
  readonly source: number;
  readonly sequence: number;
  readonly input: MemberInput | Resumption | MachineChange | PeerChange;
}

/** The disk and clock faults have changed. */
interface MachineChange {
  readonly type: 'machines';
  readonly machines: Machines;
}

/** A peer's process or links have changed. Only the server log and the metrics follow it, so it leaves no row. */
export interface PeerChange {
  readonly type: 'peerChange';
  readonly peer: MemberId;
  readonly condition: PeerObservation;
  readonly incarnation: number;
}

/** Resumes a paused process. Missed ticks are skipped, and a sync that ended during the pause completes now. */
export interface Resumption {
  readonly type: 'resume';
}

/** Is called around every input that a member handles. `afterInput` is not called if the member throws. */
export interface InputObserver {
  /** @param delivery undefined for a tick and for the end of a sync */
  beforeInput(host: Host, input: MemberInput, time: SimTime, delivery: Delivery | undefined): void;
  afterInput(host: Host, outputs: readonly MemberOutput[]): void;
}

/** Reads what a row omits from the member, at the moment when the row is emitted. It must change nothing. */
export interface HostProbe {
  onAppend(row: Row, member: Member): void;
  /** @param steps the row's last entries, each of which raised the revision */
  onApply(row: Row, member: Member, steps: readonly AppliedOutput[]): void;
  onThrown(member: number, message: string): void;
}

type AppliedOutput = Extract<MemberOutput, { type: 'applied' }>;

/** An output with its sequence number. Outputs and rows share one sequence per member. */
export interface TimedOutput {
  readonly time: SimTime;
  readonly sequence: number;
  readonly output: MemberOutput | { readonly type: 'safe'; readonly position: number };
}

/** A row with its sequence number. */
export interface TimedRow {
  readonly sequence: number;
  readonly row: Row;
}

/** Display summary of an entry as a leader appended it. */
export interface EntryNote {
  readonly term: number;
  readonly index: number;
  /** For 'conf', `key` is the change type and `value` the member id in hex. For 'other', `key` is the request type. */
  readonly kind: 'noop' | 'put' | 'delete' | 'txn' | 'lease' | 'conf' | 'compact' | 'other';
  readonly key: string;
  readonly value: string;
  /** '' for an entry that no client requested. */
  readonly requestId: string;
  /** When it was appended. Released once data was lost, so that a term can be used again, unless unsafe switches are on. */
  readonly time?: SimTime;
  /** See `KernelMember.generation`. Omitted: 0. */
  readonly generation?: number;
}

/**
 * Display summary of an applied entry's change to one key. Until a wipe, and without unsafe switches, it is the same on every
 * member.
 */
export interface ChangeNote {
  /** Not a change by an entry, but a key of a snapshot that was restored within the run. */
  readonly isRestored?: true;
  /** Released only once stores can differ. From then on, the notes of every member are released. */
  readonly applied?: { readonly member: number; readonly time: SimTime };
  /** A change at this index, or a later one, was released before. */
  readonly isRepeated?: true;
  readonly index: number;
  readonly key: string;
  /** The key's bytes, which give its order. Omitted for a restored key, like `version`. */
  readonly bytes?: string;
  readonly version?: number;
  /** The key's lease, in hex. */
  readonly lease?: string;
  /** The start of the value; undefined = the key was deleted. */
  readonly value: string | undefined;
  /** See `KernelMember.generation`. Omitted: 0. */
  readonly generation?: number;
}

/**
 * The state of a member's store, reported while an alarm is raised and once when it clears. It has no row, so it does not affect
 * the trace digest.
 */
export interface StoreNote extends PutHeadroom {
  readonly time: SimTime;
  /** Ordinal. */
  readonly member: number;
  /** The alarm that blocks writes; undefined = none. */
  readonly alarm: 'nospace' | 'corrupt' | undefined;
}

/** A member's unfinished operations, reported at boot and on every change. Like a store note, it has no row. */
export interface StatusNote {
  readonly time: SimTime;
  /** Ordinal. */
  readonly member: number;
  /** The proposal of its attributes, until which it serves no client. 'waiting': for a leader. Undefined: it has been applied. */
  readonly publication: 'waiting' | 'proposed' | undefined;
  /** It is transferring its leadership to the member with this ordinal (0 if that has none), and drops proposals meanwhile. */
  readonly transferee: number | undefined;
  /** A peer has told it that it is removed, so it is about to exit. */
  readonly isRemoved: boolean;
}

export interface HostResult {
  readonly outputs: readonly TimedOutput[];
  readonly rows: readonly TimedRow[];
  readonly notes: readonly EntryNote[];
  /** In apply order, including entries that are applied again after a restart. */
  readonly changes: readonly ChangeNote[];
  readonly stores: readonly StoreNote[];
  readonly statuses: readonly StatusNote[];
  /** Time of the member's next local event. */
  readonly nextLocal: SimTime;
  /** Number of deliveries processed: all of them, unless the process ended. */
  readonly handled: number;
  /** When the process exited because the member was removed from the cluster, or had shut down. */
  readonly exitedAt: SimTime | undefined;
  /** The exception that ended the process. */
  readonly thrown: { readonly time: SimTime; readonly message: string; readonly stack: string } | undefined;
  /** If the process ended: the server log lines of its last instant. */
  readonly lastLines?: readonly HostLine[];
  /** The exception is a panic of Raft. */
  readonly isPanic?: boolean;
}

/** A disk sync. `doneAt` is Infinity while the disk is stalled. */
export interface Sync {
  readonly startedAt: SimTime;
  readonly doneAt: SimTime;
  readonly position: number;
}

export interface Host {
  readonly config: HostConfig;
  readonly member: Member;
  /** The current disk and clock faults; undefined if there have been none. */
  machines: Machines | undefined;
  nextTick: SimTime;
  /** The sync in progress; a disk performs one at a time. */
  sync: Sync | undefined;
  /** When the last completed sync began. */
  lastSyncStartedAt: SimTime;
  /** The position that the next sync must reach. It covers all syncs requested during the current one. */
  nextSync: number | undefined;
  sequence: number;
  /** When it last received a message from its leader. */
  leaderHeardAt: SimTime;
  /** Ordinals of members that were added later, by id. Replaced, never mutated. */
  added: ReadonlyMap<MemberId, number>;
  /** The latest lines of its server log. */
  readonly lines: Chunks<HostLine>;
  /** The values last emitted in rows and notes. */
  emitted: EmittedState;
}

/** A server log line with its time. */
export interface HostLine {
  readonly time: SimTime;
  /** How far the member's wall clock was ahead, µs; absent if it was correct. */
  readonly wallClockError?: number;
  readonly line: Extract<MemberOutput, { type: 'log' }>['line'];
}

interface EmittedState {
  term: number;
  role: Raft['role'];
  vote: MemberId;
  lead: MemberId;
  /** Ordinals of `vote` and `lead`. */
  votePlace: number;
  leadPlace: number;
  commit: number;
  applied: number;
  last: number;
  durable: number;
  /** Last index that has been compacted out of memory. */
  compacted: number;
  /** Index of the last snapshot from a leader. */
  snapshot: number;
  config: TrackerConfig | undefined;
  timerAt: SimTime;
  timerFrom: SimTime;
  /** Raft's `timeoutDraws` when the user last set the timeout; 0 = never. */
  chosenDraw: number;
  /** The position of the sync in progress on a slow or stalled disk. */
  faultySync: number | undefined;
  /** By ordinal - 1: match, next, state. */
  progress: readonly (readonly [number, number, number] | undefined)[];
  votes: readonly number[];
  status: StatusNote | undefined;
  /** The last store note, while an alarm is raised. */
  store: Omit<StoreNote, 'time' | 'member'> | undefined;
  /** The database file at the time of that note. */
  file: Member['disk']['file'] | undefined;
}

export interface Effects {
  hasExited: boolean;
  /** Applied entries that raised the store's revision and have no row yet, in order. */
  steps: AppliedOutput[];
  readonly probe: HostProbe | undefined;
  readonly outputs: TimedOutput[];
  readonly rows: TimedRow[];
  readonly notes: EntryNote[];
  readonly changes: ChangeNote[];
  readonly stores: StoreNote[];
  readonly statuses: StatusNote[];
}

export function createEffects(probe: HostProbe | undefined): Effects {
  return { hasExited: false, steps: [], probe, outputs: [], rows: [], notes: [], changes: [], stores: [], statuses: [] };
}
