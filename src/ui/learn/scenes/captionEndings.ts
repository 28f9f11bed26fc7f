/** Pauses a scene at the first of its endings that the user reaches, and adds that ending's caption to the run. */

import { type Challenge, Judge, type SceneSummary } from '../../../lessons/index.ts';
import { ACTION_KINDS, DEFAULT_CHALLENGE_LIMIT, type Run } from '../../../workers/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { withAnnotation } from '../../regions/annotations/annotationHelpers.ts';

/**
 * Each branch has its own ending. One that begins before the last action of `scene` has none, because the captions could be false
 * there.
 *
 * @returns a function that stops watching
 */
export function captionEndings(app: AppServices, { text, endings = [] }: SceneSummary, scene: Challenge['run']): () => void {
  const start = { ...scene, end: (scene.journal.at(-1)?.at ?? 0) + 1 };
  // The goal is any ending, and the judge's feedback says which.
  const goal = endings.map(({ when }) => `(${when})`).join(' || ');
  const challenge = { run: start, text, goal, missed: endings, hints: [], allowed: ACTION_KINDS, limit: DEFAULT_CHALLENGE_LIMIT };
  const judges = new WeakMap<Run, Judge>();

  return app.scheduler.register(() => {
    const { run } = app.runs.getState();
    const { phase, missing, annotations } = run.state();
    if (phase !== 'ready' || missing !== undefined) return;
    const judge = judges.get(run) ?? new Judge(challenge, run.recording());
    judges.set(run, judge);
    if (judge.verdict !== undefined) return;
    const verdict = judge.advance(run.journal(), run.playhead());
    const ending = endings[judge.miss ?? -1];
    if (verdict === undefined || ending === undefined) return;
    const at = verdict.at + 1;
    // A reloaded run, or a later branch, already has the caption.
    if (annotations.marks.some((mark) => mark.at === at)) return;
    run.setAnnotations({ ...annotations, marks: withAnnotation(annotations.marks, { type: 'caption', at, text: ending.text }) });
    run.pause();
    run.seek(at);
    app.scheduler.invalidate();
  }, 'publish');
}
