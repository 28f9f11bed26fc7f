// @vitest-environment happy-dom
/**
 * Every transition from one activity to another, on a laptop and on a phone: nothing of the first remains, the second is in view,
 * and "Back to my cluster" still leads to the user's run. Every activity also survives a reload.
 *
 * @module-tag long
 */
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { gradedOf, judgeSubmission } from '../../../src/assignments/index.ts';
import { ENGLISH } from '../../../src/i18n/index.ts';
import { DRILLS, loadLesson, SCENES } from '../../../src/lessons/index.ts';
import { generateExercise } from '../../../src/practice/index.ts';
import { readRunFile } from '../../../src/runs/index.ts';
import { resumeActivity, resumeRestoredActivities } from '../../../src/ui/app/resumeActivity.ts';
import { continuedPart, restoreInStartedRun, restoreStores, resumeActivities, saveTab } from '../../../src/ui/app/resumeTab.ts';
import { returnToAssignment } from '../../../src/ui/app/startup.ts';
import { readUrlParams } from '../../../src/ui/app/urlParams.ts';
import { findAnnotatedBranch } from '../../../src/ui/core/actions/annotatedBranch.ts';
import { openTxnForm } from '../../../src/ui/core/actions/openTxnForm.ts';
import type { AppServices } from '../../../src/ui/core/appContext.tsx';
import { keptStateOf } from '../../../src/ui/core/keptState.ts';
import { whenStarted } from '../../../src/ui/core/stores/runs.ts';
import { enterAssignment, leaveAssignment } from '../../../src/ui/learn/assignments/currentAssignment.ts';
import { openAttempt } from '../../../src/ui/learn/assignments/grading/openAttempt.ts';
import { challengeSessionOf } from '../../../src/ui/learn/challenge/challengeSession.ts';
import { saveCoursePass } from '../../../src/ui/learn/challenge/saveCoursePass.ts';
import { lessonPlayerOf } from '../../../src/ui/learn/lessons/lessonPlayer.ts';
import { resumeLesson } from '../../../src/ui/learn/lessons/openLesson.ts';
import { versionOf } from '../../../src/ui/learn/lessons/player/lessonVersion.ts';
import { openContent } from '../../../src/ui/learn/openContent.ts';
import { showInRun } from '../../../src/ui/learn/practice/PracticeDialog.tsx';
import { openPractice } from '../../../src/ui/learn/practice/state/practiceStore.ts';
import { autosave } from '../../../src/ui/persistence/autosave.ts';
import type { AutosaveDb, RunContext } from '../../../src/ui/persistence/autosaveDb.ts';
import { readProgress } from '../../../src/ui/persistence/courseProgress.ts';
import { reopenRun } from '../../../src/ui/persistence/reopenRun.ts';
import { readTab } from '../../../src/ui/persistence/storedTab.ts';
import { draftStoreOf, EMPTY_FORM, withBlankRows } from '../../../src/ui/regions/console/txnForm/draftStore.ts';
import { createBranchManager } from '../../../src/ui/session/branches/branchManager.ts';
import { createBrowserHistory } from '../../../src/ui/session/browserHistory.ts';
import { importRun } from '../../../src/ui/session/importRun.ts';
import { currentView } from '../../../src/ui/session/leftViews.ts';
import { loadRecentManager, recordReplacedRuns } from '../../../src/ui/session/recentRuns/loadManager.ts';
import { deleteRecent, historyOf, listRecent } from '../../../src/ui/session/recentRuns/records.ts';
import { openRecentRun, replaceRun, resetCluster, swapRuns } from '../../../src/ui/session/replaceRun.ts';
import { ASSIGNMENT, bytesOf, submissionIn } from '../../assignments/support.ts';
import { consolesOf, createInlineApp, openRowWithId, pass, printed } from '../learn/tutorial/inlineApp.ts';

const CHALLENGE = ASSIGNMENT.items.findIndex(({ type }) => type === 'challenge');
const submission = submissionIn(bytesOf('submission-1.json'));
// Of the second argument, only `submission` is read.
const GRADED = gradedOf(ASSIGNMENT, { submission } as never, judgeSubmission({ assignment: ASSIGNMENT, submission }));
const EXERCISE = generateExercise('vote', 1);
const SCENE = SCENES[0]?.id ?? '';

async function openTask(app: AppServices, index: number): Promise<unknown> {
  onTestFinished(() => leaveAssignment(app)); // the current assignment is module state
  return (await enterAssignment(app, ASSIGNMENT))?.openItem(index);
}

/** How each is opened, and the activity that results. */
const ACTIVITIES: Readonly<Record<string, readonly [(app: AppServices) => unknown, { type: string; [field: string]: unknown }]>> = {
  file: [(app) => importRun(app, 'a.json', readRunFile('{"format":"etcdscope run 1","scenario":{"members":1}}')), { type: 'free' }],
  reset: [(app) => resetCluster(app, 1), { type: 'free' }],
  scene: [(app) => openContent(app, { kind: 'scene', id: SCENE }), { type: 'scene', task: SCENE }],
  drill: [(app) => openContent(app, { kind: 'drill', id: DRILLS[0]?.id ?? '' }), { type: 'scene' }],
  lesson: [(app) => openContent(app, { kind: 'lesson', id: 'L01' }), { type: 'lesson' }],
  row: [(app) => openRowWithId(app, 56), { type: 'tutorial', row: 56 }],
  'another row': [(app) => openRowWithId(app, 26), { type: 'tutorial', row: 26 }],
  'assigned challenge': [(app) => openTask(app, CHALLENGE), { type: 'guided' }],
  practice: [(app) => 'run' in EXERCISE && showInRun(app, EXERCISE, ''), { type: 'practice' }],
  attempt: [(app) => openAttempt(app, ASSIGNMENT, GRADED, CHALLENGE), { type: 'grading', item: CHALLENGE }],
};

/** Only the test's own timeout applies. */
const until = (check: () => void) => vi.waitFor(check, { interval: 1, timeout: 2 ** 30 });

async function openPage(isPhone: boolean, hasHistory = false): Promise<AppServices> {
  const app = createInlineApp(isPhone);
  const branches = createBranchManager(app);
  app.branches.setState({ loadManager: async () => branches });
  const history = hasHistory
    ? createBrowserHistory(
        app,
        (link, signal) => openContent(app, link, signal),
        (digest, signal) => returnToAssignment(app, digest, signal),
      )
    : undefined;
  recordReplacedRuns(app, history);
  resumeRestoredActivities(app);
  await history?.start();
  await loadRecentManager(app);
  const { run } = app.runs.getState();
  run.setAnnotations({ title: 'mine', marks: [] });
  run.act({ type: 'crash', member: 1 });
  return app;
}

async function open(app: AppServices, name: string): Promise<void> {
  const [start, activity] = ACTIVITIES[name] ?? [];
  app.arrangement.dispatch({ type: 'set', phoneTab: 'store' });
  await start?.(app);
  const isLesson = activity?.type === 'lesson';
  // The Rules panel's tab.
  const tab = name === 'practice' || name === 'mystery' ? 'inspect' : 'stage';
  expect(app.runs.getState().activity, name).toMatchObject(activity ?? {});
  expect({
    tab: app.arrangement.getState().phoneTab,
    hasLesson: lessonPlayerOf(app).store.getState().current !== undefined,
    resumesLesson: app.tab.getState().lesson !== undefined,
  }).toEqual({ tab, hasLesson: isLesson, resumesLesson: isLesson });
}

async function whenRestored(app: AppServices): Promise<void> {
  await whenStarted(app.runs.getState().run);
  const { store } = lessonPlayerOf(app);
  await until(() => expect(store.getState().current !== undefined).toBe(app.runs.getState().activity.type === 'lesson'));
}

function swap(app: AppServices): Promise<void> {
  swapRuns(app);
  return whenRestored(app);
}

// The queue of writes is module state, and may hold the runs of any earlier test.
beforeEach(async () => {
  for (const { key } of await listRecent()) deleteRecent(key);
});

describe.each([
  ['laptop', false],
  ['phone', true],
])('on a %s', (_, isPhone) => {
  const names = Object.keys(ACTIVITIES);

  it.each(names)('from %s to every later activity, and back', async (from) => {
    const app = await openPage(isPhone);
    let own = openedIn(app);
    // The walk ends in the last activity, so the way back from that one comes first.
    const targets = [...names.slice(-1), ...names.slice(names.indexOf(from))];
    for (const name of targets.flatMap((to) => [from, to])) {
      await open(app, name);
      if (name !== 'file' && name !== 'reset') continue;
      await whenStarted(app.runs.getState().run);
      own = openedIn(app);
    }
    await until(() => expect(app.recent.getState().previous?.id).toBe(own.id));
    await openRecentRun(app, app.recent.getState().previous?.key ?? '');
    expect(openedIn(app)).toEqual(own);
  });
});

/** Opens another page with the run and the record that autosave has written. Its lesson has not resumed yet. */
async function reload(old: AppServices, search = ''): Promise<AppServices> {
  const { run } = old.runs.getState();
  await whenStarted(run);
  let written = '';
  const write = async (_: unknown, { history }: RunContext) => {
    written = JSON.stringify(history);
  };
  // Autosave polls immediately.
  const timer = vi.spyOn(globalThis, 'setInterval').mockImplementation(((poll: () => void) => poll()) as never);
  autosave(old, { write, writeOnUnload() {}, setDigests() {} } as unknown as AutosaveDb, true); // it never reads
  timer.mockRestore();
  const snapshot = (await old.branches.getState().loadManager())?.snapshot(run);
  const stored = snapshot?.left.get(snapshot.tree.present);
  if (stored === undefined) throw new Error('no snapshot');
  saveTab(old);
  const tabText = sessionStorage.getItem(TAB_KEY) ?? '';

  const app = await openPage(false);
  sessionStorage.setItem(TAB_KEY, tabText);
  const { info, keys, activity } = historyOf('tab', { ...stored, history: JSON.parse(written) }, true);
  replaceRun(app, { ...reopenRun(stored), info });
  await loadRecentManager(app); // it records the replaced run, which a real reload does not have
  app.recent.setState({ keys });
  await resumeActivity(app, activity);
  restoreStores(app, leftAt(search));
  return app;
}

const TAB_KEY = 'etcdscope.tab.state';
const leftAt = (search: string) =>
  continuedPart(readTab(), { address: location.pathname + search, params: readUrlParams(search), hasFragmentLink: false });

/** Takes all the steps of the page's start. */
async function reloadAndResume(old: AppServices, search = ''): Promise<AppServices> {
  const app = await reload(old, search);
  await resumeActivities(app, leftAt(search), 'reload');
  await whenStarted(app.runs.getState().run);
  restoreInStartedRun(app, leftAt(search));
  return app;
}

describe('a reload', () => {
  const STARTS: Readonly<Record<string, (app: AppServices) => unknown>> = {
    ...Object.fromEntries(Object.keys(ACTIVITIES).map((name) => [name, (app: AppServices) => open(app, name)])),
    'run of the lab': (app) => openContent(app, { kind: 'lab', id: 'count-only-own-vote' }),
    demonstration: (app) => openRowWithId(app, 7),
    'challenge of a lesson': (app) => lessonPlayerOf(app).open('L01', { step: Infinity }).then(lessonPlayerOf(app).startChallenge),
  };

  function shownIn(app: AppServices) {
    const lesson = lessonPlayerOf(app).store.getState().current;
    const { activity, run } = app.runs.getState();
    const { panels, panelMember: member } = app.arrangement.getState();
    const { selected } = app.selection.getState();
    return { activity, scenario: run.scenario, lesson: [lesson?.lesson.id, lesson?.at], panels, member, selected };
  }

  it.each(Object.keys(STARTS))('keeps the activity and the views of: %s', async (name) => {
    const old = await openPage(false);
    await STARTS[name]?.(old);
    const before = shownIn(old);
    expect(shownIn(await reloadAndResume(old))).toEqual(before);
  });

  it.each(['reset', 'lesson', 'practice', 'drill'])('keeps what the user has opened, closed and chosen in: %s', async (name) => {
    const old = await openPage(false);
    await open(old, name);
    await whenStarted(old.runs.getState().run);
    old.arrangement.dispatch({ type: 'showRegion', region: 'events' });
    old.arrangement.dispatch({ type: 'showPanel', panel: 'memberLog' });
    // Practice has selected an event.
    old.selection.getState().select(name === 'practice' ? undefined : { type: 'member', member: 1 });
    old.sequence.getState().setListFilter({ member: 1, text: 'vote' });
    old.pageState.setState({ showsProgress: true, showsControls: true, isPracticePaused: true });
    old.runs.getState().run.setSpeed(0.5);
    const screenOf = (app: AppServices) => {
      const { view, panels, selected } = app.arrangement.getState();
      const { showsProgress, showsControls, isPracticePaused } = app.pageState.getState();
      const { sequence, speed } = currentView(app);
      return { view, panels, selected, showsProgress, showsControls, isPracticePaused, sequence, speed };
    };
    const before = screenOf(old);
    expect(screenOf(await reloadAndResume(old))).toEqual(before);
  });

  it.each(['', '?practice=7'])('keeps a finished lesson below Practice, at the address "%s"', async (search) => {
    const old = await openPage(false);
    await lessonPlayerOf(old).open('L17', { step: Infinity });
    openPractice(old, ['vote']);
    const before = shownIn(old);
    const app = await reloadAndResume(old, search);
    // A link opens its dialog itself.
    expect([shownIn(app), 'practice' in app.overlay.getState().opened]).toEqual([before, search === '']);
  });

  it('keeps the way back from a lesson, and from the next one, to the topic of the companion', async () => {
    const old = await openPage(false, true);
    await open(old, 'row');
    await whenStarted(old.runs.getState().run);
    await lessonPlayerOf(old).open('L01');
    const between = await reloadAndResume(old);
    await lessonPlayerOf(between).open('L02');
    const app = await reloadAndResume(between);
    await lessonPlayerOf(app).leave();
    expect(app.runs.getState().activity).toEqual({ type: 'tutorial', row: 56 });
  });

  it('keeps the views of the run that a lesson has replaced', async () => {
    const old = await openPage(false);
    old.sequence.getState().setListFilter({ member: 1, text: 'vote' });
    old.inspect({ type: 'member', member: 1 });
    const { id } = old.recent.getState().infoOf(old.runs.getState().run);
    await lessonPlayerOf(old).open('L01');
    const app = await reloadAndResume(old);
    await (await loadRecentManager(app))?.revisit(id, new AbortController().signal);
    expect([shownIn(app).selected, app.sequence.getState().listFilter.text]).toEqual([{ type: 'member', member: 1 }, 'vote']);
  });

  it('keeps the prompt that the student has taken over', async () => {
    const old = await openPage(false);
    await open(old, 'lesson');
    old.pageState.getState().navigateLesson('takeOver');
    expect(lessonPlayerOf(await reloadAndResume(old)).store.getState().current?.isTakenOver).toBe(true);
  });

  it('keeps a change to the views of a lesson, also if one is made while the page starts', async () => {
    const old = await openPage(false);
    await open(old, 'lesson');
    old.arrangement.dispatch({ type: 'showRegion', region: 'events' });
    const app = await reload(old);
    await resumeActivities(app, leftAt(''), 'reload');
    app.arrangement.dispatch({ type: 'set', panelMember: 2 });
    restoreInStartedRun(app, leftAt(''));
    expect(app.arrangement.getState()).toMatchObject({ view: 'events', panelMember: 2 });
  });

  it('keeps the Cut tool, and the txn form with its draft', async () => {
    const old = await openPage(false);
    const content = { ...EMPTY_FORM, draft: withBlankRows(EMPTY_FORM.draft) };
    old.stageTool.getState().enter('cut');
    openTxnForm(old);
    draftStoreOf(old).setState(content);
    const app = await reloadAndResume(old);
    const isFormOpen = app.pageState.getState().txnForm !== undefined;
    expect([app.stageTool.getState().mode, isFormOpen, draftStoreOf(app).getState()]).toEqual(['cut', true, content]);
  });

  it('keeps an answer of homework that is selected but not submitted', async () => {
    const old = await openPage(false);
    (await enterAssignment(old, ASSIGNMENT))?.select(0, 1);
    const app = await reloadAndResume(old);
    await leaveAssignment(old); // the current assignment is module state
    onTestFinished(() => leaveAssignment(app));
    expect((await enterAssignment(app, ASSIGNMENT))?.store.getState().selected).toEqual({ 0: 1 });
  });

  it('keeps the hint of a challenge', async () => {
    const old = await openPage(false);
    await open(old, 'drill');
    challengeSessionOf(old).nextHint();
    expect(challengeSessionOf(await reloadAndResume(old)).store.getState().hint).toBe(0);
  });

  it('keeps the answers to the questions of a run', async () => {
    const old = await openPage(false);
    const text = { en: 'a', zh: '' };
    const answers = [true, false].map((isRight) => ({ text, isRight, why: text }));
    const question = { type: 'question', at: 0, text, answers } as const;
    old.runs.getState().run.setAnnotations({ title: '', marks: [question] });
    old.pageState.getState().answer(question, 1);
    const app = await reloadAndResume(old);
    expect([...app.pageState.getState().answered]).toEqual([[question, [1]]]);
  });

  it('with a seed in the address, keeps the lesson, but no dialog, view or choice', async () => {
    const old = await openPage(false);
    await open(old, 'lesson');
    keptStateOf(old).keep('choice', () => 1);
    openPractice(old, ['vote']);
    saveTab(old);
    const seeded = continuedPart(
      { ...readTab(), address: '?seed=7' },
      {
        address: '?seed=7',
        params: readUrlParams('?seed=7'),
        hasFragmentLink: false,
      },
    );
    expect([seeded.lesson?.id, seeded.dialogs, seeded.screen, seeded.kept]).toEqual(['L01', undefined, undefined, undefined]);
  });

  it('closes a lesson that cannot resume', async () => {
    const old = await openPage(false);
    await open(old, 'lesson');
    const position = { id: 'unknown', step: 0, chosen: [] };
    old.runs.getState().setActivity({ type: 'lesson', where: 'step', position });
    old.tab.setState({ lesson: { ...position, isAway: false } });
    const app = await reload(old);
    await resumeLesson(app, 'reload');
    expect(app.runs.getState().activity).toEqual({ type: 'guided' });
    old.tab.setState({ lesson: undefined });
    expect((await reloadAndResume(old)).runs.getState().activity).toEqual({ type: 'guided' });
  });

  it('does not reopen the lesson over a Reset', async () => {
    const old = await openPage(false);
    await open(old, 'lesson');
    const app = await reload(old);
    await Promise.all([resumeLesson(app, 'reload'), resetCluster(app, 1)]);
    expect([app.runs.getState().activity.type, app.tab.getState().lesson]).toEqual(['free', undefined]);
  });

  it('brings a lesson back with its text, if a link has replaced it first', async () => {
    const old = await openPage(false);
    await open(old, 'lesson');
    const app = await reload(old);
    resetCluster(app, 1);
    await resumeLesson(app, 'link');
    await swap(app);
    expect(shownIn(app)).toMatchObject({ activity: { type: 'lesson' }, lesson: ['L01', 0] });
  });
});

describe('after a lesson has been rewritten', () => {
  /** Reloads a page that was just after the second question of an earlier version. */
  async function reloadFromEarlierVersion(where: 'step' | 'branch' | 'challenge') {
    const old = await openPage(false);
    await lessonPlayerOf(old).open('L02', { step: Infinity });
    if (where === 'challenge') await lessonPlayerOf(old).startChallenge();
    const position = { id: 'L02', step: 91, chosen: [[90, 2]], version: { digest: '', questions: [80, 90] } } as const;
    const app = await reload(old);
    const { run, setActivity } = app.runs.getState();
    setActivity({ type: 'lesson', where, position });
    app.recent.getState().track(run, { isEdited: true });
    app.tab.setState({ lesson: { ...position, step: where === 'challenge' ? where : position.step, isAway: false } });
    await resumeLesson(app, 'reload');
    const question = versionOf(await loadLesson('L02')).questions[1];
    return { app, run, migrated: { step: question, chosen: [[question, 2]] } };
  }

  it('a reload opens the new version at the same question, and the edited old run can still be opened', async () => {
    const { app, run, migrated } = await reloadFromEarlierVersion('step');
    expect(app.runs.getState().run === run).toBe(false);
    expect(app.tab.getState().lesson).toMatchObject(migrated);
    await swap(app);
    expect([app.runs.getState().run === run, app.runs.getState().activity.type]).toEqual([true, 'guided']);
  });

  it('a branch stays on the page, and a toast leads to the new version', async () => {
    const { app, run, migrated } = await reloadFromEarlierVersion('branch');
    expect([app.runs.getState().run === run, app.runs.getState().activity.type]).toEqual([true, 'guided']);
    app.toasts.getState().current?.undo?.();
    await until(() => expect(app.tab.getState().lesson).toMatchObject(migrated));
  });

  it('an attempt at the challenge continues, and its pass counts even if the task was reworded', async () => {
    const { app, run, migrated } = await reloadFromEarlierVersion('challenge');
    expect(app.runs.getState().run === run).toBe(true);
    expect(app.tab.getState().lesson).toMatchObject({ ...migrated, step: 'challenge' });
    const { annotations } = run.state();
    const challenge = annotations.challenge && { ...annotations.challenge, text: { en: 'old', zh: '旧' } };
    run.setAnnotations({ ...annotations, challenge });
    await saveCoursePass(run, app.runs.getState().activity);
    expect(readProgress().L02).toMatchObject({ isDone: true, isMet: true });
  });
});

it('Undo returns to the lesson that a file has ended, at its step', async () => {
  const app = await openPage(false);
  await lessonPlayerOf(app).open('L01', { step: 1 });
  await open(app, 'file');
  await swap(app);
  expect(app.runs.getState().activity).toMatchObject({ type: 'lesson', where: 'step' });
  expect(app.tab.getState().lesson).toMatchObject({ id: 'L01', step: 1 });
});

it('the previous cluster returns with its own lesson, not under the header of the next one', async () => {
  const app = await openPage(false);
  const player = lessonPlayerOf(app);
  await player.open('L01', { step: 1 });
  await player.open('L02');
  await swap(app);
  expect(player.store.getState().current).toMatchObject({ lesson: { id: 'L01' }, at: 1, where: 'step' });
  await swap(app);
  expect(app.tab.getState().lesson).toMatchObject({ id: 'L02', isAway: false });
  await player.startChallenge();
  await swap(app);
  expect(app.tab.getState().lesson).toMatchObject({ id: 'L02', step: 0 });
  await swap(app);
  expect(app.tab.getState().lesson).toMatchObject({ id: 'L02', step: 'challenge' });
});

it('a lesson that Undo has brought back reopens the panels when it ends', async () => {
  const app = await openPage(false);
  app.settings.setState({ visits: 2 });
  app.arrangement.dispatch({ type: 'set', panels: ['memberLog'], view: 'store' });
  await open(app, 'lesson');
  await open(app, 'file');
  await swap(app);
  await lessonPlayerOf(app).leave();
  expect(app.arrangement.getState().panels).toEqual(['memberLog']);
  expect(app.arrangement.getState().view).toBe('store');
});

it.each([true, false])(
  'after the student has acted in a lesson, leaving it returns to their cluster (playing: %s)',
  async (isPlaying) => {
    const app = await openPage(false);
    const player = lessonPlayerOf(app);
    const current = () => app.runs.getState().run;
    app.settings.setState({ visits: 2 });
    app.arrangement.dispatch({ type: 'set', view: 'store', storeMember: 1, isConsoleOpen: true });
    consolesOf(app);
    const before = app.arrangement.getState();
    if (isPlaying) current().play();
    else current().pause();
    await player.open('L01', { step: 1 });
    await until(() => expect(player.store.getState().current?.where).toBe('step'));
    app.actions.inject({ type: 'crash', member: 1 });
    await until(() => expect(app.toasts.getState().current).toBeDefined());
    expect(app.toasts.getState().current?.text(ENGLISH)).not.toMatch(/branch/);
    await player.leave();
    await whenStarted(current());
    expect([current().state().annotations.title, current().state().playing]).toEqual(['mine', isPlaying]);
    expect(app.arrangement.getState()).toEqual(before);

    // The lesson's run is listed, but is not the student's run, and opens without the lesson's notes.
    const manager = await loadRecentManager(app);
    await until(() => expect(app.recent.getState().previous).toBeUndefined());
    const [listed] = (await manager?.list()) ?? [];
    await openRecentRun(app, listed?.key ?? '');
    expect([listed?.kind, current().state().annotations.marks, findAnnotatedBranch(app)]).toEqual(['guided', [], undefined]);
  },
);

const openedIn = ({ runs, recent }: AppServices) => ({
  id: recent.getState().infoOf(runs.getState().run).id,
  activity: runs.getState().activity,
});

async function backToMyRun(app: AppServices): Promise<void> {
  await until(() => expect(app.recent.getState().previous?.title).toBe('mine'));
  await openRecentRun(app, app.recent.getState().previous?.key ?? '');
}

it.each(Object.keys(ACTIVITIES))('Undo after "Back to my cluster" restores: %s', async (name) => {
  const app = await openPage(false);
  await open(app, name);
  const before = openedIn(app);
  await backToMyRun(app);
  app.actions.undo();
  await whenRestored(app);
  expect(openedIn(app)).toEqual(before);
});

const DETOURS = ['scene', 'drill', 'lesson', 'row', 'practice', 'assigned challenge', 'scene, lesson, drill'];

it.each(DETOURS)('on a first visit, "Back to my cluster" shows it as it was left for: %s', async (names) => {
  const app = await openPage(false);
  const { arrangement, pageState, runs, sequence, settings } = app;
  function shown() {
    const { run } = runs.getState();
    const { playing, speed } = run.state();
    // `open` changes the phone's tab before it leaves.
    const { phoneTab: _, ...arranged } = arrangement.getState();
    const page = [arranged, settings.getState(), sequence.getState(), pageState.getState().followedKey];
    return [...page, playing, speed, run.playhead()];
  }
  consolesOf(app);
  arrangement.dispatch({ type: 'showRegion', region: 'sequence' });
  arrangement.dispatch({ type: 'setConsoleOpen', isOpen: true });
  app.inspect({ type: 'member', member: 1 });
  pageState.getState().followKey('mine');
  runs.getState().run.setSpeed(1 / 50);
  runs.getState().run.seek(1_000_000);
  const before = shown();
  for (const name of names.split(', ')) {
    await open(app, name);
    arrangement.dispatch({ type: 'closeAll' });
    arrangement.dispatch({ type: 'chooseView', viewMode: 'simple', timeView: undefined });
    sequence.setState({ hasDetails: true });
  }
  await backToMyRun(app);
  await whenRestored(app);
  expect(shown()).toEqual(before);
});

it.each([true, false])('an action during Again starts a branch with playing: %s, as before Again', async (isPlaying) => {
  const app = await openPage(false);
  const { run } = app.runs.getState();
  await pass(app, 1);
  if (isPlaying) run.play();
  expect(run.replayLastAction()).toBe(true);
  app.actions.inject({ type: 'crash', member: 1 });
  await until(() => expect(app.toasts.getState().current).toBeDefined());
  const branch = app.runs.getState().run;
  expect([branch === run, branch.state().playing]).toEqual([false, isPlaying]);
});

it('a command in the run of a closed lesson does not take the number of a planned call', async () => {
  const app = await openPage(false);
  await open(app, 'lesson');
  const { run, setActivity } = app.runs.getState();
  setActivity({ type: 'guided' });
  const planned = run.planned().flatMap(({ action }) => (action.type === 'call' ? [action.call] : []));
  consolesOf(app).getState().submit(1, 'put typed 1');
  await pass(app, 3);
  const typed = run
    .journal()
    .flatMap(({ action }) => (action.type === 'call' && action.text.includes('typed') ? [action.call] : []));
  expect(typed).toEqual([Math.max(...planned) + 1]);
  expect(printed(app)).toContain('OK');
});

it('an action is refused if its run is replaced while its branch starts', async () => {
  const app = await openPage(false);
  await open(app, 'lesson');
  const act = vi.fn();
  void (await app.branches.getState().loadManager())?.startBranch(act);
  resetCluster(app, 1);
  const { id } = app.toasts.getState().current ?? {};
  await until(() => expect(app.toasts.getState().current?.id).not.toBe(id));
  expect(app.toasts.getState().current?.tone).toBe('refused');
  expect(act).not.toHaveBeenCalled();
});

describe('Back and Forward', () => {
  async function openWithHistory() {
    const entries: unknown[] = [null];
    let index = 0;
    vi.stubGlobal('history', {
      get state() {
        return entries[index];
      },
      pushState: (state: unknown) => entries.splice(++index, Infinity, state),
      replaceState: (state: unknown) => entries.splice(index, 1, state),
    });
    const listen = vi.spyOn(window, 'addEventListener');
    const app = await openPage(false, true);
    const listener = listen.mock.calls.find(([type]) => type === 'popstate')?.[1];
    onTestFinished(() => listener && window.removeEventListener('popstate', listener));
    async function goTo(entry: number): Promise<void> {
      const { clusterKey } = app.runs.getState();
      index = entry;
      window.dispatchEvent(new Event('popstate'));
      await until(() => expect(app.runs.getState().clusterKey).not.toBe(clusterKey));
      await whenRestored(app);
    }
    return { app, entries, goTo };
  }

  it.each(['lesson', 'challenge'])('reopen an assignment that was left in its %s', async (type) => {
    const { app, goTo } = await openWithHistory();
    await openTask(
      app,
      ASSIGNMENT.items.findIndex((item) => item.type === type),
    );
    const task = openedIn(app);
    await leaveAssignment(app);
    await goTo(1);
    expect(app.runs.getState().isInAssignment).toBe(true);
    expect(openedIn(app)).toEqual(task);
  });

  it('supersede a lesson that is loading, and yield to Reset', async () => {
    const { app, goTo } = await openWithHistory();
    await open(app, 'scene');
    await Promise.all([lessonPlayerOf(app).open('L01'), goTo(0)]);
    expect(app.runs.getState().run.state().annotations.title).toBe('mine');
    await Promise.all([goTo(1), open(app, 'reset')]);
    await listRecent();
    expect(app.runs.getState().activity.type).toBe('free');
  });

  it('close a dialog that would share the replaced run', async () => {
    const { app, goTo } = await openWithHistory();
    await open(app, 'scene');
    app.overlay.getState().open('share');
    await goTo(0);
    expect(app.overlay.getState().opened.share).toBeUndefined();
  });

  it('restore every activity with its run, and list only the edited run', async () => {
    const { app, entries, goTo } = await openWithHistory();
    const visited = [openedIn(app)];
    for (const name of ['scene', 'lesson', 'row', 'drill', 'another row', 'attempt', 'file', 'practice', 'assigned challenge']) {
      await open(app, name);
      await whenRestored(app);
      visited.push(openedIn(app));
    }
    const indexes = [...visited.keys()];
    for (const entry of [...indexes.toReversed().slice(1), ...indexes.slice(1)]) {
      await goTo(entry);
      expect(openedIn(app)).toEqual(visited[entry]);
    }
    expect(entries).toHaveLength(visited.length);
    expect(await (await loadRecentManager(app))?.list()).toMatchObject([{ title: 'mine' }]);
  });

  it('open a lesson again if its run is no longer stored', async () => {
    const { app, entries, goTo } = await openWithHistory();
    for (const name of ['lesson', 'scene', 'drill']) await open(app, name);
    for (const { key } of await listRecent()) deleteRecent(key);
    await goTo(1);
    expect(app.tab.getState().lesson?.id).toBe('L01');
    expect(entries).toHaveLength(4);
  });

  it('lead from the run of an exercise to practice, and from there to the run before', async () => {
    const { app, entries, goTo } = await openWithHistory();
    app.overlay.getState().open('practice');
    await open(app, 'practice');
    for (const entry of [1, 2, 0]) {
      await goTo(entry);
      expect('practice' in app.overlay.getState().opened).toBe(entry === 1);
    }
    expect(entries).toHaveLength(3);
  });

  it('have one entry for the own runs, one for a lesson with its challenge, and one for the tutorial', async () => {
    const { app, entries } = await openWithHistory();
    for (const name of ['reset', 'file', 'lesson']) await open(app, name);
    await lessonPlayerOf(app).startChallenge();
    for (const name of ['row', 'another row', 'row']) await open(app, name);
    expect(entries).toHaveLength(3);
  });
});
