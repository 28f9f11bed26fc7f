/** Turns each message that a member's Raft steps, from a peer or local, into events. */
import { type Id64, ZERO_ID } from '../../base/index.ts';
import {
  type Entry,
  isLocalMessage,
  isQuorumActive,
  labAcceptsOlderTerm,
  type Message,
  raftTermAt,
  type StepError,
  type StepObserver,
} from '../../engine/raft/index.ts';
import { ordinalOf, requestIdOf, tickLengthOf } from '../host/index.ts';
import { ROLE_CODE } from '../run/trace.ts';
import type { EventRef } from './eventRef.ts';
import type { RoleReason, RoleState } from './events.ts';
import { arrivalOf, currentCause, emit, lastMarkedEvent, lastRoleOf, type MemberTrace, mark, triggerOf } from './memberTrace.ts';
import { checkOf, type StepStart, stepStartOf, voteCheckOf } from './messageCheck.ts';
import { configurationOf, ordinalsOf, type RaftState, raftStateOf, tallyOf } from './raftState.ts';
import { amend } from './recording.ts';
import {
  claimMessages,
  entriesOf,
  lastApplyOf,
  traceCommit,
  traceConfig,
  traceCopiedEntries,
  traceServer,
} from './traceChanges.ts';

interface Step extends StepStart {
  /** The event of the step itself, if it has one. */
  readonly ref: EventRef | undefined;
  /** The entries that the message would overwrite. */
  readonly conflicting: readonly Entry[];
}

export function createStepObserver(trace: MemberTrace): StepObserver {
  let step: Step | undefined;
  return {
    beforeStep(message) {
      traceServer(trace);
      const ref = beginStep(trace, message);
      step = Object.assign(stepStartOf(trace.host, message), { ref, conflicting: conflictingEntries(trace, message) });
    },
    afterStep(message, error) {
      if (step !== undefined) endStep(trace, message, step, error);
    },
  };
}

function isReceived({ handling: { input } }: MemberTrace, message: Message): boolean {
  return input?.type === 'message' && input.message === message;
}

function beginStep(trace: MemberTrace, message: Message): EventRef | undefined {
  const { host, handling, ordinal: member } = trace;
  const { raft, reads } = host.member;
  if (isReceived(trace, message)) {
    amend<'receive'>(trace.recording, triggerOf(trace), { check: { type: 'threw' } }); // until the step ends
    return triggerOf(trace);
  }
  const tick = tickLengthOf(host);
  switch (message.type) {
    case 'MsgHup': {
      const resetBy = lastMarkedEvent(trace, 'reset');
      const { leaderHeardAt } = host;
      // `windows.ts` corrects `cause` and `isForced` once `resetBy` is known.
      const timer = { timeout: raft.randomizedElectionTimeout * tick, resetBy, isForced: false, leaderHeardAt };
      const known = { lead: ordinalOf(host, raft.lead), term: raft.term };
      const ref = emit(trace, resetBy, { kind: 'timer', timer: 'election', member, ...timer, ...known }, 'election');
      mark(trace, 'reset', ref);
      return ref;
    }
    case 'MsgBeat':
      return emit(trace, null, { kind: 'timer', timer: 'heartbeat', member }, 'heartbeat');
    case 'MsgCheckQuorum': {
      const active = ordinalsOf(
        host,
        raft.tracker.progress.filter((peer) => peer.recentActive).map(({ id }) => id),
      );
      const quorum = { active, config: configurationOf(host), hasQuorum: isQuorumActive(raft.rules, raft.tracker) };
      const interval = raft.config.electionTicks * tick;
      return emit(trace, null, { kind: 'timer', timer: 'checkQuorum', member, interval, ...quorum }, 'checkQuorum');
    }
    case 'MsgProp':
      handling.latest = traceProposal(trace, message);
      return handling.latest;
    case 'MsgReadIndex': {
      const calls = (reads.round?.reads ?? []).map(({ call }) => call).filter((call) => call > 0);
      const isRetry = (reads.round?.contexts.length ?? 0) > 1;
      const cause = isRetry || calls[0] === undefined ? currentCause(trace) : arrivalOf(trace, calls[0]);
      return emit(trace, cause, { kind: 'readIndex', member, calls, isRetry });
    }
    default:
      return undefined;
  }
}

function traceProposal(trace: MemberTrace, message: Message): EventRef {
  const { host, handling, proposing, ordinal: member } = trace;
  trace.proposing = undefined;
  const requestId = proposing?.requestId ?? optionalRequestIdOf(message.entries[0]) ?? ZERO_ID;
  const hasWaited = handling.waitingProposals.some((waiting) => waiting.requestId === requestId);
  const route = { lead: ordinalOf(host, host.member.raft.lead), isDropped: false, waitedFor: hasWaited ? lastRoleOf(trace) : null };
  const body = { kind: 'proposal', member, call: proposing?.call ?? 0, requestId, ...route } as const;
  return emit(trace, proposing?.cause ?? currentCause(trace), body, requestId);
}

function optionalRequestIdOf(entry: Entry | undefined): Id64 | undefined {
  return entry?.data ? (requestIdOf(entry) as Id64) || undefined : undefined; // a note's id is an Id64 or ''
}

function conflictingEntries(trace: MemberTrace, { type, entries, snapshot }: Message): readonly Entry[] {
  if (type !== 'MsgApp' && type !== 'MsgSnap') return [];
  const { raft } = trace.host.member;
  const conflict = (snapshot === undefined ? entries : [snapshot]).find(
    ({ term, index }) => (raftTermAt(raft, index) ?? term) !== term,
  );
  return conflict === undefined ? [] : entriesOf(trace, conflict.index, raftStateOf(trace.host).lastIndex);
}

function endStep(trace: MemberTrace, message: Message, step: Step, error: StepError | undefined): void {
  const { host, recording, seen } = trace;
  const { raft } = host.member;
  const { state: before, ref } = step;
  const after = raftStateOf(host);
  const cause = () => ref ?? localCause(trace, message);
  const isHandled = message.term === after.term || labAcceptsOlderTerm(raft.rules.lab, before, message);
  const isFromLeader = after.role === 'StateFollower' && isHandled && LEADER_TYPES.includes(message.type);
  const decision = traceElection(trace, message, step, after, cause);
  if (raft.timeoutDraws !== step.timeoutDraws && message.type !== 'MsgHup') mark(trace, 'reset', decision ?? cause());
  let origin = isFromLeader ? undefined : decision;
  let replicated = { appended: 0, truncatedFrom: 0 };
  if (isFromLeader) {
    mark(trace, 'reset', cause());
    replicated = traceReplication(trace, message, step, after, cause());
  } else if (after.lastIndex > before.lastIndex) {
    for (const entry of entriesOf(trace, before.lastIndex + 1, after.lastIndex)) {
      const { term, index } = entry;
      const body = { term, index, last: index, entries: [entry], isLeader: true, requestId: optionalRequestIdOf(entry) };
      origin = emit(trace, decision ?? cause(), { kind: 'append', member: trace.ordinal, ...body }, index);
      mark(trace, `append ${term}.${index}`, origin);
    }
  }
  if (raft.tracker.config !== seen.config) traceConfig(trace, cause());
  const commit = traceCommit(trace, cause);
  if (after.role === 'StateLeader') origin = commit ?? origin;
  const replies = claimMessages(trace, () => origin ?? cause());
  if (raft.readStates.length > step.readStates) mark(trace, 'readState', cause());
  if (ref === undefined) {
    // A transport's report that changes a peer's progress has an effect, so its event must exist.
    const peer = step.progress && raft.tracker.progress.find(({ id }) => id === message.from);
    if (peer !== undefined && peer.state !== step.progress?.state) cause();
  }
  const truncatedTerm = replicated.truncatedFrom > 0 ? (step.conflicting[0]?.term ?? 0) : 0;
  const result = { after, replies, error, truncatedTerm, ...replicated };
  const recipients = replies.map(({ to }) => ordinalOf(host, to));
  if (ref !== undefined && isReceived(trace, message)) {
    const keptVote = after.term > before.term ? voteInNewTerm(trace, step) : 0;
    const check = checkOf(host, message, step, result);
    amend<'receive'>(recording, ref, { after, replies, recipients, check, ...(keptVote > 0 && { keptVote }) });
    return;
  }
  if (ref !== undefined && message.type === 'MsgProp') amend<'proposal'>(recording, ref, { isDropped: error !== undefined });
  if (REPORT_TYPES.includes(message.type) && after.lastIndex === before.lastIndex) return;
  // A step without an event belongs to the last step that has one, or else to the input.
  const { handling, ordinal } = trace;
  handling.lastStep = ref ?? handling.lastStep;
  const owner = handling.input?.type === 'synced' && ref === undefined ? handling.trigger : (handling.lastStep ?? handling.trigger);
  if (typeof owner === 'function') return;
  const check = isLocalMessage(message.type) ? undefined : checkOf(host, message, step, result);
  const local = { from: ordinal, to: ordinal, message, before, after, check, replies, recipients };
  recording.localSteps.set(owner.id, [...(recording.localSteps.get(owner.id) ?? []), local]);
}

/** Reports of the storage and the transport, which decide nothing, unless an apply makes the leader leave a joint configuration. */
const REPORT_TYPES: readonly Message['type'][] = ['MsgStorageAppendResp', 'MsgStorageApplyResp', 'MsgUnreachable', 'MsgSnapStatus'];

const LEADER_TYPES: readonly Message['type'][] = ['MsgApp', 'MsgHeartbeat', 'MsgSnap'];

/** The cause of a local step that is no event itself, such as a member's acknowledgement to itself. */
function localCause(trace: MemberTrace, { type }: Message): EventRef {
  if (type === 'MsgStorageApplyResp') return lastApplyOf(trace);
  if (type === 'MsgPreVoteResp') return lastRoleOf(trace);
  return type === 'MsgTransferLeader' ? currentCause(trace) : triggerOf(trace);
}

/** Records a step's changes of role and its vote. Returns the event that explains the messages that the step sends. */
function traceElection(
  trace: MemberTrace,
  message: Message,
  step: Step,
  state: RaftState,
  cause: () => EventRef,
): EventRef | undefined {
  const { host, ordinal: member } = trace;
  const { raft } = host.member;
  const isSame =
    state.role === step.state.role && state.term === step.state.term && raft.lead === step.lead && raft.vote === step.vote;
  const isRequest = message.type === 'MsgVote' || message.type === 'MsgPreVote';
  if (isSame && !isRequest) return undefined;
  const before = roleStateOf(step.state);
  const after = roleStateOf(state);
  if (!isRequest) return traceRole(trace, cause(), reasonOf(message, before, after), before, after, step);
  // A request of a higher term first makes the voter a follower without a vote.
  const undecided = after.term > before.term ? { ...after, vote: voteInNewTerm(trace, step) } : before;
  if (undecided !== before) traceRole(trace, cause(), 'higherTerm', before, undecided, step);
  const check = voteCheckOf(host, message, step);
  const outcome = check.type === 'voteGranted' ? 'granted' : raft.refusals.at(-1)?.isAnswered ? 'rejected' : 'ignored';
  const candidate = ordinalOf(host, message.from);
  const isPreVote = message.type === 'MsgPreVote';
  const vote = emit(trace, cause(), { kind: 'vote', member, candidate, term: message.term, isPreVote, outcome, check }, candidate);
  if (outcome !== 'granted' || isPreVote) return vote;
  mark(trace, 'reset', vote);
  if (undecided !== before || raft.vote !== step.vote) traceRole(trace, vote, 'voted', undecided, after);
  return vote;
}

function voteInNewTerm({ host }: MemberTrace, { vote }: Step): number {
  return ordinalOf(host, host.member.raft.rules.lab.voteInNewTerm?.(vote) ?? ZERO_ID);
}

export function roleStateOf({ role, term, vote, lead }: RaftState): RoleState {
  return { role, term, vote, lead };
}

export function traceRole(
  trace: MemberTrace,
  cause: EventRef,
  reason: RoleReason,
  before: RoleState,
  after: RoleState,
  step?: StepStart,
): EventRef {
  const { host, ordinal: member } = trace;
  const campaign = { tally: tallyOf(host, step?.votes ?? new Map()), config: configurationOf(host) };
  const ref = emit(
    trace,
    cause,
    { kind: 'role', member, reason, before, after, ...campaign },
    `${after.term}.${ROLE_CODE[after.role]}`,
  );
  mark(trace, 'role', ref);
  if (after.term !== before.term || reason === 'voted')
    mark(trace, `ballot ${after.term} ${after.vote !== 0 || reason === 'voted'}`, ref);
  return ref;
}

function reasonOf({ type }: Message, before: RoleState, after: RoleState): RoleReason {
  if (type === 'MsgHup') return 'timeout';
  if (type === 'MsgCheckQuorum') return 'quorumLost';
  if (after.role === 'StateLeader') return before.role === 'StateLeader' ? 'higherTerm' : 'elected';
  if (after.role === 'StateCandidate') return type === 'MsgTimeoutNow' ? 'transfer' : 'preVoteWon';
  if (after.term > before.term) return 'higherTerm';
  return LEADER_TYPES.includes(type) ? 'leaderHeard' : 'campaignLost';
}

/** Records what a leader's message did to a follower's log. */
function traceReplication(
  trace: MemberTrace,
  message: Message,
  { state: before, conflicting }: Step,
  after: RaftState,
  cause: EventRef,
): { appended: number; truncatedFrom: number } {
  const { host, seen, ordinal: member } = trace;
  const snapshot = after.firstIndex > before.firstIndex ? message.snapshot : undefined;
  const [first] = conflicting;
  const newTerm = first && raftTermAt(host.member.raft, first.index);
  const truncatedFrom = first !== undefined && newTerm !== first.term ? first.index : 0;
  if (truncatedFrom > 0) {
    const by = { by: { term: newTerm ?? 0, index: truncatedFrom }, leader: after.lead };
    emit(trace, cause, { kind: 'truncate', member, index: truncatedFrom, removed: conflicting, ...by }, truncatedFrom);
  }
  if (snapshot !== undefined) {
    const { term, index } = snapshot;
    seen.firstIndex = after.firstIndex;
    mark(trace, `snapshot ${index}`, emit(trace, cause, { kind: 'snapshot', member, term, index, isFromLeader: true }, index));
    return { appended: 0, truncatedFrom };
  }
  const entries = entriesOf(trace, truncatedFrom || before.lastIndex + 1, after.lastIndex);
  traceCopiedEntries(trace, entries, cause);
  return { appended: entries.length, truncatedFrom };
}
