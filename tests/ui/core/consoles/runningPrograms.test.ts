// @vitest-environment happy-dom
/**
 * Programs of every kind continue through branches, reloads and files, also from checkpoints and after their console was closed.
 *
 * @module-tag long
 */
import { expect, test, vi } from 'vitest';
import { below, createPrng } from '../../../../src/base/index.ts';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { type Action, SECOND } from '../../../../src/sim/index.ts';
import { exportToPlayhead } from '../../../../src/ui/persistence/importExport/exportRun.ts';
import { startImportedRun } from '../../../../src/ui/session/importRun.ts';
import { replaceRun } from '../../../../src/ui/session/replaceRun.ts';
import { keepMembersInline } from '../../../../src/workers/mainThread/busClient.ts';
import { seedsOf } from '../../../scale.ts';
import { openPage, type Page, until } from '../../session/reloadablePage.ts';

// Without a build's id, no checkpoint matches.
vi.mock('../../../../src/workers/shared/engineId.ts', () => ({ ENGINE_ID: 'test' }));
// The test's page has no member workers to resume from a checkpoint.
keepMembersInline();

const END = 40 * SECOND;
const INSPECTOR = 7;
type Step = readonly [seconds: number, step: Action | ((page: Page) => void)];

const type = (client: number, line: string) => (page: Page) => page.consoles().submit(client, line);
const outputOf = (page: Page, client: number) =>
  page
    .consoles()
    .shell(client)
    ?.state()
    .lines.flatMap((line) => (line.kind === 'stdout' ? line.text : line.kind === 'exit' ? '^C' : []));
const leaseOf = (page: Page) => outputOf(page, 2)?.[0]?.split(' ')[1];
const clientsOf = (page: Page) => page.consoles().tabs.map(({ client }) => client);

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

async function openConsoles(seed: number, count: number): Promise<Page> {
  const page = await openPage(seed);
  while (page.consoles().tabs.length < count) page.consoles().add();
  return page;
}

/** Autosave polls before each step. */
async function play(page: Page, from: number, end: number): Promise<void> {
  for (const [seconds, step] of SCRIPT) {
    const at = Math.round(seconds * SECOND);
    if (at < from || at >= end) continue;
    await page.run().advanceTo(at);
    await page.save();
    if (typeof step === 'function') step(page);
    else page.run().act(step);
  }
  await page.run().advanceTo(end);
}

/** The number of keep-alives may differ by the timing of the ticks. */
const resultOf = (page: Page) =>
  page.consoles().tabs.map(({ client, session }) => ({
    output: client === 2 ? [...new Set(outputOf(page, client))] : outputOf(page, client)?.toSorted(),
    running: session.running?.line,
  }));

test.each(seedsOf(3))('a program of each kind gives the same keys, leases and holders, with seed %i', async (seed) => {
  const prng = createPrng(seed, 'moments');
  const moment = (from: number) => from * SECOND + below(prng, (38 - from) * SECOND);
  const whole = await openConsoles(seed, INSPECTOR);
  await play(whole, 0, END);
  const expected = resultOf(whole);
  expect(expected.filter(({ running }) => running !== undefined)).toHaveLength(6);
  expect(outputOf(whole, INSPECTOR)).toEqual(expect.arrayContaining(['found 5 leases', '/app/owner', 'first', 'second']));
  expect(await whole.save(), 'checkpoints').toBeGreaterThan(2);

  for (const client of clientsOf(whole)) if (client !== INSPECTOR && below(prng, 2) === 0) whole.consoles().close(client);
  await whole.run().advanceTo(END + SECOND);
  let page = await whole.reload();
  for (const [from, isReloaded] of [
    [5, false],
    [20, true],
  ] as const) {
    const at = moment(from);
    await page.branchAt(at, () => page.app.runInNewBranch(() => {}));
    if (isReloaded) {
      await page.save();
      page = await page.reload();
      expect(page.run().state().missing?.until, 'the checkpoint').toBe(at + 1);
    }
    await play(page, at, END);
    expect(resultOf(page), `a branch at ${at}`).toEqual(expected);
  }

  // A run file lacks the time at which a command started.
  const savedAt = moment(5);
  await until(() => page.run().state().missing === undefined);
  page.run().seek(savedAt);
  replaceRun(page.app, startImportedRun(exportToPlayhead(page.run(), page.app.sessions(page.run()), ENGLISH)));
  await page.run().whenIdle();
  page.run().backToLive();
  const reloadedAt = savedAt + below(prng, END - savedAt);
  await play(page, savedAt, reloadedAt);
  page = await page.reload();
  await play(page, reloadedAt, END);
  expect(resultOf(page), `a file from ${savedAt}, and a reload at ${reloadedAt}`).toEqual(expected);
});

/** Console 1 is idle, and console 2 has watched since 3 s. */
async function openWithWatch(): Promise<Page> {
  const page = await openConsoles(1, 2);
  page.consoles().submit(2, 'watch k');
  await page.run().advanceTo(4 * SECOND);
  return page;
}

test('a closed console returns only in a branch in which its program runs, and keeps its number', async () => {
  const first = await openWithWatch();
  first.consoles().close(2);
  await first.run().advanceTo(5 * SECOND);
  const page = await first.reload();
  page.consoles().add();
  await page.branchAt(4.5 * SECOND, () => page.app.actions.stop(3));
  expect(clientsOf(page)).toEqual([1, 3]);
  await page.branchAt(3.5 * SECOND, () => page.consoles().submit(1, 'put k v'));
  await page.run().advanceTo(4 * SECOND);
  expect([clientsOf(page), outputOf(page, 2)]).toEqual([
    [1, 2, 3],
    ['PUT', 'k', 'v'],
  ]);
});

test('closing a console in the past ends its program, in a branch', async () => {
  const page = await openWithWatch();
  await page.branchAt(3.5 * SECOND, () => page.consoles().close(2));
  await page.run().advanceTo(4 * SECOND);
  expect([
    clientsOf(page),
    page
      .run()
      .journal()
      .map(({ action }) => action.type),
  ]).toEqual([[1], ['call', 'cancel']]);
});

test('a link has a closed console only if it ends before the closing', async () => {
  const page = await openWithWatch();
  const linkedPrograms = () =>
    exportToPlayhead(page.run(), page.app.sessions(page.run()), ENGLISH).consoles.tabs.map(({ running }) => running?.line);
  page.consoles().close(2);
  expect(linkedPrograms()).toEqual([undefined]);
  page.run().seek(3.5 * SECOND);
  expect(linkedPrograms()).toEqual([undefined, 'watch k']);
});

test('autosave sees the calls of a program in a new branch before its console has resumed it', async () => {
  const page = await openWithWatch();
  const seen: unknown[] = [];
  page.app.runs.subscribe(({ run }) => seen.push(page.app.sessions(run)?.tabs[1]?.session.running?.calls));
  await page.branchAt(3.5 * SECOND, () => page.app.actions.stop(3));
  expect(seen).toEqual([[1]]);
});
