/** Judges the end of a leadership transfer by the real members. */
import { ZERO_ID } from '../../../src/base/index.ts';
import type { Change } from '../../../src/view/index.ts';
import { memberIn } from './realCluster.ts';
import type { Instant } from './realHistory.ts';

export function checkFailedTransfer(
  { from, to, isTimedOut }: Change & { readonly type: 'transferFailed' },
  { after, past }: Instant,
) {
  const leader = memberIn(after, from);
  return {
    from: past.transferees.has(from),
    to: memberIn(after, to)?.leads === false,
    isTimedOut: !isTimedOut || (leader?.leads === true && leader.transferee === ZERO_ID),
  };
}
