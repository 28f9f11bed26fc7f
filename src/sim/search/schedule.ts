/**
 * Draws a random fault schedule. Its steps name moments and members by the cluster's state ("after the next commit, isolate the
 * leader"), so they keep their meaning when other steps or members are removed. As in swarm testing (Groce et al., 2012), each
 * schedule uses only a random subset of the waits, targets and operations.
 */
import { between, chance, createPrng, next, type Prng, pick } from '../../base/index.ts';
import { shuffled } from '../chaos/targets.ts';
import { freshScenario, MILLISECOND, type Scenario, SECOND, type SimTime } from '../run/scenario.ts';
import { type UnsafeSwitch, withSwitches } from '../run/unsafeSwitches.ts';

/** Events that a step can wait for. */
export type Trigger = 'elected' | 'voted' | 'committed' | 'answered' | 'reconfigured';

/** `trigger`: the member of the last awaited event. `same`: the previous step's target. */
const TARGETS = ['leader', 'trigger', 'same', 'formerLeader', 'follower'] as const;
/** `successor`: a follower that reaches a majority; the former leader if that is one. */
export type Target = (typeof TARGETS)[number] | 'successor';

const FAULTS = [
  'isolate',
  'partition',
  'cut',
  'heal',
  'repair',
  'crash',
  'restart',
  'reboot',
  'rebootAll',
  'pause',
  'stall',
  'electionTimeout',
  'drop',
  'hold',
  'moveLeader',
] as const;

/** Operations that only set the scene for the faults. Half of the schedules begin with one. */
const SETUPS = ['lease', 'replace', 'reorder', 'duplicate', 'clock'] as const;

/** Operations that only `paperSchedule.ts` draws. */
type PaperOperation =
  'campaign' | 'keepMajority' | 'keepMinority' | 'cutPair' | 'holdAppends' | 'holdVotes' | 'release' | 'repairMajority';

export type ScheduleOperation = (typeof FAULTS)[number] | (typeof SETUPS)[number] | PaperOperation | 'put' | 'get';

export interface ScheduleStep {
  /** A duration in µs, or an event. */
  readonly wait: SimTime | Trigger;
  readonly operation: ScheduleOperation;
  readonly target: Target;
  /** Decides the remaining details, such as which follower. */
  readonly seed: number;
}

export interface Schedule {
  readonly scenario: Scenario;
  readonly steps: readonly ScheduleStep[];
}

/** A wait that is not for an event: a range in ms. */
type Delay = readonly [number, number];

/** Within a round trip, a few heartbeats, and an election timeout. */
const DELAYS: readonly Delay[] = [
  [1, 30],
  [30, 400],
  [1_000, 2_500],
];
const AFTER_REQUEST: readonly Trigger[] = ['committed', 'answered'];
const AFTER_FAULT: readonly Trigger[] = ['voted', 'elected', 'elected', 'elected', 'committed'];
/** etcd refuses a membership change until a quorum has been connected for five seconds. */
const HEALTH_DELAY = 5_200 * MILLISECOND;

/** The choices that one schedule draws from. Repeated items are more likely. */
interface Mix {
  readonly setup: (typeof SETUPS)[number] | undefined;
  readonly requests: readonly ScheduleOperation[];
  readonly faults: readonly ScheduleOperation[];
  readonly targets: readonly Target[];
  readonly delays: readonly Delay[];
  /** Out of 4: how many waits are delays, and how many operations are requests. */
  readonly delayShare: number;
  readonly requestShare: number;
}

/** The schedule of one try. Its steps do not depend on the switches. */
export function drawSchedule(seed: number, tryNumber: number, unsafe: readonly UnsafeSwitch[]): Schedule {
  const prng = createPrng(seed, `try ${tryNumber}`);
  const scenario: Scenario = {
    ...freshScenario(pick(prng, [3, 3, 3, 3, 3, 3, 4, 5]), between(prng, 1, 99)),
    ...(chance(prng, 1, 2) && { oneEntry: true }),
  };
  return { scenario: withSwitches(scenario, unsafe), steps: drawSteps(prng, drawMix(prng)) };
}

function drawMix(prng: Prng): Mix {
  // Most violations need a change of leader, so most mixes have one of the usual ways to lose it.
  const usual = subset<ScheduleOperation>(prng, ['isolate', 'isolate', 'partition'], chance(prng, 2, 3) ? 1 : 0, 1);
  return {
    setup: chance(prng, 1, 2) ? pick(prng, SETUPS) : undefined,
    requests: pick<readonly ScheduleOperation[]>(prng, [['put'], ['put', 'get']]),
    faults: [...usual, ...subset(prng, FAULTS, 1 - usual.length, 2)],
    targets: subset<Target>(prng, [...TARGETS, 'leader', 'trigger'], 1, 4),
    delays: subset(prng, DELAYS, 1, 2),
    delayShare: between(prng, 0, 2),
    requestShare: between(prng, 1, 3),
  };
}

/** Rounds of one wait and up to three operations. */
function drawSteps(prng: Prng, mix: Mix): ScheduleStep[] {
  const steps: ScheduleStep[] = [];
  const addRound = (wait: ScheduleStep['wait'], operations: readonly ScheduleOperation[], targets: readonly Target[]) => {
    // The holder of a lease keeps renewing it.
    const isRenewed = mix.setup === 'lease' && steps.length > 0;
    if (isRenewed) steps.push({ wait, operation: 'lease', target: 'leader', seed: 0 });
    for (const [i, operation] of operations.entries())
      steps.push({ wait: i === 0 && !isRenewed ? wait : 0, operation, target: pick(prng, targets), seed: next(prng) });
  };
  let wait = pick<ScheduleStep['wait']>(prng, [0, 'elected', 'elected', 'committed']);
  if (mix.setup !== undefined) {
    addRound(mix.setup === 'replace' ? HEALTH_DELAY : 'committed', [mix.setup], ['leader']);
    wait = mix.setup === 'replace' ? 'reconfigured' : 100 * MILLISECOND;
  }
  for (let rounds = between(prng, 3, 8); rounds > 0; rounds--) {
    const operations = Array.from({ length: pick(prng, [1, 1, 2, 2, 3]) }, () =>
      pick(prng, chance(prng, mix.requestShare, 4) ? mix.requests : mix.faults),
    );
    addRound(wait, operations, mix.targets);
    // Waiting for an event that the round cannot cause would only pass idle time.
    const events = operations.flatMap((operation) => (mix.requests.includes(operation) ? AFTER_REQUEST : AFTER_FAULT));
    wait = chance(prng, mix.delayShare, 4) ? between(prng, ...pick(prng, mix.delays)) * MILLISECOND : pick(prng, events);
  }
  // Damage often shows only once the members meet again and a client looks.
  addRound('elected', ['repair'], ['leader']);
  addRound(SECOND / 2, ['get'], ['leader']);
  return steps;
}

function subset<T>(prng: Prng, items: readonly T[], min: number, max: number): T[] {
  return shuffled(prng, items).slice(0, between(prng, min, max));
}
