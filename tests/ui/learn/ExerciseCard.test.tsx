/** What an exercise's card shows before and after the answer, in both languages. */
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { createStore } from 'zustand/vanilla';
import { describeMistakes, describeOptions, ENGLISH, explainUse, type Messages, ruleName } from '../../../src/i18n/index.ts';
import { zh } from '../../../src/i18n/zh/index.ts';
import {
  type Choice,
  EXERCISE_KINDS,
  type Exercise,
  generateExercise,
  isChooseAll,
  isRightAnswer,
  mistakesOf,
  type RaftExercise,
} from '../../../src/practice/index.ts';
import { AppProvider, type AppServices, MessagesProvider } from '../../../src/ui/core/appContext.tsx';
import { createMentions } from '../../../src/ui/core/stores/mentions.ts';
import { ExerciseCard } from '../../../src/ui/learn/practice/ExerciseCard.tsx';

const CASES = EXERCISE_KINDS.flatMap((kind) =>
  [ENGLISH, zh].map((messages, seed) => ({ messages, exercise: generateExercise(kind, seed) })),
);

// A card reads only these stores.
const APP = {
  settings: createStore(() => ({ language: 'en' })),
  arrangement: createStore(() => ({})),
  mentions: createMentions(),
  runs: createStore(() => ({})),
} as unknown as AppServices;

function render(messages: Messages, exercise: Exercise, choice?: Choice): string {
  return renderToStaticMarkup(
    <AppProvider app={APP}>
      <MessagesProvider messages={messages}>
        <ExerciseCard exercise={exercise} choice={choice} onAnswer={() => undefined} />
      </MessagesProvider>
    </AppProvider>,
  );
}

test('before the answer, the markup depends only on the question and the options, which all read differently', () => {
  for (const { messages, exercise } of CASES) {
    const solution =
      'store' in exercise
        ? { store: undefined, misconceptions: undefined }
        : 'verdict' in exercise
          ? { verdict: { possible: undefined } }
          : { decision: undefined, run: undefined };
    const unsolved = { ...exercise, ...solution, answer: -1 } as Exercise; // the card must not need these fields yet
    expect(render(messages, exercise)).toBe(render(messages, unsolved));
    expect(new Set(describeOptions(messages, exercise).map(({ text }) => text)).size).toBe(exercise.options.length);
  }
});

test('every choice gets its verdict, and a wrong one the missed rules with the numbers that were compared', () => {
  for (const { messages, exercise } of CASES)
    for (const position of exercise.options.keys()) {
      const choice = isChooseAll(exercise.kind) ? [position] : position;
      const [, verdict] = /data-result.*?>(.*?)<\/div>/.exec(render(messages, exercise, choice)) ?? [];
      const missed = mistakesOf(exercise, choice).rules;
      const { member, uses: all } = 'decision' in exercise ? exercise.decision : { member: 0, uses: [] };
      const uses = all.filter(({ rule }) => missed.some((each) => each === rule));
      const expected = [
        messages.questions.verdict(isRightAnswer(exercise, choice)),
        ...('store' in exercise ? (exercise.misconceptions[position] ?? []) : []).flatMap(
          (each) => messages.storeExercises.misconceptions[each],
        ),
        ...missed.map((rule) => ruleName(messages, rule)),
        ...uses.map((use) => explainUse(messages, member, use).full),
      ];
      for (const text of expected) expect(verdict).toContain(renderToStaticMarkup(text));
    }
});

test('the possible values of a history are explained first', () => {
  const verdicts = render(ENGLISH, generateExercise('history', 1), [0]).match(/\d is \w*possible/g);
  expect(verdicts).toEqual(['1 is possible', '3 is possible', '0 is impossible', '2 is impossible']);
});

test.each([
  [
    'candidate',
    'role',
    { type: 'requestVote', term: 4 },
    /^You stay a candidate\. .*This RequestVote from n5, of term 4, is neither/,
  ],
  [
    'leader',
    'role',
    { type: 'requestVote', term: 4 },
    /^You stay the leader\. .*above its own 4\. This RequestVote from n5 has term 4/,
  ],
  ['candidate', 'votes', { type: 'requestVoteReply', term: 3 }, /2 of the 3 .*term 3 does not count in term 4/],
  ['candidate', 'votes', { type: 'requestVoteReply', term: 4 }, /2 of the 3 .*n5’s vote counts only once/],
  ['candidate', 'term', { type: 'appendEntries', term: 3 }, /^Your term stays 4\. .*3, is not higher/],
] as const)('a %s is told why its %s stays after %j', (role, what, message, expected) => {
  const exercise = {
    question: { state: { role, currentTerm: 4, memberCount: 5, votes: [3, 5] }, message: { ...message, from: 5 } },
  } as unknown as Exercise; // only these fields are read
  const [wording] = describeMistakes(ENGLISH, exercise, { rules: [], unchanged: [what] });
  expect(`${wording?.title} ${wording?.text}`).toMatch(expected);
});

/** The first generated exercise of this kind that meets the condition. */
function findExercise(kind: 'vote' | 'termAndRole', isWanted: (exercise: RaftExercise) => boolean): RaftExercise {
  for (let seed = 1; ; seed++) {
    const exercise: Exercise = generateExercise(kind, seed);
    if ('decision' in exercise && isWanted(exercise)) return exercise;
  }
}

test.each([
  ['the same candidate', 0, /already voted for n\d in this term, so granting it again is still one vote/],
  ['a newer term', 1, /earlier vote was for an older term/],
])('a voter that refuses %s is told why it may vote again', (_, termsAhead, expected) => {
  const exercise = findExercise('vote', (each) => {
    const { state, message } = each.question;
    return each.answer === 0 && message.term === state.currentTerm + termsAhead && mistakesOf(each, 1).rules.includes('voteOnce');
  });
  const text = describeMistakes(ENGLISH, exercise, mistakesOf(exercise, 1)).at(-1)?.text;
  expect(text).toMatch(expected);
});

test('the explanation does not say that a candidate with too few votes becomes leader', () => {
  const exercise = findExercise('termAndRole', ({ decision }) =>
    decision.uses.some((use) => use.rule === 'winElection' && !use.isWon),
  );
  const text = render(ENGLISH, exercise, exercise.answer).replace(/<[^>]*>/g, '');
  expect(text).toContain('Deciding rule: Become leader only with a majority.');
});

test('the commit rule decides a commit exercise, also if commitIndex stays', () => {
  const exercise = generateExercise('commit', 16);
  expect(exercise.answer, 'commitIndex stays').toBe(0);
  for (const choice of [0, 1])
    expect(render(ENGLISH, exercise, choice)).toContain('data-rule="leaderCommit" data-outcome="decided"');
});
