// @vitest-environment happy-dom
/** The txn form in the console's place: picking a key, running, its draft, and the ways in and out. */
import { expect, it, vi } from 'vitest';
import { loadDrill, playingChallenge } from '../../../../src/lessons/index.ts';
import { fillPrompt } from '../../../../src/ui/core/actions/fillPrompt.ts';
import { AppProvider } from '../../../../src/ui/core/appContext.tsx';
import { PageDisclosure } from '../../../../src/ui/core/disclosureContext.tsx';
import { ConsolePane } from '../../../../src/ui/regions/console/ConsolePane.tsx';
import { WAIT_TIMEOUT_MS } from '../../../scale.ts';
import { consolesOf, createInlineApp, pass, printed } from '../../learn/tutorial/inlineApp.ts';
import { createTestRoot } from '../../testRoot.ts';

const WAIT = { timeout: WAIT_TIMEOUT_MS, interval: 5 };
const find = (selector: string) => vi.waitUntil(() => document.querySelector<HTMLInputElement>(selector), WAIT);
const field = (row: string, label: string) => find(`[aria-label="${row}"] [aria-label="${label}"]`);
const press = (key: string) => document.activeElement?.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));

async function fill(row: string, label: string, text: string): Promise<void> {
  const element = await field(row, label);
  // React notices a new value only if it is set through the native setter.
  Object.getOwnPropertyDescriptor(Object.getPrototypeOf(element), 'value')?.set?.call(element, text);
  element.dispatchEvent(new Event('change', { bubbles: true }));
}

it('runs a txn as a command, and keeps its draft', { tags: 'long' }, async () => {
  const app = createInlineApp(false);
  vi.unstubAllGlobals();
  const { run } = app.runs.getState();
  createTestRoot(document.body.appendChild(document.createElement('div')), { usesAct: false }).render(
    <AppProvider app={app}>
      <PageDisclosure>
        <ConsolePane />
      </PageDisclosure>
    </AppProvider>,
  );
  const submit = async () => (await find('[type="submit"]')).click();
  await pass(app, 3);
  consolesOf(app).getState().submit(1, 'put seat free');
  await pass(app, 0.1);
  consolesOf(app).getState().submit(1, 'txn -i');
  consolesOf(app).getState().setOpen(true);
  (await find('[role="log"] [data-proposal]')).click();

  await submit();
  expect((await find('form [role="alert"]')).textContent).toMatch(/^Enter a key/);
  expect(document.activeElement).toBe(await field('If 1', 'key'));
  const setTyping = vi.spyOn(run, 'setTyping');
  await fill('If 1', 'Existing keys', 'seat');
  expect(setTyping).toHaveBeenLastCalledWith(true);
  press('Enter');
  expect(document.activeElement).toBe(await field('If 1', 'value'));
  await fill('If 1', 'value', 'free');
  (await find('[aria-label="Then: add a row"]')).click();
  await fill('Then 2', 'key', 'seat');
  await fill('Then 2', 'value', '$me');
  press('Escape');
  expect(document.activeElement?.getAttribute('aria-label')).toBe('etcdctl, n1');

  for (const outcome of ['SUCCESS', 'FAILURE']) {
    fillPrompt(app, 'txn…');
    await submit();
    await pass(app, 0.1);
    expect(printed(app)).toContain(outcome);
  }
  // In the session whose `txn -i` the form has replaced.
  expect(consolesOf(app).getState().shell(1)?.state().history.at(-1)).toBe(
    `etcdctl txn <<'EOF'\nvalue("seat") = "free"\n\nput seat "$me"\n\n\nEOF`,
  );

  const echo = await find('[data-form="txn"]');
  expect(echo.textContent).toContain(`<<'EOF'\nvalue("seat") = "free"\n\nput seat "$me"\n\n\nEOF`);
  expect([...echo.children].filter(({ textContent }) => textContent === '\n')).toHaveLength(6);

  // A slip ends `txn -i`, and the form takes over its lines.
  for (const line of ['export ETCDCTL_ENDPOINTS=n1:2379', 'txn -i', 'mod("a") = "0"', '', 'put b 1', '', 'del c', 'ptu d']) {
    consolesOf(app).getState().submit(1, line);
    await pass(app, 0.01);
  }
  (await find('[data-kind="stderr"] + :last-child [data-proposal]')).click();
  expect((await find('form pre')).textContent).toBe(`etcdctl txn <<'EOF'\nmod("a") = "0"\n\nput b 1\n\ndel c\n\nEOF`);
  expect((await find('form')).textContent).toMatch(/ptu.*Sends a txn to n1:2379/);
  press('Escape');

  const { challenge, story } = await loadDrill('noSpace');
  run.setAnnotations({ title: '', challenge: playingChallenge({ ...challenge, story }).challenge, marks: [] });
  fillPrompt(app, 'txn if create("a") = "3"');
  expect((await field('If 1', 'number')).value).toBe('3');
  await pass(app, 0.1);
  expect(document.querySelector('[aria-label="Existing keys"]')).toBeNull();

  // It stays behind a request in flight, so that the two keep their order.
  consolesOf(app).getState().submit(1, 'put seat taken');
  fillPrompt(app, 'get seat');
  expect(consolesOf(app).getState().active).toBe(1);
  expect(document.activeElement).toHaveProperty('value', 'get seat');
});
