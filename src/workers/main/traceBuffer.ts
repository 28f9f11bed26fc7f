/** Buffers the trace received from the bus, and projects it to the frame at the playhead. */
import {
  type Chronicle,
  chronicle,
  createChronicle,
  createProjector,
  createRecording,
  type Projector,
  project,
  projectorRevision,
  type Recording,
  record,
} from '../../view/index.ts';
import { type Clock, restClock, shownFactor } from './playbackClock.ts';
import type { Opening } from '../shared/runSetup.ts';
import type { Batch } from '../shared/protocol.ts';
import { stopAfter } from './annotationStops.ts';
import { createTeller, type Teller } from './statePublisher.ts';

export interface Reel {
  readonly recording: Recording;
  readonly projector: Projector;
  readonly history: Chronicle;
  readonly teller: Teller;
  playhead(): number;
  /** Appends a batch; a playhead at live follows it. Returns the previous playhead. */
  take(batch: Batch): number;
  movePlayhead(time: number): void;
  /** Moves the playhead, clamped to the recorded range, and publishes the change. */
  show(time: number): void;
  stand(): void;
  /**
   * Pauses if playback has just reached an annotation.
   *
   * @param before the previous playhead
   */
  haltAtMark(before: number): void;
  /** Whether the playhead has moved since the last call, so that the frame must be redrawn. */
  hasMoved(): boolean;
}

/** @param names the names of all possible members, by ordinal - 1 */
export function createReel(setup: Opening, names: readonly string[], clock: Clock): Reel {
  const { members } = setup.scenario;
  const recording = createRecording(members);
  const projector = createProjector(recording, names);
  const history = createChronicle(members);
  const publisher = createTeller(
    {
      phase: 'starting',
      failure: '',
      isPartMissing: false,
      playing: setup.place?.isPlaying ?? true,
      atLive: true,
      pace: 'auto',
      factor: shownFactor(clock),
      waiting: [],
      thrown: [],
      proof: 'pending',
      about: setup.about ?? { title: '', marks: [] },
      revision: 0,
    },
    () => ({ frame: projector.frame, revision: projectorRevision(projector) }),
  );
  const { state } = publisher;
  let playhead = 0;
  let isStale = true;

  function movePlayhead(time: number): void {
    playhead = time;
    project(projector, time);
    isStale = true;
  }

  function pause(): void {
    restClock(clock);
    publisher.stand();
  }

  return {
    recording,
    projector,
    history,
    teller: publisher,
    playhead: () => playhead,
    take(batch) {
      record(recording, batch, batch.now);
      chronicle(history, recording);
      const before = playhead;
      // Nothing is shown while fast-forwarding to `openAt`, because it would only flicker.
      if (state().atLive && batch.now >= setup.openAt) movePlayhead(batch.now);
      return before;
    },
    movePlayhead,
    show(time) {
      movePlayhead(Math.max(state().missing?.until ?? 0, Math.min(recording.live, time)));
      publisher.tell({ atLive: playhead >= recording.live });
    },
    stand: pause,
    haltAtMark(before) {
      const { phase, playing, about } = state();
      if (phase === 'ready' && playing && playhead > before && stopAfter(about.marks, playhead - 1) === playhead) pause();
    },
    hasMoved() {
      const moved = isStale;
      isStale = false;
      return moved;
    },
  };
}
