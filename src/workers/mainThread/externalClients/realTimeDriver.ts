/**
 * Keeps virtual time advancing while an external client is connected, even in a hidden tab, because the client's timeouts run on
 * the wall clock.
 */

import { createWorker } from '../../shared/createWorker.ts';
import tickerUrl from '../../ticker/ticker.ts?worker&url';
import type { Run, Speed } from '../runInterface.ts';
import { createSpeedOverride, type SpeedOverride } from './speedOverride.ts';

/** Real time continues this long after the last disconnect, so that consecutive commands count as one session; ms. */
const LINGER_MS = 2_000;
const TICKS_PER_FRAME = 4;

interface RealTimeDriver extends Pick<SpeedOverride, 'setSlowMotion' | 'chosen'> {
  /** Reports whether any client is connected, and whether any awaits a response. */
  setActivity(hasClients: boolean, isResponseAwaited: boolean): void;
  /** Stops the ticker and restores the run's own speed. */
  end(): void;
}

/**
 * @param wake restarts the page's animation loop
 * @param savedSpeed the speed that the user had chosen for external clients
 */
export function createRealTimeDriver(run: Run, wake: () => void, savedSpeed: Speed | undefined): RealTimeDriver {
  const speed = createSpeedOverride(run, savedSpeed);
  let lingerTimer: ReturnType<typeof setTimeout> | undefined;
  let ticker: Worker | undefined;
  let ticks = 0;
  let isResponseAwaited = false;

  /** Advances time between animation frames while a response is awaited, and replaces the frames in a hidden tab. */
  function tick(): void {
    ticks++;
    if (!isResponseAwaited && ticks % TICKS_PER_FRAME !== 0) return;
    if (document.hidden) run.animate(performance.now());
    else if (isResponseAwaited) run.passTime(performance.now());
  }

  function end(): void {
    clearTimeout(lingerTimer);
    lingerTimer = undefined;
    ticker?.terminate();
    ticker = undefined;
    speed.end();
  }

  return {
    setActivity(hasClients, hasPending) {
      isResponseAwaited = hasPending;
      if (!hasClients) {
        if (ticker !== undefined) lingerTimer ??= setTimeout(end, LINGER_MS);
        return;
      }
      clearTimeout(lingerTimer);
      lingerTimer = undefined;
      if (ticker === undefined) {
        ticker = createWorker(tickerUrl, 'ticker');
        ticker.onmessage = tick;
        speed.begin();
      }
      wake();
    },
    end,
    chosen: speed.chosen,
    setSlowMotion(isSlowMotion) {
      speed.setSlowMotion(isSlowMotion);
      wake();
    },
  };
}
