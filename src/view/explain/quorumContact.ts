/** Measures how long a leader has not heard from a majority, which is what CheckQuorum acts on. */

import { ownConfig } from '../availability/index.ts';
import { hasPassed, withHeartbeats } from '../frame/discreteState.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { hasQuorum } from '../frame/quorum.ts';

/**
 * Time since the latest response of the voter that completes a majority, µs, rounded down to 100 ms, or to 10 ms if the election
 * timeout is below 500 ms.
 */
export function timeSinceQuorumContact(frame: Frame, leader: MemberFrame): number {
  const heardAt = ({ ordinal }: MemberFrame) =>
    ordinal === leader.ordinal ? frame.time : leader.heardAt[ordinal - 1] || leader.changedAt;
  const members = withHeartbeats(frame).members.toSorted((a, b) => heardAt(b) - heardAt(a));
  const last = members.find((_, i) => hasQuorum(ownConfig(frame, leader), members.slice(0, i + 1)));
  // Until it applied its configuration, another majority counted.
  const elapsed = frame.time - Math.max(last === undefined ? leader.changedAt : heardAt(last), leader.configAt ?? 0);
  const unit = frame.timing.electionTimeout < 500_000 ? 10_000 : 100_000;
  const rounded = Math.max(0, Math.floor(elapsed / unit) * unit);
  hasPassed(frame, frame.time - elapsed + rounded + unit); // records when the result changes
  return rounded;
}
