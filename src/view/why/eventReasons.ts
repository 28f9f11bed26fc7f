/** Derives the reason of any causal event: the use of a rule that it results from, or else its own facts. */
import { assert, formatHex, keyText, readableKey, unreachable, utf8Decode } from '../../base/index.ts';
import { type ApiError, describeApiError } from '../../engine/server/index.ts';
import { type CausalEvent, callLabel, type EventLog, type EventOf } from '../../sim/index.ts';
import { describeAction } from '../fold/faults/table.ts';
import { decisionOf } from '../rules/decisionOf.ts';
import { sendingDecision } from '../rules/findDecisions.ts';
import { mainUse } from '../rules/importance.ts';
import { ruleBehind } from '../rules/ruleBehind.ts';
import type { EventReason, UndatedEventReason } from './reasons.ts';

export function causeOf(log: EventLog, { cause }: CausalEvent): CausalEvent | undefined {
  return cause === null ? undefined : log.get(cause);
}

export function reasonOf(log: EventLog, event: CausalEvent): EventReason {
  return { ...undatedReasonOf(log, event), occurredAt: event.at };
}

function undatedReasonOf(log: EventLog, event: CausalEvent): UndatedEventReason {
  const use = ruleBehind(log, event);
  if (use !== undefined && 'member' in event) return { type: 'decided', member: event.member, use };
  assert(event.kind !== 'vote' && event.kind !== 'truncate', 'a vote or a truncation results from a rule', { id: event.id });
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
      return {
        type: 'sent',
        from: event.from,
        to: event.to,
        message: event.message.type,
        use: mainUse(sendingDecision(log, event, false)),
      };
    case 'peerMessage':
      return { type: 'peerSent', from: event.from, to: event.to };
    case 'receive': {
      const decision = mainUse(decisionOf(event, log));
      if (event.check.type === 'dropped' && decision !== undefined) return { type: 'decided', member: event.to, use: decision };
      return { type: 'received', from: event.from, to: event.to, message: event.message.type, use: decision };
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
      return roleReason(event);
    case 'append': {
      const { member, term, index, last } = event;
      return { type: 'appended', member, term, index, last, isAtBoot: cause?.kind === 'boot' };
    }
    case 'fsync':
      return { type: 'fsync', member: event.member };
    case 'commit':
      return { type: 'commitRaised', member: event.member, index: event.index };
    case 'apply':
      return { type: 'applied', member: event.member, index: event.index };
    case 'snapshot':
      return { type: 'snapshot', member: event.member, index: event.index };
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
      return { type: 'proposal', member: event.member, isInternal: event.call === 0, use: mainUse(decisionOf(event, log)) };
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
    case 'election':
      return { type: 'electionTimer', member: event.member };
    case 'heartbeat':
      return { type: 'heartbeatTimer', member: event.member };
    case 'tick':
    case 'checkQuorum':
      return { type: 'tick', member: event.member };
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

function roleReason({ member, reason, after: { role, term, vote, lead } }: EventOf<'role'>): UndatedEventReason {
  if (reason === 'boot') return { type: 'startsAsFollower', member, term };
  if (reason === 'voted') return { type: 'voteRecorded', member, term, candidate: vote };
  if (reason === 'removed') return { type: 'leaderRemoved', member, term };
  if (reason === 'leaderHeard' && lead !== 0) return { type: 'follows', member, term, leader: lead };
  return { type: 'roleChanged', member, term, role };
}

/**
 * Of several watch events in the response, describes the first from `revision` on, or the first of those for the key `wantedKey`.
 */
export function responseReason(
  event: EventOf<'response'>,
  cause: CausalEvent | undefined,
  revision = 0,
  wantedKey?: string,
): UndatedEventReason {
  const { member, response, error } = event;
  if (error !== undefined) return { type: 'errorResponse', member, ...errorFacts(error) };
  if (response?.type === 'watch' && response.canceled) {
    const text = response.compactRevision > 0 ? errorFacts({ code: 'compacted' }).text : response.cancelReason;
    return { type: 'watchRefused', member, text };
  }
  const events = response?.type === 'watch' ? response.events : [];
  const first = events.find(({ kv }) => kv.modRevision >= revision && (wantedKey === undefined || keyText(kv.key) === wantedKey));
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
