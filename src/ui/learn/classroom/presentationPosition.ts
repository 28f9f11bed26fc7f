/** Computes the current and the next annotation for the presenter notes, from a run or a lesson. */

import type { LessonSummary } from '../../../lessons/index.ts';
import type { Mark } from '../../../workers/index.ts';
import { annotationsAt, isRevealed, type RunPosition } from '../../core/run/annotationNavigation.ts';
import { FILE_LESSON_ID } from '../../core/stores/activity.ts';
import { fileLessonDigest } from '../lessons/player/fileLesson.ts';
import { buttonOf, type LessonState, type StepPosition } from '../lessons/player/lessonState.ts';
import { versionOf } from '../lessons/player/lessonVersion.ts';
import { INDEXED_QUESTIONS, LEGACY_QUESTIONS } from '../lessons/player/releasedQuestions.ts';
import { nextOnPath } from '../lessons/storedPath.ts';
import type { ProjectorState } from './channelProtocol.ts';

type PresentationPosition = Pick<
  ProjectorState,
  'current' | 'isPlaying' | 'forwardAction' | 'button' | 'next' | 'revealsNext' | 'nextLesson' | 'position' | 'total' | 'isAnswered'
>;

/** @param answered the answers chosen so far, by question */
export function positionInRun(
  marks: readonly Mark[],
  run: RunPosition,
  isPlaying: boolean,
  answered: ReadonlyMap<Mark, readonly number[]>,
): PresentationPosition {
  const current = isPlaying ? [] : annotationsAt(marks, run);
  const position = marks.filter(({ at }) => at <= run.playhead()).length;
  const next = marks[position];
  // After the last annotation there is nothing to skip to, so the button plays or pauses.
  const toggleAction = isPlaying ? 'pause' : 'play';
  const advanceAction = isPlaying ? 'skip' : 'next';
  const forwardAction = next === undefined ? toggleAction : advanceAction;
  const question = current.find((mark) => mark.type === 'question');
  const isAnswered = question !== undefined && isRevealed(question, answered);
  return { current, isPlaying, forwardAction, next, nextLesson: undefined, position, total: marks.length, isAnswered };
}

/** In a lesson, a question and its explanation are separate steps. */
export function positionInLesson(
  state: StepPosition & { readonly lesson: Pick<LessonSummary, 'id'> },
  isPlaying: boolean,
): PresentationPosition {
  const { lesson, steps, at, where } = state;
  const step = steps[at];
  const current = where === 'step' && step !== undefined && step.type !== 'end' ? [step.mark] : [];
  const next = steps.slice(at + 1).find((each) => each.type === 'caption' || each.type === 'ask');
  return {
    current,
    isPlaying: isPlaying && step?.type !== 'end',
    forwardAction: isPlaying && step?.type !== 'end' ? 'skip' : 'next',
    button: buttonOf(state),
    next: next?.type === 'caption' || next?.type === 'ask' ? next.mark : undefined,
    revealsNext: steps[at + 1]?.type === 'explain',
    nextLesson: where !== 'between' && step?.type === 'end' ? (nextOnPath(lesson.id)?.title ?? 'none') : undefined,
    position: at + 1,
    total: steps.length,
    isAnswered: current.length > 0 && step?.type === 'explain',
  };
}

/** The key for a question's votes. Object identity would not survive a reload. */
export function questionKey({ at, text }: Mark): string {
  return `${at} ${typeof text === 'string' ? text : text.en}`;
}

/**
 * The same for a lesson, whose times and texts may change.
 * @param keys those in use, of which one from an earlier release is kept
 */
export function lessonQuestionKey(
  { lesson, steps, at }: Pick<LessonState, 'lesson' | 'steps' | 'at'>,
  keys: readonly string[],
): string {
  const question = steps.slice(0, at + 1).filter(({ type }) => type === 'ask').length - 1;
  const id = versionOf(lesson).questionKeys?.[question];
  const key = `${lesson.id} ${id ?? question}`;
  if (lesson.id === FILE_LESSON_ID && !keys.includes(key)) return `${key} ${fileLessonDigest(lesson)}`;
  const index = id === undefined ? question : INDEXED_QUESTIONS[lesson.id]?.indexOf(id);
  return keys.find((each) => index !== undefined && isReleasedKey(each, lesson.id, index)) ?? key;
}

/** @param index the question's index in the releases that had no question ids */
function isReleasedKey(key: string, lessonId: string, index: number): boolean {
  const prefix = LEGACY_QUESTIONS[lessonId]?.voteKeys[index];
  return key === `${lessonId} ${index}` || (prefix !== undefined && key.startsWith(prefix));
}
