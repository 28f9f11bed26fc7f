/** Checks a challenge's goal and its known mistakes while the user works on it. */
import { type Challenge, isReached } from '../../../lessons/index.ts';
import type { Scheduler } from '../../core/rendering/frameScheduler.ts';

interface ChallengeCallbacks {
  /** Undefined: no challenge is active. */
  readonly challenge: () => Challenge | undefined;
  readonly reached: () => void;
  /** @param miss index into `challenge.missed` */
  readonly missed: (miss: number) => void;
}

/** Checks on every repaint, because some goals hold only for a moment. */
export function watchChallenge(scheduler: Scheduler, { challenge, reached, missed }: ChallengeCallbacks): void {
  scheduler.register((run) => {
    const wanted = run.state().atLive ? challenge() : undefined;
    if (wanted?.goal === undefined) return;
    const seen = { frame: run.frame(), journal: run.journal() };
    if (isReached(wanted.goal, seen)) return reached();
    const miss = wanted.missed?.findIndex(({ when }) => isReached(when, seen)) ?? -1;
    if (miss >= 0) missed(miss);
  });
}
