/** Defines an operation, which is one attempt at a request or an election, and its phases. `../fold/operations.ts` records them. */
import type { CallFrame } from './callFrame.ts';
import type { ConfigFrame } from './configFrame.ts';

/** `asked` lasts until a leader has the request. A write then passes the next three phases, and a read the last two. */
export type CommandPhase = 'asked' | 'replicating' | 'committed' | 'answered' | 'confirmingRead' | 'reading';

export type OperationPhase = CommandPhase | 'timeout' | 'preVote' | 'vote' | 'leader';

interface Progress<Phase extends OperationPhase> {
  /** The id is unique in a run. The version counts the operation's changes. */
  readonly id: string;
  readonly version: number;
  /** The member that the client has asked, or the candidate. */
  readonly member: number;
  readonly begunAt: number;
  readonly phase: Phase;
  readonly starts: Readonly<Partial<Record<OperationPhase, number>>>;
}

export interface RequestOperation extends Progress<CommandPhase> {
  /** A request is `local` until it is known to need Raft. */
  readonly type: 'write' | 'read' | 'local';
  readonly call: CallFrame;
  readonly isForwarded: boolean;
  /** The leader counts the acknowledgements of a write's entry under this configuration. */
  readonly entry?: { readonly leader: number; readonly term: number; readonly index: number; readonly config: ConfigFrame };
  /** The latest message that asks a leader for a read index, unless it was lost. */
  readonly readRequest?: { readonly id: number; readonly to: number } | undefined;
}

export interface ElectionOperation extends Progress<OperationPhase> {
  readonly type: 'election';
  /** The candidate wants to lead this term. */
  readonly term: number;
  /** The candidate sent its pre-vote requests at this time. */
  readonly askedAt?: number;
}

export type TrackedOperation = RequestOperation | ElectionOperation;

/** Has the newest version of each operation, by id, so it knows the phases after the playhead too. */
export type PhaseTable = Map<string, TrackedOperation>;

export function requestOperationOf(operations: readonly TrackedOperation[], call: number): RequestOperation | undefined {
  return operations.find((each): each is RequestOperation => each.type !== 'election' && each.call.id === call);
}
