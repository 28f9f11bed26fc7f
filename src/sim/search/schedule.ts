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
export type Target = (typeof TARGETS)[number];

const FAULTS = [
  'isolate',
  'partition',
  'cut',
  'heal',
  'crash',
  'restart',
  'reboot',
  'rebootAll',
  'pause',
  'stall',
  'clock',
  'electionTimeout',
  'drop',
  'hold',
  'reorder',
  'duplicate',
  'replace',
  'moveLeader',
] as const;
export type Operation = (typeof FAULTS)[number] | 'put' | 'get' | 'lease' | 'repair';

export interface Step {
  /** A duration in µs, or an event. */
  readonly wait: SimTime | Trigger;
  readonly operation: Operation;
  readonly target: Target;
  /** Decides the remaining details, such as which follower. */
  readonly seed: number;
}

export interface Schedule {
  readonly scenario: Scenario;
  readonly steps: readonly Step[];
}

/** A wait that is not for an event: a range in ms. */
type Delay = readonly [number, number];

/** Within a round trip, a few heartbeats, and an election timeout. */
const DELAYS: readonly Delay[] = [
  [1, 30],
  [30, 400],
  [1_000, 2_500],
];
/** etcd refuses a membership change until the members have been connected for five seconds. */
const HEALTH_DELAY = 5_200 * MILLISECOND;

/** The choices that one schedule draws from. Repeated items are more likely. */
interface Mix {
  readonly requests: readonly Operation[];
  readonly faults: readonly Operation[];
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
    ...freshScenario(pick(prng, [3, 3, 3, 3, 3, 4, 4, 5]), between(prng, 1, 99)),
    ...(chance(prng, 1, 3) && { oneEntry: true }),
  };
  return { scenario: withSwitches(scenario, unsafe), steps: drawSteps(prng, drawMix(prng)) };
}

function drawMix(prng: Prng): Mix {
  return {
    requests: pick<readonly Operation[]>(prng, [['put'], ['put', 'get'], ['put', 'get'], ['put', 'lease', 'lease']]),
    // Most violations need a change of leader, so the faults that cause one are more often in the mix.
    faults: [...subset(prng, FAULTS, 1, 2), ...subset<Operation>(prng, ['isolate', 'isolate', 'partition', 'repair'], 0, 2)],
    targets: subset<Target>(prng, [...TARGETS, 'leader', 'trigger'], 1, 4),
    delays: subset(prng, DELAYS, 1, 2),
    delayShare: between(prng, 0, 2),
    requestShare: between(prng, 1, 3),
  };
}

/** Rounds of one wait and up to three operations. */
function drawSteps(prng: Prng, mix: Mix): Step[] {
  const steps: Step[] = [];
  const add = (wait: Step['wait'], operation: Operation, target: Target) =>
    steps.push({ wait, operation, target, seed: next(prng) });
  let wait: Step['wait'] = mix.faults.includes('replace')
    ? HEALTH_DELAY
    : pick<Step['wait']>(prng, [0, 'elected', 'elected', 2 * SECOND]);
  for (let rounds = between(prng, 3, 9); rounds > 0; rounds--) {
    const operations = Array.from({ length: pick(prng, [1, 1, 2, 2, 3]) }, () =>
      pick(prng, chance(prng, mix.requestShare, 4) ? mix.requests : mix.faults),
    );
    for (const [i, operation] of operations.entries()) add(i === 0 ? wait : 0, operation, pick(prng, mix.targets));
    wait = chance(prng, mix.delayShare, 4)
      ? between(prng, ...pick(prng, mix.delays)) * MILLISECOND
      : pick(prng, [...operations.flatMap((operation) => likelyEvents(operation, mix)), ...(wait === 'elected' ? COMMIT : [])]);
  }
  // Damage often shows only once the members meet again and a client looks.
  add('elected', 'repair', 'leader');
  add(SECOND / 2, 'get', 'leader');
  return steps;
}

const COMMIT: readonly Trigger[] = ['committed'];

/** The events that an operation can cause. Waiting for another would mostly pass idle time. */
function likelyEvents(operation: Operation, { requests }: Mix): readonly Trigger[] {
  if (operation === 'replace') return ['reconfigured', 'reconfigured'];
  return requests.includes(operation) ? ['committed', 'answered'] : ['voted', 'elected', 'elected', 'elected'];
}

function subset<T>(prng: Prng, items: readonly T[], min: number, max: number): T[] {
  return shuffled(prng, items).slice(0, between(prng, min, max));
}
