/**
 * Tells a request's story as its client lived it: its attempts, what held it up, its own entry, and how it ended. The row of
 * phases, the client's card and Why? show this.
 */
import type { CommandResult } from '../frame/commandResult.ts';
import { hasPassed } from '../frame/discreteState.ts';
import type { CallFrame, Frame } from '../frame/frame.ts';
import { type CommandPhase, type OperationPhase, type RequestOperation, requestOperationOf } from '../frame/operations.ts';
import { lateAfter } from '../frame/timing.ts';
import { requestProgressOf } from './requestProgress.ts';

const NEVER = Number.POSITIVE_INFINITY;

export interface RequestStory {
  /** A request is `abandoned` if its client has stopped waiting, or got an error after which the write may still take effect. */
  readonly status: 'moving' | 'stuck' | 'abandoned' | 'failed' | 'done';
  /** The phase that it is in, or in which it ended for its client. */
  readonly phase: CommandPhase;
  /** Its member has refused it without passing it to Raft. */
  readonly isRefused: boolean;
  /** When its entry was appended, committed and applied by its member, if that was after its client had stopped waiting. */
  readonly afterwards: Readonly<Partial<Record<OperationPhase, number>>>;
}

export function storyOf(frame: Frame, request: RequestOperation): RequestStory {
  const { phase } = request;
  const open = frame.calls.find(({ id, state }) => id === request.call.id && state === 'open');
  const call = open ?? request.call;
  const isRefused = phase === 'asked' && (call.phase.type === 'alarm' || (call.phase.type === 'sent' && call.answer?.ok === false));
  const story = { phase, isRefused, afterwards: {} };
  if (call.state === 'open') return { ...story, status: open && requestProgressOf(frame, open).isStuck ? 'stuck' : 'moving' };
  if (call.state === 'ok') return { ...story, status: 'done' };
  const result = frame.callIndex.byCall.get(call.id)?.result;
  if (isRefused) return { ...story, status: 'failed' };
  if (request.type === 'read' && hasRead(result)) return { ...story, status: 'failed', phase: 'reading' };
  // A member that has applied the entry responds with its outcome, unless the response is lost.
  const isCertain = result?.type !== 'failed' || result.effect === 'none' || (phase === 'answered' && result.cause === 'error');
  if (call.state === 'error' && isCertain) return { ...story, status: 'failed' };
  return { ...story, status: 'abandoned', ...(request.type === 'write' && abandonedWrite(request)) };
}

/** Divides a write's phases at the time when its client stopped waiting. */
function abandonedWrite({ call, starts, appliedLateAt }: RequestOperation): Pick<RequestStory, 'phase' | 'afterwards'> {
  const { replicating = NEVER, committed = NEVER } = starts;
  // A commit is not in doubt, so this client has missed only the response.
  if (committed < call.endedAt) return { phase: 'answered', afterwards: {} };
  const reached = Object.entries({ replicating, committed, answered: appliedLateAt ?? NEVER });
  const afterwards = Object.fromEntries(reached.filter(([, at]) => at >= call.endedAt && at !== NEVER));
  return { phase: replicating < call.endedAt ? 'replicating' : 'asked', afterwards };
}

/** A member finds these errors in its store, after the leader has confirmed the read. */
function hasRead(result: CommandResult | undefined): boolean {
  return result?.type === 'failed' ? result.error === 'permission denied' : result !== undefined;
}

/** What held up a request that was answered in the end. Members are ordinals. */
export interface RequestDelay {
  readonly failedAttempts: RequestOperation['failedAttempts'];
  /** The election that let it finish. */
  readonly election: RequestOperation['election'];
  /** Without an election, the member at which it waited for news of a leader. */
  readonly leaderless: number | undefined;
}

/** Undefined if neither an election nor a long wait before Raft had the request explains its time. */
export function delayOf(frame: Frame, call: number, answeredAt: number): RequestDelay | undefined {
  const request = requestOperationOf(frame.operations, call);
  if (request === undefined || request.type === 'local') return undefined;
  const { failedAttempts, begunAt, member, starts } = request;
  const late = lateAfter(frame.timing);
  const won = request.election;
  // If a request goes on waiting after an election, or an old leader serves it, the election was not what it needed.
  const isNeeded = won !== undefined && answeredAt - won.at <= late && (frame.members[member - 1]?.term ?? 0) >= won.term;
  if (isNeeded) return { failedAttempts, election: won, leaderless: undefined };
  if (request.hasAwaitedLeader && (starts.replicating ?? 0) - begunAt > late)
    return { failedAttempts, election: undefined, leaderless: member };
  return begunAt - request.call.begunAt > late ? { failedAttempts, election: undefined, leaderless: undefined } : undefined;
}

/** Whether an open call has made no progress for so long that its state lasts and can be read during playback. */
export function hasStalled(frame: Frame, { id, begunAt, phase, answer }: CallFrame): boolean {
  const { replicating = 0, committed = 0, reading = 0 } = requestOperationOf(frame.operations, id)?.starts ?? {};
  const forwardedAt = phase.type === 'forwarded' ? frame.flights.find((flight) => flight.id === phase.flight)?.sentAt : 0;
  const progressAt = Math.max(begunAt, forwardedAt ?? 0, replicating, committed, reading, answer?.ok ? answer.sentAt : 0);
  return hasPassed(frame, progressAt + lateAfter(frame.timing));
}
