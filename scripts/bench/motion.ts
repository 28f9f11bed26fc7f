/**
 * Measures whether a person can follow the page while it plays. Each scene performs one action at the automatic speed, in real
 * time, and samples the headline, the first client's card and the log in every animation frame. It needs an idle machine.
 */
import type { Browser, Page } from 'playwright';
import type { BenchFigure } from '../../src/cli/bench/figure.ts';
import { CONSOLE_INPUT } from './inputLatency.ts';

const SEED = 7;
const SECOND = 1_000_000;
/** Playback before the action, so that earlier news has left the headline. */
const SETTLE_MS = 3_000;
/** A text that leaves sooner has flashed. */
const FLASH_MS = 1_000;
/** A line that leaves before it can be read at this speed is unread. */
const WORD_MS = 200;

const PLACES = {
  large: '[data-region="statement"] h2',
  small: '[data-region="statement"] p[data-mode]',
  card: '[data-client-at]',
};

interface Scene {
  readonly durationMs: number;
  prepare?(page: Page): Promise<unknown>;
  act(page: Page): Promise<void>;
}

const SCENES: Readonly<Record<string, Scene>> = {
  put: { durationMs: 9_000, act: (page) => enter(page, 'put color blue') },
  get: { durationMs: 8_000, act: (page) => enter(page, 'get color') },
  crash: { durationMs: 16_000, act: (page) => press(page, /^Crash leader/) },
  partition: { durationMs: 20_000, act: (page) => press(page, /^Partition/) },
  heal: {
    durationMs: 12_000,
    prepare: (page) => press(page, /^Partition/).then(() => advanceBy(page, 5 * SECOND)),
    act: (page) => press(page, /^Heal/),
  },
};

interface Sample {
  readonly atMs: number;
  /** By the keys of `PLACES`. */
  readonly texts: Readonly<Record<string, string>>;
  /** The members whose row of the log shows another commit index than the playhead's. */
  readonly lagging: readonly number[];
}

interface ShownText {
  readonly place: string;
  readonly text: string;
  readonly atMs: number;
  /** Infinite if the text is still there when the scene ends. */
  readonly durationMs: number;
}

/** Runs in the page and fills `motionSamples`. It reads only `textContent`, which forces no layout. */
const START_SAMPLING = `{
  const start = performance.now();
  const read = (selector) => document.querySelector(selector)?.textContent ?? '';
  const commitOf = (ordinal) => Number.parseInt(read('[data-member-row="' + ordinal + '"] [data-commit]'));
  const lags = ({ ordinal, commitIndex }) => Math.abs(commitOf(ordinal) - commitIndex) > 0;
  if (Number.isNaN(commitOf(1))) throw new Error('the log shows no commit index');
  globalThis.motionSamples = [];
  const sample = () => {
    motionSamples.push({
      atMs: Math.round(performance.now() - start),
      texts: Object.fromEntries(${JSON.stringify(Object.entries(PLACES))}.map(([place, selector]) => [place, read(selector)])),
      lagging: etcdscope.run().frame().members.filter(lags).map(({ ordinal }) => ordinal),
    });
    requestAnimationFrame(sample);
  };
  sample();
}`;

/** Logs each text that flashed or went unread. A scene's `duration` ends when its last text appears. */
export async function measureMotion(browser: Browser, url: string, log: (line: string) => void): Promise<BenchFigure[]> {
  const figures: BenchFigure[] = [];
  for (const [name, scene] of Object.entries(SCENES)) {
    const samples = await playScene(browser, url, scene);
    const texts = Object.keys(PLACES).flatMap((place) => textsAt(place, samples));
    if (texts.length === 0) throw new Error(`no text appeared in the scene ${name}`);
    const flashed = texts.filter(({ durationMs }) => durationMs < FLASH_MS);
    const unread = texts.filter(
      ({ place, text, durationMs }) => place !== 'card' && durationMs < WORD_MS * text.split(/\s+/).length,
    );
    for (const { place, text, durationMs } of new Set([...flashed, ...unread])) log(`${name}, ${place}, ${durationMs} ms: ${text}`);
    const id = `ui/motion/${name}`;
    figures.push(
      { id: `${id}/texts`, value: texts.length, unit: 'count' },
      { id: `${id}/flashed`, value: flashed.length, unit: 'count' },
      { id: `${id}/unread`, value: unread.length, unit: 'count' },
      { id: `${id}/log-lag`, value: longestLagMs(samples), unit: 'ms' },
      { id: `${id}/duration`, value: Math.max(...texts.map(({ atMs }) => atMs)), unit: 'ms' },
    );
  }
  return figures;
}

async function playScene(browser: Browser, url: string, { durationMs, prepare, act }: Scene): Promise<readonly Sample[]> {
  const viewport = { width: 1366, height: 657 };
  const page = await browser.newPage({ viewport, locale: 'en-GB', bypassCSP: true, serviceWorkers: 'block' });
  await page.goto(`${url}?seed=${SEED}&view=detailed`);
  await page.waitForFunction("window.etcdscope?.run().state().phase === 'ready'");
  await advanceBy(page, 6 * SECOND);
  await page.keyboard.press('/');
  await prepare?.(page);
  await page.evaluate('etcdscope.run().play()');
  await page.waitForTimeout(SETTLE_MS);
  await page.evaluate(START_SAMPLING);
  await act(page);
  await page.waitForTimeout(durationMs);
  const samples = await page.evaluate<Sample[]>('motionSamples');
  await page.close();
  return samples;
}

/** The texts that appeared after the first sample. A changed number makes no new text. */
function textsAt(place: string, samples: readonly Sample[]): ShownText[] {
  const wordings = samples.map(({ texts }) => texts[place]?.replace(/\b\d[\d.]*/g, '#'));
  const changes = samples.filter((_, i) => i > 0 && wordings[i] !== wordings[i - 1]);
  return changes.flatMap(({ atMs, texts }, i) => {
    const text = texts[place];
    const endMs = changes[i + 1]?.atMs ?? Number.POSITIVE_INFINITY;
    return text ? [{ place, text, atMs, durationMs: endMs - atMs }] : [];
  });
}

function longestLagMs(samples: readonly Sample[]): number {
  let longest = 0;
  let lagsSince = new Map<number, number>();
  for (const { atMs, lagging } of samples) {
    lagsSince = new Map(lagging.map((member) => [member, lagsSince.get(member) ?? atMs]));
    for (const since of lagsSince.values()) longest = Math.max(longest, atMs - since);
  }
  return longest;
}

function advanceBy(page: Page, duration: number): Promise<void> {
  return page.evaluate(`etcdscope.run().advanceTo(etcdscope.run().live() + ${duration})`);
}

function press(page: Page, name: RegExp): Promise<void> {
  return page.getByRole('button', { name }).first().click();
}

async function enter(page: Page, line: string): Promise<void> {
  await page.fill(CONSOLE_INPUT, line);
  await page.press(CONSOLE_INPUT, 'Enter');
}
