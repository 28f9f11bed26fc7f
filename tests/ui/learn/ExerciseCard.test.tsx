/** What an exercise's card shows before and after the answer, in both languages. */
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import {
  describeMissedRule,
  describeOptions,
  ENGLISH,
  formatRuleUse,
  lessonMessages,
  type Messages,
  ruleName,
} from '../../../src/i18n/index.ts';
import { zh } from '../../../src/i18n/zh/index.ts';
import {
  type Choice,
  EXERCISE_KINDS,
  type Exercise,
  generateExercise,
  isRightAnswer,
  missedRules,
} from '../../../src/practice/index.ts';
import { MessagesProvider } from '../../../src/ui/core/appContext.tsx';
import { ExerciseCard } from '../../../src/ui/learn/practice/ExerciseCard.tsx';

const CASES = EXERCISE_KINDS.flatMap((kind) =>
  [ENGLISH, zh].map((messages, seed) => ({ messages, exercise: generateExercise(kind, seed) })),
);

function render(messages: Messages, exercise: Exercise, choice?: Choice): string {
  return renderToStaticMarkup(
    <MessagesProvider messages={messages}>
      <ExerciseCard exercise={exercise} choice={choice} onAnswer={() => undefined} />
    </MessagesProvider>,
  );
}

test('before the answer, the markup depends only on the question and the options, which all read differently', () => {
  for (const { messages, exercise } of CASES) {
    const solution = 'verdict' in exercise ? { verdict: { possible: undefined } } : { decision: undefined, run: undefined };
    const unsolved = { ...exercise, ...solution, answer: -1 } as Exercise; // the card must not need these fields yet
    expect(render(messages, exercise)).toBe(render(messages, unsolved));
    expect(new Set(describeOptions(messages, exercise).map(({ text }) => text)).size).toBe(exercise.options.length);
  }
});

test('every choice gets its verdict, and a wrong one the missed rules with the numbers that were compared', () => {
  for (const { messages, exercise } of CASES)
    for (const position of exercise.options.keys()) {
      const choice = exercise.kind === 'electable' ? [position] : position;
      const [, verdict] = /data-result.*?>(.*?)<\/div>/.exec(render(messages, exercise, choice)) ?? [];
      const missed = missedRules(exercise, choice);
      // The next test covers a vote that does not count.
      const compared = missed.filter((rule) => rule !== 'winElection');
      const uses =
        'decision' in exercise ? exercise.decision.uses.filter(({ rule }) => compared.some((each) => each === rule)) : [];
      const expected = [
        lessonMessages(messages)[isRightAnswer(exercise, choice) ? 'right' : 'wrong'],
        ...missed.map((rule) => ruleName(messages, rule)),
        ...uses.map((use) => formatRuleUse(messages, use, (member) => `n${member}`)),
      ];
      for (const text of expected) expect(verdict).toContain(renderToStaticMarkup(text));
    }
});

test('a missed rule that the member did not use says why not', () => {
  const exercise = {
    decision: { uses: [] },
    question: { state: { currentTerm: 4, memberCount: 5, votes: [3, 5] }, message: { type: 'requestVoteReply', term: 3 } },
  } as unknown as Exercise; // only these fields are read
  expect(describeMissedRule(ENGLISH, exercise, 'winElection').values).toMatch(/term 3 does not count in term 4.* 2 of the 3/);
  const repeated = { ...exercise, question: { ...exercise.question, message: { type: 'requestVoteReply', term: 4, from: 5 } } };
  expect(describeMissedRule(ENGLISH, repeated as Exercise, 'winElection').values).toMatch(/n5’s vote counts only once/);
  expect(describeMissedRule(ENGLISH, exercise, 'higherTerm').values).toMatch(/term 3 is not above currentTerm 4/);
});
