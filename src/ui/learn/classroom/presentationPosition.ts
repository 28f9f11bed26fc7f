/** Computes the current and the next annotation for the presenter notes, from a run or a lesson. */
import type { Language } from '../../../i18n/index.ts';
import type { LessonHead } from '../../../lessons/index.ts';
import type { Mark, MarkText } from '../../../workers/index.ts';
import { annotationsAt } from '../../core/run/annotationNavigation.ts';
import { localize } from '../../regions/annotations/annotationHelpers.ts';
import type { LessonState } from '../lessons/lessonState.ts';
import { nextOnPath } from '../lessons/storedPath.ts';
import type { ProjectorState } from './channelProtocol.ts';

export type PresentationPosition = Pick<
  ProjectorState,
  'here' | 'isPlaying' | 'on' | 'next' | 'after' | 'past' | 'all' | 'isAnswered'
>;

/** @param answered the answers chosen so far, by question */
export function positionInRun(
  marks: readonly Mark[],
  playhead: number,
  isPlaying: boolean,
  answered: ReadonlyMap<Mark, readonly number[]>,
): PresentationPosition {
  const here = isPlaying ? [] : annotationsAt(marks, playhead);
  const past = marks.filter(({ at }) => at <= playhead).length;
  const next = marks[past];
  // After the last annotation there is nothing to skip to, so the button plays or pauses.
  const on = isPlaying ? (next === undefined ? 'pause' : 'skip') : next === undefined ? 'play' : 'next';
  const question = here.find((mark) => mark.type === 'question');
  const isAnswered = question !== undefined && (answered.get(question) ?? []).some((answer) => question.answers[answer]?.isRight);
  return { here, isPlaying, on, next, after: undefined, past, all: marks.length, isAnswered };
}

/** In a lesson, a question and its explanation are separate steps. */
export function positionInLesson(
  { lesson, steps, at, where }: Pick<LessonState, 'steps' | 'at' | 'where'> & { readonly lesson: Pick<LessonHead, 'id'> },
  isPlaying: boolean,
): PresentationPosition {
  const step = steps[at];
  const here = where === 'step' && step !== undefined && step.type !== 'end' ? [step.mark] : [];
  const next = steps.slice(at + 1).find((each) => each.type === 'say' || each.type === 'ask');
  return {
    here,
    isPlaying,
    on: isPlaying ? 'skip' : 'next',
    next: next?.type === 'say' || next?.type === 'ask' ? next.mark : undefined,
    after: where === 'step' && step?.type === 'end' ? (nextOnPath(lesson.id)?.title ?? 'nothing') : undefined,
    past: at + 1,
    all: steps.length,
    isAnswered: here.length > 0 && step?.type === 'explain',
  };
}

/** Localizes a text and removes its backticks. */
export function plainText(language: Language, text: MarkText): string {
  return localize(language, text).replaceAll('`', '');
}

/** The key for a question's votes. Object identity would not survive a reload. */
export function questionKey({ at, text }: Mark): string {
  return `${at} ${typeof text === 'string' ? text : text.en}`;
}
