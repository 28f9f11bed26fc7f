/** Derives the reason of any causal event from the event and its direct cause. */
import { formatHex, readableKey, unreachable, utf8Decode } from '../../base/index.ts';
import type { Message } from '../../engine/raft/index.ts';
import { type ApiError, describeApiError } from '../../engine/server/index.ts';
import { type CausalEvent, type Check, callLabel, type EventLog, type EventOf, type VoteCheck } from '../../sim/index.ts';
import { describeAction } from '../fold/faults/table.ts';
import { countQuorum } from './clusterState.ts';
import type { EventReason, MessageNote, UndatedEventReason } from './reasons.ts';

export function causeOf(log: EventLog, { cause }: CausalEvent): CausalEvent | undefined {
  return cause === null ? undefined : log.get(cause);
}

export function reasonOf(log: EventLog, event: CausalEvent): EventReason {
  return { ...undatedReasonOf(log, event), occurredAt: event.at };
}

function undatedReasonOf(log: EventLog, event: CausalEvent): UndatedEventReason {
  const cause = causeOf(log, event);
  switch (event.kind) {
    case 'start':
      return { type: 'start' };
    case 'action': {
      const { action } = event;
      const described = describeAction(action.type === 'call' ? { ...action, text: callLabel(action) } : action);
      if (described === undefined) return { type: 'cancelAction' };
      return { type: 'action', action: event.isIneffective ? { ...described, variant: 'absent' } : described };
    }
    case 'boot': {
      const isRestart = cause?.kind === 'action' && !event.isJoining;
      return { type: 'boot', member: event.member, term: event.state.term, lastIndex: event.state.lastIndex, isRestart };
    }
    case 'stop':
      return { type: 'stop', member: event.member, how: event.reason };
    case 'timer':
      return timerReason(event, cause);
    case 'messageFault': {
      const sent = log.get(event.sent);
      const message = sent?.kind === 'message' ? sent.message.type : undefined;
      return { type: 'messageFault', from: event.from, to: event.to, message, effect: event.effect, since: cause?.at ?? event.at };
    }
    case 'message':
      if (event.isCopy) {
        const { from, to, message } = event;
        return { type: 'messageFault', from, to, message: message.type, effect: 'duplicated', since: cause?.at ?? event.at };
      }
      return { type: 'sent', from: event.from, to: event.to, message: noteOf(event.message) };
    case 'peerMessage':
      return { type: 'peerSent', from: event.from, to: event.to };
    case 'receive': {
      const { from, to, message, check } = event;
      return { type: 'received', from, to, message: message.type, check: isVoteCheck(check) ? undefined : check };
    }
    case 'peerReceive':
      return { type: 'peerReceived', from: event.from, to: event.to };
    case 'loss': {
      const sent = log.get(event.sent);
      const since = event.cause?.at ?? event.at;
      const lossReason = event.reason === 'cut' && event.at > event.sent.at ? 'cutInFlight' : event.reason;
      const message = sent?.kind === 'message' ? sent.message.type : undefined;
      return { type: 'lost', from: event.from, to: event.to, message, how: lossReason, since };
    }
    case 'notice':
      return { type: 'notice', member: event.member, peer: event.peer, notice: event.notice };
    case 'role':
      return roleReason(event, cause?.kind === 'vote' ? causeOf(log, cause) : cause);
    case 'vote': {
      const { member, candidate, term, isPreVote, outcome, check } = event;
      return { type: 'vote', member, candidate, term, isPreVote, outcome, check, votedAt: earlierVote(log, event)?.at };
    }
    case 'append': {
      const { member, term, index, last } = event;
      const own = cause?.kind === 'role' ? 'noOp' : 'proposal';
      const origin = cause?.kind === 'boot' ? 'boot' : event.isLeader ? own : 'leader';
      return { type: 'appended', member, term, index, last, origin };
    }
    case 'truncate': {
      const { member, index, removed, leader, by } = event;
      return { type: 'overwritten', member, index, last: index + removed.length - 1, term: removed[0]?.term ?? 0, leader, by };
    }
    case 'fsync': {
      const last = event.entries.at(-1)?.last ?? event.snapshot;
      return { type: 'fsync', member: event.member, took: event.at - event.startedAt, last, hasBallot: event.ballot !== undefined };
    }
    case 'commit': {
      const { member, index, term, progress, config } = event;
      if (!event.isLeader) return { type: 'commitLearned', member, index, from: cause?.kind === 'receive' ? cause.from : 0 };
      const holders = progress.filter((peer) => peer.matchIndex >= index).map((peer) => peer.member);
      return { type: 'committed', member, index, term, stored: countQuorum(config, holders) };
    }
    case 'apply':
      return { type: 'applied', member: event.member, index: event.index, revision: event.changes.length > 0 ? event.revision : 0 };
    case 'snapshot':
      return { type: 'snapshot', member: event.member, index: event.index, isFromLeader: event.isFromLeader };
    case 'compact':
      return { type: 'compacted', member: event.member, index: event.index };
    case 'config':
      return { type: 'config', member: event.member, voters: event.config.voters, isJoint: event.config.votersOutgoing.length > 0 };
    case 'leaseExpiry': {
      const { member, ttl, expiredAt } = event;
      const startedAt = event.cause?.at ?? event.at;
      // A new leader restarts every lease's timer when it applies its no-op entry.
      const isExtended = cause?.kind === 'apply' && !cause.entry?.data;
      return {
        type: 'leaseExpired',
        member,
        lease: formatHex(event.lease),
        ttl,
        startedAt,
        expiredAt,
        isExtended,
        keys: event.keys.length,
      };
    }
    case 'request':
      return { type: 'request', member: event.member, text: callLabel(event), attempt: event.attempt };
    case 'requestLoss':
      return { type: 'requestLost', member: event.member };
    case 'arrival':
      return { type: 'arrival', member: event.member };
    case 'cancel':
      return { type: 'cancelArrived', member: event.member };
    case 'proposal':
      return {
        type: 'proposal',
        member: event.member,
        leader: event.lead,
        isDropped: event.isDropped,
        isInternal: event.call === 0,
      };
    case 'readIndex':
      return { type: 'readIndex', member: event.member, isRetry: event.isRetry };
    case 'readConfirmed':
      return { type: 'readConfirmed', member: event.member, index: event.index };
    case 'response':
      return responseReason(event, cause);
    case 'delivery':
      return { type: 'delivery', member: event.member };
    case 'failure':
      return { type: 'attemptFailed', member: event.member, ...errorFacts(event.error) };
    case 'end':
      return { type: 'callEnded', outcome: event.outcome.type };
    default:
      return unreachable(event);
  }
}

function timerReason(event: EventOf<'timer'>, cause: CausalEvent | undefined): UndatedEventReason {
  const waited = event.at - (cause?.at ?? event.at);
  switch (event.timer) {
    case 'election': {
      const { member, timeout, isForced, lead } = event;
      return { type: 'electionTimer', member, timeout, isForced, leader: lead, silence: event.at - event.leaderHeardAt };
    }
    case 'heartbeat':
      return { type: 'heartbeatTimer', member: event.member };
    case 'tick':
      return { type: 'tick', member: event.member };
    case 'checkQuorum':
      return {
        type: 'quorumCheck',
        member: event.member,
        interval: event.interval,
        active: countQuorum(event.config, event.active),
      };
    case 'request':
      return { type: 'requestTimer', member: event.member, waited };
    case 'deadline':
      return { type: 'deadline', waited };
    case 'workload':
      return { type: 'workloadRequest', text: event.action.text };
    case 'backoff':
      return { type: 'backoff' };
    default:
      return unreachable(event);
  }
}

/** @param trigger the timer or the message that the member was handling */
function roleReason(event: EventOf<'role'>, trigger: CausalEvent | undefined): UndatedEventReason {
  const { member, before, after, tally, config } = event;
  const { term } = after;
  const timer = trigger?.kind === 'timer' ? trigger : undefined;
  const receipt = trigger?.kind === 'receive' ? trigger : undefined;
  const from = receipt?.from ?? 0;
  switch (event.reason) {
    case 'boot':
      return { type: 'startsAsFollower', member, term };
    case 'timeout': {
      const timeout = timer?.timer === 'election' && !timer.isForced ? timer.timeout : 0;
      return { type: after.role === 'StatePreCandidate' ? 'preCandidate' : 'candidateByTimeout', member, term, timeout };
    }
    case 'preVoteWon':
      return { type: 'candidateByPreVote', member, term, granted: countQuorum(config, tally.granted) };
    case 'transfer':
      return { type: 'candidateByTransfer', member, term, from };
    case 'elected':
      return { type: 'elected', member, term, granted: countQuorum(config, tally.granted) };
    case 'campaignLost':
      return {
        type: 'campaignLost',
        member,
        isPreVote: before.role === 'StatePreCandidate',
        rejected: countQuorum(config, tally.rejected),
      };
    case 'higherTerm':
      return { type: 'higherTerm', member, term, previous: before.term, was: before.role, from, message: receipt?.message.type };
    case 'leaderHeard':
      return { type: 'follows', member, term, leader: after.lead || from, was: before.role };
    case 'voted':
      return { type: 'voteRecorded', member, term, candidate: after.vote };
    case 'quorumLost': {
      const check = timer?.timer === 'checkQuorum' ? timer : undefined;
      return { type: 'quorumLost', member, term, interval: check?.interval ?? 0, active: countQuorum(config, check?.active ?? []) };
    }
    case 'removed':
      return { type: 'leaderRemoved', member, term };
    default:
      return unreachable(event.reason);
  }
}

/** Of several watch events in the response, describes the first from `revision` on, or the first of those for the key `wantedKey`. */
export function responseReason(
  event: EventOf<'response'>,
  cause: CausalEvent | undefined,
  revision = 0,
  wantedKey?: string,
): UndatedEventReason {
  const { member, response, error } = event;
  if (error !== undefined) return { type: 'errorResponse', member, ...errorFacts(error) };
  const events = response?.type === 'watch' ? response.events : [];
  const first = events.find(
    ({ kv }) => kv.modRevision >= revision && (wantedKey === undefined || utf8Decode(kv.key) === wantedKey),
  );
  if (first !== undefined) {
    const { key, version, modRevision } = first.kv;
    const isFresh = cause?.kind === 'apply' && cause.at === event.at && cause.revision === modRevision && cause.changes.length > 0;
    const index = isFresh ? cause.index : 0;
    const facts = { key: readableKey(key), isDelete: version === 0, revision: modRevision, count: events.length };
    return { type: 'watchEvent', member, ...facts, index };
  }
  if (cause?.kind === 'apply') return { type: 'response', member, after: 'apply', index: cause.index };
  if (cause?.kind === 'readConfirmed') return { type: 'response', member, after: 'readIndex', index: cause.index };
  return { type: 'response', member, after: 'local', index: 0 };
}

/** The vote that the voter had already cast, if that decided. */
export function earlierVote(log: EventLog, { member, at, check }: EventOf<'vote'>): CausalEvent | undefined {
  if (check.type !== 'alreadyVoted') return undefined;
  return log
    .eventsOfTerm(check.term, at + 1, member)
    .filter((event) => event.kind === 'role')
    .find(
      (event) => event.member === member && event.after.term === check.term && event.after.vote !== 0 && event.reason !== 'boot',
    );
}

function errorFacts(error: ApiError): Pick<ApiError, 'code'> & { readonly text: string } {
  return { code: error.code, text: utf8Decode(describeApiError(error).text) };
}

function noteOf({ type, term, index, logTerm, commit, entries, reject, context, snapshot }: Message): MessageNote {
  return {
    type,
    term,
    index: snapshot?.index ?? index,
    logTerm,
    commit,
    entries: entries.length,
    reject,
    hasContext: Boolean(context),
  };
}

/** A vote request's check belongs to the vote event. A stale term is checked for every type of message. */
function isVoteCheck(check: Check): check is Exclude<VoteCheck, { type: 'staleTerm' }> {
  return ['voteGranted', 'logBehind', 'alreadyVoted', 'leaderAlive'].includes(check.type);
}
