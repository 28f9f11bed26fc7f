// @vitest-environment happy-dom
/** The contract of every key of web storage: its released name, and for JSON records damage, a full quota and two tabs. */
import { readFileSync } from 'node:fs';
import { inspect } from 'node:util';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import type { Assignment } from '../../../src/assignments/index.ts';
import { parseSettings } from '../../../src/ui/core/stores/settings.ts';
import { storedPorts, storedSpeed } from '../../../src/ui/features/externalClients/persistedPorts.ts';
import { createDraft } from '../../../src/ui/features/logEditor/draft.ts';
import { loadProgress, progressRecord } from '../../../src/ui/learn/assignments/storedProgress.ts';
import { classRecord } from '../../../src/ui/learn/classroom/storedClass.ts';
import { listDrafts, storeDraft } from '../../../src/ui/learn/editor/lessonDrafts.ts';
import { chosenPath, pathChoice } from '../../../src/ui/learn/lessons/storedPath.ts';
import { createPractice } from '../../../src/ui/learn/practice/state/practiceStore.ts';
import { ROWS } from '../../../src/ui/learn/tutorial/rows/table.ts';
import { readProgress as readVisits, saveVisit } from '../../../src/ui/learn/tutorial/storedProgress.ts';
import { parseDelta } from '../../../src/ui/persistence/autosaveRecords.ts';
import { parseWrites, serializeWrites } from '../../../src/ui/persistence/branchRecords.ts';
import { readProgress, saveProgress } from '../../../src/ui/persistence/courseProgress.ts';
import { number, object, objectOf } from '../../../src/ui/persistence/parsers.ts';
import { ANNOTATION_DRAFT, DATABASES, type JsonKey, WEB_STORAGE } from '../../../src/ui/persistence/storage.ts';
import { migrateActivity } from '../../../src/ui/persistence/storedActivity.ts';
import { storeAssignment, storedAssignments } from '../../../src/ui/persistence/storedAssignments.ts';
import { loadDraft, saveDraft } from '../../../src/ui/persistence/storedDraft.ts';
import { keptLessons, ownLessons, receivedLessons } from '../../../src/ui/persistence/storedLessons.ts';
import { readTab, writeTab } from '../../../src/ui/persistence/storedTab.ts';
import { releasedLesson } from '../../released/course.ts';
import { fillWebStorage, stubWebStorage } from './stubWebStorage.ts';

type Area = 'localStorage' | 'sessionStorage';
type Sample = 1 | 2;

interface Contract {
  readonly at: readonly [area: Area, key: string];
  /** Writes one of two samples. */
  write(sample: Sample): unknown;
  read(): unknown;
  readonly isWork?: true;
  readonly warnsOnUnload?: true;
  /** The samples are different entries of a list or map. */
  readonly hasEntries?: true;
}

const COPIES = 'etcdscope.unreadable';
const local = (name: string) => ['localStorage', `etcdscope.${name}`] as const;
const session = (name: string) => ['sessionStorage', `etcdscope.${name}`] as const;

const TEXT = { en: 'a', zh: '' };
const VERSION = { digest: 'd', questions: [1], questionKeys: ['k'] };
const answers = [true, false].map((isRight) => ({ text: String(isRight), isRight, why: '' }));
const quiz = (title: string): Assignment => ({ title, items: [{ type: 'question', text: '?', answers }] });
const digest = (sample: Sample) => String(sample).repeat(16);

function lessonList(at: Contract['at'], list: typeof ownLessons): Contract {
  const { title, scenes } = releasedLesson('L01');
  const lesson = { title, scenes: scenes.slice(0, 1).map((scene) => ({ ...scene, marks: scene.marks.slice(0, 1) })) };
  return {
    at,
    write: (sample) => list.put({ ...lesson, id: `own:${sample}` }),
    read: () =>
      list
        .all()
        .map(({ id }) => id)
        .sort(),
    isWork: true,
    hasEntries: true,
  };
}

/** The databases read the unload buffers, so these are opened here, with the same parsers. */
function branchBuffer(at: Contract['at'], key: JsonKey): Contract {
  const record = key.open(parseWrites, { serialize: serializeWrites });
  return {
    at,
    write: (sample) => record.write(parseWrites([[`tab ${sample}`, { tree: { branches: [{}] }, left: [] }]])),
    read: () => [...(record.read() ?? [])].filter(([, value]) => value !== undefined),
    isWork: true,
  };
}

const autosaveBuffer = WEB_STORAGE.pendingAutosave.open(parseDelta);
const tutorialRow = WEB_STORAGE.legacyTutorialRow.open(object);

const legacyEditor = WEB_STORAGE.legacyEditor.open(object);
const legacyNote = WEB_STORAGE.legacyNote.open(objectOf({ draft: objectOf(ANNOTATION_DRAFT), markIndex: number }));
const DRAFT = { text: TEXT, answers: [{ id: 0, text: TEXT, isRight: true, why: TEXT }] };

const TEXT_KEYS = {
  memberPlacement: local('members'),
  tabName: session('tab'),
  tabNameInUse: session('tab.inUse'),
  branchTreeKey: session('branches'),
  legacyAssignment: session('assignment'),
};

const CONTRACTS: Readonly<Record<Exclude<keyof typeof WEB_STORAGE, keyof typeof TEXT_KEYS>, Contract>> = {
  settings: {
    at: local('settings'),
    write: (visits) => WEB_STORAGE.settings.write({ visits, chipsDone: ['cut'], sizes: { column: 400 } }),
    read: () => parseSettings(WEB_STORAGE.settings.read()),
  },
  lessonProgress: {
    at: local('lessons.1'),
    write: (step) => saveProgress(`L0${step}`, { step, version: VERSION }),
    read: readProgress,
    isWork: true,
    hasEntries: true,
  },
  lessonPath: { at: local('path.1'), write: (sample) => pathChoice.write(sample === 1 ? 'class' : 'operators'), read: chosenPath },
  tutorialProgress: { at: local('tutorial'), write: (row) => saveVisit(ROWS[row] ?? expect.unreachable()), read: readVisits },
  assignments: {
    at: local('assignments.1'),
    write: (sample) => storeAssignment(quiz(`Week ${sample}`), true),
    read: () => new Set(storedAssignments()),
    isWork: true,
    hasEntries: true,
  },
  assignmentProgress: {
    at: local('assignments.progress.1'),
    write: (step) =>
      progressRecord.write({ name: 'Li', namedAt: 1, items: [{ answers: [1], answeredAt: [1], step }] }, digest(step)),
    // `loadProgress` reads past the memory; progressStore.test.ts checks how the two are merged.
    read: () =>
      ([1, 2] as const)
        .map(digest)
        .map((id) => (progressRecord.isStored(id) ? loadProgress(id, quiz('')) : progressRecord.read(id))),
    isWork: true,
    warnsOnUnload: true,
    hasEntries: true,
  },
  assignmentDraft: {
    at: local('assignments.draft.1'),
    write: (sample) =>
      saveDraft(
        sample === 1
          ? {
              challenges: [{ text: TEXT, file: '' }],
              questions: [{ text: TEXT, answers: [{ id: 0, text: TEXT, isRight: true, why: TEXT }] }],
            }
          : { title: 'Week 2' },
      ),
    read: loadDraft,
    isWork: true,
    warnsOnUnload: true,
    hasEntries: true,
  },
  ownLessons: lessonList(local('ownLessons.1'), ownLessons),
  keptLessons: lessonList(local('keptLessons.1'), keptLessons),
  receivedLessons: lessonList(session('receivedLessons.1'), receivedLessons),
  logEditor: {
    at: local('logEditor.1'),
    write: (sample) => createDraft().getState().replace(String(sample)),
    read: () => JSON.stringify(createDraft().getState()),
    isWork: true,
  },
  lessonDrafts: {
    at: local('lessonDrafts.1'),
    write: (savedAt) => storeDraft({ id: `draft ${savedAt}`, text: 'title: T', title: 'T', lessonId: 'own:t', savedAt }),
    read: listDrafts,
    isWork: true,
    warnsOnUnload: true,
    hasEntries: true,
  },
  pendingAutosave: {
    at: session('tail'),
    write: (first) =>
      autosaveBuffer.write(parseDelta({ place: { tab: 't', savedAt: 1, examples: {} }, first, news: [{}], tabs: [{}] })),
    read: autosaveBuffer.read,
    isWork: true,
  },
  pendingBranches: branchBuffer(session('branches.tail.3'), WEB_STORAGE.pendingBranches),
  pendingBranchesVersion2: branchBuffer(session('branches.tail.2'), WEB_STORAGE.pendingBranchesVersion2),
  pendingBranchesVersion1: branchBuffer(session('branches.tail'), WEB_STORAGE.pendingBranchesVersion1),
  tabState: {
    at: session('tab.state'),
    write: (markIndex) => writeTab({ address: '', note: { draft: DRAFT, markIndex } }),
    read: () => readTab().note,
    isWork: true,
  },
  legacyLesson: {
    at: session('lesson'),
    write: (step) =>
      WEB_STORAGE.legacyLesson.write({ id: 'L01', step, chosen: [[1, 0]], version: VERSION, isAway: false, search: '' }),
    read: () => readTab().lesson,
  },
  legacyTutorialRow: {
    at: session('tutorial.row'),
    write: (row) => tutorialRow.write({ run: 'a', row }),
    // The page never writes it, so only this record's memory can hold it.
    read: () =>
      tutorialRow.isStored() ? migrateActivity({ isGuided: true }, 'a') : { type: 'tutorial', row: tutorialRow.read()?.row },
  },
  practice: {
    at: session('practice.1'),
    write(seed) {
      const { start, answer } = createPractice(9).getState();
      start(`vote,${seed}`);
      answer([0], true);
    },
    read: () => JSON.stringify(createPractice(9).getState()),
  },
  classroom: {
    at: session('class'),
    write: (minutes) => classRecord.write({ name: 'c', begunAt: 1, minutes, wasLarge: false, votes: { q: [[3, 4]] } }),
    read: classRecord.read,
    isWork: true,
  },
  // The page never writes these two, so only the memory of the test's records can hold them.
  legacyEditor: {
    at: session('lessonEditor'),
    write: (cursor) => legacyEditor.write({ draftId: 'd', cursor }),
    read: () => (legacyEditor.isStored() ? readTab().lessonEditor : legacyEditor.read()),
  },
  legacyNote: {
    at: session('noteDraft'),
    write: (markIndex) => legacyNote.write({ draft: DRAFT, markIndex }),
    read: () => (legacyNote.isStored() ? readTab().note : legacyNote.read()),
    isWork: true,
  },
  clientPorts: { at: session('ports'), write: (port) => storedPorts.write([port]), read: storedPorts.read },
  clientSpeed: {
    at: session('ports.pace'),
    write: (sample) => storedSpeed.write(sample === 1 ? 'auto' : 0.5),
    read: storedSpeed.read,
  },
};

let areas: Readonly<Record<Area, Map<string, string>>>;

function clearStorage(): void {
  areas = { localStorage: stubWebStorage('localStorage'), sessionStorage: stubWebStorage('sessionStorage') };
}

beforeEach(() => {
  clearStorage();
  vi.spyOn(Date, 'now').mockReturnValue(5);
  // The window is shared with other files, whose guards may still be set.
  vi.stubGlobal('window', Object.assign(new EventTarget(), { location: { search: '' } }));
});

const asksOnUnload = () => !window.dispatchEvent(new Event('beforeunload', { cancelable: true }));

/** Every copy of `json` in which one nested value is null. */
function withNestedNull(json: unknown): readonly unknown[] {
  if (typeof json !== 'object' || json === null) return [];
  return Object.entries(json).flatMap(([name, value]) =>
    [null, ...withNestedNull(value)].map((damaged) => Object.assign(structuredClone(json), { [name]: damaged })),
  );
}

test('every key has a contract or is text, and docs/hosting.md lists it', () => {
  expect(Object.keys(WEB_STORAGE).sort()).toEqual(Object.keys({ ...CONTRACTS, ...TEXT_KEYS }).sort());
  for (const [name, [area, key]] of Object.entries(TEXT_KEYS)) {
    WEB_STORAGE[name as keyof typeof TEXT_KEYS].write(name); // a key of that table
    expect(areas[area].get(key)).toBe(name);
  }
  const keys = [...Object.values(CONTRACTS).map(({ at }) => at), ...Object.values(TEXT_KEYS)].map(([, key]) => key);
  const docs = readFileSync('docs/hosting.md', 'utf8');
  const names = [...keys, COPIES, ...Object.values(DATABASES).map(({ name }) => name)];
  expect(names.filter((name) => !docs.includes(`\`${name}\``))).toEqual([]);
});

test('the keys that earlier releases used for a tab move into its record', () => {
  writeTab({ address: '?stale' });
  for (const name of ['legacyLesson', 'legacyEditor', 'legacyNote'] as const) CONTRACTS[name].write(1);
  WEB_STORAGE.legacyAssignment.write('digest');
  writeTab({ ...readTab(), address: '' });
  expect([...areas.sessionStorage.keys()]).toEqual(['etcdscope.tab.state']);
  expect(readTab()).toMatchObject({
    lesson: { id: 'L01' },
    assignment: 'digest',
    note: { draft: DRAFT },
    lessonEditor: { cursor: 1 },
  });
});

test('a screen that cannot be read does not cost the tab its work', () => {
  areas.sessionStorage.set(
    'etcdscope.tab.state',
    JSON.stringify({ address: '', assignment: 'digest', screen: { view: 7 }, leftViews: { a: 7 } }),
  );
  expect(readTab()).toEqual({ address: '', assignment: 'digest', leftViews: {} });
});

describe.each(Object.entries(CONTRACTS))('%s', (name, { at: [area, key], write, read, isWork, warnsOnUnload, hasEntries }) => {
  const storedText = () => areas[area].get(key) ?? '';
  const copies = (): readonly string[] =>
    (areas[area].get(COPIES) ?? '').split('\n').flatMap((line) => (line ? JSON.parse(line).text : []));

  /** Returns the read value and the stored text after these writes to empty storage, and then empties it again. */
  function resultOf(...samples: readonly Sample[]): { readonly value: unknown; readonly text: string } {
    clearStorage();
    for (const sample of samples) write(sample);
    const result = { value: read(), text: storedText() };
    clearStorage();
    return result;
  }

  test('is stored under its released key, and nothing readable is copied', () => {
    expect(resultOf(1).value).not.toEqual(resultOf().value);
    write(1);
    write(2);
    expect([...areas[area].keys()]).toEqual([key]);
  });

  test('reads damaged JSON and wrong shapes as missing, and keeps them if it holds work', () => {
    const missing = resultOf().value;
    const written = resultOf(1).value;
    for (const text of ['{"a', '', 'null', '7', '[null]', '"x"', '{}', '{"a":null}', '[[null]]']) {
      if (name === 'clientSpeed' && text === '7') continue; // a valid speed
      clearStorage();
      areas[area].set(key, text);
      expect(read(), text).toEqual(missing);
      write(1);
      expect(read(), text).toEqual(written);
      if (isWork) expect(copies().includes(text) || storedText().includes(text.slice(1, -1) || '}'), text).toBe(true);
      else expect(copies()).toEqual([]);
    }
  });

  test('passes on no nested null, and loses no work around one', () => {
    const { value, text } = resultOf(1);
    for (const json of withNestedNull(JSON.parse(text))) {
      clearStorage();
      areas[area].set(key, JSON.stringify(json));
      expect(inspect(read(), { depth: null }), JSON.stringify(json)).not.toContain('null');
      write(1);
      // Null stands for a deletion in the branch buffers, and for a skipped round of votes.
      const isValid = /^\[\["tab 1",null]]$|"q":\[null]/.test(JSON.stringify(json));
      if (isWork && !isValid) expect([storedText(), ...copies()].join(), JSON.stringify(json)).toContain('null');
      if (isWork) expect(read()).toEqual(value);
    }
  });

  test.each(['full', 'blocked'])('lasts as long as the page while storage is %s', (state) => {
    const { value } = resultOf(1);
    if (state === 'full') fillWebStorage(area);
    else Object.defineProperty(globalThis, area, { get: () => expect.unreachable() });
    write(1);
    expect([read(), asksOnUnload()]).toEqual([value, warnsOnUnload === true]);
    clearStorage();
    expect(asksOnUnload()).toBe(false);
    if (warnsOnUnload) expect(storedText()).not.toBe('');
  });

  test('reads what another tab has stored', () => {
    const other = resultOf(2);
    write(1);
    areas[area].set(key, other.text);
    expect(read()).toEqual(other.value);
  });

  if (isWork)
    test('overwrites nothing unreadable if its copy does not fit, and keeps earlier copies', () => {
      const { value } = resultOf(1);
      areas[area].set(key, 'first');
      const full = fillWebStorage(area, COPIES);
      write(1);
      expect([storedText(), read()]).toEqual(['first', value]);
      full.mockRestore();
      write(2);
      areas[area].set(key, 'second');
      write(1);
      expect(copies()).toEqual(['first', 'second']);
    });

  if (!hasEntries) return;

  test('keeps the entries of another tab, also when it stores what was in memory', () => {
    const other = resultOf(2);
    const both = resultOf(2, 1);
    const full = fillWebStorage(area);
    write(1);
    areas[area].set(key, other.text);
    expect(read()).toEqual(both.value);
    full.mockRestore();
    write(1);
    expect(JSON.parse(storedText())).toEqual(JSON.parse(both.text));
  });

  test('leaves an entry of a later release in place, and reads the others', () => {
    const one = resultOf(1);
    const both = resultOf(1, 2);
    const json: object = JSON.parse(one.text);
    const later = { id: 'later', key: 'later', digest: 'later', format: 99 };
    areas[area].set(key, JSON.stringify(Array.isArray(json) ? [later, ...json] : { later, ...json }));
    expect(read()).toEqual(one.value);
    write(2);
    expect([read(), storedText()]).toEqual([both.value, expect.stringContaining(JSON.stringify(later))]);
  });
});

test('a change in memory is stored after the next write, unless another tab has changed its entry', () => {
  const draft = (id: string, text: string) => ({ id, text, title: '', savedAt: 1 });
  const full = fillWebStorage('localStorage');
  for (const id of ['a', 'b']) storeDraft(draft(id, 'in memory'));
  full.mockRestore();
  areas.localStorage.set('etcdscope.lessonDrafts.1', JSON.stringify([draft('b', 'of another tab')]));
  storeDraft(draft('c', 'new'));
  const stored = JSON.parse(areas.localStorage.get('etcdscope.lessonDrafts.1') ?? '');
  expect([stored, asksOnUnload()]).toEqual([[draft('a', 'in memory'), draft('c', 'new'), draft('b', 'of another tab')], true]);
});
