// @vitest-environment happy-dom
/** The sequences of announcements that the main screen makes for commands, an election and a partition. */
import { act } from 'react';
import { beforeEach, expect, test, vi } from 'vitest';
import { ENGLISH } from '../../../src/i18n/index.ts';
import { EventAnnouncements } from '../../../src/ui/app/EventAnnouncements.tsx';
import { CopyButton } from '../../../src/ui/components/CopyButton.tsx';
import { AppProvider, type AppServices, createAppServices } from '../../../src/ui/core/appContext.tsx';
import { FULL_DISCLOSURE } from '../../../src/ui/core/arrangement/disclose.ts';
import { DisclosureContext, PageDisclosure } from '../../../src/ui/core/disclosureContext.tsx';
import { createSettings } from '../../../src/ui/core/stores/settings.ts';
import { consoleRegistryOf } from '../../../src/ui/regions/console/appConsoles.ts';
import { ConsolePane } from '../../../src/ui/regions/console/ConsolePane.tsx';
import { Headline } from '../../../src/ui/regions/headline/Headline.tsx';
import type { Run } from '../../../src/workers/index.ts';
import { listenToAnnouncer } from '../announcements.ts';
import { createSceneRun } from '../inlineRun.ts';
import { createTestRoot } from '../testRoot.ts';

let app: AppServices;
let run: Run;
let heard: string[];

beforeEach(async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  heard = listenToAnnouncer();
  run = createSceneRun('open');
  app = createAppServices(document.documentElement, createSettings(undefined), run, () => createSceneRun('open'));
  const root = createTestRoot(document.createElement('div'));
  await act(async () =>
    root.render(
      <AppProvider app={app}>
        <PageDisclosure>
          <Headline form="box" sentences="shown" hasList />
          <ConsolePane />
          <EventAnnouncements />
        </PageDisclosure>
      </AppProvider>,
    ),
  );
  await listen(0);
});

/** Advances by this many virtual seconds, and returns the announcements since the last call. */
async function listen(seconds: number): Promise<string[]> {
  await act(() => run.advanceTo(run.live() + seconds * 1_000_000));
  await act(() => vi.advanceTimersByTimeAsync(5000));
  return heard.splice(0);
}

/** Listens after each of these steps, in virtual seconds. */
async function listenAfter(...steps: number[]): Promise<string[]> {
  const all: string[] = [];
  for (const seconds of steps) all.push(...(await listen(seconds)));
  return all;
}

const consoles = () => consoleRegistryOf(app, ENGLISH).storeFor(run).getState();
const enter = (line: string, client = 1) => act(async () => void (await consoles().shell(client)?.enter(line)));

async function resultOf(line: string, client = 1): Promise<string[]> {
  await enter(line, client);
  return listen(0.2);
}

test('a put and a get each have one result, and both lines of the headline', async () => {
  expect(await resultOf('put color blue')).toMatchInlineSnapshot(`
    [
      "put color blue: OK",
      "Stored: color = blue. At revision 4, version 2 (entry 15).",
    ]
  `);
  expect(await resultOf('get color')).toMatchInlineSnapshot(`
    [
      "get color: color, blue",
      "n1 answered: color = blue. At revision 4, version 2.",
    ]
  `);
});

test('an election', async () => {
  await listen(0.2);
  act(() => app.actions.stop(1));
  expect(await listenAfter(0.1, 2)).toMatchInlineSnapshot(`
    [
      "n1 crashed",
      "Leader n1 is down: the others must elect a new one. A follower that gets no heartbeat starts an election. n4 times out first.",
      "n4 is the new leader, in term 3. n4 won 4 of 5 votes: n2, n3, n4 and n5.",
    ]
  `);
});

test('a new leader is named also while the headline speaks of a write', async () => {
  act(() => app.actions.stop(1));
  expect(await listenAfter(0.1, 2)).toMatchInlineSnapshot(`
    [
      "n1 crashed",
      "The put lost its connection. Its client cannot know the outcome.",
      "n4 leads term 3.",
      "The write color = green was committed after all. Its client stopped waiting, and cannot know. An unanswered write can still take effect.",
    ]
  `);
});

test('a partition', async () => {
  await listen(0.2);
  act(() => app.actions.partition());
  expect(await listenAfter(0.01, 3)).toMatchInlineSnapshot(`
    [
      "Network partitioned",
      "One side has n1 and n2, and the other has n3, n4 and n5.",
      "Leader n1 has lost its majority, and cannot commit. n1 reaches 2 of 5 voters, including itself; quorum is 3.",
      "n4 leads term 3.",
      "n1 stepped down: it heard from no majority. A majority must respond within an election timeout.",
    ]
  `);
});

test('a watch offers a second console, and each event is one announcement that names its client', async () => {
  expect(await resultOf('watch color')).toContain(ENGLISH.announcements.secondConsole);
  act(() => void consoles().add());
  for (const value of ['red', 'red'])
    expect(await resultOf(`put color ${value}`, 2)).toContain('client 1, watch color: PUT, color, red');
});

test('a keep-alive is announced once, and so is its end', async () => {
  const [granted = ''] = await resultOf('lease grant 3');
  await enter(`lease keep-alive ${granted.match(/lease ([0-9a-f]{16})/)?.[1]}`);
  expect((await listenAfter(1, 1, 1, 1)).filter((text) => text.includes('keepalived'))).toHaveLength(1);
  act(() => consoles().shell(1)?.interrupt());
  expect((await listen(0.1))[0]).toMatch(/^lease keep-alive \w+: stopped by Ctrl-C$/);
});

test.each([
  [
    'endpoint status --cluster -w table',
    /^endpoint status --cluster -w table: a table of 5 rows and \d+ columns\. You can read it/,
  ],
  ['endpoint health -w table', /^endpoint health -w table: ENDPOINT \S+, HEALTH true, TOOK \S+$/],
  ['member list', /^member list: 5 lines that begin with “.{80}”\. You can read it/],
  ['ptu a 1', /^ptu a 1: Error: unknown command.*Try: put a 1$/],
  ['export A=1', /^export A=1: no output$/],
])('the whole output of %s is one announcement', async (line, expected) => {
  const results = (await resultOf(line)).filter((text) => text.startsWith(line));
  expect(results).toEqual([expect.stringMatching(expected)]);
});

test('a background watch is announced too', async () => {
  await enter('watch color &');
  // The shell is lazy-loaded.
  await expect.poll(async () => (await listen(0.2)).join()).toContain('watch color &');
  expect((await resultOf('put color red')).join('|')).toContain('PUT, color, red');
});

test('rewinding is announced once, and repeats no result', async () => {
  await resultOf('put color blue');
  for (const time of [run.live() - 1000, run.live() - 2000]) act(() => run.seek(time));
  await act(() => vi.advanceTimersByTimeAsync(5000));
  expect(heard).toEqual([ENGLISH.stage.past]);
});

test('a command says that it is running where the headline may not', async () => {
  const disclosure = { ...FULL_DISCLOSURE, outcomes: false };
  await act(async () =>
    createTestRoot(document.createElement('div')).render(
      <AppProvider app={app}>
        <DisclosureContext value={disclosure}>
          <ConsolePane />
        </DisclosureContext>
      </AppProvider>,
    ),
  );
  await enter('put color blue');
  expect((await listen(0)).filter((text) => text === ENGLISH.announcements.running)).toHaveLength(1);
});

test('a copy is confirmed, although its field takes the focus', async () => {
  vi.spyOn(navigator.clipboard, 'writeText').mockResolvedValue();
  const page = document.createElement('div');
  const field = { current: document.createElement('input') };
  await act(async () => createTestRoot(page).render(<CopyButton field={field} text="" labels={ENGLISH.share} />));
  await act(async () => page.querySelector('button')?.click());
  expect(await listen(0)).toEqual([ENGLISH.share.copied]);
});
