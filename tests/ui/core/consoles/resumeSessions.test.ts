/** A stored session resumes its command without printing what was cleared, and the page reports a command that cannot resume. */
import { describe, expect, test } from 'vitest';
import { freshScenario, SECOND } from '../../../../src/sim/index.ts';
import { endedProgramsOf } from '../../../../src/ui/core/consoles/endedPrograms.ts';
import { transcriptOf } from '../../../../src/ui/regions/console/output/transcript.ts';
import { serializeBranch, serializeToPlayhead } from '../../../../src/ui/session/branches/serializeBranch.ts';
import type { Run } from '../../../../src/workers/index.ts';
import { consolesOf } from '../../inlineConsoles.ts';
import { openInlineRun, openInlineSetup } from '../../inlineRun.ts';

interface Page {
  readonly run: Run;
  readonly consoles: ReturnType<typeof consolesOf>;
}

function openPage(): Page {
  const run = openInlineRun(freshScenario(3, 1), [], 3 * SECOND, { actsAtOnce: false });
  return { run, consoles: consolesOf(run, 1) };
}

/** Opens the run again as the page does: whole after a reload, or up to the playhead as a branch. */
async function reopen({ run, consoles }: Page, serialize: typeof serializeBranch): Promise<Page> {
  const { tabs, active } = consoles.getState();
  const { scenario, journal, live, undone, sessions } = serialize(run, { tabs, active, open: true });
  const stored = structuredClone(sessions ?? { tabs, active, open: true });
  const running = stored.tabs.flatMap(({ session }) => session.running ?? []);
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

test.each([
  ['a reload', serializeBranch],
  ['a branch', serializeToPlayhead],
])('the output that was cleared stays away after %s, and the program goes on', async (_, serialize) => {
  const page = openPage();
  page.consoles.getState().submit(1, 'watch k');
  page.consoles.getState().add();
  async function put({ run, consoles }: Page, value: string): Promise<void> {
    await run.advanceTo(run.live() + SECOND / 10);
    consoles.getState().submit(2, `put k ${value}`);
    await run.advanceTo(run.live() + SECOND / 10);
  }
  await put(page, 'old');
  page.consoles.getState().shell(1)?.clear();
  const cleared = await reopen(page, serialize);
  expect(sessionOf(cleared)).toMatchObject({ lines: [], nextLine: sessionOf(page)?.nextLine });

  await put(cleared, 'new');
  const again = await reopen(cleared, serialize);
  expect(sessionOf(again)?.lines).toEqual(sessionOf(cleared)?.lines);
  await put(again, 'newer');
  expect(outputOf(again, 1)).toEqual(['PUT', 'k', 'new', 'PUT', 'k', 'newer']);
});

describe('a command that has read input', () => {
  async function typeLines(page: Page, lines: readonly string[], client = 1): Promise<void> {
    for (const line of lines) {
      await page.consoles.getState().shell(client)?.enter(line);
      await page.run.advanceTo(page.run.live() + SECOND / 10);
    }
  }
  const endedBy = ({ run }: Page) => endedProgramsOf(run).getState();

  test.each([
    ['a transaction', ['', 'txn -i', 'value("a") = "1"', ''], ['put b 1', '', 'put b 2', ''], 'FAILURE'],
    ['a watch', ['watch -i', 'watch a', 'watch b'], [], 'PUT'],
    ['an unfinished line', ['put a "one'], ['two"'], 'OK'],
  ])('goes on after a reload: %s', async (_, before, after, result) => {
    const page = openPage();
    await typeLines(page, before);
    const reloaded = await reopen(page, serializeBranch);
    expect(sessionOf(reloaded)?.lines).toEqual(sessionOf(page)?.lines);
    await typeLines(reloaded, after);
    reloaded.consoles.getState().add();
    await typeLines(reloaded, ['put b 3'], 2);
    expect(outputOf(reloaded, 1)).toContain(result);
  });

  test('is ended if that input was cleared', async () => {
    const page = openPage();
    await typeLines(page, ['txn -i', 'value("a") = "1"']);
    page.consoles.getState().shell(1)?.clear();
    expect(endedBy(await reopen(page, serializeBranch))).toMatchObject([{ line: 'txn -i' }]);
  });

  test('goes on if it has logged in with a password, for which no visible line is taken', async () => {
    const page = openPage();
    await typeLines(page, ['txn -i --user alice', 'secret', 'value("a") = "1"']);
    const reloaded = await reopen(page, serializeBranch);
    await typeLines(reloaded, ['', 'put b 1', '', 'put b 2', '']);
    expect(outputOf(reloaded, 1)).toContain('FAILURE');
  });
});

test('a command that waits for Play keeps its line in a branch', async () => {
  const page = openPage();
  page.consoles.getState().submit(1, 'watch k');
  expect(sessionOf(await reopen(page, serializeToPlayhead))?.lines).toMatchObject([{ kind: 'echo', text: 'watch k' }]);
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
