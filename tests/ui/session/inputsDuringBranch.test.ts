// @vitest-environment happy-dom
/** What the user enters and types while a branch starts. */
import { expect, test } from 'vitest';
import { SECOND } from '../../../src/sim/index.ts';
import { pass, printed } from '../learn/tutorial/inlineApp.ts';
import { openPage, type Page } from './reloadablePage.ts';

const enter = (page: Page, line: string) => page.consoles().submit(1, line);
const sessionOf = (page: Page) => page.consoles().shell(1)?.state();

/** Enters `line` in the past, and acts as soon as its branch is on the page. */
async function enterInPast(line: string, act: (page: Page) => void): Promise<Page> {
  const page = await openPage();
  page.app.runs.subscribe(({ run }, before) => run !== before.run && queueMicrotask(() => act(page)));
  await page.branchAt(2.5 * SECOND, () => enter(page, line));
  await pass(page.app, 0.5);
  return page;
}

test('a password does not overtake the command that began the branch', async () => {
  const page = await enterInPast('user add ann', (shown) => {
    enter(shown, 'Mango222');
    enter(shown, 'Mango222');
  });
  expect(sessionOf(page)?.history).toEqual(['user add ann']);
  expect(printed(page.app)).toContain('User ann created');
});

test.each<[string, string, (page: Page) => void, readonly string[]]>([
  ['a line', 'fault crash 2', (page) => enter(page, 'put k v'), ['crash', 'call']],
  ['a button', 'put k v', (page) => page.app.actions.stop(2), ['call', 'crash']],
])('%s does not overtake the line that began the branch', async (_, line, act, expected) => {
  const { run } = await enterInPast(line, act);
  const journal = run().journal();
  expect(journal.map(({ action }) => action.type)).toEqual(expected);
});

test('Ctrl-C does not overtake the line that began the branch', async () => {
  const page = await enterInPast('watch k', (shown) => shown.consoles().shell(1)?.interrupt());
  expect(sessionOf(page)).toMatchObject({ history: ['watch k'], running: undefined });
});

test('the prompt keeps what is typed after the line that began the branch', async () => {
  const page = await openPage();
  await page.branchAt(2.5 * SECOND, () => {
    enter(page, 'put first 1');
    page.consoles().shell(1)?.edit('put sec');
  });
  expect(sessionOf(page)).toMatchObject({ history: ['put first 1'], input: 'put sec' });
});

test('a password that waits for the branch is not stored with the other lines', async () => {
  const page = await openPage();
  await page.branchAt(2.5 * SECOND, () => {
    for (const line of ['put a 1', 'user add ann', 'Mango222', 'Mango222']) enter(page, line);
    expect(page.app.branches.getState().awaiting).toMatchObject([{ text: 'put a 1' }, { text: 'user add ann' }]);
  });
  await pass(page.app, 0.5);
  expect(sessionOf(page)?.history).toEqual(['put a 1', 'user add ann']);
  expect(printed(page.app)).toContain('User ann created');
});
