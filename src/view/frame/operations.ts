/**
 * Defines an operation, which is a request, an election or the repair of a log, and its phases. `../fold/operations.ts` records
 * them.
 */
import type { LogPosition } from '../../sim/index.ts';
import type { CallFrame } from './callFrame.ts';
import type { ConfigFrame } from './configFrame.ts';

/** `asked` lasts until a leader has the request. A write then passes the next three phases, and a read the last two. */
export type CommandPhase = 'asked' | 'replicating' | 'committed' | 'answered' | 'confirmingRead' | 'reading';

export type RepairPhase = 'check' | 'backUp' | RepairPlan['transfer'] | 'caughtUp';

export type OperationPhase = CommandPhase | RepairPhase | 'timeout' | 'preVote' | 'vote' | 'leader';

interface Progress<Phase extends OperationPhase> {
  /** The id is unique in a run. The version counts the operation's changes. */
  readonly id: string;
  readonly version: number;
  /** The member that the client has asked, the candidate, or the follower. */
  readonly member: number;
  readonly begunAt: number;
  readonly phase: Phase;
  readonly starts: Readonly<Partial<Record<OperationPhase, number>>>;
}

/** The record of a request up to one of its attempts. `../facts/requestStory.ts` says what it means. */
export interface RequestOperation extends Progress<CommandPhase> {
  /** A request is `local` until it is known to need Raft. */
  readonly type: 'write' | 'read' | 'local';
  readonly call: CallFrame;
  readonly isForwarded: boolean;
  /** The leader counts the acknowledgements of a write's entry under this configuration. */
  readonly entry?: { readonly leader: number; readonly term: number; readonly index: number; readonly config: ConfigFrame };
  /** The latest message that asks a leader for a read index, unless it was lost. */
  readonly readRequest?: { readonly id: number; readonly to: number } | undefined;
  /** Its member applied the entry at this time, when it could no longer respond. */
  readonly appliedLateAt?: number;
  /** The attempts before this one, and the member that the client asked first. */
  readonly failedAttempts?: { readonly count: number; readonly firstMember: number } | undefined;
  /** This attempt has waited for its member to learn of a leader. */
  readonly hasAwaitedLeader?: true;
  /** Its member is out of space, and proposes an alarm in its place. */
  readonly raisesAlarm?: true;
  /** The latest election that was won before the request's member learned of its commit or its read index. */
  readonly election?: { readonly leader: number; readonly term: number; readonly at: number } | undefined;
}

export interface ElectionOperation extends Progress<OperationPhase> {
  readonly type: 'election';
  /** The candidate wants to lead this term. */
  readonly term: number;
  /** The candidate sent its pre-vote requests at this time. */
  readonly askedAt?: number;
}

/** The phases of a repair are known from its start. A leader that takes another way corrects them. */
export interface RepairPlan {
  /** The follower rejects an AppendEntries, and the leader lowers nextIndex. */
  readonly backsUp: boolean;
  readonly transfer: 'overwrite' | 'append' | 'snapshot';
}

/** The consistency check of an AppendEntries. Raft §5.3. */
export interface LogCheck {
  /** The id of the AppendEntries, or of its rejection. */
  readonly flight: number;
  readonly arrivesAt: number;
  readonly prev: LogPosition;
  /** The term of the follower's entry at that index, or 0 if it has none. It is undefined until the follower has compared them. */
  readonly ownTerm?: number;
}

export interface RepairOperation extends Progress<RepairPhase>, RepairPlan {
  readonly type: 'repair';
  readonly leader: number;
  readonly term: number;
  /** The follower has caught up when the leader's matchIndex for it has reached this. */
  readonly lastIndex: number;
  readonly check?: LogCheck | undefined;
  /** The follower has last rejected an AppendEntries, or changed its log, at this time. */
  readonly decidedAt?: number;
}

export type TrackedOperation = RequestOperation | ElectionOperation | RepairOperation;

/** Has the newest version of each operation, by id, so it knows the phases after the playhead too. */
export type PhaseTable = Map<string, TrackedOperation>;

export function requestOperationOf(operations: readonly TrackedOperation[], call: number): RequestOperation | undefined {
  return operations.find((each): each is RequestOperation => 'call' in each && each.call.id === call);
}

export function repairOperationOf(operations: readonly TrackedOperation[], follower: number): RepairOperation | undefined {
  return operations.find((each): each is RepairOperation => each.type === 'repair' && each.member === follower);
}

export function enterPhase<Operation extends TrackedOperation>(
  operation: Operation,
  phase: Operation['phase'],
  time: number,
): Operation {
  return { ...operation, phase, starts: { ...operation.starts, [phase]: time } };
}
