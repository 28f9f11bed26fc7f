// @vitest-environment happy-dom
/** My lessons: its rows, Remove and Undo, the limit for received lessons, and the question before a file replaces a lesson. */
import { expect, test, vi } from 'vitest';
import type { OwnLesson } from '../../../../src/assignments/index.ts';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { paletteEntries } from '../../../../src/ui/app/commands/paletteEntries.ts';
import { search } from '../../../../src/ui/app/commands/search.ts';
import { buildAssignment } from '../../../../src/ui/learn/assignments/assignmentDraft.ts';
import { changeDraft, listDrafts, storeDraft } from '../../../../src/ui/learn/editor/lessonDrafts.ts';
import { actionsOf, myLessons, removeMyLesson } from '../../../../src/ui/learn/editor/myLessons.ts';
import { replacedBy } from '../../../../src/ui/learn/editor/openLessonFile.ts';
import { playReceivedLesson } from '../../../../src/ui/learn/lessons/ownLessons.ts';
import { loadDraft, saveDraft } from '../../../../src/ui/persistence/storedDraft.ts';
import { findLesson, normalizeLesson, ownLessons, receiveLesson } from '../../../../src/ui/persistence/storedLessons.ts';
import { beginOpenRequest } from '../../../../src/ui/session/openRequests.ts';
import { releasedLesson } from '../../../released/course.ts';
import { fillWebStorage, stubWebStorage } from '../../persistence/stubWebStorage.ts';
import { createInlineApp } from '../tutorial/inlineApp.ts';

/** @param size of its captions in all, in thousands of characters */
function lessonOf(id: string, title = id, size = 1): OwnLesson {
  const marks = Array.from({ length: size }, (_, at) => ({ type: 'caption' as const, at, text: 'x'.repeat(1000) }));
  const scenes = releasedLesson('L01').scenes.map((scene) => ({ ...scene, marks }));
  return normalizeLesson({ id: `own:${id}`, title: { en: title, zh: title }, scenes: scenes.slice(0, 1) });
}

const newTab = () => stubWebStorage('sessionStorage');
const rows = () => myLessons().map(({ kind, lesson, draft }) => `${kind} ${lesson?.title.en ?? draft?.text}`);

function openTeachersPage(isPhone = false) {
  const app = createInlineApp(isPhone);
  storeDraft({ id: 'broken', text: 'title: [', title: '', savedAt: 1 });
  storeDraft({ id: 'earlier', text: 'id: a # earlier', title: 'Old', lessonId: 'own:a', savedAt: 2 });
  storeDraft({ id: 'latest', text: 'id: a', title: 'Quorums', lessonId: 'own:a', savedAt: 3 });
  ownLessons.put(lessonOf('a', 'Quorums'));
  for (const lesson of [lessonOf('a', 'Old'), lessonOf('b', 'First'), lessonOf('b', 'Second')]) receiveLesson(lesson);
  return app;
}

const ALL = ['own Quorums', 'draft id: a # earlier', 'draft title: [', 'received Second', 'received Old'];

test("a new tab has own lessons, drafts and one version of each received lesson, which never replaces the author's", () => {
  openTeachersPage();
  expect(rows()).toEqual(ALL);
  receiveLesson(lessonOf('a', 'Quorums'));
  newTab();
  expect(rows()).toEqual(ALL);
  expect([findLesson('own:a')?.title.en, findLesson('own:b')?.title.en]).toEqual(['Quorums', 'Second']);
});

test.each([
  [false, ['play present edit', 'edit', 'edit', 'play present', 'play present']],
  [true, ['play', '', '', 'play', 'play']],
])('the actions if it is a phone: %s', (isPhone, expected) => {
  const app = openTeachersPage(isPhone);
  expect(
    myLessons().map((row) =>
      actionsOf(app, row)
        .map(({ id }) => id)
        .join(' '),
    ),
  ).toEqual(expected);
});

test('the search finds them, and Present starts a class', async () => {
  const app = openTeachersPage();
  const openWindow = vi.spyOn(window, 'open').mockReturnValue(null);
  const found = search(paletteEntries({ app, language: 'en', messages: ENGLISH }, []), 'my lessons quorums');
  expect(found.map(({ command }) => command.text)).toEqual(['Quorums', 'Present: Quorums', 'Edit: Quorums']);
  found[1]?.command.run?.();
  await vi.waitFor(() => expect(app.runs.getState().activity).toMatchObject({ position: { id: 'own:a' } }), 30_000);
  expect([openWindow.mock.calls.length, 'projector' in app.overlay.getState().opened]).toEqual([1, true]);
});

test('Remove takes one row, and Undo loses nothing', () => {
  openTeachersPage();
  const drafts = listDrafts();
  for (const [i, row] of myLessons().entries()) {
    const before = rows();
    const undo = removeMyLesson(row);
    expect(rows()).toEqual(before.filter((each) => each !== ALL[i]));
    undo();
    expect(rows().sort()).toEqual(ALL.toSorted());
  }
  newTab();
  expect([rows().sort(), listDrafts()]).toEqual([ALL.toSorted(), drafts]);
});

test('a draft that gets another id does not leave its lesson to an earlier draft', () => {
  openTeachersPage();
  for (const draft of listDrafts().slice(0, 1)) changeDraft(draft, { lessonId: 'own:new' });
  expect(ownLessons.all()).toEqual([]);
});

test('beyond 1 MB, or if storage is full, a received lesson lasts only for this tab, and the page says so', {
  tags: 'long',
}, async () => {
  const app = createInlineApp(false);
  const large = (id: string, title = id) => lessonOf(id, title, 400);
  expect([large('a'), large('b'), large('b', 'b2'), large('c')].map(receiveLesson)).toEqual([true, true, true, false]);
  fillWebStorage('localStorage');
  await playReceivedLesson(app, lessonOf('d'), beginOpenRequest(app));
  expect(app.toasts.getState().current?.text(ENGLISH)).toContain('only for this tab');
  expect(rows()).toEqual(['tabOnly d', 'tabOnly c', 'received b2', 'received a']);
  newTab();
  expect(rows()).toEqual(['received b2', 'received a']);
});

test('a YAML file needs a question if it is another version of an own lesson, even if it has errors', () => {
  openTeachersPage();
  storeDraft({ id: 'titled', text: 'title: No id\nsteps: 2', title: '', lessonId: 'own:t', savedAt: 4 });
  for (const id of ['t', 'noDraft']) ownLessons.put(lessonOf(id));
  const asks = (source: string, lesson?: OwnLesson) => replacedBy(source, lesson) !== undefined;
  expect([
    asks('id: a # earlier', lessonOf('a', 'Old')),
    asks('id: "a"\nsteps: ['),
    asks('title: No id\nsteps: ['),
    asks('id: noDraft', lessonOf('noDraft', 'Old')),
  ]).not.toContain(false);
  expect([
    asks('id: a', lessonOf('a', 'Quorums')),
    asks('id: b', lessonOf('b')),
    asks('steps: ['),
    asks('id: noDraft', lessonOf('noDraft')),
  ]).not.toContain(true);
});

test('a lesson stays in the homework draft when a new title changes its id', async () => {
  createInlineApp(false);
  const draft = storeDraft({ id: 'draft', text: 'title: Old', title: 'Old', lessonId: 'own:old', savedAt: 1 });
  ownLessons.put(lessonOf('old', 'Old'));
  saveDraft({ picks: { lesson: ['own:old'], challenge: ['L01', 'own:old'], drill: [] } });
  const renamed = changeDraft(draft, { title: 'New', lessonId: 'own:new' });
  ownLessons.put(lessonOf('new', 'New'));
  expect(loadDraft().picks).toEqual({ lesson: ['own:new'], challenge: ['L01', 'own:new'], drill: [] });
  expect((await buildAssignment(loadDraft())).items).toMatchObject([{ id: 'L01' }, { title: { en: 'New' } }]);

  storeDraft({ id: 'other', text: 'title: New # another', title: 'New', lessonId: 'own:new', savedAt: 1 });
  changeDraft(renamed, { lessonId: 'own:newer' });
  expect(loadDraft().picks.lesson).toEqual(['own:new', 'own:newer']);
});
