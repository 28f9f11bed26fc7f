/** Folds the progress of `lock` and `elect` commands, as their clients know it. */
import { type CallAction, SECOND } from '../../sim/index.ts';
import type { CallFrame } from '../frame/frame.ts';
import { contenderOf, keepAliveDeadline, nextStepOf } from '../frame/lockContenders.ts';
import type { Fold } from './state.ts';

/** Beyond this number the oldest is dropped, a released one if possible. */
const MAX_SESSIONS = 64;
/** How often the client library checks a session's deadline. */
const POLL_INTERVAL = SECOND / 2;

/** Returns the command that the call is part of, if any. */
export function beginLockCall(fold: Fold, action: CallAction, time: number): CallFrame['partOf'] {
  const { client, call, request } = action;
  if (request.type === 'leaseGrant') fold.requestedTtls = { ...fold.requestedTtls, [client]: request.ttl * SECOND };
  const contender = contenderOf(action);
  if (contender !== undefined) {
    const others = fold.lockSessions.filter(({ key }) => key !== contender.key);
    if (others.length >= MAX_SESSIONS)
      others.splice(
        Math.max(
          0,
          others.findIndex(({ step }) => step === 'release'),
        ),
        1,
      );
    const ttl = fold.requestedTtls?.[client] ?? 0;
    fold.lockSessions = [...others, { ...contender, step: 'enqueue', calls: [call], ttl, renewedAt: time, pausedAt: 0 }];
    return { contender, step: 'enqueue' };
  }
  for (const session of fold.lockSessions) {
    const step = nextStepOf(session, action);
    if (step === undefined) continue;
    if (step !== 'keepAlive')
      fold.lockSessions = fold.lockSessions.map((each) =>
        each === session ? { ...each, step, calls: [...each.calls, call] } : each,
      );
    return { contender: session, step };
  }
  return undefined;
}

/** Notes the end of a keep-alive. A paused client does not read the response. */
export function endLockCall(fold: Fold, call: CallFrame | undefined): void {
  if (call?.partOf?.step !== 'keepAlive') return;
  const { key } = call.partOf.contender;
  fold.lockSessions = fold.lockSessions.map((each) => {
    if (each.key !== key || call.begunAt < (each.streamFailedAt ?? 0)) return each;
    if (call.state !== 'ok') return { ...each, streamFailedAt: call.endedAt };
    if (fold.faults.pausedClients.includes(call.client)) return each;
    // A late response does not revive a session that the client has given up. A later request shows that it has not, until its next
    // poll.
    const deadline = keepAliveDeadline(each);
    const validUntil = call.begunAt <= deadline ? deadline : call.begunAt + POLL_INTERVAL;
    return call.endedAt >= validUntil ? each : { ...each, renewalCall: call.id, renewedAt: call.endedAt };
  });
}

/** Call it before the client is added to `pausedClients`. */
export function pauseLockSessions(fold: Fold, client: number, pausedAt: number): void {
  if (fold.faults.pausedClients.includes(client)) return;
  fold.lockSessions = fold.lockSessions.map((each) => (each.client === client ? { ...each, pausedAt } : each));
}
