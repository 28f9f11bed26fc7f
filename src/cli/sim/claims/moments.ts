/** Plays a seed of `sim --claims`, and stops at random moments with the run and the page's frame of the same instant. */
import { below, between, chance, createPrng, memberName, pick } from '../../../base/index.ts';
import {
  actInline,
  advanceInline,
  createInlineRun,
  type InlineRun,
  isAtRowBudget,
  MAX_MEMBERS,
  MILLISECOND,
  ordinalsUpTo,
  packRows,
  type ReleasedOutput,
  type Scenario,
  SECOND,
  type SimTime,
} from '../../../sim/index.ts';
import { createFrameBuilder, createRecording, type Frame, project, record } from '../../../view/index.ts';
import { drawScenario } from './drawScenario.ts';
import { drawDisturbances, drawSteps, END, START } from './drawSteps.ts';
import { electionTimeoutOf, MAX_ROWS } from './fork.ts';

export const MEMBER_NAMES: readonly string[] = ordinalsUpTo(MAX_MEMBERS).map(memberName);

/** Both are valid until the next moment. The run has no scheduled actions, so a fork of it keeps its faults. */
export interface Moment {
  readonly run: InlineRun;
  readonly frame: Frame;
}

export interface ClaimsPlan {
  readonly scenario: Scenario;
  readonly disturbances: readonly string[];
}

/** A third of the seeds have the Raft paper's cluster, three in a row, because every third seed has unsafe switches. */
export function drawPlan(seed: number, isPaper: boolean = seed % 9 >= 6): ClaimsPlan {
  const disturbances = drawDisturbances(seed);
  return { scenario: drawScenario(seed, disturbances.includes('restore'), isPaper), disturbances };
}

/** Half of the moments are spread evenly. The others follow a step closely, while its messages are in flight. */
export function* momentsOf({ scenario, disturbances }: ClaimsPlan, count: number): Generator<Moment> {
  const prng = createPrng(scenario.seed, 'moments');
  const steps = drawSteps(scenario.seed, scenario.members, disturbances);
  const scale = (pick(prng, [1, 2, 2, 3]) * electionTimeoutOf(scenario)) / SECOND;
  const times = Array.from({ length: count }, () =>
    chance(prng, 1, 2) ? between(prng, START, END) * scale : pick(prng, steps).at * scale + 1 + below(prng, 60 * MILLISECOND),
  );
  const agenda = [...times.map((at) => ({ at, actions: undefined })), ...steps.map((step) => ({ ...step, at: step.at * scale }))];
  const run = createInlineRun(scenario, { maxRows: MAX_ROWS });
  const frameAt = followRun(run);
  for (const { at, actions } of agenda.sort((a, b) => a.at - b.at)) {
    const frame = frameAt(Math.max(Math.round(at), run.kernel.now + 1));
    if (isAtRowBudget(run.kernel)) return;
    if (actions === undefined) yield { run, frame };
    else for (const action of actions(run)) actInline(run, action);
  }
}

/** Returns a function that advances the run to a time, and returns the frame just before it. */
export function followRun(run: InlineRun, onReleased?: (released: ReleasedOutput) => void): (until: SimTime) => Frame {
  const { scenario } = run.kernel;
  const recording = createRecording(scenario.members, scenario);
  const frameBuilder = createFrameBuilder(recording);
  return (until) => {
    const released = advanceInline(run, until);
    record(recording, { ...released, rows: packRows(released.rows) }, run.kernel.now);
    onReleased?.(released);
    return project(frameBuilder, run.kernel.now - 1);
  };
}
