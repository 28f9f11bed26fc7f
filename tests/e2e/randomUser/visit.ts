/**
 * One visit of the random user, in a new browser context: performs steps, and checks the page after each until one finds a defect.
 */
import type { Browser, Page } from '@playwright/test';
import { chooseInlineMembers, makeTransparent, whileVisible } from '../fixtures.ts';
import { findTextDefects } from '../textDefects.ts';
import { MARKER, type StepSource } from './chooseSteps.ts';
import { type Observation, observe } from './observe.ts';
import { installClock, trackBrowserWork, trackWorkers } from './pageClock.ts';
import { changesSince, textToKeep } from './reloadCheck.ts';
import { perform, type Step } from './steps.ts';

/** The current run, the previous one, a pending branch and the two sides of a comparison. */
const MAX_RUNS = 5;
/** Only a page that hangs takes this long. */
const STEP_TIMEOUT_MS = 120_000;

export interface Visit {
  readonly steps: readonly Step[];
  /** The playhead and the trace hash after each step. */
  readonly positions: readonly string[];
  /** What was wrong after the last step. */
  readonly findings: readonly string[];
}

interface VisitOptions {
  /** Path for a picture of the page after the last step. */
  readonly screenshot?: string | undefined;
  /** A regular expression for known findings, which do not end the visit. */
  readonly ignore?: string | undefined;
}

export async function visit(
  browser: Browser,
  pageUrl: string,
  nextStep: StepSource,
  { screenshot, ignore }: VisitOptions = {},
): Promise<Visit> {
  const page = await openTab(browser);
  const steps: Step[] = [];
  const positions: string[] = [];
  const findings: string[] = [];
  function report(finding: string): void {
    if (ignore === undefined || !finding.match(ignore)) findings.push(finding);
  }
  page.on('pageerror', (error) => report(`exception: ${error.stack || error.message}`));
  // Error boundaries log what they catch. The browser's own messages, such as a 404, have no arguments.
  page.on('console', (message) => {
    if (message.type() === 'error' && message.args().length > 0) report(`logged error: ${message.text()}`);
  });
  let seen: Observation | undefined;
  let marker: string | undefined;
  const watchdog = setTimeout(() => void page.close({ reason: 'the page does not become idle' }), STEP_TIMEOUT_MS);
  try {
    await page.addInitScript(makeTransparent);
    for (let step = nextStep(seen); step !== undefined && findings.length === 0; step = nextStep(seen)) {
      watchdog.refresh();
      steps.push(step);
      const textBefore = step[0] === 'reload' ? await textToKeep(page, steps.slice(0, -1)) : undefined;
      await perform(page, pageUrl, step, seen?.controls ?? []);
      if (page.url() === 'about:blank') continue;
      if (textBefore !== undefined) for (const finding of await changesSince(page, textBefore)) report(finding);
      // A click or a key may run a command again on purpose.
      if (step[0] === 'type') marker = MARKER.exec(step[1])?.[0];
      else if (['click', 'enter', 'press'].includes(step[0])) marker = undefined;
      const timing = step[0] === 'wait' ? { frameCount: 8, speed: 10 } : { frameCount: 3, speed: undefined };
      const before = seen;
      seen = await page.evaluate(observe, { ...timing, marker, maxRuns: MAX_RUNS });
      positions.push(seen.position);
      for (const finding of [...check(step, before, seen), ...(await page.evaluate(findTextDefects))]) report(finding);
    }
    if (screenshot !== undefined) await whileVisible(page, () => page.screenshot({ path: screenshot }));
  } catch (error) {
    findings.push(`step failed: ${error}`);
  }
  clearTimeout(watchdog);
  const result = { steps, positions, findings: [...findings] };
  await page.context().close();
  return result;
}

function* check(step: Step, before: Observation | undefined, after: Observation): Generator<string> {
  if (after.failure !== '') yield `failed run: ${after.failure}`;
  if (Math.max(after.startedRuns, after.openRuns) > MAX_RUNS)
    yield `runs multiply: ${after.startedRuns} started, ${after.openRuns} open`;
  if (after.overflowPx > 0) yield `sideways scrolling: ${after.overflowPx} px`;
  if (after.requestCount > 1) yield `repeated command: ${after.requestCount} requests`;
  // In the past, a line queues behind the command that was running then.
  const isQueued = before?.isPromptBusy || (after.isPromptBusy && !after.isEchoed);
  const mustSend = step[0] === 'type' && MARKER.test(step[1]) && !isQueued;
  if (mustSend && after.requestCount === 0 && !after.isRefused) yield 'lost command';
  if (step[0] === 'wait' && before?.isRequestPending && after.isRequestPending && after.live > before.live + 1_000_000)
    yield 'lost command: still pending after a virtual second';
  // Tab may leave the page, and Escape leaves the prompt so that shortcuts work.
  const mayLeave = step[1] === 'Tab' || (step[1] === 'Escape' && before?.focus === 'prompt');
  const mustKeepFocus = step[0] === 'enter' || step[0] === 'type' || (step[0] === 'press' && before?.focus !== '' && !mayLeave);
  if (mustKeepFocus && after.focus === '') yield `lost focus: ${step[0] === 'press' ? before?.focus : step[1]}`;
}

async function openTab(browser: Browser): Promise<Page> {
  const context = await browser.newContext({
    locale: 'en-GB',
    timezoneId: 'UTC',
    reducedMotion: 'reduce',
    serviceWorkers: 'block',
    acceptDownloads: false,
  });
  const page = await context.newPage();
  page.setDefaultTimeout(0);
  page.on('filechooser', () => undefined); // a listener keeps the chooser from opening
  await context.addInitScript('window.__name = (value) => value'); // tsx wraps functions in this helper
  for (const script of [trackBrowserWork, trackWorkers, installClock, stayOnPage]) await context.addInitScript(script);
  await chooseInlineMembers(context);
  return page;
}

/** An init script: no window opens, not even the list of a `<select>`, and no link to another page is followed. */
function stayOnPage(): void {
  window.open = () => null;
  const blockLink = (event: Event) => {
    if (event.target instanceof Element && event.target.closest('a[href]:not([href^="#"])')) event.preventDefault();
  };
  const blockList = (event: Event) => {
    const isOpening = !(event instanceof KeyboardEvent) || [' ', 'Enter'].includes(event.key);
    if (event.target instanceof HTMLSelectElement && isOpening) event.preventDefault();
  };
  window.addEventListener('click', blockLink, true);
  for (const type of ['mousedown', 'keydown']) window.addEventListener(type, blockList);
}

/** The findings, and a shell command that replays the visit. */
export function describeFindings({ steps, findings }: Visit): string {
  return [...findings, `npm run -s random-user -- --replay '${JSON.stringify(steps).replaceAll("'", '\\u0027')}'`].join('\n');
}
