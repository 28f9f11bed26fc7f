/** Generated exercises against a literal model of Figure 2, against their runs, and against ways to answer without thinking. */
import { describe, expect, it } from 'vitest';
import { analyzeFigure } from '../../src/figures/index.ts';
import { figureCaseOf } from '../../src/practice/figureExercise.ts';
import {
  type Choice,
  type Exercise,
  type ExerciseKind,
  GENERATOR_1_KINDS,
  generateExercise,
  isRightAnswer,
  mistakesOf,
  type RaftExercise,
} from '../../src/practice/index.ts';
import { RAFT_KINDS } from '../../src/practice/raftKindTable.ts';
import { MAX_ANSWERS, readRunFile, runEndingAt, writeRunFile } from '../../src/runs/index.ts';
import { createHistory, eventLogOf, replayHistory, SECOND } from '../../src/sim/index.ts';
import { scaled, seedsOf } from '../scale.ts';
import { stepFigure2 } from './figure2Model.ts';

/** Per kind; with TEST_SCALE=25, 5,000 exercises about messages. */
const SEEDS = seedsOf(50);
const COUNT = SEEDS.length;
/** A small sample gets some room for chance. */
const MAX_SHARE = COUNT < 500 ? 0.7 : 0.6;

const samples = new Map<ExerciseKind, readonly Exercise[]>();

function sampleOf(kind: ExerciseKind): readonly Exercise[] {
  const sample = samples.get(kind) ?? SEEDS.map((seed) => generateExercise(kind, seed));
  samples.set(kind, sample);
  return sample;
}

function raftSampleOf(kind: ExerciseKind): readonly RaftExercise[] {
  return sampleOf(kind).filter((exercise) => 'run' in exercise);
}

function caseOf(exercise: Exercise): string | undefined {
  if ('verdict' in exercise) return figureCaseOf(exercise.kind, exercise.question.logs);
  if (!('decision' in exercise)) return undefined;
  return RAFT_KINDS[exercise.kind].caseOf(exercise.question as never); // it is of that kind
}

function modelAnswerOf({ kind, question }: RaftExercise): object {
  const { reply, log, commitIndex, currentTerm, role } = stepFigure2(question);
  const answers = {
    vote: { isGranted: reply },
    append: { isAccepted: reply, log },
    commit: { commitIndex },
    termAndRole: { term: currentTerm, role },
  };
  return answers[kind];
}

/** The answer by its position, and by what it means. Always giving an answer with one of these labels is a strategy. */
function labelsOf(exercise: Exercise): readonly string[] {
  const { answer, options } = exercise;
  const place = typeof answer === 'number' ? [`${options.length - answer} from the end`] : [];
  return [`position ${answer}`, ...place, ...meaningsOf(exercise)];
}

function meaningsOf(exercise: Exercise): readonly string[] {
  switch (exercise.kind) {
    case 'append': {
      const { isAccepted, log = [] } = exercise.options[exercise.answer] ?? {};
      const isLongest = exercise.options.every((other) => other.isAccepted !== isAccepted || other.log.length <= log.length);
      const isUnchanged = String(log) === String(exercise.question.state.log);
      return [`accepted ${isAccepted}`, `unchanged ${isUnchanged}`, `accepted ${isAccepted}, longest ${isLongest}`];
    }
    case 'commit':
      return exercise.options[exercise.answer]?.commitIndex === exercise.question.message.matchIndex ? ['as acknowledged'] : [];
    case 'termAndRole': {
      const { term, role } = exercise.options[exercise.answer] ?? {};
      const { state, message } = exercise.question;
      const isUnchanged = term === state.currentTerm && role === state.role;
      return [
        `${role}`,
        ...(isUnchanged ? ['unchanged'] : []),
        ...(term === message.term ? [`${role} in the message's term`] : []),
      ];
    }
    case 'electable': {
      const lengths = exercise.question.logs.map((log) => log.length);
      const longest = lengths.flatMap((length, i) => (length === Math.max(...lengths) ? [i] : []));
      return isRightAnswer(exercise, longest) ? ['the longest'] : [];
    }
    case 'safe':
      return exercise.answer === Math.min(...exercise.question.logs.map((log) => log.length)) ? ['the shortest log'] : [];
    default:
      return [];
  }
}

function sharesOf(labels: readonly (string | undefined)[]): Map<string | undefined, number> {
  const shares = new Map<string | undefined, number>();
  for (const label of labels) shares.set(label, (shares.get(label) ?? 0) + 1 / COUNT);
  return shares;
}

function exerciseWith(kind: ExerciseKind, name: string): Exercise {
  const exercise = sampleOf(kind).find((each) => caseOf(each) === name);
  if (exercise === undefined) throw new Error(`no exercise has the case ${name}`);
  return exercise;
}

describe.each(['vote', 'append', 'commit', 'termAndRole'] as const)('%s', { tags: ['long'] }, (kind) => {
  it('has the answer of Figure 2', () => {
    expect(raftSampleOf(kind)).toHaveLength(COUNT);
    for (const exercise of raftSampleOf(kind)) {
      expect(exercise.options[exercise.answer], `seed ${exercise.seed}`).toEqual(modelAnswerOf(exercise));
    }
  });

  it('asks every case about equally often', () => {
    const names = Object.keys(RAFT_KINDS[kind].cases);
    const shares = sharesOf(sampleOf(kind).map(caseOf));
    expect([...shares.keys()].sort()).toEqual(names.sort());
    expect(Math.max(...shares.values())).toBeLessThan(2 / names.length);
  });

  it('is about a message that arrives in the saved run, in a state that is shown and can occur', () => {
    for (const { run, decision, question } of raftSampleOf(kind).slice(0, scaled(3))) {
      const read = readRunFile(writeRunFile(runEndingAt(run, run.at, '')));
      if (!read.ok) throw new Error(JSON.stringify(read.error));
      const history = createHistory(read.value.run.scenario);
      replayHistory(history, read.value.run.journal, run.at + SECOND / 100);
      const { state, message } = question;
      expect(eventLogOf(history).get(decision.ref)).toMatchObject({
        kind: 'receive',
        at: run.at,
        from: message.from,
        to: state.member,
        message: { term: message.term },
        before: { term: state.currentTerm, vote: state.votedFor, commit: state.commitIndex, lastIndex: state.log.length },
      });
      // Figure 2 has no rule for a reply of an older term.
      const isStaleReply = message.type.endsWith('Reply') && message.term < state.currentTerm;
      expect(decision.uses.some(({ outcome }) => outcome === 'decided')).toBe(!isStaleReply);
      const logs = Object.values(run.scenario.logs ?? {}).map(({ terms }) => terms);
      expect(analyzeFigure({ logs }).possible).toBe(true);
    }
  });
});

describe.each(GENERATOR_1_KINDS)('%s', { tags: ['long'] }, (kind) => {
  it('cannot be passed by always giving the same answer', () => {
    for (const [label, share] of sharesOf(sampleOf(kind).flatMap(labelsOf))) expect(share, label).toBeLessThan(MAX_SHARE);
  });

  it('cannot be passed by choosing a position from the number of options', () => {
    const sizes = [...new Set(sampleOf(kind).map(({ options }) => options.length))];
    const best = sizes.map((size) => {
      const answers = sampleOf(kind).flatMap(({ options, answer }) => (options.length === size ? [String(answer)] : []));
      return Math.max(...sharesOf(answers).values());
    });
    expect(best.reduce((a, b) => a + b)).toBeLessThan(MAX_SHARE);
  });

  it('seldom repeats a question', () => {
    expect(new Set(sampleOf(kind).map(({ question }) => JSON.stringify(question))).size).toBeGreaterThan(0.9 * COUNT);
  });

  it('has distinct options, and a mistake for each wrong one, which names only rules that the member used', () => {
    for (const exercise of sampleOf(kind)) {
      const { options, answer } = exercise;
      expect(new Set(options.map((option) => JSON.stringify(option))).size).toBe(options.length);
      expect(options.length).toBeLessThanOrEqual(MAX_ANSWERS);
      const choices: Choice[] = [answer, ...options.map((_, i) => (kind === 'electable' ? [i] : i))];
      const isRight = choices.map((choice) => isRightAnswer(exercise, choice));
      const mistakes = choices.map((choice) => mistakesOf(exercise, choice));
      expect(mistakes.map(({ rules, unchanged }) => rules.length + unchanged.length === 0)).toEqual(isRight);
      if ('decision' in exercise)
        expect(exercise.decision.uses.map(({ rule }) => rule)).toEqual(
          expect.arrayContaining(mistakes.flatMap(({ rules }) => rules)),
        );
    }
  });
});

it.each([
  ['vote', 'longerButOlder', { isGranted: true }, ['voteUpToDate']],
  ['vote', 'alreadyVoted', { isGranted: true }, ['voteOnce']],
  ['vote', 'votedInOlderTerm', { isGranted: false }, ['higherTerm', 'voteOnce']],
  ['append', 'delayed', { isAccepted: true }, ['appendConflict']],
  ['append', 'delayed', { isAccepted: false }, ['appendPrev', 'appendConflict']],
  ['append', 'staleTerm', { isAccepted: true }, ['appendTerm']],
  ['append', 'staleTerm', { isAccepted: false }, ['log']],
  ['commit', 'oldTermOnMajority', {}, ['leaderCommit']],
  ['termAndRole', 'leaderFound', { role: 'candidate' }, ['leaderFound']],
  ['termAndRole', 'leaderFound', { role: 'follower' }, ['term']],
  ['termAndRole', 'rivalOfSameTerm', { role: 'leader' }, ['votes']],
  ['termAndRole', 'rivalOfSameTerm', { role: 'follower' }, ['role']],
  ['termAndRole', 'tooFewVotes', { role: 'follower' }, ['role']],
  ['termAndRole', 'tooFewVotes', { role: 'leader' }, ['winElection']],
] as const)('%s, %s: a wrong answer with %j has the mistakes %j', { tags: ['long'] }, (kind, name, fields, mistakes) => {
  const exercise = exerciseWith(kind, name);
  const hasFields = (option: object) => Object.entries(fields).every(([key, value]) => Reflect.get(option, key) === value);
  const choice = exercise.options.findIndex((option, i) => i !== exercise.answer && hasFields(option));
  const { rules, unchanged } = mistakesOf(exercise, choice);
  expect([...rules, ...unchanged]).toEqual(mistakes);
});

it('names both mistakes of an answer that has two', { tags: ['long'] }, () => {
  const rival = exerciseWith('termAndRole', 'rivalOfSameTerm');
  expect(mistakesOf(rival, rival.options.length - 1)).toEqual({ rules: [], unchanged: ['votes', 'term'] });
  const plain = exerciseWith('append', 'plain');
  const rejections = plain.options.flatMap((option, i) =>
    'isAccepted' in option && !option.isAccepted ? [mistakesOf(plain, i).rules] : [],
  );
  expect(rejections.map((rules) => rules.includes('appendConflict')).sort()).toEqual([false, true]);
});
