/** Flattens a lesson's scenes into steps, and navigates between them. Pure. */
import type { Lesson } from '../../../../lessons/index.ts';
import type { Mark, Question } from '../../../../workers/index.ts';
import { type Subject, subjectOf } from '../../../core/views/subject.ts';

export type PlayerStep =
  | { readonly type: 'caption'; readonly scene: number; readonly at: number; readonly mark: Mark }
  | { readonly type: 'ask'; readonly scene: number; readonly at: number; readonly mark: Question }
  /** Explains the question in `mark` after its result has been played. */
  | { readonly type: 'explain'; readonly scene: number; readonly at: number; readonly mark: Question }
  /** Offers the challenge and the next lesson. */
  | { readonly type: 'end'; readonly scene: number; readonly at: number };

/** A question is explained at its reveal, or else at the time of the next annotation, so that its result plays first. */
export function stepsOf({ scenes }: Pick<Lesson, 'scenes'>): readonly PlayerStep[] {
  const steps = scenes.flatMap(({ marks }, scene) =>
    marks
      .flatMap((mark, i): readonly PlayerStep[] => {
        const { at } = mark;
        if (mark.type === 'caption') return [{ type: 'caption', scene, at, mark }];
        return [
          { type: 'ask', scene, at, mark },
          { type: 'explain', scene, at: mark.reveal?.at ?? marks[i + 1]?.at ?? at, mark },
        ];
      })
      .sort((a, b) => a.at - b.at),
  );
  const last = steps.at(-1);
  return last === undefined ? [] : [...steps, { type: 'end', scene: last.scene, at: last.at }];
}

/** Undefined for the ending, and for an annotation with neither `of` nor `show`. */
export function subjectAt(steps: readonly PlayerStep[], at: number): Subject | undefined {
  const step = steps[at];
  const next = steps[at + 1];
  if (step === undefined || step.type === 'end') return undefined;
  const { of, show } = step.mark;
  // The list of changes would give the answer away, and is hidden.
  if (step.type === 'ask') return subjectOf({ of: of === 'needed' ? 'stage' : of, show });
  if (step.type === 'explain' && step.mark.reveal !== undefined) return subjectOf(step.mark.reveal) ?? subjectOf(step.mark);
  // Without a reveal, an explanation prefers the view of the next step, which is at the same moment.
  const nextView = step.type === 'explain' && next?.type !== 'end' ? next?.mark.show : undefined;
  return subjectOf({ of, show: nextView ?? show });
}

export function usesStore(steps: readonly PlayerStep[]): boolean {
  return steps.some((_, at) => subjectAt(steps, at)?.region === 'store');
}

/** The step at the playhead in the current scene, if there is one. @param before the current step */
export function stepAt(steps: readonly PlayerStep[], before: number, playhead: number): number | undefined {
  const { scene, at } = steps[before] ?? {};
  // If several steps share this time, stay on the current one.
  if (at === playhead) return before;
  const found = steps.findIndex((step) => step.scene === scene && step.at === playhead);
  return found === -1 ? undefined : found;
}

/** The next step from any playhead position in the scene. */
export function stepAfter(steps: readonly PlayerStep[], before: number, playhead: number): number {
  const { scene, at } = steps[before] ?? {};
  if (at === playhead) return Math.min(before + 1, steps.length - 1);
  const found = steps.findIndex((step) => step.scene === scene && step.at > playhead);
  // After a scene's last step comes the first of the next scene.
  return found === -1 ? Math.min(steps.length - 1, steps.findLastIndex((step) => step.scene === scene) + 1) : found;
}

/** The previous step. Between two steps, the earlier one. */
export function stepBefore(steps: readonly PlayerStep[], before: number, playhead: number): number {
  const { scene, at } = steps[before] ?? {};
  if (at === playhead) return Math.max(0, before - 1);
  const found = steps.findLastIndex((step) => step.scene === scene && step.at < playhead);
  return Math.max(
    found,
    steps.findIndex((step) => step.scene === scene),
  );
}

/** The indexes of the steps that ask a question. */
export function questionSteps(steps: readonly PlayerStep[]): readonly number[] {
  return steps.flatMap((step, at) => (step.type === 'ask' ? [at] : []));
}
