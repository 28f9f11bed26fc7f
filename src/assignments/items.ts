/** Makes the items of an assignment and the work on them, keeping only what playing and grading need. */
import { isOwnLessonId } from '../base/index.ts';
import { type Challenge, runWithChallenge } from '../lessons/challenges/challenge.ts';
import type { ChallengeVerdict } from '../lessons/challenges/verdict.ts';
import { assignedExercises, type ExerciseId } from '../practice/index.ts';
import { commonPrefixLength, replaceHiddenPasswords, type SavedRun } from '../runs/index.ts';
import type { JournalEntry, SimTime } from '../sim/index.ts';
import type {
  Assignment,
  ChallengeItem,
  Choice,
  Item,
  ItemWork,
  LessonItem,
  PracticeItem,
  QuestionItem,
  Submission,
  SubmittedAttempt,
} from './model.ts';

/** A built-in lesson's ending is left out, so that its assignments keep their digest and their format version. */
export function lessonItem({ id, title, look, scenes, summary, try: tasks }: Omit<LessonItem, 'type'>): LessonItem {
  const ending = isOwnLessonId(id) && { summary, try: tasks };
  return { type: 'lesson', id, title, look, ...ending, scenes: scenes.map(withLastDigest) };
}

export function challengeItem({ id, title, story, challenge }: Omit<ChallengeItem, 'type'>): ChallengeItem {
  return { type: 'challenge', id, title, story, challenge: { ...challenge, run: withLastDigest(challenge.run) } };
}

/** Digests do not compress, and the last one is enough to detect a replay that differs. */
function withLastDigest(run: SavedRun): SavedRun {
  return { ...run, digests: run.digests.slice(-1) };
}

type Question = Omit<QuestionItem, 'type'>;

/** The questions that the item holds, in the order of `Work.answers`. */
export function questionsOf(item: Item): readonly Question[] {
  if (item.type === 'challenge' || item.type === 'practice') return [];
  if (item.type === 'question') return [item];
  return item.scenes.flatMap(({ marks }) => marks.filter((mark) => mark.type === 'question'));
}

/**
 * A student's exercises, in the order of `Work.answers`. Stored grades depend on them.
 * @param index the item's position
 */
export function exercisesOf(digest: string, index: number, { kinds, count }: PracticeItem, name: string): readonly ExerciseId[] {
  return assignedExercises(digest, index, name, kinds, count);
}

/** The number of its questions or exercises. */
export function answerCountOf(item: Item): number {
  return item.type === 'practice' ? item.count : questionsOf(item).length;
}

/** One answer for each question or exercise of the item; undefined where none is given. */
export function answersTo(item: Item, given: ItemWork['answers'] = []): ItemWork['answers'] {
  return Array.from({ length: answerCountOf(item) }, (_, q) => given[q]);
}

export function indexesOf(choice: Choice | undefined): readonly number[] {
  return typeof choice === 'number' ? [choice] : (choice ?? []);
}

/** There is no partial credit. */
export function isRightChoice({ answers, chooseAll }: Question, choice: Choice | undefined): boolean {
  const chosen = indexesOf(choice);
  return chooseAll === true
    ? answers.every(({ isRight }, index) => isRight === chosen.includes(index))
    : answers.some(({ isRight }, index) => isRight && index === choice);
}

/** Whether a student can have made this choice. */
export function isValidChoice(choice: Choice, optionCount: number, chooseAll = false): boolean {
  return Array.isArray(choice) === chooseAll && indexesOf(choice).every((index) => index < optionCount);
}

/** @param journal the whole journal of the student's run */
export function attemptOf(challenge: Challenge, journal: readonly JournalEntry[], end: SimTime): SubmittedAttempt {
  const own = journal.slice(commonPrefixLength(challenge.run.journal, journal)).filter(({ at }) => at <= end);
  return { journal: own.map((entry, order) => ({ ...entry, order })), end };
}

/** The challenge's own start, followed by the attempt. */
export function journalOf(challenge: Challenge, attempt: SubmittedAttempt): readonly JournalEntry[] {
  return [...challenge.run.journal, ...attempt.journal].map((entry, order) => ({ ...entry, order }));
}

/** The submission as it is handed in. It has no consoles, so it keeps only the passwords that a challenge's start knows. */
export function submissionWithStandIns(assignment: Assignment, submission: Submission): Submission {
  const items = submission.items.map((work, index): ItemWork => {
    const item = assignment.items[index];
    if (item?.type !== 'challenge' || work.attempt === undefined) return work;
    const start = runWithChallenge(item.challenge);
    const { run } = replaceHiddenPasswords({ ...start, journal: [...start.journal, ...work.attempt.journal] });
    return { ...work, attempt: { ...work.attempt, journal: run.journal.slice(start.journal.length) } };
  });
  return { ...submission, items };
}

/** The attempt as a run that holds its challenge and ends at its verdict. Actions that cannot be replayed are left out. */
export function runOfAttempt(challenge: Challenge, attempt: SubmittedAttempt, { outcome, at }: ChallengeVerdict): SavedRun {
  const start = challenge.run.end;
  const isReplayable = (entry: JournalEntry) =>
    outcome !== 'changedStart' && (outcome === 'invalid' ? entry.at < at : entry.at <= at);
  const journal = journalOf(challenge, { ...attempt, journal: attempt.journal.filter(isReplayable) });
  // The judge decides a moment once the run has passed it.
  const end = Math.max(start, at + 1);
  return { ...runWithChallenge(challenge), journal, end, place: { at: end, isPlaying: false }, consoles: { tabs: [], front: 0 } };
}
