// @vitest-environment happy-dom
/** A program that has read a password at a hidden prompt goes on after a reload, in a branch and in a shared run. */
import { expect, test } from 'vitest';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { replaceHiddenPasswords } from '../../../../src/runs/index.ts';
import { SECOND } from '../../../../src/sim/index.ts';
import { endedProgramsOf } from '../../../../src/ui/core/consoles/endedPrograms.ts';
import { exportToPlayhead } from '../../../../src/ui/persistence/importExport/exportRun.ts';
import { startImportedRun } from '../../../../src/ui/session/importRun.ts';
import { replaceRun } from '../../../../src/ui/session/replaceRun.ts';
import { openPage, type Page } from '../../session/reloadablePage.ts';

const ROOT_PASSWORD = 'plum-tree';
const NEW_PASSWORD = 'pear-tree';

const wait = (page: Page, seconds: number) => page.run().advanceTo(page.run().live() + seconds * SECOND);
const sessionOf = (page: Page) => page.consoles().shell(1)?.state();
const outputOf = (page: Page) => sessionOf(page)?.lines.flatMap((line) => (line.kind === 'stdout' ? line.text : []));
const endedLinesOf = (page: Page) =>
  endedProgramsOf(page.run())
    .getState()
    .map(({ line }) => line);

/** No time passes, so a request waits for Play. */
function type(page: Page, lines: readonly string[], client = 1): void {
  for (const line of lines) page.consoles().submit(client, line);
}

async function run(page: Page, lines: readonly string[], client = 1): Promise<void> {
  for (const line of lines) {
    type(page, [line], client);
    await wait(page, 1);
  }
}

async function openWithAuth(): Promise<Page> {
  const page = await openPage();
  await run(page, ['user add root', ROOT_PASSWORD, ROOT_PASSWORD, 'user grant-role root root', 'auth enable']);
  page.consoles().add();
  return page;
}

async function branch(page: Page): Promise<Page> {
  await page.branchAt(page.run().live() - SECOND / 2, () => page.app.runInNewBranch(() => {}));
  return page;
}

function exportRun(page: Page) {
  return replaceHiddenPasswords(exportToPlayhead(page.run(), page.app.sessions(page.run()), ENGLISH)).run;
}

async function share(page: Page): Promise<Page> {
  replaceRun(page.app, startImportedRun(exportRun(page)));
  await page.run().whenIdle();
  page.run().backToLive();
  return page;
}

test.each([
  ['a reload', (page: Page) => page.reload()],
  ['a branch', branch],
  ['sharing', share],
])('a lock is still held after %s, and neither the consoles nor an export have its password', async (_, reopen) => {
  const first = await openWithAuth();
  await run(first, ['--user root lock job', ROOT_PASSWORD]);
  const output = outputOf(first);
  const page = await reopen(first);
  await wait(page, 15);
  expect(sessionOf(page)?.running?.line).toBe('--user root lock job');
  expect(page.run().frame().leases).toHaveLength(1);
  expect(outputOf(page)).toEqual(output);
  expect(JSON.stringify([page.app.sessions(page.run()), exportRun(page)])).not.toContain(ROOT_PASSWORD);
});

test('a watch goes on after a reload', async () => {
  const first = await openWithAuth();
  await run(first, ['--user root watch k', ROOT_PASSWORD]);
  const page = await first.reload();
  await run(page, ['--user root put k v', ROOT_PASSWORD], 2);
  expect(outputOf(page)?.slice(-3)).toEqual(['PUT', 'k', 'v']);
});

test.each([
  ['--user root put k 1', [ROOT_PASSWORD], 'OK'],
  ['user add ann', [NEW_PASSWORD, NEW_PASSWORD], 'User ann created'],
  ['user add ann --interactive=false', [NEW_PASSWORD], 'User ann created'],
])('%s waits for Play through a reload', async (line, passwords, result) => {
  const first = line.startsWith('--user') ? await openWithAuth() : await openPage();
  type(first, [line, ...passwords]);
  const page = await first.reload();
  await wait(page, 1);
  expect(outputOf(page)?.at(-1)).toBe(result);
});

test('the command after a resumed one asks for its own password', async () => {
  const first = await openWithAuth();
  type(first, ['--user root put k 1', ROOT_PASSWORD, '--user root get k']);
  const page = await first.reload();
  await wait(page, 1);
  expect(sessionOf(page)?.running).toMatchObject({ line: '--user root get k', waiting: { secret: true } });
});

test.each([
  ['at its first prompt asks again', [], []],
  ['at its second prompt is ended', [NEW_PASSWORD], ['--user root user passwd root']],
  ['that has sent only its login is ended', [NEW_PASSWORD, NEW_PASSWORD, ROOT_PASSWORD], ['--user root user passwd root']],
])('a change of password %s', async (_, passwords, ended) => {
  const first = await openWithAuth();
  type(first, ['--user root user passwd root', ...passwords]);
  const page = await first.reload();
  expect(endedLinesOf(page)).toEqual(ended);
  expect(outputOf(page)).toEqual(outputOf(first));
});
