/**
 * Brings the historian's answers about a member into line with the frame. The historian knows only what has happened, but the frame
 * also previews the faults that wait for playback to resume (`frameAfter.ts`).
 */
import type { MemberRaftState } from '../../sim/index.ts';
import { isPaused } from '../frame/faultSelectors.ts';
import type { Frame } from '../frame/frame.ts';
import { syncTimeOf } from '../frame/machineSelectors.ts';

/** The state with the pause, the election timer and the stall that a frame of the same instant shows. */
export function raftStateIn(frame: Frame, state: MemberRaftState): MemberRaftState {
  const { member, electionAt, electionTimeout } = state;
  const shown = frame.members[member - 1];
  const hasNewTimer = shown !== undefined && electionAt > 0 && shown.timerAt !== electionAt;
  return {
    ...state,
    isPaused: isPaused(frame, member),
    ...(hasNewTimer && { electionAt: shown.timerAt, electionTimeout: shown.timeoutTicks ?? electionTimeout }),
    syncEndsAt: syncEndIn(frame, state),
  };
}

/** Only the kernel knows when an fsync ends after its stall, so that one is left out. */
function syncEndIn(frame: Frame, { member, syncEndsAt }: MemberRaftState): number {
  if (syncEndsAt > 0 && syncTimeOf(frame, member) === Number.POSITIVE_INFINITY) return Number.POSITIVE_INFINITY;
  return Number.isFinite(syncEndsAt) ? syncEndsAt : 0;
}
