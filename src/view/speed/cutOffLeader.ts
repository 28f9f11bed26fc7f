/** Limits the automatic speed while a leader is cut off, so that the user has time to send it a write before it steps down. */

import type { SimTime } from '../../sim/index.ts';
import { modelOf, reachesQuorum, stepsDown } from '../availability/index.ts';
import { activeLeaders } from '../facts/leader.ts';
import { memoize } from '../frame/discreteState.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { hasQuorum } from '../frame/quorum.ts';

/** The limit stretches an election timeout to this much real time. */
const STRETCHED_TIMEOUT_MS = 10_000;
/** A leader steps down no sooner than 0.8 election timeouts after the cut, so under the limit it lasts at least this long. */
const MIN_CUT_OFF_MS = 0.8 * STRETCHED_TIMEOUT_MS;
/** While the speed follows the headline, the limit ends after this time, because the later events get their reading time anyway. */
const HEADLINE_CUT_OFF_MS = 6_000;

/** The leader that is about to step down because it is cut off from a running quorum. */
export const cutOffLeaderOf = memoize((frame: Frame): MemberFrame | undefined => {
  const running = frame.members.filter(({ health }) => health === 'up');
  if (!hasQuorum(frame.config, running)) return undefined;
  return running.find(
    (member) => member.role === 'leader' && !reachesQuorum(frame, member) && stepsDown(modelOf(frame), member) === 'yes',
  );
});

/**
 * Returns the highest speed after `leader` has been cut off for `cutOffMs` of real time, or undefined once the limit has ended. If
 * the speed does not follow the headline, only the wait between the user's write and the next election is free of the limit.
 */
export function cutOffLimitOf(
  frame: Frame,
  leader: MemberFrame,
  { cutOffMs, followsHeadline }: { readonly cutOffMs: number; readonly followsHeadline: boolean },
): number | undefined {
  if (followsHeadline && cutOffMs >= HEADLINE_CUT_OFF_MS) return undefined;
  if (cutOffMs >= MIN_CUT_OFF_MS && hasOpenWrite(frame, leader) && activeLeaders(frame).length === 1) return undefined;
  return frame.timing.electionTimeout / (1_000 * STRETCHED_TIMEOUT_MS);
}

/** If its links were healed now, a cut-off leader could still step down until its next heartbeats had been acknowledged. */
export function stepDownRiskUntil({ time, timing }: Frame): SimTime {
  return time + timing.heartbeat + 2 * timing.slowestStep;
}

function hasOpenWrite({ calls }: Frame, { ordinal }: MemberFrame): boolean {
  return calls.some(({ state, phase }) => state === 'open' && phase.type === 'appended' && phase.leader === ordinal);
}
