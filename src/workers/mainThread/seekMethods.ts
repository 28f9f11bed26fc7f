/** The methods of a run that make the playhead jump, so that the page animates none of the changes. */
import type { ActionOrigins } from './actionOrigins.ts';
import type { ActionSender } from './actionSender.ts';
import type { RunPlayback } from './run/playbackInterface.ts';
import { currentStep } from './stepTargets.ts';
import type { TraceBuffer } from './traceBuffer.ts';

type SeekMethods = Pick<RunPlayback, 'seek' | 'showStep' | 'scrub' | 'backToLive' | 'replayLastAction' | 'keepsPlaying'>;

export function seekMethods(trace: TraceBuffer, actions: ActionSender, origins: ActionOrigins): SeekMethods {
  const { publisher, recording, pause } = trace;
  function jumpTo(time: number): void {
    publisher.markJump();
    trace.seekTo(Math.round(time));
  }
  return {
    seek(time) {
      pause();
      jumpTo(time);
    },
    showStep(step, time) {
      pause();
      jumpTo(time);
      publisher.update({ step: step && { ...step, at: time } });
    },
    scrub(time) {
      if (!publisher.state().isScrubbing) {
        pause();
        publisher.forceTick();
      }
      publisher.update({ isScrubbing: true });
      jumpTo(time);
    },
    backToLive() {
      if (publisher.state().playing && !trace.keepsPlaying()) pause();
      jumpTo(recording.live);
      publisher.update({ step: currentStep(publisher.state(), recording.live) });
    },
    replayLastAction() {
      const { playing, isClockHeld } = publisher.state();
      const isReplaying = trace.replay(origins.latestInputs);
      // The replay ends the hold, and no call of `play` follows that would send its actions.
      if (isReplaying && playing && isClockHeld) actions.release();
      return isReplaying;
    },
    keepsPlaying: trace.keepsPlaying,
  };
}
