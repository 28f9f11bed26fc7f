/**
 * Draws a schedule for the Raft paper's cluster. Each round forces an election, and chooses who hears the candidate and who gets
 * its entries. A term then takes a fraction of a second, and a message that is held in one round arrives terms later.
 */
import { between, chance, createPrng, next, type Prng, pick } from '../../base/index.ts';
import { PRESET_FIELDS } from '../run/clusterKind.ts';
import { freshScenario, MILLISECOND, type Scenario } from '../run/scenario.ts';
import { type UnsafeSwitch, withSwitches } from '../run/unsafeSwitches.ts';
import type { Schedule, ScheduleOperation, ScheduleStep, Target } from './schedule.ts';

/** One operation is drawn from a list; undefined is none. Repeated items are more likely. */
type Choices = readonly (ScheduleOperation | undefined)[];

/** The cluster sizes of a schedule, and its operations before and after each election. */
interface RoundMix {
  readonly sizes: readonly number[];
  readonly beforeElection: readonly Choices[];
  readonly afterElection: readonly Choices[];
  readonly afterPuts: Choices;
}

const MIXES: readonly RoundMix[] = [
  // Partitions, which make the logs diverge.
  {
    sizes: [3, 5, 5],
    beforeElection: [[undefined, undefined, undefined, 'keepMajority']],
    afterElection: [['keepMinority', 'keepMajority']],
    afterPuts: [undefined],
  },
  // Late messages.
  {
    sizes: [3],
    beforeElection: [
      [undefined, undefined, 'heal', 'cutPair'],
      ['holdAppends', 'holdAppends', 'holdVotes', 'holdVotes', 'release', undefined],
    ],
    afterElection: [
      [undefined, 'electionTimeout'],
      [undefined, 'release', 'release'],
      [undefined, 'holdAppends'],
    ],
    afterPuts: [undefined, undefined, 'release'],
  },
  // Both, and crashes.
  {
    sizes: [3, 3, 3, 3, 3, 4],
    beforeElection: [
      [undefined, 'heal', 'keepMajority', 'cutPair'],
      [undefined, 'hold', 'release', 'restart'],
    ],
    afterElection: [[undefined, 'keepMinority', 'keepMajority', 'holdAppends', 'hold']],
    afterPuts: [undefined, 'get', 'release', 'crash', 'reboot'],
  },
];

/** Times in ms from an election timeout: the winner's first append is in flight; it has arrived; it is committed. */
const ELECTION_WAITS = [30, 42, 70];
/** Times in ms from a put: it is partly replicated; a heartbeat has followed it. */
const PUT_WAITS = [20, 150, 150, 150];

/** The schedule of one try. Its steps do not depend on the switches. */
export function drawPaperSchedule(seed: number, tryNumber: number, unsafe: readonly UnsafeSwitch[]): Schedule {
  const prng = createPrng(seed, `paper try ${tryNumber}`);
  const mix = pick(prng, MIXES);
  const scenario: Scenario = {
    ...withSwitches(freshScenario(pick(prng, mix.sizes), between(prng, 1, 99)), unsafe),
    ...PRESET_FIELDS.paper,
    ...(chance(prng, 1, 4) && { oneEntry: true }),
  };
  return { scenario, steps: drawRounds(prng, mix) };
}

function drawRounds(prng: Prng, mix: RoundMix): ScheduleStep[] {
  const steps: ScheduleStep[] = [];
  let waitMs = 100;
  const add = (choices: Choices, target: Target = 'same'): void => {
    const operation = choices[between(prng, 0, choices.length - 1)];
    if (operation === undefined) return;
    steps.push({ wait: waitMs * MILLISECOND, operation, target, seed: next(prng) });
    waitMs = 0;
  };
  for (let rounds = between(prng, 3, 8); rounds > 0; rounds--) {
    add(['campaign'], pick<Target>(prng, ['follower', 'successor', 'successor']));
    for (const choices of mix.beforeElection) add(choices);
    waitMs += pick(prng, ELECTION_WAITS);
    for (const choices of mix.afterElection) add(choices);
    for (let puts = between(prng, 0, 2); puts > 0; puts--) {
      add(['put']);
      waitMs += 5;
    }
    waitMs += pick(prng, PUT_WAITS);
    add(mix.afterPuts);
  }
  add(['repair', 'repairMajority'], 'follower');
  return steps;
}
