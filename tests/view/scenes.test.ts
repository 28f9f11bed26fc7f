/**
 * Scenes as a teacher plays them, given by seed and actions. The facts shown are true, and
 * the sentence that the scene is meant to show appears.
 *
 * @module-tag long
 */
import { expect, it } from 'vitest';
import { ENGLISH } from '../../src/i18n/index.ts';
import { wrongFacts } from './facts.ts';
import { statementOf } from './headlineText.ts';
import { askAt, observeActions, putAt, type TimedActions } from './observedRun.ts';
import { type Place, pageSentences } from './pageSentences.tsx';

/** Partitions n2 and n3 from the others. */
const WALL = {
  type: 'cut',
  cause: 'wall:1',
  links: [2, 3].flatMap((a) => [1, 4, 5].flatMap((b) => [[a, b] as const, [b, a] as const])),
  wall: { x1: 0.5, y1: 0, x2: 0.5, y2: 1 },
} as const;

const electionOf = (leader: string, term: number) =>
  `statement: ${statementOf({ type: 'elected', leader, term, voters: [], electorate: 5, from: undefined, isFirst: false })}`;

/** The large line once the majority outside {@link WALL} has elected one of its members. */
const TWO_LEADERS = ['n1', 'n4', 'n5'].map(
  (current) =>
    `statement: ${ENGLISH.headline.leaderStatus({ type: 'twoLeaders', leaders: 2, current, canCommit: true, claims: [] })}`,
);

interface Scene {
  readonly seed: number;
  readonly until: number;
  /** The virtual ms between two samples. */
  readonly stride?: number;
  /** The regions whose sentences are read. Omitted: all. */
  readonly places?: readonly Place[];
}

const HEADLINE_AND_NOW: readonly Place[] = ['statement', 'now'];

/** The sentences shown, in order, without consecutive repeats. */
function play({ places, ...scene }: Scene, ...timedActions: readonly TimedActions[]): readonly string[] {
  const sentences: string[] = [];
  const failures = new Set<string>();
  let before: readonly string[] = [];
  observeActions({ ...scene, timedActions }, (moment) => {
    const now = pageSentences(moment.frame, places).map(([place, sentence]) => `${place}: ${sentence}`);
    sentences.push(...now.filter((sentence) => !before.includes(sentence)));
    before = now;
    for (const fact of wrongFacts(moment)) failures.add(`${moment.frame.time} µs: ${fact}`);
  });
  expect([...failures].slice(0, 20)).toEqual([]);
  return sentences;
}

it('the loser of a PreVote may win the term', () => {
  const sentences = play(
    { seed: 11, until: 5_400, places: HEADLINE_AND_NOW },
    [4_110, { type: 'crash', member: 1 }],
    [4_200, { type: 'electionTimeout', members: [2] }],
    [5_240, { type: 'electionTimeout', members: [2] }],
  );
  expect(sentences).toContain(electionOf('n2', 3));
});

it('the loser of a PreVote is not mentioned while another candidate collects the winning votes', () => {
  const sentences = play({ seed: 7, until: 5_330, places: HEADLINE_AND_NOW }, [4_300, { type: 'crash', member: 3 }]);
  const wins = sentences.findIndex((sentence) => /^statement: n5 /.test(sentence));
  expect(wins).toBeGreaterThan(0);
  expect(sentences.slice(wins).filter((sentence) => /^statement: .*(?:ignored|rejected|not elected)/.test(sentence))).toEqual([]);
  expect(sentences).toContain(electionOf('n5', 3));
});

it('a split vote: no winner, the reason, and what comes next', () => {
  const sentences = play({ seed: 11, until: 5_500, places: HEADLINE_AND_NOW }, [
    4_300,
    { type: 'crash', member: 1 },
    { type: 'electionTimeout', members: [2, 3, 4, 5] },
  ]);
  expect(sentences).toContain('statement: The votes are split: no one wins term 3.');
  expect(sentences).toContain('statement: n2, n3, n4 and n5 voted for themselves, but a leader needs 3.');
  expect(sentences).toContain('statement: n2 times out first.');
  expect(sentences).toContain(electionOf('n2', 4));
});

it('a write in the minority has the same fate in every region, even after its deadline', () => {
  const sentences = play({ seed: 7, until: 9_700 }, [4_450, WALL, putAt(3, 4, 'color', 'blue')]);
  const committed = sentences.findIndex((sentence) => /^log: .*term 3, .*committed/.test(sentence));
  expect(committed).toBeGreaterThan(0);
  const after = sentences.slice(committed);
  expect(after).toContain('hint: put color blue: The write is lost and will never commit.');
  expect(after.filter((sentence) => /knows no leader|may still be committed|was unknown/.test(sentence))).toEqual([]);
});

it('a write in the majority that is forwarded to the old leader is lost, and the new leader never has it', () => {
  const sentences = play({ seed: 7, until: 9_000 }, [4_450, WALL, putAt(1, 4, 'color', 'blue')]);
  const elected = sentences.findIndex((sentence) => TWO_LEADERS.includes(sentence));
  expect(elected).toBeGreaterThan(0);
  expect(sentences).toContain('statement: n1 forwarded the request to n3, but it is lost and is not resent.');
  expect(sentences.slice(elected).filter((sentence) => /still in flight|request waits/.test(sentence))).toEqual([]);
});

it('a write in the majority is described while the minority campaigns in vain', () => {
  const sentences = play({ seed: 7, until: 10_000, places: ['statement'] }, [4_450, WALL], [9_300, putAt(1, 4, 'color', 'blue')]);
  const elected = sentences.findIndex((sentence) => TWO_LEADERS.includes(sentence));
  expect(elected).toBeGreaterThan(0);
  expect(sentences.slice(elected).filter((sentence) => /^statement: .*pre-votes/.test(sentence))).toEqual([]);
  const inProgress = statementOf({ type: 'command', command: 'put', call: 4, phase: 'asked', completes: 'yes', claims: [] });
  expect(sentences.slice(elected)).toContain(`statement: ${inProgress}`);
});

it('a retried call has waited since its first attempt', () => {
  const sent = new Set<number>();
  const clocks = new Set<number>();
  observeActions(
    { seed: 11, until: 8_000, timedActions: [[4_300, { type: 'crash', member: 1 }, putAt(1, 4, 'k', 'v')]] },
    ({ frame }) => {
      const call = frame.calls.find(({ id }) => id === 4);
      if (call === undefined) return;
      sent.add(call.sentAt);
      clocks.add(call.deadline - call.begunAt);
    },
  );
  expect(sent.size).toBeGreaterThan(1);
  expect([...clocks]).toEqual([5_000_000]);
});

it('a member that was added and never ran has not started; one that was stopped is stopped', () => {
  const added = { type: 'memberAdd', peerUrls: ['http://n6:2380'], isLearner: false } as const;
  const sentences = play(
    { seed: 7, until: 10_300, places: ['statement', 'stage'] },
    [9_000, askAt(1, 4, added)],
    [9_900, { type: 'crash', member: 5 }],
  );
  const waits = sentences.indexOf('statement: n6 was added, which made the majority 4 of 6.');
  expect(waits).toBeGreaterThan(0);
  expect(sentences.indexOf(`statement: ${statementOf({ type: 'stopped', members: ['n5'] })}`)).toBeGreaterThan(waits);
  expect(sentences).toContain('stage: n6, not started, last index 0 on disk');
});
