/** The methods of a run that make the playhead jump, so that the page animates none of the changes. */
import type { RunPlayback } from './run/playbackInterface.ts';
import type { TraceBuffer } from './traceBuffer.ts';

export function seekMethods(trace: TraceBuffer): Pick<RunPlayback, 'seek' | 'scrub' | 'backToLive'> {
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
    scrub(time) {
      if (!publisher.state().isScrubbing) pause();
      publisher.update({ isScrubbing: true });
      jumpTo(time);
    },
    backToLive: () => jumpTo(recording.live),
  };
}
