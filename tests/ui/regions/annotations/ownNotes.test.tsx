// @vitest-environment happy-dom
/**
 * A teacher's own notes: their order among actions, the clicker, and the way back from a branch. Lessons offer none.
 *
 * @module-tag long
 */
import { act, type ReactNode } from 'react';
import { expect, it, onTestFinished, vi } from 'vitest';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { PartialLessonNote } from '../../../../src/ui/components/PartialLessonNote.tsx';
import { findAnnotatedBranch } from '../../../../src/ui/core/actions/annotatedBranch.ts';
import { AppProvider, type AppServices } from '../../../../src/ui/core/appContext.tsx';
import { handleShortcut } from '../../../../src/ui/core/keyboard/keyboardShortcuts.ts';
import { shownAnnotations } from '../../../../src/ui/core/run/annotationNavigation.ts';
import { whenStarted } from '../../../../src/ui/core/stores/runs.ts';
import { createClassroomController } from '../../../../src/ui/learn/classroom/classroomController.ts';
import { exportActionsToPlayhead } from '../../../../src/ui/persistence/importExport/exportRun.ts';
import { AnnotationEditor } from '../../../../src/ui/regions/annotations/AnnotationEditor.tsx';
import { createBranchManager } from '../../../../src/ui/session/branches/branchManager.ts';
import { replaceRun } from '../../../../src/ui/session/replaceRun.ts';
import { type Mark, openSavedRun } from '../../../../src/workers/index.ts';
import { WAIT_TIMEOUT_MS } from '../../../scale.ts';
import { createInlineApp } from '../../learn/tutorial/inlineApp.ts';
import { createTestRoot } from '../../testRoot.ts';

const ANSWERS = [false, true].map((isRight) => ({ text: `${isRight}`, isRight, why: '' }));
const QUESTION: Mark = { type: 'question', at: 2_000_000, text: 'second', answers: ANSWERS };
const MARKS: readonly Mark[] = [
  { type: 'caption', at: 1_000_000, text: 'first' },
  QUESTION,
  { type: 'caption', at: 2_500_000, text: 'third' },
];

const runOf = (app: AppServices) => app.runs.getState().run;
const shown = (app: AppServices) =>
  shownAnnotations(runOf(app))
    .map(({ text }) => text)
    .join();
const answersOf = (app: AppServices) => app.pageState.getState().answered.get(QUESTION) ?? [];
const press = (app: AppServices, key: string) =>
  handleShortcut(app, { key, shiftKey: false, ctrlKey: false, metaKey: false, altKey: false, target: null });

async function openPage(marks: readonly Mark[]): Promise<AppServices> {
  const app = createInlineApp(false);
  const manager = createBranchManager(app);
  app.branches.setState({ loadManager: async () => manager });
  replaceRun(app, { run: openSavedRun({ ...exportActionsToPlayhead(runOf(app)), marks }), disposesPrevious: true });
  onTestFinished(() => app.runs.getState().previousRun?.dispose());
  await whenStarted(runOf(app));
  return app;
}

function render(app: AppServices, content: ReactNode): HTMLElement {
  const page = document.createElement('div');
  const root = createTestRoot(page);
  act(() => root.render(<AppProvider app={app}>{content}</AppProvider>));
  return page;
}

function addNote(app: AppServices, text: string): void {
  press(app, 'm');
  expect(app.pageState.getState().editedAnnotation).toBe('new');
  saveInEditor(app, 'new', text);
  expect(shown(app)).toBe(text);
}

function saveInEditor(app: AppServices, mark: Mark | 'new', text: string): void {
  const field = render(app, <AnnotationEditor mark={mark} />).querySelector('textarea');
  // React ignores a value that is set through the element's own property.
  Reflect.set(HTMLTextAreaElement.prototype, 'value', text, field);
  act(() => void field?.dispatchEvent(new Event('input', { bubbles: true })));
  act(() => void field?.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true })));
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', false);
}

async function branchAt(app: AppServices, time: number): Promise<void> {
  runOf(app).seek(time);
  const manager = await app.branches.getState().loadManager();
  await new Promise<void>((resolve) => manager?.startBranch(resolve));
  await runOf(app).advanceTo(time + 1_000);
}

it.each(['live', 'past'])('keeps a crash between the note before it and one added after it (%s)', async (where) => {
  const app = await openPage([]);
  const run = runOf(app);
  const crashAt = run.live();
  addNote(app, 'before');
  app.actions.stop(1);
  await run.goToStep('next');
  if (where === 'past') run.seek(crashAt);
  addNote(app, 'after');
  await run.advanceTo(crashAt + 1_000);
  run.backToLive();
  const back = () => press(app, 'PageUp') && [shown(app), run.frame().members[0]?.health === 'up'];
  expect([back(), back(), back()]).toEqual([['after', false], ['before', true], false]);
  expect(exportActionsToPlayhead(run).marks).toMatchObject([{ text: 'before' }]);
});

it.each(['page', 'class'])('plays, skips, reveals and goes back with a clicker (%s)', async (mode) => {
  const app = await openPage(MARKS);
  const stored = { name: 'notes', begunAt: 0, minutes: 45, wasLarge: false, votes: {} };
  const controller = mode === 'class' ? createClassroomController(app, stored) : undefined;
  onTestFinished(() => controller?.dispose());
  const click = (type: 'next' | 'back') => {
    if (controller === undefined) press(app, type === 'next' ? 'PageDown' : 'PageUp');
    else controller.execute({ type });
    return runOf(app).state().playing ? 'playing' : [shown(app), ...answersOf(app)].join(' ');
  };
  runOf(app).seek(1_000_000);
  expect(Array.from({ length: 5 }, () => click('next'))).toEqual(['playing', 'second', 'second 1', 'playing', 'third 1']);
  expect(Array.from({ length: 3 }, () => click('back'))).toEqual(['second 1', 'second', 'first']);
});

it('leaves the keys alone without notes and in the editor, and reveals nothing in an assignment', async () => {
  const app = await openPage([]);
  expect([press(app, 'PageDown'), press(app, 'PageUp')]).toEqual([false, false]);
  runOf(app).setAnnotations({ title: '', marks: MARKS });
  runOf(app).seek(QUESTION.at);
  press(app, 'm');
  expect(press(app, 'PageDown')).toBe(false);
  app.pageState.getState().setEditedAnnotation(undefined);
  app.runs.getState().setInAssignment(true);
  press(app, 'PageDown');
  expect(answersOf(app)).toEqual([]);
});

it.each([1, 2])('returns to the note at which the presenter left, %i branches later', async (count) => {
  const app = await openPage(MARKS);
  for (let i = 0; i < count; i++) await branchAt(app, QUESTION.at + 500 * i);
  expect(findAnnotatedBranch(app)).toEqual({ id: 1, at: QUESTION.at });
  const replaced = new Promise((resolve) => app.runs.subscribe(resolve));
  press(app, 'PageUp');
  await replaced;
  expect([shown(app), runOf(app).state().annotations.marks, findAnnotatedBranch(app)]).toEqual(['second', MARKS, undefined]);
});

it('offers no way back from a branch that began with all the notes', async () => {
  const app = await openPage(MARKS);
  await branchAt(app, 2_600_000);
  runOf(app).setAnnotations({ title: '', marks: MARKS.slice(1) });
  expect(findAnnotatedBranch(app)).toBeUndefined();
});

it.each(['step', 'between', 'branch', 'challenge'] as const)('edits no note in a lesson, and says what is saved (%s)', (where) => {
  const app = createInlineApp(false);
  const page = render(app, <PartialLessonNote className="" />);
  expect(page.textContent).toBe('');
  act(() => app.runs.getState().setActivity({ type: 'lesson', where }));
  press(app, 'm');
  expect(app.pageState.getState().editedAnnotation).toBeUndefined();
  expect(page.textContent).toBe(where === 'challenge' ? '' : ENGLISH.share.partialLesson);
});

it.each([
  ['a copy of the note', MARKS],
  ['no such note', MARKS.slice(1)],
])('saves an edit after a switch to a branch that has %s', async (_, marks) => {
  const app = await openPage(marks);
  saveInEditor(app, { type: 'caption', at: 1_000_000, text: 'first' }, 'edited');
  expect(
    runOf(app)
      .state()
      .annotations.marks.map(({ text }) => text),
  ).toEqual(['edited', 'second', 'third']);
});

it('opens a new note if Next step is still under way', async () => {
  const app = await openPage([]);
  addNote(app, 'before');
  app.actions.stop(1);
  const stepping = runOf(app).goToStep('next');
  press(app, 'm');
  await stepping;
  await runOf(app).whenIdle();
  expect(app.pageState.getState().editedAnnotation).toBe('new');
});

it('adds a second note after a fault that waits for Play', async () => {
  const app = await openPage([]);
  addNote(app, 'before');
  app.actions.stop(1);
  press(app, 'm');
  expect(app.pageState.getState().editedAnnotation).toBe('new');
  await vi.waitUntil(() => shown(app) === '', { interval: 1, timeout: WAIT_TIMEOUT_MS });
  addNote(app, 'after');
  expect(runOf(app).frame().members[0]?.health).not.toBe('up');
  press(app, 'PageUp');
  expect([shown(app), runOf(app).frame().members[0]?.health]).toEqual(['before', 'up']);
});
