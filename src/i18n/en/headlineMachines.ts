/** The headline's small line for disk and clock faults. */
import { durationText } from '../../base/index.ts';
import type { Rationale } from '../../view/explainHeadline.ts';
import { faultClause } from './activeFaults.ts';
import { listWithVerb } from './lists.ts';
import type { ChooseWords } from './simpleTerms.ts';

export function machineReason(
  reason: Extract<Rationale, { type: 'noHeartbeats' | 'waitsForSync' | 'disk' | 'clockRate' | 'wallClock' }>,
  term: ChooseWords,
): string {
  const fsync = term('fsync', 'disk write');
  switch (reason.type) {
    case 'noHeartbeats': {
      const then = reason.first === undefined ? '' : ` ${reason.first} times out first.`;
      return `${reason.leader} sends no heartbeats and applies nothing until its write is on disk.${then}`;
    }
    case 'waitsForSync': {
      const { members, syncTime, others } = reason;
      const kind =
        syncTime === undefined
          ? `a slow ${fsync}`
          : Number.isFinite(syncTime)
            ? `a ${durationText(syncTime)} ${fsync}`
            : `a stalled ${fsync}`;
      const waits = `${listWithVerb(members, 'waits', 'wait')} for ${kind}`;
      if (others.length > 0) return `${waits}; ${faultClause(others)}.`;
      return `${waits}. Until it returns, etcd sends no Raft messages and applies nothing.`;
    }
    case 'disk':
      if (Number.isFinite(reason.syncTime))
        return `Each ${fsync} takes ${durationText(reason.syncTime)}, and ${reason.member} counts towards a commit only afterwards.`;
      return reason.isIdle
        ? `${reason.member} works normally until its next write, whose ${fsync} will not return.`
        : `${reason.member}’s ${fsync} does not return, so it does not count towards any commit.`;
    case 'clockRate':
      return reason.isLeader
        ? `It sends a heartbeat every ${durationText(reason.heartbeat)}, and expires leases too ${reason.isFast ? 'early' : 'late'}.`
        : `${reason.member}’s election ${term('timeout', 'timer')} is now ${durationText(reason.electionTimeout)} to ${durationText(2 * reason.electionTimeout)}. Raft’s safety does not depend on clocks.`;
    case 'wallClock':
      return 'Timers and leases use the monotonic clock, so they are unaffected. Log timestamps are wrong.';
  }
}
