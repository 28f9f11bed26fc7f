/** Grades a submission. Challenges are replayed from the assignment's own start; answers can only be taken as reported. */
import type { Challenge } from '../lessons/challenges/challenge.ts';
import { judgeChallenge, replayChallenge } from '../lessons/challenges/judgeChallenge.ts';
import type { Verdict } from '../lessons/challenges/verdict.ts';
import { journalOf } from './items.ts';
import type { Assignment, Attempt, Submission } from './model.ts';

/** One for each item; undefined unless it is a challenge with an attempt. */
export type Verdicts = readonly (Verdict | undefined)[];

export interface GradingTask {
  readonly assignment: Assignment;
  readonly submission: Submission;
}

export interface AttemptTask {
  readonly challenge: Challenge;
  readonly attempt: Attempt;
}

/** Pure, and the only expensive part of grading. It has no limit of real time. */
export function judgeSubmission(task: GradingTask): Verdicts {
  return attemptsOf(task).map(
    (each) => each && judgeChallenge(each.challenge, journalOf(each.challenge, each.attempt), each.attempt.end),
  );
}

/** In the order of {@link Verdicts}. */
export function attemptsOf({ assignment, submission }: GradingTask): readonly (AttemptTask | undefined)[] {
  return assignment.items.map((item, i) => {
    const attempt = submission.items[i]?.attempt;
    return item.type === 'challenge' && attempt !== undefined ? { challenge: item.challenge, attempt } : undefined;
  });
}

/**
 * The limit on rows does not bound the work for one row, such as hashing megabytes of values or a password. So a replay also has a
 * limit of real time, which grows with its rows: many times what they usually take, so that a slow machine does not reach it.
 */
const BASE_TIME_MS = 10_000;
const TIME_PER_ROW_MS = 0.25;

/**
 * Replays an attempt in slices. Before each, it yields the real time in ms that the replay as a whole may have taken by the slice's
 * end. The caller keeps the time, and interrupts a slice that takes longer: the verdict is then {@link tooSlowVerdict}.
 */
export function* replayAttempt({ challenge, attempt }: AttemptTask): Generator<number, Verdict> {
  const replay = replayChallenge(challenge, journalOf(challenge, attempt), attempt.end);
  for (let rows = 0; ; ) {
    yield BASE_TIME_MS + rows * TIME_PER_ROW_MS;
    const step = replay.next();
    if (step.done === true) return step.value;
    rows = step.value;
  }
}

export function tooSlowVerdict({ challenge: { run, limit }, attempt }: AttemptTask): Verdict {
  return { outcome: 'tooSlow', at: Math.min(attempt.end, run.end + limit) };
}
