// @vitest-environment happy-dom
/**
 * The latest request wins, for every way to open something, and however far the earlier requests have come.
 *
 * @module-tag long
 */
import { setImmediate } from 'node:timers/promises';
import * as fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import { DRILLS, SCENES } from '../../../src/lessons/index.ts';
import { openUserFiles } from '../../../src/ui/app/files/openUserFiles.ts';
import { openLinkedContent } from '../../../src/ui/app/startup.ts';
import type { AppServices } from '../../../src/ui/core/appContext.tsx';
import { leaveAssignment, openAssignment } from '../../../src/ui/learn/assignments/currentAssignment.ts';
import { lessonPlayerOf } from '../../../src/ui/learn/lessons/lessonPlayer.ts';
import { openLesson } from '../../../src/ui/learn/lessons/openLesson.ts';
import { whenLoaded } from '../../../src/ui/learn/lessons/player/driver.ts';
import { openContent } from '../../../src/ui/learn/openContent.ts';
import { openPractice } from '../../../src/ui/learn/practice/state/practiceStore.ts';
import { endTutorial } from '../../../src/ui/learn/tutorial/openRow.ts';
import { readProgress } from '../../../src/ui/persistence/courseProgress.ts';
import { createBranchManager } from '../../../src/ui/session/branches/branchManager.ts';
import { beginOpenRequest } from '../../../src/ui/session/openRequests.ts';
import { recordReplacedRuns } from '../../../src/ui/session/recentRuns/loadManager.ts';
import { openRecentRun, resetCluster } from '../../../src/ui/session/replaceRun.ts';
import { ASSIGNMENT } from '../../assignments/support.ts';
import { scaled, WAIT_TIMEOUT_MS } from '../../scale.ts';
import { createInlineApp, openRowWithId } from '../learn/tutorial/inlineApp.ts';

type Open = (app: AppServices) => unknown;
const FILE = '{"format":"etcdscope run 1","title":"file","scenario":{"members":1}}';

const OPENERS: Record<string, Open> = {
  L07: (app) => openLesson(app, 'L07'),
  L01: (app) => openContent(app, { kind: 'lesson', id: 'L01' }),
  scene: (app) => openContent(app, { kind: 'scene', id: SCENES[0]?.id ?? '' }),
  drill: (app) => openContent(app, { kind: 'drill', id: DRILLS[0]?.id ?? '' }),
  lab: (app) => openContent(app, { kind: 'lab', id: 'answer-before-commit' }),
  mystery: (app) => openContent(app, { kind: 'lab', id: 'mystery' }),
  row: (app) => openRowWithId(app, 56),
  file: (app) => openUserFiles(app, [new File([FILE], 'a.json')]),
  reset: (app) => resetCluster(app, 1),
};

const FROM_A_LESSON: Record<string, Open> = {
  ...OPENERS,
  challenge: (app) => lessonPlayerOf(app).startChallenge(),
  leaving: (app) => lessonPlayerOf(app).leave(),
  'Back to my cluster': (app) => openRecentRun(app, app.recent.getState().previous?.key ?? ''),
  practice: (app) => openPractice(app, ['vote']),
  homework: (app) => openAssignment(app, ASSIGNMENT),
  'link to the log editor': (app) => openLinkedContent(app, { kind: 'logs', id: '' }, beginOpenRequest(app)),
};

async function pageInLesson(): Promise<AppServices> {
  const app = createInlineApp(false);
  const branches = createBranchManager(app);
  app.branches.setState({ loadManager: async () => branches });
  recordReplacedRuns(app);
  onTestFinished(() => leaveAssignment(app));
  app.runs.getState().run.act({ type: 'crash', member: 1 });
  await openLesson(app, 'L03', { step: 3 });
  await vi.waitUntil(() => app.recent.getState().previous, { interval: 1, timeout: WAIT_TIMEOUT_MS });
  return app;
}

function shownIn(app: AppServices): string {
  const { run, activity } = app.runs.getState();
  const lesson = lessonPlayerOf(app).store.getState().current?.lesson.id;
  return JSON.stringify([activity.type, lesson, run.state().annotations.title]);
}

test.each(Object.entries(FROM_A_LESSON))('%s supersedes an earlier request at once, and yields to a later one', async (_, open) => {
  const app = await pageInLesson();
  const earlier = beginOpenRequest(app);
  const opening = open(app);
  expect(earlier.aborted).toBe(true);
  beginOpenRequest(app);
  // Without IndexedDB, the warning about unsaved work appears at some time.
  const dialogs = () => Object.keys(app.overlay.getState().opened).filter((id) => id !== 'unsavedWork');
  const stateOf = () => [app.runs.getState().clusterKey, dialogs(), app.toasts.getState().current];
  const before = stateOf();
  await opening;
  expect(stateOf()).toEqual(before);
});

test('of several overlapping requests, the last one is on the page', async () => {
  const app = createInlineApp(false);
  const alone = new Map<string, string>();
  for (const [name, open] of Object.entries(OPENERS)) {
    await open(app);
    alone.set(name, shownIn(app));
  }
  expect(new Set(alone.values()).size).toBe(alone.size);
  const requests = fc.array(fc.tuple(fc.constantFrom(...alone.keys()), fc.nat(3)), { minLength: 2, maxLength: 3 });
  const property = fc.property(requests, async (list) => {
    let last: unknown;
    for (const [name, turns] of list) {
      for (let turn = 0; turn < turns; turn++) await setImmediate();
      last = OPENERS[name]?.(app);
    }
    await last;
    await whenLoaded(lessonPlayerOf(app).store);
    expect(shownIn(app)).toBe(alone.get(list.at(-1)?.[0] ?? ''));
  });
  await fc.assert(property, { numRuns: scaled(30) });
});

test('a lesson’s next scene does not supersede the user’s request', async () => {
  const app = await pageInLesson();
  const player = lessonPlayerOf(app);
  const step = player.store.getState().current?.steps.findLastIndex(({ scene }) => scene === 0) ?? 0;
  await player.open('L03', { step });
  const request = beginOpenRequest(app);
  const { clusterKey } = app.runs.getState();
  player.next();
  await whenLoaded(player.store);
  expect([app.runs.getState().clusterKey, request.aborted]).toEqual([clusterKey + 1, false]);
});

test('closing the tutorial cancels the row that is opening', async () => {
  const app = createInlineApp(false);
  const opening = openRowWithId(app, 56);
  await endTutorial(app);
  await opening;
  expect(app.runs.getState().clusterKey).toBe(1);
});

test('a link opens a lesson at its start, and keeps the step to continue at', async () => {
  const app = await pageInLesson();
  const player = lessonPlayerOf(app);
  await openContent(app, { kind: 'lesson', id: 'L03' });
  expect([player.store.getState().current?.at, readProgress().L03?.step]).toEqual([0, 3]);
  await player.open('L03', { step: 'stored' });
  expect(player.store.getState().current?.at).toBe(3);
});
