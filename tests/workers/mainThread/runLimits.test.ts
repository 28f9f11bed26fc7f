/**
 * Long runs in the page's `Run`, with the real bus, members and historian behind message ports.
 *
 * @module-tag long
 */
import { afterEach, expect, test } from 'vitest';
import { type Action, freshScenario, type JournalEntry, MAX_RUN_TIME, SECOND } from '../../../src/sim/index.ts';
import type { Run } from '../../../src/workers/index.ts';
import { openPageRun } from '../../../src/workers/mainThread/runImplementation.ts';
import type { RunSetup } from '../../../src/workers/shared/runSetup.ts';
import { startWorker } from './inlineWorkers.ts';

const HOUR = 3_600 * SECOND;
const WORKLOAD: Action = { type: 'workload', rate: 100, reads: 50, keys: 10 };
const CRASH: Action = { type: 'crash', member: 1 };

const runs: Run[] = [];
afterEach(() => {
  for (const run of runs.splice(0)) run.dispose();
});

const journalOf = (...actions: Action[]): JournalEntry[] => actions.map((action, order) => ({ at: 2 * SECOND, order, action }));

async function open(members: number, setup: Pick<RunSetup, 'journal' | 'openAt' | 'maxRows'>): Promise<Run> {
  const scenario = freshScenario(members, 1);
  const run = openPageRun({ scenario, nextCall: 1, exampleCalls: 0, pacing: 'horizons', ...setup }, startWorker);
  runs.push(run);
  await run.whenIdle();
  return run;
}

test.each([
  ['just past an hour', journalOf(), HOUR + SECOND],
  ['of three hours', journalOf(CRASH), 3 * HOUR],
])('a run %s opens, and its replay agrees', async (_, journal, openAt) => {
  const run = await open(1, { journal, openAt });
  await run.verifyReplay();
  expect([run.live(), run.state().phase, run.state().replayCheck, run.state().limit]).toEqual([openAt, 'ready', 'same', undefined]);
});

test('a run that stays paused at its opening time is checked', async () => {
  const run = await open(1, { journal: [], openAt: SECOND });
  run.pause();
  for (const nowMs of [0, 800]) run.animate(nowMs);
  await expect.poll(() => run.state().replayCheck).toBe('same');
});

test('a run ends at 24 hours', async () => {
  const run = await open(1, { journal: journalOf(CRASH), openAt: MAX_RUN_TIME - 1_000 });
  await run.advanceTo(MAX_RUN_TIME + SECOND);
  await run.verifyReplay();
  expect(run.live()).toBe(MAX_RUN_TIME);
  expect(run.state()).toMatchObject({ phase: 'ready', replayCheck: 'same', playing: false, limit: { type: 'time' } });
});

test.each([
  ['a workload', 5, journalOf(WORKLOAD)],
  ['a workload on one member', 1, journalOf(WORKLOAD)],
  ['an idle cluster', 9, journalOf()],
])('%s pauses at the budget, and reopens whole', async (_, members, journal) => {
  const maxRows = 2_000;
  const played = await open(members, { journal, openAt: SECOND, maxRows });
  played.setSpeed(10);
  for (let nowMs = 0; played.state().playing; nowMs += 16) {
    played.animate(nowMs);
    await played.whenIdle();
  }
  const end = played.live();
  await played.verifyReplay();
  expect(played.state()).toMatchObject({ phase: 'ready', replayCheck: 'same', atLive: true, limit: { type: 'rows', maxRows } });

  played.play();
  played.animate(performance.now());
  played.step('row');
  await played.advanceTo(end + SECOND);
  expect([played.act(CRASH), played.live(), played.state().playing]).toEqual([false, end, false]);
  played.seek(SECOND);
  expect(played.frame().time).toBe(SECOND);

  // Saved at the budget, and written by hand with a later end.
  for (const openAt of [end, HOUR]) {
    const reopened = await open(members, { journal, openAt, maxRows });
    expect([reopened.live(), reopened.playhead(), reopened.traceHash()]).toEqual([end, end, played.traceHash()]);
    expect(reopened.state()).toMatchObject({ phase: 'ready', playing: false, limit: { type: 'rows' } });
  }
  const branch = await open(members, { journal, openAt: end - SECOND / 4, maxRows });
  expect([branch.state().limit, branch.act(CRASH)]).toEqual([undefined, true]);
});
