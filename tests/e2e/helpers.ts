/**
 * Shared helpers of the browser tests: they open the page with its run paused, advance virtual time, and locate common elements.
 * Tests wait for cluster states within a bound of virtual time, so the speed of the machine does not matter.
 */
import { expect, type Locator, type Page } from '@playwright/test';
import type { ScriptedRun as Run } from '../../src/ui/app/scriptAliases.ts';
import type { ScriptingApi } from '../../src/ui/app/scriptingApi.ts';

export const SECOND = 1_000_000;

export interface PageOptions {
  readonly seed?: number;
  readonly theme?: 'light' | 'dark' | 'black';
  readonly language?: 'en' | 'zh';
  /** Shows the hint chips of a first visit. */
  readonly chips?: boolean;
  /** Presentation mode. */
  readonly hall?: boolean;
}

/** Opens the page with a seed, and so without autosave. The run is paused at exactly its opening time. */
export async function openPage(page: Page, options: PageOptions = {}): Promise<void> {
  const { seed = 1, theme = 'light', language = 'en', chips = false, hall = false } = options;
  await setInitialSettings(page, { theme, language, visits: chips ? 0 : 9, chipsDone: [], hall });
  const pausing = await page.addInitScript(pauseFirstRun);
  await page.goto(`./?seed=${seed}`);
  await pausing.dispose();
  await ready(page);
}

/** Opens the page without a seed, so that its run is autosaved, and pauses it. */
export async function openPlainly(page: Page, address = './'): Promise<void> {
  await setInitialSettings(page, { theme: 'light', language: 'en', visits: 9, chipsDone: [] });
  await page.goto(address);
  await standing(page);
}

/** Applies only where no settings are stored yet, so that choices made in the page survive a reload. */
async function setInitialSettings(page: Page, settings: object): Promise<void> {
  await page.addInitScript((json) => {
    if (localStorage.getItem('etcdscope.settings') === null) localStorage.setItem('etcdscope.settings', json);
  }, JSON.stringify(settings));
}

/** An init script: pauses the run as soon as the page publishes its scripting API, before any virtual time has passed. */
function pauseFirstRun(): void {
  Object.defineProperty(window, 'etcdscope', {
    configurable: true,
    set(api: ScriptingApi) {
      Object.defineProperty(window, 'etcdscope', { value: api, writable: true });
      api.run().pause();
    },
  });
}

/** Pauses the run in the first frame in which it is ready, and waits until the page is idle. */
export async function standing(page: Page): Promise<void> {
  await page.waitForFunction(() => {
    const run = window.etcdscope?.run();
    if (run?.state().phase !== 'ready') return false;
    run.pause();
    return true;
  });
  await whenIdle(page);
}

/** Waits until the run is ready and the page is idle, with its console loaded. A run that plays keeps playing. */
export async function ready(page: Page): Promise<void> {
  await page.waitForFunction(() => window.etcdscope?.run().state().phase === 'ready');
  await whenIdle(page);
}

function whenIdle(page: Page): Promise<void> {
  return page.evaluate(() => window.etcdscope?.whenIdle());
}

/** Stops the page's clock and waits until nothing is under way. */
export async function pause(page: Page): Promise<void> {
  await inPage(page, async (run) => {
    run.pause();
    await run.whenIdle();
  });
}

/**
 * Evaluates a function of the run inside the page. It stands alone: of what is around it in the test, only `given` reaches it.
 * The page forbids `eval` to itself, so the function goes in as text, as a developer console would send it.
 */
export function inPage<T, G = undefined>(page: Page, look: (run: Run, given: G) => T | Promise<T>, given?: G): Promise<T> {
  return page.evaluate(`(${look.toString()})(window.etcdscope.run(), ${JSON.stringify(given) ?? 'undefined'})`);
}

/** Lets virtual time pass, µs. */
export async function advanceBy(page: Page, duration: number): Promise<void> {
  await inPage(page, (run, by) => run.advanceTo(run.live() + by), duration);
}

export interface Bound<G> {
  /** Virtual µs; beyond it the state is held to never come. */
  readonly within?: number;
  /** Virtual µs between two looks. */
  readonly stride?: number;
  readonly given?: G;
}

/** Lets virtual time pass until a state of the run holds; fails beyond the bound. @returns the virtual time then */
export async function advanceUntil<G = undefined>(
  page: Page,
  holds: (run: Run, given: G) => boolean,
  { within = 10 * SECOND, stride = 20_000, given }: Bound<G> = {},
): Promise<number> {
  const text = holds.toString();
  const reached = await page.evaluate<number | string>(`(async () => {
    const run = window.etcdscope.run();
    const end = run.live() + ${within};
    const holds = ${text};
    while (!holds(run, ${JSON.stringify(given) ?? 'undefined'})) {
      if (run.state().phase === 'failed') return run.state().failure;
      if (run.live() >= end) return 'it did not come';
      await run.advanceTo(Math.min(end, run.live() + ${stride}));
    }
    return run.live();
  })()`);
  if (typeof reached === 'number') return reached;
  throw new Error(`within ${within / SECOND} virtual seconds: ${reached}: ${text}`);
}

/** Lets time pass until no command waits for an answer. An open watch waits for nothing. */
export async function advanceUntilAnswered(page: Page, within = 10 * SECOND): Promise<void> {
  await advanceUntil(
    page,
    (run) => run.state().waiting.length === 0 && run.frame().calls.every((call) => call.state !== 'open' || call.kind === 'watch'),
    { within },
  );
}

/** One network, and all running members have the same log, committed and applied to its end: for {@link advanceUntil}. */
export function allAgree(run: Run): boolean {
  const { islands, members, flag } = run.frame();
  return (
    islands.length === 1 &&
    members.every((member) => member.health !== 'up' || (member.appliedIndex === flag && member.log.end === flag + 1))
  );
}

/** The console's input line. The console's locators use CSS, which is much cheaper to resolve than roles. */
export function prompt(page: Page): Locator {
  return page.locator('[data-region="prompt"] input');
}

/** The tab of a session, by the order in which they were opened. */
export function sessionTab(page: Page, client: number): Locator {
  return page.locator(`[data-region="prompt"] [role="tab"][data-client="${client}"]`);
}

/** Letters of a line that are typed: every key is one for the page to take, and takes the time of one. */
const BY_KEYS = 4;

/** Types the end of a line by keys, after the rest came at once, and enters it. */
export async function typeLine(page: Page, line: string): Promise<void> {
  const rest = line.slice(0, -BY_KEYS);
  if (rest !== '') await prompt(page).fill(rest);
  await prompt(page).pressSequentially(`${line.slice(-BY_KEYS)}\n`);
}

/** Types a line that asks the cluster something, lets time pass until it is answered, and reads what etcdctl printed. Empty lines are lines; hints are not etcdctl's. */
export async function runLine(page: Page, line: string): Promise<readonly string[]> {
  const before = (await consoleLines(page)).length;
  await typeLine(page, line);
  // While time stands it waits to be sent, under the number that it will have.
  const call = await inPage(page, (run) => run.state().waiting.find((action) => action.type === 'call')?.call ?? 0);
  await advanceUntil(page, (run, id) => run.frame().calls.some((each) => each.id === id && each.state !== 'open'), { given: call });
  await expect(prompt(page)).not.toHaveAttribute('data-waiting', /./);
  const [echo, ...printed] = (await consoleLines(page)).slice(before);
  expect(echo?.text).toMatch(/^n\d \$ /);
  expect(echo?.text.replace(/^n\d \$ /, '')).toBe(line);
  return printed.filter(({ kind }) => kind !== 'hint').map(({ text }) => text);
}

/** What stands in the front session's scrollback. Hints are ours, the rest is etcdctl's. */
export function consoleLines(page: Page): Promise<{ readonly kind: string; readonly text: string }[]> {
  return page
    .locator('[role="log"] [data-kind]')
    .evaluateAll((lines) => lines.map((line) => ({ kind: line.getAttribute('data-kind') ?? '', text: line.textContent ?? '' })));
}

/** Points the front session at another member, by its menu. */
export async function askMember(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: /^Asks n\d: choose another member$/ }).click();
  await page.getByRole('menuitemradio', { name: new RegExp(`^${name}\\b`) }).click();
}

/** A file is dragged over the page and dropped. @param invitation what the page says meanwhile */
export async function drop(
  page: Page,
  name: string,
  buffer: Buffer,
  invitation = 'Drop a run to open it, or a snapshot: a new cluster starts from it',
): Promise<void> {
  const transfer = await page.evaluateHandle(
    ({ name, bytes }) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([Uint8Array.from(bytes)], name));
      return transfer;
    },
    { name, bytes: [...buffer] },
  );
  await page.dispatchEvent('[data-region="stage"]', 'dragover', { dataTransfer: transfer });
  await expect(page.getByText(invitation)).toBeVisible();
  await page.dispatchEvent('[data-region="stage"]', 'drop', { dataTransfer: transfer });
  await expect(page.getByText(invitation)).toBeHidden();
}

/** A member as the stage's twin tells it. */
export function twin(page: Page, member: number): Locator {
  return page.locator(`li[data-member="${member}"][data-term]`).and(page.locator('[data-commit]'));
}

/** A member on the stage. */
export function stageMember(page: Page, member: number): Locator {
  return page.getByRole('button', { name: new RegExp(`^n${member}, `) }).and(page.locator('[data-stage-member]'));
}

/** A cell of the replicated log. */
export function logCell(page: Page, member: number, index: number): Locator {
  return page.locator(`td[data-member="${member}"][data-index="${index}"]`);
}

/** Closes what tells of the last act. It goes by itself after some seconds, which a slow machine may have taken: then there is nothing to do. */
export async function closeToast(page: Page): Promise<void> {
  await page
    .getByRole('status')
    .getByRole('button')
    .evaluateAll((buttons) => buttons.at(-1)?.dispatchEvent(new MouseEvent('click', { bubbles: true })));
}

/** Ordinal of the leader of the highest term; fails where nobody leads. */
export async function leaderOf(page: Page): Promise<{ readonly leader: number; readonly term: number }> {
  return await inPage(page, (run) => {
    const leaders = run.frame().members.filter((member) => member.health === 'up' && member.role === 'leader');
    leaders.sort((a, b) => b.term - a.term);
    const [first] = leaders;
    if (first === undefined) throw new Error('nobody leads');
    return { leader: first.ordinal, term: first.term };
  });
}

/** What stands in a part of the browser's store, by its keys; nothing where the page has not made it yet. */
export function keysOf(page: Page, database: string, store: string): Promise<readonly IDBValidKey[]> {
  return page.evaluate(
    async ([name, part]) => {
      // Whoever opens one that is not there makes it, and the page's would lack its parts.
      if ((await indexedDB.databases()).every((each) => each.name !== name)) return [];
      const done = <T>(request: IDBRequest<T>) =>
        new Promise<T>((resolve) => request.addEventListener('success', () => resolve(request.result)));
      const db = await done(indexedDB.open(name));
      const keys = await done(db.transaction(part).objectStore(part).getAllKeys());
      db.close();
      return keys;
    },
    [database, store] as const,
  );
}

/** Other writes to this store of the browser wait until the page ends, and are lost with it. */
export async function holdStore(page: Page, database: string, store: string): Promise<void> {
  await expect.poll(() => keysOf(page, database, store)).not.toEqual([]);
  await page.evaluate(
    async ([name, part]) => {
      const opening = indexedDB.open(name);
      await new Promise((resolve) => opening.addEventListener('success', resolve));
      const held = opening.result.transaction(part, 'readwrite').objectStore(part);
      const goOn = (): void => held.count().addEventListener('success', goOn);
      goOn();
    },
    [database, store] as const,
  );
}

/** How many members have a worker of their own: each, from its first second on. */
export async function memberWorkers(page: Page): Promise<number> {
  const names = await Promise.all(page.workers().map((worker) => worker.evaluate(() => self.name).catch(() => '')));
  return names.filter((name) => name.startsWith('member:')).length;
}
