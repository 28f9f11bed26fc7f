/**
 * Switches playback to real time while an external client is connected, because its timeouts run on the wall clock. A speed that
 * the user chose is kept. So is *Auto* if it was chosen with a client connected, in order to watch the requests.
 */
import type { RunState, Speed } from '../runInterface.ts';

export interface SpeedOverride {
  /** Call when the first client connects. */
  begin(): void;
  /** Call when no client is connected any more. */
  end(): void;
  /** Turns automatic speed on or off, for watching requests in flight. */
  setSlowMotion(isSlowMotion: boolean): void;
  /** The speed that the user chose for external clients; undefined if none. */
  chosen(): Speed | undefined;
}

interface SpeedControl {
  state(): Pick<RunState, 'speed'>;
  setSpeed(speed: Speed, isTemporary?: boolean): void;
}

/** @param savedSpeed the user's choice before the page was reloaded */
export function createSpeedOverride(run: SpeedControl, savedSpeed: Speed | undefined): SpeedOverride {
  let isSlowMotion = savedSpeed === 'auto';
  let hasClients = false;
  /** The current speed of 1 was set here, not by the user. */
  let isOverridden = false;
  if (typeof savedSpeed === 'number') run.setSpeed(savedSpeed);

  function applyRealTime(): void {
    if (!hasClients || isSlowMotion || run.state().speed !== 'auto') return;
    isOverridden = true;
    run.setSpeed(1, true);
  }

  /** Detects a speed that the user has chosen since the last call. */
  function detectUserChoice(): void {
    const { speed } = run.state();
    if (isOverridden && speed !== 1) {
      isOverridden = false;
      isSlowMotion = speed === 'auto';
    } else if (speed !== 'auto') isSlowMotion = false;
  }

  return {
    begin() {
      detectUserChoice();
      hasClients = true;
      applyRealTime();
    },
    end() {
      detectUserChoice();
      hasClients = false;
      const wasOverridden = isOverridden;
      // Cleared before `setSpeed` notifies subscribers, because they call back into this object.
      isOverridden = false;
      if (wasOverridden) run.setSpeed('auto');
    },
    setSlowMotion(next) {
      isOverridden = false;
      isSlowMotion = next;
      if (next) run.setSpeed('auto');
      else applyRealTime();
    },
    chosen() {
      detectUserChoice();
      const { speed } = run.state();
      if (isOverridden) return undefined;
      return speed !== 'auto' || isSlowMotion ? speed : undefined;
    },
  };
}
