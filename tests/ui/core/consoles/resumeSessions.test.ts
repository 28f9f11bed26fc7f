/** Programs continue after a branch and a reload, and the page reports those that cannot. */
import { describe, expect, test } from 'vitest';
import { below, createPrng } from '../../../../src/base/index.ts';
import { type Action, freshScenario, SECOND } from '../../../../src/sim/index.ts';
import { endedProgramsOf } from '../../../../src/ui/core/consoles/endedPrograms.ts';
import { transcriptOf } from '../../../../src/ui/regions/console/output/transcript.ts';
import { serializeBranch, serializeToPlayhead } from '../../../../src/ui/session/branches/serializeBranch.ts';
import type { Run } from '../../../../src/workers/index.ts';
import { seedsOf } from '../../../scale.ts';
import { consolesOf } from '../../inlineConsoles.ts';
import { openInlineRun, openInlineSetup } from '../../inlineRun.ts';

interface Page {
  readonly run: Run;
  readonly consoles: ReturnType<typeof consolesOf>;
}

function openPage(seed = 1, consoleCount = 1): Page {
  const run = openInlineRun(freshScenario(3, seed), [], 3 * SECOND, { actsAtOnce: false });
  const consoles = consolesOf(run, 1);
  while (consoles.getState().tabs.length < consoleCount) consoles.getState().add();
  return { run, consoles };
}

/** Opens the run again as the page does: whole after a reload, or up to the playhead as a branch. */
async function reopen({ run, consoles }: Page, serialize: typeof serializeBranch, losesStart = false): Promise<Page> {
  const { tabs, active } = consoles.getState();
  const { scenario, journal, live, undone, sessions } = serialize(run, { tabs, active, open: true });
  const stored = structuredClone(sessions ?? { tabs, active, open: true });
  const running = stored.tabs.flatMap(({ session }) => session.running ?? []);
  if (losesStart) for (const command of running) Object.assign(command, { since: 0 });
  const calls = [...journal.map(({ action }) => action), ...undone].map((action) => (action.type === 'call' ? action.call : 0));
  const resumed = running.flatMap((command) => command.calls);
  const setup = { scenario, journal, openAt: live, nextCall: Math.max(...calls) + 1, exampleCalls: 0, resumed };
  const next = openInlineSetup({ ...setup, pacing: 'horizons' });
  for (const action of undone) next.act(action);
  const nextConsoles = consolesOf(next, 0, stored);
  await next.whenIdle();
  return { run: next, consoles: nextConsoles };
}

const sessionOf = ({ consoles }: Page, client = 1) => consoles.getState().shell(client)?.state();
const outputOf = (page: Page, client: number) =>
  sessionOf(page, client)?.lines.flatMap((line) => (line.kind === 'stdout' ? line.text : line.kind === 'exit' ? '^C' : []));

describe('a program of each kind', () => {
  const END = 40 * SECOND;
  const INSPECTOR = 7;
  type Step = readonly [seconds: number, step: Action | ((page: Page) => void)];
  const type = (client: number, line: string) => (page: Page) => page.consoles.getState().submit(client, line);
  const leaseOf = (page: Page) => outputOf(page, 2)?.[0]?.split(' ')[1];
  /** All clients use n1. While it is paused, keep-alives are repeated, and then answered together. */
  const SCRIPT: readonly Step[] = [
    [3, type(1, 'watch /app/ --prefix')],
    [3.1, type(2, 'lease grant 10')],
    [3.3, (page) => type(2, `put /app/owner me --lease=${leaseOf(page)}\nlease keep-alive ${leaseOf(page)}`)(page)],
    [3.6, type(3, 'lock job')],
    [4, type(4, 'lock job')],
    [4.4, type(5, 'elect chief first')],
    [4.8, type(6, 'elect chief second')],
    [9, { type: 'pause', member: 1 }],
    [11.5, { type: 'resume', member: 1 }],
    [16, type(INSPECTOR, 'put /app/a 1')],
    [20, { type: 'crash', member: 3 }],
    [31, type(INSPECTOR, 'put /app/a 2')],
    [39, type(INSPECTOR, 'get "" --prefix\nlease list')],
  ];

  async function play(page: Page, from: number, until: number): Promise<void> {
    for (const [seconds, step] of SCRIPT) {
      const at = Math.round(seconds * SECOND);
      if (at < from || at >= until) continue;
      await page.run.advanceTo(at);
      if (typeof step === 'function') step(page);
      else page.run.act(step);
    }
    await page.run.advanceTo(until);
  }

  /** The number of keep-alives may differ by the timing of the ticks. */
  const resultOf = (page: Page) =>
    page.consoles.getState().tabs.map(({ client, session }) => ({
      output: client === 2 ? [...new Set(outputOf(page, client))] : outputOf(page, client)?.toSorted(),
      running: session.running?.line,
    }));

  test.each(seedsOf(3))('gives the same keys, leases and holders, with seed %i', async (seed) => {
    const prng = createPrng(seed, 'moments');
    const whole = openPage(seed, INSPECTOR);
    await play(whole, 0, END);
    const expected = resultOf(whole);
    expect(expected.filter(({ running }) => running !== undefined)).toHaveLength(6);
    expect(outputOf(whole, INSPECTOR)).toEqual(expect.arrayContaining(['found 5 leases', '/app/owner', 'first', 'second']));

    // A run file lacks the time at which a command started.
    for (const losesStart of [false, true]) {
      const at = 5 * SECOND + below(prng, 33 * SECOND);
      whole.run.seek(at);
      const branch = await reopen(whole, serializeToPlayhead, losesStart);
      await play(branch, at, END);
      expect(resultOf(branch), `a branch at ${at}`).toEqual(expected);
    }

    const at = 5 * SECOND + below(prng, 33 * SECOND);
    const before = openPage(seed, INSPECTOR);
    await play(before, 0, at);
    const reloaded = await reopen(before, serializeBranch);
    await play(reloaded, at, END);
    expect(resultOf(reloaded), `a reload at ${at}`).toEqual(expected);
  });
});

test('a lock is still held after its timers were passed in long steps', async () => {
  const page = openPage();
  page.consoles.getState().submit(1, 'lock job');
  while (page.run.live() < 15 * SECOND) {
    page.run.step('decision');
    await new Promise((resolve) => setImmediate(resolve));
  }
  const reloaded = await reopen(page, serializeBranch);
  await reloaded.run.advanceTo(30 * SECOND);
  expect(sessionOf(reloaded)?.running?.line).toBe('lock job');
  expect(reloaded.run.frame().leases).toHaveLength(1);
});

describe('what cannot continue', () => {
  async function runUntil(line: string, isReady: (page: Page) => boolean): Promise<Page> {
    const page = openPage();
    page.consoles.getState().submit(1, line);
    while (!isReady(page) || page.consoles.getState().shell(1)?.isBusy()) {
      await new Promise((resolve) => setImmediate(resolve));
      if (page.consoles.getState().shell(1)?.isBusy() === false) await page.run.advanceTo(page.run.live() + 100_000);
    }
    await page.run.advanceTo(page.run.live() + 100_000);
    return page;
  }
  const hasOutput = (page: Page) => Boolean(outputOf(page, 1)?.length);
  const hasOpenCall = ({ run }: Page) => run.frame().calls.some(({ state }) => state === 'open');

  test.each([
    ['etcdctl put a 1; sleep 100', hasOutput, ['OK']],
    ['echo begun; sleep 100; etcdctl put a 1', hasOutput, ['begun']],
    ['etcdctl watch a &', hasOpenCall, []],
  ])('%s is reported once, and keeps its output', async (line, isReady, output) => {
    const page = await runUntil(line, isReady);
    const branch = await reopen(page, serializeToPlayhead);
    const reloaded = await reopen(branch, serializeBranch);
    for (const each of [branch, reloaded]) {
      const session = sessionOf(each);
      expect(session?.running).toBeUndefined();
      expect(session?.lines.flatMap((row) => (row.kind === 'stdout' ? row.text : []))).toEqual(output);
      expect(session?.lines.flatMap((row) => (row.kind === 'hint' ? row.hint : []))).toEqual([{ code: 'endedByPage', line }]);
      expect(transcriptOf(session?.lines ?? []).map(({ kind }) => kind)).not.toContain('exit');
      expect(endedProgramsOf(each.run).getState()).toMatchObject([{ client: 1, line, at: page.run.live() }]);
    }
    await reloaded.run.advanceTo(reloaded.run.live() + SECOND);
    expect(hasOpenCall(reloaded)).toBe(false);
  });

  test('a job that has ended is not reported', async () => {
    const page = await runUntil('etcdctl put a 1 &', hasOutput);
    await expect.poll(() => page.consoles.getState().shell(1)?.hasJobs()).toBe(false);
    expect(endedProgramsOf((await reopen(page, serializeBranch)).run).getState()).toEqual([]);
  });
});
