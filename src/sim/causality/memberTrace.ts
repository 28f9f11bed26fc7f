/** The tracer's state for one process, and the functions that record its events and marks. */
import type { Id64 } from '../../base/index.ts';
import { currentRevision } from '../../engine/kv/index.ts';
import { type Message, raftFirstIndex, type TrackerConfig } from '../../engine/raft/index.ts';
import type { Member, MemberInput, MemberOutput } from '../../engine/server/index.ts';
import type { Host } from '../host/index.ts';
import type { Kernel } from '../kernel/index.ts';
import type { SimTime } from '../run/scenario.ts';
import { type EventRef, memberRef } from './eventRef.ts';
import type { TxnOutcome } from './events.ts';
import { changeFilter, type EventBody, type EventRecording, markedOrPlaceholder, record, type SpanFilter } from './recording.ts';

/** A member's output, recorded when it is produced. It becomes an event when the kernel sends it. */
export interface Attribution {
  readonly order: number;
  readonly cause: EventRef;
  readonly origin: EventRef;
  readonly waitedFor: EventRef | null;
  readonly txn: TxnOutcome | undefined;
}

/** The input that a member is handling. */
export interface InputContext {
  readonly input: MemberInput | undefined;
  readonly time: SimTime;
  /** The input's event. A function if the event is recorded only when it has an effect. */
  trigger: EventRef | (() => EventRef);
  /** The last apply, proposal or confirmed read during this input, which causes what the server does next. */
  latest: EventRef | undefined;
  /** The event of the last local step during this input that has one. */
  lastStep?: EventRef | undefined;
  /** Number of outputs that have been attributed. */
  outputCount: number;
  /** The messages that Raft has queued during this input. */
  readonly queued: Message[];
  /** The member's state when the input began. */
  readonly waitingProposals: Member['writes']['waitingProposals'];
}

export interface MemberTrace {
  readonly recording: EventRecording;
  readonly kernel: Kernel;
  readonly host: Host;
  readonly ordinal: number;
  /** Prefix of the keys of this process's marks. */
  readonly prefix: string;
  handling: InputContext;
  /** The event that produced each message that Raft has queued. */
  readonly origins: Map<Message, EventRef>;
  readonly attributions: Map<MemberOutput, Attribution>;
  /** The write that the server is about to propose. */
  proposing: { readonly call: number; readonly requestId: Id64; readonly cause: EventRef } | undefined;
  /** The apply in progress. */
  applying: EventRef | undefined;
  /** The state as of the last event that reported it. */
  readonly seen: {
    commit: number;
    applied: number;
    revision: number;
    firstIndex: number;
    config: TrackerConfig;
    isStopping: boolean;
  };
}

export function createMemberTrace(recording: EventRecording, kernel: Kernel, host: Host, handling: InputContext): MemberTrace {
  const { config, member } = host;
  const { raft } = member;
  return {
    recording,
    kernel,
    host,
    ordinal: config.ordinal,
    prefix: `${config.ordinal}.${config.incarnation} `,
    handling,
    origins: new Map(),
    attributions: new Map(),
    proposing: undefined,
    applying: undefined,
    seen: {
      commit: raft.log.committed,
      applied: member.appliedIndex,
      revision: currentRevision(member.kv),
      firstIndex: raftFirstIndex(raft),
      config: raft.tracker.config,
      isStopping: member.changes.stopAt !== undefined,
    },
  };
}

export function createInputContext(
  host: Host,
  input: MemberInput | undefined,
  time: SimTime,
  trigger: InputContext['trigger'],
): InputContext {
  const { waitingProposals } = host.member.writes;
  return { input, time, trigger, latest: undefined, outputCount: 0, queued: [], waitingProposals };
}

/** Records an event at the member. @param detail see {@link memberRef} */
export function emit(trace: MemberTrace, cause: EventRef | null, body: EventBody, detail?: number | string): EventRef {
  const { recording, ordinal, handling } = trace;
  return record(recording, ordinal, memberRef(body.kind, ordinal, handling.time, detail), cause, body);
}

export function triggerOf({ handling }: MemberTrace): EventRef {
  if (typeof handling.trigger === 'function') handling.trigger = handling.trigger();
  return handling.trigger;
}

/** The cause of whatever the server does now, unless a more specific one is known. */
export function currentCause(trace: MemberTrace): EventRef {
  return trace.handling.latest ?? triggerOf(trace);
}

export function mark({ recording, prefix }: MemberTrace, key: string, ref: EventRef): void {
  recording.marks.set(prefix + key, ref);
}

/**
 * The event that this process last marked with the key; its boot if there is none.
 *
 * @param read a value of the member that changes with the mark. By default, every window in which the member ran is searched
 */
export function lastMarkedEvent(
  { recording, prefix, ordinal }: MemberTrace,
  key: string,
  read?: (member: Member) => unknown,
): EventRef {
  const known = recording.marks.get(prefix + key);
  if (known !== undefined) return known;
  const hasBooted = changeFilter(({ kernel }) => kernel.members[ordinal - 1]?.incarnation);
  const hasChanged = changeFilter(({ hosts }) => {
    const member = hosts.get(ordinal)?.member;
    return member && (read === undefined ? member.now : read(member));
  });
  const filter: SpanFilter = (before, after) => hasBooted(before, after) || hasChanged(before, after);
  return markedOrPlaceholder(recording, [prefix + key, `${prefix}boot`], filter);
}

/** The arrival of a call's request at this process. */
export function arrivalOf(trace: MemberTrace, call: number): EventRef {
  return lastMarkedEvent(trace, `arrival ${call}`);
}

/** The last change of role, term, vote or leader. */
export function lastRoleOf(trace: MemberTrace): EventRef {
  return lastMarkedEvent(trace, 'role', roleVersionOf);
}

/** Differs between two states of a process if its role, term, vote or leader has changed in between, even if it changed back. */
export function roleVersionOf({ raft }: Member): string {
  return `${raft.term} ${raft.role} ${raft.vote} ${raft.lead} ${raft.timeoutDraws}`;
}

/** The messages that Raft has produced and the member has not sent, in an order that is the same in every replay. */
export function unsentMessages({ raft, disk }: Member): Message[] {
  return [...disk.writing.flatMap(({ after }) => after), ...raft.messages, ...raft.messagesAfterAppend];
}
