/** Selects the vote refusals that are recent enough to be shown. */
import { hasPassed } from './discreteState.ts';
import type { Frame, MemberFrame } from './frame.ts';
import { logEnd, logTerm } from './lookup.ts';
import type { Refusal } from './missingVotes.ts';

/** How long a refusal stays visible, virtual µs: three real seconds at the slowest automatic speed. */
const DISPLAY_TIME = 60_000;

/** A candidate's refusals: all of them while it knows no leader, and afterwards the recent ones that still apply. */
export function refusalsOf(frame: Pick<Frame, 'time' | 'timing'>, candidate: MemberFrame): readonly Refusal[] {
  if (candidate.leader === 0) return candidate.refusals;
  // After a pause or a held link, a voter refuses the requests of campaigns that ended long ago.
  const isTimely = ({ at }: Refusal) => at - candidate.changedAt < frame.timing.electionTimeout;
  return candidate.refusals.filter((refusal) => isRecent(frame, refusal) && isTimely(refusal) && stillApplies(candidate, refusal));
}

/** A `newerLog` refusal no longer applies once a leader has extended the candidate's log. */
function stillApplies({ log }: MemberFrame, refusal: Refusal): boolean {
  const end = logEnd(log);
  return refusal.type !== 'newerLog' || (refusal.candidateIndex === end && refusal.candidateTerm === logTerm(log, end));
}

/** Whether any running member's vote request was recently rejected or ignored. */
export function hasRecentRefusal(frame: Pick<Frame, 'time' | 'members'>): boolean {
  return frame.members.some(({ health, refusals }) => health === 'up' && refusals.some((refusal) => isRecent(frame, refusal)));
}

function isRecent(frame: Pick<Frame, 'time'>, { at }: Refusal): boolean {
  return !hasPassed(frame, at + DISPLAY_TIME);
}
