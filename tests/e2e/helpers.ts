/**
 * Shared helpers of the browser tests: they open the page with its run paused, advance virtual time, and locate common elements.
 * Tests wait for cluster states within a bound of virtual time, so the speed of the machine does not matter.
 */
import { expect, type Locator, type Page } from '@playwright/test';
import type { ScriptingApi } from '../../src/ui/app/scriptingApi.ts';
import type { Run } from '../../src/workers/index.ts';

export const SECOND = 1_000_000;

export interface PageOptions {
  /** The load event waits for the fonts, so a test that holds them back must not wait for it. */
  readonly waitUntil?: 'load' | 'domcontentloaded';
  readonly seed?: number;
  readonly theme?: 'light' | 'dark' | 'black';
  readonly language?: 'en' | 'zh';
  /** Shows the hint chips, as on a second visit, which has no welcome banner. */
  readonly hints?: boolean;
  /** Shows the welcome banner. */
  readonly firstVisit?: boolean;
  readonly presentation?: boolean;
}

/** Opens the page with a seed, so that every load starts a new run. The run is paused at exactly its opening time. */
export async function openPage(page: Page, options: PageOptions = {}): Promise<void> {
  const { seed = 1, theme = 'light', language = 'en', hints = false, firstVisit = false, presentation = false } = options;
  await setInitialSettings(page, { theme, language, visits: firstVisit ? 0 : hints ? 1 : 9, chipsDone: [], hall: presentation });
  await openPaused(page, `./?seed=${seed}`, options.waitUntil);
}

/** Opens the page without a seed, so that a reload continues its run, and pauses it. */
export async function openUnseeded(page: Page, address = './'): Promise<void> {
  await setInitialSettings(page, { theme: 'light', language: 'en', visits: 9, chipsDone: [] });
  await openPaused(page, address);
  await pauseWhenReady(page); // a link may replace the first run
}

async function openPaused(page: Page, address: string, waitUntil: PageOptions['waitUntil'] = 'load'): Promise<void> {
  const pausing = await page.addInitScript(pauseFirstRun);
  await page.goto(address, { waitUntil });
  await pausing.dispose();
  await ready(page);
}

/** Applies only where no settings are stored yet, so that choices made in the page survive a reload. */
export async function setInitialSettings(page: Page, settings: object): Promise<void> {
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
export async function pauseWhenReady(page: Page): Promise<void> {
  await page.waitForFunction(() => {
    const run = window.etcdscope?.run();
    if (run?.state().phase !== 'ready') return false;
    run.pause();
    return true;
  });
  await whenIdle(page);
}

/** Performs an action that replaces the run, and waits until the new run is ready and paused. */
export async function replacing(page: Page, action: () => Promise<unknown>): Promise<void> {
  const old = await page.evaluateHandle(() => window.etcdscope?.run());
  await action();
  await page.waitForFunction((run) => window.etcdscope?.run() !== run, old);
  await pauseWhenReady(page);
}

/** Waits until the run is ready and the page is idle: see `whenIdle` in docs/scripting.md. A run that plays keeps playing. */
export async function ready(page: Page): Promise<void> {
  // Usually the run is ready already, and one evaluation is much cheaper than `waitForFunction`. A navigation may interrupt it.
  if (await page.evaluate(whenIdleIfReady).catch(() => false)) return;
  await page.waitForFunction(() => window.etcdscope?.run().state().phase === 'ready');
  await whenIdle(page);
}

async function whenIdleIfReady(): Promise<boolean> {
  if (window.etcdscope?.run().state().phase !== 'ready') return false;
  await window.etcdscope.whenIdle();
  return true;
}

function whenIdle(page: Page): Promise<void> {
  return page.evaluate(() => window.etcdscope?.whenIdle());
}

/** Pauses the run and waits until it has no work in progress. */
export async function pause(page: Page): Promise<void> {
  await inPage(page, async (run) => {
    run.pause();
    await run.whenIdle();
  });
}

/**
 * Evaluates a function of the run inside the page. It cannot use variables of the test; pass them as `arg`. The page's CSP forbids
 * `eval`, so the function is sent as text, as a developer console would send it.
 */
export function inPage<T, Arg = undefined>(page: Page, callback: (run: Run, arg: Arg) => T | Promise<T>, arg?: Arg): Promise<T> {
  return page.evaluate(`(${callback.toString()})(window.etcdscope.run(), ${JSON.stringify(arg) ?? 'undefined'})`);
}

/** Advances virtual time, µs. */
export async function advanceBy(page: Page, duration: number): Promise<void> {
  await inPage(page, (run, delta) => run.advanceTo(run.live() + delta), duration);
}

/**
 * Makes the page's own playback about ten times as fast until `wait` has ended. The page still chooses its speed and its pauses,
 * but gets additional frames, each of the longest duration that its clock accepts.
 */
export async function whileFastForwarding(page: Page, wait: () => Promise<unknown>): Promise<void> {
  const timer = await inPage(page, (run) => {
    let nowMs = performance.now();
    return window.setInterval(() => {
      nowMs = Math.max(nowMs, performance.now()) + 100;
      run.passTime(nowMs);
    }, 10);
  });
  await wait();
  await inPage(
    page,
    (run, id) => {
      window.clearInterval(id);
      run.holdClock(run.state().isClockHeld === true); // resets the frame timing, which is now ahead of the browser's
    },
    timer,
  );
}

/** `advanceTo` checks its stop condition this often, virtual µs. */
const ADVANCE_STRIDE = 20_000;

export interface AdvanceOptions<Arg> {
  /** Virtual µs after which the wait fails. */
  readonly within?: number;
  /** Virtual µs between two checks, if the default is too coarse. */
  readonly stride?: number;
  readonly arg?: Arg;
}

/**
 * Advances virtual time until a condition holds; fails after `within`.
 * @returns the virtual time at which it held
 */
export async function advanceUntil<Arg = undefined>(
  page: Page,
  condition: (run: Run, arg: Arg) => boolean,
  { within = 10 * SECOND, stride = ADVANCE_STRIDE, arg }: AdvanceOptions<Arg> = {},
): Promise<number> {
  const text = condition.toString();
  const reached = await page.evaluate<number | string>(`(async () => {
    const run = window.etcdscope.run();
    const end = run.live() + ${within};
    const holds = () => (${text})(run, ${JSON.stringify(arg) ?? 'undefined'});
    if (${stride} >= ${ADVANCE_STRIDE}) await run.advanceTo(end, holds);
    while (!holds()) {
      if (run.state().phase === 'failed') return run.state().failure;
      if (run.live() >= end) return 'the condition did not hold';
      await run.advanceTo(Math.min(end, run.live() + ${stride}));
    }
    return run.live();
  })()`);
  if (typeof reached === 'number') return reached;
  throw new Error(`within ${within / SECOND} virtual seconds: ${reached}: ${text}`);
}

/** Advances time until every request has its response. Open watches do not count. */
export async function advanceUntilAnswered(page: Page, within = 10 * SECOND): Promise<void> {
  await advanceUntil(
    page,
    (run) => run.state().waiting.length === 0 && run.frame().calls.every((call) => call.state !== 'open' || call.kind === 'watch'),
    { within },
  );
}

/** For {@link advanceUntil}: there is no partition, and all running members have committed and applied the same log. */
export function allAgree(run: Run): boolean {
  const { islands, members, highestCommitIndex } = run.frame();
  return (
    islands.length === 1 &&
    members.every(
      (member) =>
        member.health !== 'up' || (member.appliedIndex === highestCommitIndex && member.log.end === highestCommitIndex + 1),
    )
  );
}

/** The console's only pane or, while it is split, the one that takes input. */
export const ACTIVE_PANE = '[data-region="prompt"] [data-pane][data-active]';

/** The input line of the active pane. The console's locators use CSS, which is much cheaper to resolve than roles. */
export function prompt(page: Page): Locator {
  return page.locator(`${ACTIVE_PANE} input`);
}

/** A session's tab; sessions are numbered in the order in which they were opened. */
export function sessionTab(page: Page, client: number): Locator {
  return page.locator(`[data-region="prompt"] [role="tab"][data-client="${client}"]`);
}

/**
 * Fills in a line and presses Enter. Each key press would cost a render; keyboard.spec.ts types key by key. A `fault` command takes
 * no virtual time, but is lazy-loaded, so this waits until it has run. No other command may be running then.
 */
export async function typeLine(page: Page, line: string): Promise<void> {
  await prompt(page).fill(line);
  await prompt(page).press('Enter');
  if (line.startsWith('fault ')) await expect(prompt(page)).not.toHaveAttribute('data-waiting');
}

/** Pastes into the line, as Ctrl-V does. */
export async function paste(page: Page, text: string): Promise<void> {
  await prompt(page).focus();
  await prompt(page).evaluate((input, pasted) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text', pasted);
    input.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  }, text);
}

/**
 * Advances time until the running command has ended. The shell loads in real time, so a script starts at any point of an advance.
 */
export async function waitForPrompt(page: Page): Promise<void> {
  const waiting = async () => {
    await advanceBy(page, SECOND / 10);
    return prompt(page).getAttribute('data-waiting');
  };
  await expect.poll(waiting, { intervals: [20] }).toBeNull();
}

/** Enters a command that sends a request, advances time until it is answered, and returns etcdctl's output, without hints. */
export async function runLine(page: Page, line: string): Promise<readonly string[]> {
  const before = (await consoleLines(page)).length;
  await typeLine(page, line);
  // While the run is paused the request is pending, and already has its id.
  const call = await inPage(page, (run) => run.state().waiting.find((action) => action.type === 'call')?.call ?? 0);
  await advanceUntil(page, (run, id) => run.frame().calls.some((each) => each.id === id && each.state !== 'open'), { arg: call });
  await expect(prompt(page)).not.toHaveAttribute('data-waiting', /./);
  const [echo, ...printed] = (await consoleLines(page)).slice(before);
  expect(echo?.text).toMatch(/^n\d \$ /);
  expect(echo?.text.replace(/^n\d \$ /, '')).toBe(line);
  return printed.filter(({ kind }) => kind !== 'hint').map(({ text }) => text);
}

/** The scrollback of the active session. Lines of kind `hint` are the page's own; the others are etcdctl's. */
export function consoleLines(page: Page): Promise<{ readonly kind: string; readonly text: string }[]> {
  return page.evaluate(
    (selector) =>
      [...document.querySelectorAll(selector)].map((line) => ({
        kind: line.getAttribute('data-kind') ?? '',
        text: line.textContent ?? '',
      })),
    `${ACTIVE_PANE} [role="log"] [data-kind]`,
  );
}

/** Drags a file over the page and drops it. @param dropHint the text that the page shows during the drag */
export async function drop(
  page: Page,
  name: string,
  buffer: Buffer,
  dropHint = 'Drop a run or a lesson to open it, a snapshot to restore a new cluster, or submissions to grade them',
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
  await expect(page.getByText(dropHint)).toBeVisible();
  await page.dispatchEvent('[data-region="stage"]', 'drop', { dataTransfer: transfer });
  await expect(page.getByText(dropHint)).toBeHidden();
}

/** A member's item in the visually hidden list that mirrors the stage; its attributes hold the member's state. */
export function memberState(page: Page, member: number): Locator {
  return page.locator(`li[data-member="${member}"][data-term]`).and(page.locator('[data-commit]'));
}

/** A member on the stage. A role locator would compute the name of every button on the page. */
export function stageMember(page: Page, member: number): Locator {
  return page.locator(`[data-stage-member][role="button"][aria-label^="n${member}, "]`).filter({ visible: true });
}

/** A cell of the replicated log. */
export function logCell(page: Page, member: number, index: number): Locator {
  return page.locator(`td[data-member="${member}"][data-index="${index}"]`);
}

/** Closes the toast, if there is one. */
export async function closeToast(page: Page): Promise<void> {
  await page
    .locator('[data-toasts]')
    .getByRole('button')
    .evaluateAll((buttons) => buttons.at(-1)?.dispatchEvent(new MouseEvent('click', { bubbles: true })));
}

/** The leader with the highest term; fails if there is none. */
export async function leaderOf(page: Page): Promise<{ readonly leader: number; readonly term: number }> {
  return await inPage(page, (run) => {
    const leaders = run.frame().members.filter((member) => member.health === 'up' && member.role === 'leader');
    leaders.sort((a, b) => b.term - a.term);
    const [first] = leaders;
    if (first === undefined) throw new Error('there is no leader');
    return { leader: first.ordinal, term: first.term };
  });
}

/** Reads the keys of an IndexedDB object store or, given `key`, the values with that key. */
function readStore(page: Page, database: string, store: string, key?: string): Promise<readonly unknown[]> {
  return page.evaluate(
    async ([name, storeName, onlyKey]) => {
      // Opening a missing database would create it, without the page's object stores.
      if ((await indexedDB.databases()).every((each) => each.name !== name)) return [];
      const done = <T>(request: IDBRequest<T>) =>
        new Promise<T>((resolve) => request.addEventListener('success', () => resolve(request.result)));
      const db = await done(indexedDB.open(name));
      const records = db.transaction(storeName).objectStore(storeName);
      const found = await done<unknown[]>(onlyKey === undefined ? (records.getAllKeys() as IDBRequest) : records.getAll(onlyKey));
      db.close();
      return found;
    },
    [database, store, key] as const,
  );
}

/** The keys of an IndexedDB object store; empty if the page has not created the database yet. */
export function storedKeys(page: Page, database: string, store: string): Promise<readonly IDBValidKey[]> {
  return readStore(page, database, store) as Promise<readonly IDBValidKey[]>;
}

/** A record of an IndexedDB object store; undefined if there is none yet. */
export async function storedValue(page: Page, database: string, store: string, key: string): Promise<unknown> {
  return (await readStore(page, database, store, key))[0];
}

/** Keeps a transaction open on an IndexedDB object store, so that the page's writes to it are lost. It is never idle again. */
export async function blockStoreWrites(page: Page, database: string, store: string): Promise<void> {
  await ready(page);
  await page.evaluate(
    async ([name, storeName]) => {
      const opening = indexedDB.open(name);
      await new Promise((resolve) => opening.addEventListener('success', resolve));
      const held = opening.result.transaction(storeName, 'readwrite').objectStore(storeName);
      const keepAlive = (): void => held.count().addEventListener('success', keepAlive);
      keepAlive();
    },
    [database, store] as const,
  );
}

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** Waits until the element is visible. */
export async function boxOf(locator: Locator): Promise<Box> {
  const box = await locator.filter({ visible: true }).boundingBox({ timeout: 45_000 });
  if (box === null) throw new Error('the element has no box');
  return box;
}
