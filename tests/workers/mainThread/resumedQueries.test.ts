/**
 * Queries that the user causes while a run resumes from a checkpoint.
 *
 * @module-tag long
 */
import { expect, onTestFinished, test, vi } from 'vitest';
import { freshScenario, SECOND } from '../../../src/sim/index.ts';
import { openPageRun } from '../../../src/workers/mainThread/runImplementation.ts';
import type { Run } from '../../../src/workers/mainThread/runInterface.ts';
import type { RunSetup } from '../../../src/workers/shared/runSetup.ts';
import { startWorker } from './inlineWorkers.ts';

// Without a build's id, no checkpoint matches.
vi.mock('../../../src/workers/shared/engineId.ts', () => ({ ENGINE_ID: 'test' }));

const openAt = 3 * SECOND;
const setup: RunSetup = { scenario: freshScenario(3, 1), journal: [], openAt, nextCall: 1, exampleCalls: 0, pacing: 'horizons' };

async function resume(): Promise<Run> {
  const first = openPageRun(setup, startWorker);
  onTestFinished(first.dispose);
  await first.whenIdle();
  const run = openPageRun({ ...setup, from: await first.checkpointAt(openAt) }, startWorker);
  onTestFinished(run.dispose);
  return run;
}

test('a query before the checkpoint has been read is answered, and does not fail the run', async () => {
  const run = await resume();
  const digests = await run.query('digests', openAt);
  await run.whenIdle();
  await run.verifyReplay();
  expect(run.state()).toMatchObject({ phase: 'ready', failure: '', replayCheck: 'same' });
  expect(digests).toEqual(await run.digests());
});

test('the playhead can go to a result that had to wait for the backfill', async () => {
  const run = await resume();
  await run.whenIdle();
  expect(run.state().missing?.until).toBe(openAt);
  const election = await run.query('ruleUse', openAt, 'winElection', 'previous');
  run.seek(election?.at ?? 0);
  expect(run.playhead()).toBe(election?.at);
});
