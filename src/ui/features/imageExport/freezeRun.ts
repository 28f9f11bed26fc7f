/** A still copy of a run for an image, because playback may continue while it is captured. */

import { timelineUntil } from '../../../view/index.ts';
import type { Mark, Run } from '../../../workers/index.ts';
import { plainText } from '../../regions/annotations/annotationHelpers.ts';

/** @param hasMarkup the annotations are a lesson's, whose inline markup only the lesson player renders */
export function freezeRun(run: Run, hasMarkup: boolean): Run {
  const frame = run.drawnFrame();
  const playhead = run.playhead();
  const live = run.live();
  const { annotations } = run.state();
  const marks = hasMarkup ? annotations.marks.map(withoutMarkup) : annotations.marks;
  const state = { ...run.state(), playing: false, annotations: { ...annotations, marks } };
  // Cloned because the run mutates its timeline in place.
  const timeline = structuredClone(timelineUntil(run.timeline(), playhead));
  return {
    ...run,
    state: () => state,
    subscribe: () => () => undefined,
    playhead: () => playhead,
    live: () => live,
    frame: () => frame,
    latestFrame: () => frame,
    drawnFrame: () => frame,
    timedFrame: () => frame,
    publishedFrame: () => frame,
    discreteFrame: () => frame,
    timeline: () => timeline,
    animate: () => false,
    setHeadlineWording: () => undefined,
    play: () => undefined,
    pause: () => undefined,
    dispose: () => undefined,
  };
}

function withoutMarkup(mark: Mark): Mark {
  const plain = (text: Mark['text']) => ({ en: plainText('en', text), zh: plainText('zh', text) });
  const text = plain(mark.text);
  if (mark.type !== 'question') return { ...mark, text };
  return { ...mark, text, answers: mark.answers.map((answer) => ({ ...answer, text: plain(answer.text) })) };
}
