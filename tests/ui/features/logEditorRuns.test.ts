/** The log editor's verdicts agree with what happens in a run that starts from its logs. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { analyzeFigure, candidaciesOf, FIGURE_7, FIGURE_8, type Figure, type Terms } from '../../../src/figures/index.ts';
import { type Action, clusterKindOf, MILLISECOND } from '../../../src/sim/index.ts';
import { figureOfFrame, scenarioOfFigure } from '../../../src/ui/features/logEditor/runs.ts';
import type { Frame } from '../../../src/view/index.ts';
import { PROPERTY_SEED, scaled } from '../../scale.ts';
import { openInlineRun } from '../inlineRun.ts';

/** Long enough for an election and its repairs, and too short for an election timer to run out. */
const ROUND = 300 * MILLISECOND;

const leaderships = fc.record({ choice: fc.nat(), appended: fc.nat(2), reached: fc.array(fc.nat(), { maxLength: 3 }) });

/** In each term, a member that can win appends some entries, and sends its log to some others. */
const figures = fc.tuple(fc.integer({ min: 1, max: 7 }), fc.array(leaderships, { maxLength: 6 })).map(([size, terms]): Figure => {
  const logs: Terms[] = Array.from({ length: size }, () => []);
  for (const [i, { choice, appended, reached }] of terms.entries()) {
    const winners = candidaciesOf(logs).filter(({ canWin }) => canWin);
    const leader = (winners[choice % winners.length]?.member ?? 1) - 1;
    const log = [...(logs[leader] ?? []), ...Array<number>(appended).fill(i + 1)];
    if (appended > 0) for (const member of [leader, ...reached]) logs[member % size] = log;
  }
  return { logs, term: terms.length || undefined };
});

/** Starts a run from the figure. `frameAfter` plays it with a round for each list of actions. */
function start(figure: Figure, seed: number) {
  const verdict = analyzeFigure(figure);
  const result = scenarioOfFigure(figure, verdict, seed);
  if (verdict.safety === undefined || !result.ok) throw new Error(`cannot run ${JSON.stringify(figure)}`);
  const scenario = result.value;
  function frameAfter(rounds: readonly (readonly Action[])[]): Frame {
    const timed = rounds.flatMap((actions, i) => actions.map((action, j) => ({ at: 1 + i * ROUND + j, action })));
    const journal = timed.map((entry, order) => ({ ...entry, order }));
    const run = openInlineRun(scenario, journal, rounds.length * ROUND);
    const frame = run.frame();
    run.dispose();
    return frame;
  }
  return { verdict, scenario, frameAfter };
}

const timeout = (member: number): Action => ({ type: 'electionTimeout', members: [member] });
const seeds = fc.integer({ min: 1, max: 99 });
const options = { seed: PROPERTY_SEED, numRuns: scaled(20) };

it('gives each candidate exactly the votes of its verdict, under the rules of the paper', async () => {
  const property = fc.property(figures, seeds, (figure, seed) => {
    const { verdict, scenario, frameAfter } = start(figure, seed);
    expect(clusterKindOf(scenario)).toBe('paper');
    for (const { member, ballots, canWin } of verdict.candidacies) {
      const { members } = frameAfter([[timeout(member)]]);
      expect(members.map(({ vote }) => vote === member)).toEqual(ballots.map(({ isGranted }) => isGranted));
      expect(members[member - 1]?.role === 'leader').toBe(canWin);
    }
  });
  await fc.assert(property, { ...options, examples: [FIGURE_7, FIGURE_8].map((figure): [Figure, number] => [figure, 1]) });
});

it('never elects a leader that lacks a safe entry, whoever times out and whoever is down', async () => {
  let leaderCount = 0;
  const attempts = fc.array(fc.record({ candidate: fc.nat(), down: fc.nat() }), { minLength: 1, maxLength: 3 });
  const property = fc.property(figures, seeds, attempts, (figure, seed, chosen) => {
    const { verdict, frameAfter } = start(figure, seed);
    const memberOf = (choice: number) => (choice % figure.logs.length) + 1;
    const rounds = chosen.map(({ candidate, down }, i): readonly Action[] => [
      ...chosen
        .slice(0, i)
        .slice(-1)
        .map((earlier): Action => ({ type: 'restart', member: memberOf(earlier.down) })),
      { type: 'crash', member: memberOf(down) },
      timeout(memberOf(candidate)),
    ]);
    const { prefix } = verdict.safety;
    for (let count = 1; count <= rounds.length; count++) {
      const leaders = frameAfter(rounds.slice(0, count)).members.filter(({ role }) => role === 'leader');
      const held = figureOfFrame({ members: leaders });
      expect(held.ok && held.value.logs.map((log) => log.slice(0, prefix.length))).toEqual(leaders.map(() => prefix));
      leaderCount += leaders.length;
    }
  });
  await fc.assert(property, { ...options, numRuns: scaled(60) });
  expect(leaderCount).toBeGreaterThan(5);
});

it('overwrites the entry of Figure 8 that is on a majority but not safe', () => {
  const { verdict, frameAfter } = start(FIGURE_8, 1);
  const after = figureOfFrame(frameAfter([[timeout(5)]]));
  expect(verdict.safety.losses).toContainEqual(expect.objectContaining({ index: 2, term: 2 }));
  expect(after.ok && after.value.logs).toEqual(Array(5).fill([1, 3, 5]));
});
