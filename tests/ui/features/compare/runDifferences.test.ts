/**
 * Checks the first difference of two runs against a brute-force comparison at every millisecond: their states and actions are equal
 * before it and differ at it.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { FAULT_KINDS, planRun } from '../../../../src/cli/sim/randomPlan.ts';
import {
  type Action,
  advanceInline,
  createInlineRun,
  type JournalEntry,
  MILLISECOND,
  packRows,
  type Scenario,
  SECOND,
} from '../../../../src/sim/index.ts';
import { firstDifference, frameDifferences } from '../../../../src/ui/features/compare/runDifferences.ts';
import {
  createFrameBuilder,
  createRecording,
  createTimelineBuilder,
  project,
  record,
  updateTimeline,
} from '../../../../src/view/index.ts';
import { freshRunSetup } from '../../../../src/workers/shared/runSetup.ts';

const LENGTH = 5 * SECOND;
const SAME = { members: [], linksDiffer: false, callsDiffer: false };

function play(scenario: Scenario, journal: readonly JournalEntry[]) {
  const run = createInlineRun(scenario, { journal });
  const released = advanceInline(run, LENGTH);
  const recording = createRecording(5);
  record(recording, { ...released, rows: packRows(released.rows) }, LENGTH);
  const history = createTimelineBuilder(5);
  updateTimeline(history, recording);
  const frameBuilder = createFrameBuilder(recording);
  return { timeline: () => history.timeline, recording: () => recording, projector: frameBuilder };
}

type PlayedRun = ReturnType<typeof play>;
const differencesAtPlayhead = (a: PlayedRun, b: PlayedRun) => frameDifferences(a.projector.frame, b.projector.frame);

test.each([1, 2, 3, 4, 5, 6])('seed %i', (seed) => {
  const plan = planRun({ members: 5, duration: LENGTH, clients: 2, rate: 5, seed, faults: new Set(FAULT_KINDS) });
  const fork = (seed * LENGTH) / 8;
  const journal = plan.journal.filter(({ at }) => at < fork);
  const one = play(plan.scenario, plan.journal);
  const other = play(plan.scenario, [
    ...journal,
    { at: fork, order: journal.length, action: { type: 'crash', member: 1 + (seed % 5) } },
  ]);
  const first = firstDifference(one, other) ?? LENGTH;
  const memberStates = ({ projector }: typeof one) => projector.frame.members.map(({ health, role, term }) => [health, role, term]);
  for (let time = 0; time < first; time += MILLISECOND) {
    project(one.projector, time);
    project(other.projector, time);
    if (JSON.stringify(memberStates(one)) !== JSON.stringify(memberStates(other)))
      expect([time, memberStates(one)]).toEqual([time, memberStates(other)]);
  }
  const actions = ({ timeline }: typeof one) => timeline().events.filter(({ time }) => time <= first);
  project(one.projector, first);
  project(other.projector, first);
  expect([actions(one), memberStates(one)]).not.toEqual([actions(other), memberStates(other)]);
  expect(actions(one).filter(({ time }) => time < first)).toEqual(actions(other).filter(({ time }) => time < first));
  project(one.projector, fork - 1);
  project(other.projector, fork - 1);
  expect(differencesAtPlayhead(one, other)).toEqual(SAME);
});

test('a run does not differ from itself', () => {
  const { scenario, journal } = planRun({
    members: 5,
    duration: LENGTH,
    clients: 2,
    rate: 5,
    seed: 9,
    faults: new Set(FAULT_KINDS),
  });
  expect(firstDifference(play(scenario, journal), play(scenario, journal))).toBeUndefined();
});

test('two frames differ right after an action, before any member has noticed it', () => {
  const at = 2 * SECOND;
  const scenario: Scenario = { ...freshRunSetup(5, 1).scenario };
  const after = (...actions: readonly Action[]) => {
    const run = play(
      scenario,
      actions.map((action, order) => ({ at, order, action })),
    );
    project(run.projector, at);
    return run;
  };
  const put = freshRunSetup(5, 1).journal[0]?.action as Action;
  const line = { x1: 0, y1: 0, x2: 1, y2: 1 };
  const cut: Action = { type: 'cut', cause: 'wall:1', links: [[1, 2]], wall: line };
  expect(differencesAtPlayhead(after(), after())).toEqual(SAME);
  expect(differencesAtPlayhead(after(), after(cut))).toEqual({ ...SAME, linksDiffer: true });
  expect(differencesAtPlayhead(after(cut), after({ ...cut, wall: { ...line, x2: 0.5 } }))).toEqual({ ...SAME, linksDiffer: true });
  expect(differencesAtPlayhead(after(), after(put))).toEqual({ ...SAME, callsDiffer: true });
  expect(differencesAtPlayhead(after(), after({ type: 'crash', member: 3 }))).toEqual({ ...SAME, members: ['n3'] });
  expect(differencesAtPlayhead(after(), after({ type: 'pause', member: 3 }))).toEqual({ ...SAME, members: ['n3'] });
  expect(differencesAtPlayhead(after(), after({ type: 'slow', links: [[1, 2]], latency: 50_000 }))).toEqual({
    ...SAME,
    linksDiffer: true,
  });
});
