// @vitest-environment happy-dom
/**
 * A stop draws only its parts, and named clients have labels of their own.
 *
 * @module-tag long
 */
import { act } from 'react';
import { expect, onTestFinished, test, vi } from 'vitest';
import { ENGLISH, nameClients } from '../../../src/i18n/index.ts';
import { INTRO_ID, runWithChallenge } from '../../../src/lessons/index.ts';
import { type Action, freshScenario, MILLISECOND } from '../../../src/sim/index.ts';
import { DrawnParts } from '../../../src/ui/app/layouts/parts/DrawnParts.tsx';
import { AppProvider, createAppServices, MessagesProvider } from '../../../src/ui/core/appContext.tsx';
import { PageDisclosure } from '../../../src/ui/core/disclosureContext.tsx';
import { hasPendingQuery } from '../../../src/ui/core/playhead/useHistoryQuery.ts';
import { createSettings } from '../../../src/ui/core/stores/settings.ts';
import { DEFAULT_DRAWN, drawnOf, labelsMessages } from '../../../src/ui/core/views/drawnParts.ts';
import { lessonPlayerOf } from '../../../src/ui/learn/lessons/lessonPlayer.ts';
import { ReplicatedLog } from '../../../src/ui/regions/log/ReplicatedLog.tsx';
import { createLabeller } from '../../../src/ui/regions/stage/flightLabels/labeller.ts';
import { layoutStage } from '../../../src/ui/regions/stage/geometry/layout.ts';
import { Stage } from '../../../src/ui/regions/stage/Stage.tsx';
import { createBranchManager } from '../../../src/ui/session/branches/branchManager.ts';
import { resetCluster } from '../../../src/ui/session/replaceRun.ts';
import { DEFAULT_PARTS, type PicturePart, type Run } from '../../../src/workers/index.ts';
import { releasedLesson } from '../../released/course.ts';
import { openInlineRun, put } from '../inlineRun.ts';
import { createInlineApp } from '../learn/tutorial/inlineApp.ts';
import { createTestRoot } from '../testRoot.ts';
import { planAround } from './stage/plans.ts';

const NAMES = new Map([
  [1, 'Alice'],
  [2, 'Bob'],
]);

/** n1 leads. Alice writes to it at 2000 ms, and Bob at 2300 ms. The only caption is at the playhead. */
function open(ms: number, draw?: readonly PicturePart[]): Run {
  const uneven = { '1>3': 30 * MILLISECOND, '3>1': 30 * MILLISECOND };
  const scenario = { ...freshScenario(3, 1), jitter: 0, uneven, electionTimeouts: { 1: [10], 2: [19], 3: [19] } };
  const journal = ['cat', 'dog'].map((value, order) => ({
    at: (2_000 + 300 * order) * MILLISECOND,
    order,
    action: { ...put(order + 1, 1, 'pet', value), client: order + 1 } as Action, // a put is a call
  }));
  const run = openInlineRun(scenario, journal, 2_600 * MILLISECOND);
  onTestFinished(run.dispose);
  const at = ms * MILLISECOND;
  run.setAnnotations({
    title: '',
    marks: [{ type: 'caption', at, text: 'Look', draw }],
    clients: [...NAMES].map(([client, name]) => ({ client, name })),
  });
  run.seek(at);
  return run;
}

function mount(run: Run, { width = 900, height = 560, hasRevisions = false } = {}) {
  vi.spyOn(HTMLElement.prototype, 'clientWidth', 'get').mockReturnValue(width);
  vi.spyOn(HTMLElement.prototype, 'clientHeight', 'get').mockReturnValue(height);
  const page = document.createElement('div');
  const root = createTestRoot(page);
  const app = createAppServices(document.documentElement, createSettings(undefined), run, () => run);
  vi.spyOn(app.tokens, 'fontWidthFactor').mockReturnValue(1);
  act(() =>
    root.render(
      <AppProvider app={app}>
        <MessagesProvider messages={{ ...ENGLISH, clientName: nameClients(ENGLISH, NAMES) }}>
          <PageDisclosure>
            <DrawnParts>
              <Stage hasRevisions={hasRevisions} />
              <ReplicatedLog />
            </DrawnParts>
          </PageDisclosure>
        </MessagesProvider>
      </AppProvider>,
    ),
  );
  return { page, root };
}

function render(...args: Parameters<typeof mount>): HTMLElement {
  const { page, root } = mount(...args);
  const copy = document.createElement('div');
  copy.append(page.cloneNode(true));
  act(() => root.unmount());
  return copy;
}

const textsOf = (page: Element, selector: string) => [...page.querySelectorAll(selector)].map((each) => each.textContent);

test('an empty list leaves only the names on the stage', () => {
  const page = render(open(2_305, []));
  expect(textsOf(page, '[data-region="stage"] text')).toEqual(['n1', 'n2', 'n3']);
  expect(textsOf(page, '[data-region="stage"] li')).toEqual(['n1', 'n2', 'n3']);
});

test('a picture with a console names the sides of a partition, also without their quorums', () => {
  const labelsOf = (draw: readonly PicturePart[]) => {
    const links = [2, 3].flatMap((other) => [[1, other] as const, [other, 1] as const]);
    const journal = [{ at: 2_000 * MILLISECOND, order: 0, action: { type: 'cut', cause: 'hand', links } as const }];
    const run = openInlineRun(freshScenario(3, 1), journal, 2_100 * MILLISECOND);
    onTestFinished(run.dispose);
    run.setAnnotations({ title: '', marks: [{ type: 'caption', at: 2_050 * MILLISECOND, text: 'Look', draw }] });
    run.seek(2_050 * MILLISECOND);
    return textsOf(render(run), '[data-island-label]').sort();
  };
  expect(labelsOf(['links', 'prompt'])).toEqual(['A', 'B'].map((letter) => expect.stringContaining(ENGLISH.stage.side(letter))));
  expect(labelsOf(['links'])).toEqual([]);
});

test.each<[PicturePart, RegExp]>([
  ['terms', /term \d/],
  ['commit', /commit/],
  ['roles', /follower/],
  ['internalEntries', /no-op/],
  ['clients', /Alice/],
  ['storeDetails', /rev(ision)? \d/],
  ['notes', /dog\?/],
])('without %s, neither a text nor an accessible name matches %s', (part, pattern) => {
  const wordsOf = (parts: readonly PicturePart[]) => {
    const page = render(open(2_305, parts));
    return [page.textContent, ...[...page.querySelectorAll('[aria-label]')].map((each) => each.getAttribute('aria-label'))].join(
      '\n',
    );
  };
  expect(wordsOf(DEFAULT_PARTS)).toMatch(pattern);
  expect(wordsOf(DEFAULT_PARTS.filter((each) => each !== part))).not.toMatch(pattern);
});

test('without the names of messages, an entry is labelled with its text, and a reply in plain words', () => {
  const run = open(2_318);
  const labelsOf = (...parts: PicturePart[]) =>
    createLabeller(planAround(layoutStage(3, { width: 900, height: 560 })), ENGLISH, drawnOf(parts))(
      run.frame(),
      run.playhead(),
      'paused',
    ).map(({ text }) => text.join(' ').trim());
  expect(labelsOf()).toEqual([]);
  expect(labelsOf('appends', 'replies')).toEqual(['pet=dog', 'saved']);
  expect(labelsOf('appends', 'messageLabels')).toEqual(['AppendEntries 3 pet=dog']);
});

test('in the Simple view, only a lesson’s own picture labels messages', () => {
  const own = [{}, { stopParts: [] }, { simpleParts: [] }];
  expect(own.map((parts) => labelsMessages({ viewMode: 'simple', ...parts }))).toEqual([false, true, true]);
});

test('each named client has its own request and result, also on a phone and beside the Store', () => {
  const clientsAt = (ms: number) => textsOf(render(open(ms, ['clients'])), '[data-client-at="1"]');
  expect(clientsAt(1_900)).toEqual(['Alice', 'Bob']);
  expect(clientsAt(2_305)).toEqual(['Aliceput pet catOK', 'Bobput pet dogwaiting']);
  for (const box of [
    { width: 360, height: 320 },
    { width: 310, height: 480, hasRevisions: true },
  ])
    expect(textsOf(render(open(2_305), box), '[data-client-at="1"]').join()).toMatch(/Alice.*rev 2,Bob.*wait/);
});

test('a fault is on the card of its client, named or not', async () => {
  const run = open(2_600, ['clients']);
  run.act({ type: 'isolateClient', client: 2 });
  run.act({ type: 'pauseClient', client: 3 });
  await run.advanceTo(2_700 * MILLISECOND);
  const page = render(run);
  expect(textsOf(page, '[data-client-at][data-has-fault]').join()).toMatch(/^Bobcut offput pet dog.*,client 3paused$/);
  expect(textsOf(page, 'li')).toContain('Bob, cut off');
  expect(textsOf(page, '[data-client-line="1"]')).toHaveLength(2);
  expect(textsOf(page, '[data-fault-label]')).toEqual([]);
});

test('a watcher’s card and its text version have its known keys, which an open question leaves unmarked', async () => {
  const run = open(2_600);
  const flags = { prevKv: false, noPut: false, noDelete: false, progressNotify: false };
  // A put is a call, so its request can be replaced.
  run.act({ ...put(3, 1, '', ''), request: { type: 'watch', key: 'pet', rangeEnd: '', startRevision: 0, ...flags } } as Action);
  await run.advanceTo(2_700 * MILLISECOND);
  run.setAnnotations({
    ...run.state().annotations,
    marks: [{ type: 'caption', at: run.playhead(), text: 'Look', draw: ['clients', 'knownKeys'] }],
  });
  const shown = async () => {
    const { page, root } = mount(run);
    await act(() => vi.waitUntil(() => !hasPendingQuery(run), 10_000));
    const texts = textsOf(page, '[data-row="key"], [data-known-keys]');
    act(() => root.unmount());
    return texts;
  };
  expect(await shown()).toEqual(['(pet)', 'Alice, knows, (pet) missing']);
  const question = { type: 'question', at: run.playhead(), text: 'Which?', answers: [], draw: ['clients', 'knownKeys'] } as const;
  run.setAnnotations({ ...run.state().annotations, marks: [question] });
  expect(await shown()).toEqual(['Alice, knows no keys']);
});

test('latencies and the elapsed time are drawn only on request', () => {
  const selector = '[data-fault-label], [role="timer"]';
  expect(textsOf(render(open(2_380)), selector)).toEqual([]);
  expect(textsOf(render(open(2_380, ['links', 'latencies', 'elapsed'])), selector)).toEqual([
    '10 ms',
    '30 ms',
    '10 ms',
    '80 ms since the put was sent',
  ]);
});

test('a latency that is drawn is also in the name of its link, and in the text version', () => {
  const nameOfLink = (page: Element) => page.querySelector('[data-link="1-3"]')?.getAttribute('aria-label');
  expect(nameOfLink(render(open(2_380)))).toBe('Link n1–n3, connected. Press to cut');
  const page = render(open(2_380, ['links', 'latencies']));
  expect(nameOfLink(page)).toBe('Link n1–n3, connected, latency 30 ms. Press to cut');
  expect(textsOf(page, '[data-region="stage"] li')).toContain('Link n1–n2, connected, latency 10 ms');
});

test.each([
  [2_310, '10 ms since the put was sent'],
  [2_380, 'The put took 24 ms'],
])('in a challenge, the elapsed time ends at the response: %d ms', (ms, text) => {
  const run = open(ms);
  const { challenge } = runWithChallenge({ ...releasedLesson('L01').challenge, draw: ['elapsed'] });
  run.setAnnotations({ title: '', marks: [], challenge });
  expect(textsOf(render(run), '[role="timer"]')).toEqual([text]);
});

test('settings are drawn only on request', () => {
  expect(textsOf(render(open(2_380, ['elapsed'])), '[data-setting]')).toEqual([]);
  expect(textsOf(render(open(2_380, ['timeouts', 'preVote'])), '[data-setting]')).toEqual([
    'heartbeat 100 ms · election timeout 1 s',
    'PreVote: on',
  ]);
});

test('a branch of a lesson keeps the stop’s parts and gains controls', async () => {
  const app = createInlineApp(false);
  app.settings.setState({ visits: 2 });
  const manager = createBranchManager(app);
  app.branches.setState({ loadManager: async () => manager });
  const player = lessonPlayerOf(app);
  const drawnIn = async (where: string) => {
    while (player.store.getState().current?.where !== where) await new Promise((resolve) => setImmediate(resolve));
    return app.arrangement.getState().drawn;
  };
  await player.open(INTRO_ID, { step: 1 });
  const simplified = await drawnIn('step');
  expect(simplified).not.toHaveProperty('terms');
  app.actions.inject({ type: 'pause', member: 1 });
  expect(await drawnIn('branch')).toEqual({ ...simplified, prompt: true, quickActions: true, play: true });
  await expect.poll(() => app.toasts.getState().current, { timeout: 30_000 }).toBeDefined();
  player.returnToLesson();
  expect(await drawnIn('step')).toEqual(simplified);
  expect(app.toasts.getState().current).toBeUndefined();
  resetCluster(app, 1);
  expect(app.arrangement.getState().drawn).toEqual(DEFAULT_DRAWN);
});
