// @vitest-environment happy-dom
/**
 * One cluster is shown in each activity. Each surface of the page has a secret, which must be in the DOM exactly if the activity
 * does not withhold it.
 *
 * @module-tag long
 */

import { type ReactNode, useEffect } from 'react';
import { flushSync } from 'react-dom';
import { expect, test, vi } from 'vitest';
import { ENGLISH } from '../../../src/i18n/index.ts';
import { loadDrill, playingChallenge } from '../../../src/lessons/index.ts';
import { freshScenario } from '../../../src/sim/index.ts';
import { App, SLOTS } from '../../../src/ui/app/App.tsx';
import { menuItemsOf } from '../../../src/ui/app/commands/menuItems.ts';
import { paletteEntries } from '../../../src/ui/app/commands/paletteEntries.ts';
import { AppProvider, type AppServices } from '../../../src/ui/core/appContext.tsx';
import type { Disclosure } from '../../../src/ui/core/arrangement/disclose.ts';
import { disclosureOf, PageDisclosure, revealChallenge } from '../../../src/ui/core/disclosureContext.tsx';
import { useAfterFirstPaint } from '../../../src/ui/core/lazy/afterFirstPaint.ts';
import { isComponentLoading } from '../../../src/ui/core/lazy/lazyComponent.tsx';
import { hasPendingQuery } from '../../../src/ui/core/playhead/useHistoryQuery.ts';
import { SlotsContext } from '../../../src/ui/core/slots.ts';
import type { Activity } from '../../../src/ui/core/stores/activity.ts';
import { createSettings } from '../../../src/ui/core/stores/settings.ts';
import { PANELS, TIME_VIEWS } from '../../../src/ui/core/views/viewIds.ts';
import { ExportLayout } from '../../../src/ui/features/imageExport/ExportLayout.tsx';
import { createImageApp, freezePage } from '../../../src/ui/features/imageExport/freezePage.ts';
import { arrangeImage } from '../../../src/ui/features/imageExport/imageArrangement.ts';
import { challengeSessionOf } from '../../../src/ui/learn/challenge/challengeSession.ts';
import { loadLessonPlayer } from '../../../src/ui/learn/lessons/openLesson.ts';
import { Changes } from '../../../src/ui/regions/changes/Changes.tsx';
import { LazyPanel } from '../../../src/ui/regions/panels/LazyPanel.tsx';
import { Scrubber } from '../../../src/ui/regions/timeline/Scrubber.tsx';
import { LazyView } from '../../../src/ui/regions/views/LazyView.tsx';
import { createBranchManager } from '../../../src/ui/session/branches/branchManager.ts';
import { replaceRun } from '../../../src/ui/session/replaceRun.ts';
import { timelineUntil } from '../../../src/view/index.ts';
import type { Mark } from '../../../src/workers/index.ts';
import { openInlineRun } from '../inlineRun.ts';
import { consolesOf, createInlineApp, pass } from '../learn/tutorial/inlineApp.ts';
import { createTestRoot } from '../testRoot.ts';

const SWITCH = 'keep-vote';
const runOf = (app: AppServices) => app.runs.getState().run;

/**
 * n1 leads, and n3 is cut off. A request to n3 has failed, a read there was stale, and a client that is cut off has missed an
 * event.
 */
async function openCluster(): Promise<AppServices> {
  const app = createInlineApp(false);
  app.pageState.setState({ showsAllRules: true });
  vi.stubGlobal('matchMedia', () => Object.assign(new EventTarget(), { matches: false }));
  const manager = createBranchManager(app);
  app.branches.setState({ loadManager: async () => manager });
  const scenario = {
    ...freshScenario(3, 1),
    jitter: 0,
    electionTimeouts: { 1: [10], 2: [19], 3: [19] },
    unsafe: [SWITCH],
  } as const;
  replaceRun(app, { run: openInlineRun(scenario, [], 2_000_000), activity: { type: 'free' } });
  const consoles = consolesOf(app).getState();
  for (const line of [
    'put pet cat',
    'fault isolate 3',
    'put pet dog',
    'get pet --endpoints=n3:2379 --command-timeout=100ms',
    'watch pet',
    'fault isolate client 1',
    'put pet eel',
    'put unprinted 1',
    'get pet --endpoints=n3:2379 --consistency=s',
  ]) {
    consoles.submit(consoles.activateIdle(), line);
    await pass(app, 0.2);
  }
  return app;
}

function annotate(app: AppServices, changes: object): void {
  runOf(app).setAnnotations({ ...runOf(app).state().annotations, ...changes });
}

function ask(app: AppServices): Mark {
  const answers = [false, true].map((isRight) => ({ text: `${isRight}`, why: '', isRight }));
  const question: Mark = { type: 'question', at: runOf(app).live() - 1, text: 'What now?', answers };
  annotate(app, { marks: [question] });
  return question;
}

const answer = (choice: number) => (app: AppServices) => app.pageState.getState().answer(ask(app), choice);
const enter = (activity: Activity) => (app: AppServices) => app.runs.getState().setActivity(activity);
const assign = (app: AppServices) => app.runs.getState().setInAssignment(true);

async function playLesson(app: AppServices): Promise<void> {
  (await loadLessonPlayer(app))?.playCurrentRun();
}

async function branch(app: AppServices): Promise<void> {
  await new Promise<void>((resolve) => app.runInNewBranch(resolve));
  app.arrangement.dispatch({ type: 'chooseView', viewMode: 'detailed', timeView: undefined });
  expect(app.runs.getState().activity).toMatchObject({ where: 'branch' });
}

const setChallenge = (isDrill: boolean) => async (app: AppServices) => {
  const { challenge, story } = await loadDrill('noSpace');
  const rules = playingChallenge({ ...challenge, goal: 'false', story: isDrill ? story : undefined }).challenge;
  annotate(app, { challenge: { ...rules, at: runOf(app).live(), setup: [...runOf(app).journal()] } });
  challengeSessionOf(app);
};
const challenge = setChallenge(false);
const drill = setChallenge(true);

type Fact = keyof Disclosure;
const QUESTION: Fact[] = ['status', 'explanations', 'outcomes', 'predictions', 'names'];
const CHALLENGE: Fact[] = ['explanations', 'outcomes'];

type Step = (app: AppServices) => unknown;
type ActivityRow = [name: string, steps: Step[], withheld: Fact[]];

/** Every surface is read in these, which include each set of withheld facts. */
const ACTIVITIES: ActivityRow[] = [
  ['the user’s own run', [], []],
  ['a lesson’s question', [ask, playLesson], QUESTION],
  ['a challenge', [challenge], CHALLENGE],
  ['a drill', [drill], [...QUESTION, 'roles', 'diagnoses', 'internals']],
  ['a revealed drill', [drill, revealChallenge], []],
  ['a mystery', [enter({ type: 'mystery', number: 1, status: 'open' })], ['switches']],
];

/** Each withholds the same facts as one of `ACTIVITIES`, and all surfaces read them from the page's disclosure. */
const VARIANTS: ActivityRow[] = [
  ['a branch from a lesson’s question', [ask, playLesson, branch], []],
  ['a branch from a question in an assignment', [ask, assign, playLesson, branch], QUESTION],
  ['an annotation’s question, answered wrongly', [answer(0)], QUESTION],
  ['a challenge and an answered question', [challenge, answer(1)], CHALLENGE],
  ['a revealed challenge and an open question', [challenge, revealChallenge, ask], QUESTION],
  ['a drill that is being graded', [drill, enter({ type: 'grading', submission: '', item: 0 })], []],
  ['the run of an answered practice exercise', [enter({ type: 'practice', member: 1, event: { id: '', at: 0 } })], []],
];

/** By the name of the surface in `readSurfaces`. */
const SECRETS: [surface: string, secret: string | RegExp, ...facts: Fact[]][] = [
  ['page', /Stale: client 2 read|n3 cannot reach the leader\.|n\d leads term \d/, 'status'],
  ['page', 'Stale: client 2 read', 'explanations'],
  ['page', 'n3 has old data', 'explanations'],
  ['changes', 'n3 has old data', 'explanations'],
  ['changes', 'Stale: client 2 read', 'outcomes'],
  ['page', 'B cannot commit', 'explanations'],
  ['page', 'quorum is 2, cannot commit', 'explanations'],
  ['page', 'cat (stale)', 'outcomes'],
  ['page', 'cell number = term', 'internals'],
  ['page', /side A|n1, leader/, 'roles'],
  ['page', SWITCH, 'switches'],
  ['title', SWITCH, 'switches'],
  ['Store', 'n3 was still at revision 2', 'outcomes'],
  ['Store', /\d not received|data-delivered="false"/, 'predictions'],
  ['console', 'n3 could not reach the leader', 'diagnoses'],
  ['suggestions', 'unprinted', 'names'],
  ['inspector', 'Stale: client 2 read', 'explanations'],
  ['inspector on a member', 'Why is n1 the leader?', 'explanations'],
  ['panels', 'Up-to-date check', 'internals'],
  ['panels', SWITCH, 'switches', 'internals'],
  ['time views', 'put pet dog', 'internals'],
  ['time views', /stale/i, 'outcomes'],
  ['menus', ENGLISH.commands.compare, 'internals'],
  ['search', 'members/stop-n1', 'internals'],
  ['image', 'n3 has old data', 'explanations'],
  ['image', 'cat (stale)', 'outcomes'],
  ['image', SWITCH, 'switches'],
];

/** Renders into a new element. The result waits for chunks and queries, and returns the element's text and markup. */
function show(app: AppServices, content: ReactNode): () => Promise<string> {
  const element = document.body.appendChild(document.createElement('div'));
  createTestRoot(element, { usesAct: false }).render(content);
  return async () => {
    for (let i = 0; i < 4; i = isComponentLoading() || hasPendingQuery(runOf(app)) ? 0 : i + 1)
      await new Promise((resolve) => setTimeout(resolve, 1));
    return element.textContent + element.innerHTML;
  };
}

function showPage(app: AppServices): () => Promise<string> {
  vi.spyOn(HTMLElement.prototype, 'clientWidth', 'get').mockReturnValue(900);
  vi.spyOn(HTMLElement.prototype, 'clientHeight', 'get').mockReturnValue(560);
  vi.spyOn(app.tokens, 'fontWidthFactor').mockReturnValue(1);
  return show(app, <App app={app} messages={ENGLISH} />);
}

/** The log and the list of changes are drawn after the first paint, whenever that is. */
async function whenPainted(): Promise<void> {
  await new Promise<void>((resolve) => {
    function Probe(): undefined {
      const isAfter = useAfterFirstPaint();
      useEffect(() => {
        if (isAfter) resolve();
      }, [isAfter]);
    }
    createTestRoot(document.createElement('div'), { usesAct: false }).render(<Probe />);
  });
}

async function readSurfaces(app: AppServices): Promise<Record<string, string>> {
  await whenPainted();
  const read = showPage(app);
  const after = (open: () => void) => Promise.resolve(open()).then(read);
  // Outside the layout, only their own declarations hide the views.
  const alone = (content: ReactNode) =>
    show(
      app,
      <AppProvider app={app}>
        <PageDisclosure>{content}</PageDisclosure>
      </AppProvider>,
    )();
  const frozen = freezePage(app);
  const imageApp = createImageApp(frozen, arrangeImage(frozen, 'whole'), app.root, createSettings(undefined));
  const context = { app, language: 'en', messages: ENGLISH } as const;
  const consoles = consolesOf(app).getState();
  async function complete(line: string): Promise<string> {
    await after(() => app.pageState.getState().prompt?.fill?.(line));
    const input = document.querySelector<HTMLInputElement>('[data-pane][data-active] input');
    input?.dispatchEvent(new KeyboardEvent('keydown', { key: 'Tab', bubbles: true }));
    // Queries are answered in order.
    await runOf(app).query('digests', 0).then(read);
    expect(input?.value).toContain(line);
    return input?.value ?? '';
  }
  return {
    page: await read(),
    title: document.title,
    Store: await after(() => app.arrangement.dispatch({ type: 'showRegion', region: 'store' })),
    inspector: await after(() =>
      app.inspect({ type: 'question', subject: { type: 'role', member: 1 }, askedAt: runOf(app).playhead() }),
    ),
    'inspector on a member': await after(() => app.inspect({ type: 'member', member: 1 })),
    console: await after(() => {
      consoles.activate(1);
      consoles.setOpen(true);
    }),
    suggestions: await complete('get unp'),
    changes: await alone(<Changes />),
    panels: await alone(PANELS.map((panel) => <LazyPanel key={panel} panel={panel} />)),
    'time views': await alone(TIME_VIEWS.map((view) => <LazyView key={view} view={view} />)),
    menus: JSON.stringify(menuItemsOf('runs', context)),
    search: JSON.stringify(paletteEntries(context, [])),
    image: await alone(
      <AppProvider app={{ ...imageApp, tokens: app.tokens }}>
        <SlotsContext value={SLOTS}>
          <ExportLayout layout="whole" />
        </SlotsContext>
      </AppProvider>,
    ),
  };
}

async function openActivity(steps: readonly Step[]): Promise<AppServices> {
  const app = await openCluster();
  for (const step of steps) await step(app);
  // An activity's panel would take the place of the list of changes.
  app.arrangement.dispatch({ type: 'closeAll' });
  return app;
}

function wrongSecrets(surfaces: Record<string, string>, withheld: readonly Fact[], secrets = SECRETS): readonly string[] {
  return secrets.flatMap(([surface, secret, ...facts]) => {
    const text = surfaces[surface] ?? '';
    const isShown = typeof secret === 'string' ? text.includes(secret) : secret.test(text);
    return isShown === facts.some((fact) => withheld.includes(fact)) ? `${surface} ${isShown ? 'reveals' : 'lacks'} ${secret}` : [];
  });
}

test.each(ACTIVITIES)('%s', async (_, steps, withheld) => {
  const app = await openActivity(steps);
  expect(wrongSecrets(await readSurfaces(app), withheld)).toEqual([]);
});

test.each(VARIANTS)('%s', async (_, steps, withheld) => {
  const app = await openActivity(steps);
  const allFacts = new Set(SECRETS.flatMap(([, , ...facts]) => facts));
  expect(new Set([...allFacts].filter((fact) => !disclosureOf(app)[fact]))).toEqual(new Set(withheld));
  await whenPainted();
  const page = await showPage(app)();
  const secrets = SECRETS.filter(([surface]) => surface === 'page');
  expect(wrongSecrets({ page }, withheld, secrets)).toEqual([]);
});

test('a question hides its answer in the render that shows it', async () => {
  const app = await openCluster();
  const read = showPage(app);
  app.arrangement.dispatch({ type: 'showRegion', region: 'store' });
  const secrets = () => document.body.textContent.match(/\d not received|still at revision 2|B cannot commit/g)?.length ?? 0;
  await read();
  expect(secrets()).toBe(4);
  flushSync(() => ask(app));
  expect(secrets()).toBe(0);
});

test.each([
  ['question', ask],
  ['challenge', challenge],
])('a %s hides the row of phases, the tally and the table of data', async (_, begin) => {
  const app = await openCluster();
  const consoles = consolesOf(app).getState();
  for (const line of ['fault isolate 2', 'put pet fox --endpoints=n1:2379']) {
    consoles.submit(consoles.activateIdle(), line);
    await pass(app, 0.1);
  }
  await whenPainted();
  const read = showPage(app);
  expect((await read()).match(/data-(phases=|tally=|region="data")/g)).toHaveLength(3);
  await begin(app);
  expect(await read()).not.toMatch(/data-(phases=|tally=|region="data")/);
});

test.each(['scrubber', 'timeline', 'events', 'history'] as const)(
  'a question in the past hides what follows it (%s)',
  async (view) => {
    const app = await openCluster();
    const question = { ...ask(app), at: 1_999_000 };
    annotate(app, { marks: [question, { type: 'caption', at: 3_000_000, text: 'The conclusion' }] });
    runOf(app).seek(question.at);
    app.arrangement.refresh();
    const read = show(
      app,
      <AppProvider app={app}>
        <PageDisclosure>{view === 'scrubber' ? <Scrubber /> : <LazyView view={view} />}</PageDisclosure>
      </AppProvider>,
    );
    expect(await read()).not.toMatch(/put pet|The conclusion/);
    app.pageState.getState().answer(question, 1);
    expect(await read()).toContain('put pet');
  },
);

test('during an election, the timeline does not name the winner', async () => {
  const run = runOf(await openCluster());
  const { from = 0 } = run.timeline().segments.find(({ role }) => role === 'leader') ?? {};
  const bandAt = (time: number) => timelineUntil(run.timeline(), time).bands.at(-1);
  expect([bandAt(from - 1), bandAt(from)]).toMatchObject([
    { term: 1, leader: 0 },
    { term: 1, leader: 1 },
  ]);
});
