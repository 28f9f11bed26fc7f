// @vitest-environment happy-dom
/**
 * Properties of the arrangement, over random actions, windows and activities.
 *
 * @module-tag long
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { LESSONS, loadLesson } from '../../../../src/lessons/index.ts';
import { VIEW_NAMES } from '../../../../src/runs/model/shownView.ts';
import type { Arrangement } from '../../../../src/ui/core/arrangement/arrange.ts';
import type { OpenedAction } from '../../../../src/ui/core/arrangement/reducer.ts';
import type { Activity } from '../../../../src/ui/core/stores/activity.ts';
import { type Subject, subjectOf } from '../../../../src/ui/core/views/subject.ts';
import { isPanel, MAXIMIZABLE_REGIONS, PANELS, STORE_DETAILS, VIEWS } from '../../../../src/ui/core/views/viewIds.ts';
import { stepsOf, subjectAt } from '../../../../src/ui/learn/lessons/player/steps.ts';
import { subjectOfRow } from '../../../../src/ui/learn/tutorial/rows/row.ts';
import { ROWS } from '../../../../src/ui/learn/tutorial/rows/table.ts';
import { scaled } from '../../../scale.ts';
import { openRun, visit } from './page.ts';

type Page = ReturnType<typeof visit>;

const lessons = await Promise.all(LESSONS.map(({ id }) => loadLesson(id)));
const STOPS = lessons.flatMap((lesson) => stepsOf(lesson).map((_, at, steps) => ({ lesson, at, subject: subjectAt(steps, at) })));

const { constantFrom: oneOf } = fc;
const size = fc.record({ width: fc.integer({ min: 320, max: 2560 }), height: fc.integer({ min: 360, max: 1440 }) });
const stored = fc.record({ view: oneOf('simple', undefined), hall: fc.boolean(), dockView: oneOf('events', undefined) });
const actions = fc.array(
  fc.oneof<fc.Arbitrary<OpenedAction>[]>(
    fc.record({ type: oneOf('showPanel', 'togglePanel'), panel: oneOf(...PANELS) }),
    fc.record({ type: oneOf('toggleView'), view: oneOf(...VIEWS) }),
    fc.record({ type: oneOf('setConsoleOpen'), isOpen: fc.boolean() }),
    fc.record({ type: oneOf('toggleMaximized'), region: oneOf(...MAXIMIZABLE_REGIONS) }),
    fc.record({ type: oneOf('toggleStoreDetails'), details: oneOf(...STORE_DETAILS) }),
    fc.record({ type: oneOf('showRegion'), region: oneOf('stage', ...VIEWS) }),
    fc.record({ type: oneOf('chooseView'), viewMode: oneOf('simple', 'detailed'), timeView: oneOf(undefined) }),
    oneOf(
      { type: 'set', isConsoleOpen: true },
      { type: 'set', storeMember: 2, panelMember: 3, showsCluster: true },
      { type: 'select', item: { type: 'call', call: 1 } },
      { type: 'closeAll' },
    ),
  ),
  { maxLength: 6 },
);

interface Visit {
  /** @returns the subject, if there is one */
  readonly enter: (page: Page) => Subject | undefined;
  /** A note is part of the user's own run, so what they open there stays. */
  readonly isOwn?: boolean;
}

function annotate({ arrangement, runs }: Page, annotations: object): undefined {
  runs.getState().run.setAnnotations({ title: '', marks: [], ...annotations });
  arrangement.refresh();
}

/** Thousands of pages share one run, which must not keep them as its subscribers. */
function revisit(run: ReturnType<typeof openRun>, window: Parameters<typeof visit>[0], storage: { value?: unknown }): Page {
  run.setAnnotations({ title: '', marks: [] });
  return visit(window, storage, { ...run, subscribe: () => () => {} });
}

const named = (name: string, entry: Visit) => ({ ...entry, [fc.toStringMethod]: () => name });
const stops = STOPS.map(({ lesson, at, subject }) =>
  named(`${lesson.id} stop ${at}`, {
    enter(page) {
      page.goTo(lesson, at);
      return subject;
    },
  }),
);
const rows = ROWS.map(({ opens }, at) =>
  named(`row ${at + 1}`, {
    enter({ pageState, runs }) {
      pageState.setState({ tutorialSubject: { row: at + 1, subject: subjectOfRow(opens) } });
      runs.getState().setActivity({ type: 'tutorial', row: at + 1 });
      return subjectOfRow(opens);
    },
  }),
);
const notes = VIEW_NAMES.map((view) =>
  named(`note on ${view}`, {
    isOwn: true,
    enter: (page) =>
      annotate(page, { marks: [{ type: 'caption', at: page.runs.getState().run.playhead(), text: '', show: { view } }] }) ??
      subjectOf({ show: { view } }),
  }),
);
const challenges = lessons.flatMap(({ id, challenge }) =>
  challenge ? named(`challenge ${id}`, { enter: (page) => annotate(page, { challenge: { ...challenge, at: 0, setup: [] } }) }) : [],
);
const branches = STOPS.map(({ lesson, at }) =>
  named(`branch at ${lesson.id} ${at}`, { enter: (page) => void page.goTo(lesson, Math.max(0, at - 1), { where: 'branch' }) }),
);
const OTHERS: readonly Activity[] = [
  { type: 'mystery', number: 1, status: 'open' },
  { type: 'practice', member: 2, event: { id: '1', at: 0 } as never },
  { type: 'grading', submission: '', item: 0 },
  { type: 'scene', task: 'figure8' },
];
const others = OTHERS.map((activity) => named(activity.type, { enter: ({ runs }) => void runs.getState().setActivity(activity) }));
const activity = fc.oneof(...[stops, rows, notes, challenges, branches, others].map((group) => oneOf(...group)));

function leave(page: Page): void {
  page.leave();
  annotate(page, {});
}

function isVisible({ region, needsLog }: Subject, shown: Arrangement): boolean {
  const { column, isLogBelowStage, grid } = shown.desktop;
  if (shown.isPhone) {
    const inline = shown.showsCluster ? undefined : shown.inlineView;
    return shown.phoneTab === 'stage' && ((inline ?? 'stage') === region || (region === 'log' && shown.hasInlineLog));
  }
  const hasLog = isLogBelowStage || ((column === 'log' || column === 'largeLog') && shown.drawn.log === true);
  if (grid === 'maximized')
    return shown.maximized === 'view' ? shown.view === region && column !== 'panel' : shown.maximized === region;
  if (region === 'stage') return true;
  if (shown.maximized !== undefined) return false;
  if (region === 'log') return hasLog;
  if (region === 'changes') return column === 'log' && shown.hasChanges && shown.desktop.panels !== 'below';
  if (region === 'store') return column === 'store' || column === 'largeStore';
  if (isPanel(region)) return shown.panels.includes(region) && (hasLog || !needsLog);
  return region === 'console' ? shown.isConsoleOpen : column === region;
}

function act(page: Page, list: readonly OpenedAction[]): void {
  for (const action of list) page.dispatch(action);
}

test('every stop, row and note has its subject in view, whatever was open before', async () => {
  const run = openRun();
  for (const { enter, isOwn } of [...stops, ...rows, ...notes])
    await fc.assert(
      fc.property(size, stored, actions, activity, actions, (window, value, own, earlier, changes) => {
        const page = revisit(run, window, { value });
        act(page, own);
        if (earlier.enter !== enter) earlier.enter(page);
        act(page, changes);
        leave(page);
        const subject = enter(page);
        if (subject !== undefined) expect(isVisible(subject, page.shown()), JSON.stringify([subject, page.shown()])).toBe(true);
      }),
      // Only a note is laid over what the user has opened.
      { numRuns: scaled(isOwn ? 40 : 2) },
    );
});

test('a stop has its subject in view whatever the user changed at another stop', async () => {
  const run = openRun();
  await fc.assert(
    fc.property(
      size,
      oneOf(...STOPS),
      fc.nat(20),
      actions,
      fc.boolean(),
      (window, { lesson, at, subject }, from, changes, isTakenOver) => {
        fc.pre(subject !== undefined && from !== at);
        const page = revisit(run, window, {});
        page.goTo(lesson, from, { isTakenOver });
        act(page, changes);
        page.goTo(lesson, at);
        expect(subject && isVisible(subject, page.shown())).toBe(true);
      },
    ),
    { numRuns: scaled(250) },
  );
});

test('entering and leaving an activity restores the arrangement and the stored settings', async () => {
  const run = openRun();
  await fc.assert(
    fc.property(size, stored, actions, activity, actions, (window, value, own, { enter, isOwn }, changes) => {
      const storage = { value };
      const page = revisit(run, window, storage);
      act(page, own);
      // The console's state is set again below, which makes it a choice.
      if (!isOwn) page.dispatch({ type: 'set', isConsoleOpen: page.shown().isConsoleOpen });
      const before = [page.shown(), storage.value];
      enter(page);
      if (!isOwn) act(page, changes);
      leave(page);
      // An activity has a run of its own, and each run has its console. Here one run stands for both.
      if (!isOwn) page.dispatch({ type: 'set', isConsoleOpen: (before[0] as Arrangement).isConsoleOpen });
      expect([page.shown(), storage.value]).toEqual(before);
    }),
    { numRuns: scaled(400) },
  );
});

test('resizing there and back changes nothing', async () => {
  const run = openRun();
  await fc.assert(
    fc.property(
      size,
      stored,
      fc.option(activity),
      actions,
      fc.array(size, { maxLength: 3 }),
      (window, value, entered, changes, sizes) => {
        const storage = { value };
        const page = revisit(run, window, storage);
        entered?.enter(page);
        act(page, changes);
        const before = [page.shown(), storage.value];
        for (const other of [...sizes, window]) page.resize(other);
        expect([page.shown(), storage.value]).toEqual(before);
      },
    ),
    { numRuns: scaled(300) },
  );
});
