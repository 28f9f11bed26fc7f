/** Lets the user shorten a long wait for a row's result, such as a timeout or the end of a lease. */
import { useEffect, useState } from 'react';
import { useRun } from '../../core/hooks.ts';

/** Real time. An ordinary write has played by then. */
const OFFER_AFTER_MS = 4_000;
/** The offer outlasts the wait without effect, so that a late click does not continue past the result. */
const LATE_CLICK_MS = 1_000;
const FAST_SPEED = 10;

/** Returns a function that speeds the run up until the wait ends; undefined while that is not offered. */
export function useFastForward(isWaiting: boolean): (() => void) | undefined {
  const run = useRun();
  const [isOffered, setOffered] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setOffered(isWaiting), isWaiting ? OFFER_AFTER_MS : LATE_CLICK_MS);
    return () => {
      clearTimeout(timer);
      const { speed, chosenSpeed } = run.state();
      if (speed === FAST_SPEED) run.setSpeed(chosenSpeed);
    };
  }, [isWaiting, run]);
  return isOffered ? () => isWaiting && run.setSpeed(FAST_SPEED, true) : undefined;
}
