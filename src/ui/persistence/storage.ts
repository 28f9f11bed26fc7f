/**
 * Lists everything that the page stores in the browser, and is the only file that accesses web storage. The names and record
 * formats are released: a new format needs a migration or a new name. The first paint loads this file, so its imports must stay
 * small.
 */
import { array, arrayOf, boolean, integer, object, objectOf, optional, string } from './parsers.ts';
import { attempt, createRecord, type EntryParser, type JsonRecord, type RecordOptions, type StorageItem } from './storedRecord.ts';

/**
 * The IndexedDB databases and their versions; see `openDatabase`. A new version locks out open tabs that run an earlier release.
 * That is needed whenever stored journals can hold a new type of action, which an earlier release would skip.
 */
export const DATABASES = {
  /** The current run of each tab (autosaveDb.ts). */
  autosave: { name: 'etcdscope', version: 5 },
  /** Branch trees and recent runs (branchDb.ts). */
  branches: { name: 'etcdscope.branches', version: 3 },
  /** The runs that the user has saved (savedRunDb.ts). They are run files, which state their own version. */
  savedRuns: { name: 'etcdscope.saved', version: 1 },
} as const;

export const parseLessonVersion = objectOf({
  digest: string,
  questions: arrayOf(integer),
  questionKeys: optional(arrayOf(string)),
});

/** Pairs of step index and answer index. */
export const parseChosenAnswers = arrayOf((json) => [integer(array(json)[0]), integer(array(json)[1])] as const);

export const parseLessonPosition = objectOf({
  id: string,
  step: (json) => (json === 'challenge' ? json : integer(json)),
  chosen: parseChosenAnswers,
  doneTaskCount: optional(integer),
  reviewed: optional(integer),
  version: optional(parseLessonVersion),
  openedFrom: optional(string),
  isTakenOver: optional(boolean),
  isAutoplay: optional(boolean),
  isAway: (json) => optional(boolean)(json) === true,
  /** The page's query string, only in the key of earlier releases. */
  search: optional(string),
});

export const parseBilingual = objectOf({ en: string, zh: string });
/** The fields of a note or a question, as it is typed. */
export const ANNOTATION_DRAFT = {
  text: parseBilingual,
  answers: arrayOf(objectOf({ id: integer, text: parseBilingual, isRight: boolean, why: parseBilingual })),
};

/** The module that owns a JSON key opens it once, with its parser. Keys that several modules read are opened here. */
export const WEB_STORAGE = {
  settings: jsonKey('localStorage', 'etcdscope.settings').open<object>(object),
  /** `inline` runs the members in the bus worker. The user sets it (docs/scripting.md); the page only reads it. */
  memberPlacement: textItem('localStorage', 'etcdscope.members'),
  lessonProgress: workKey('localStorage', 'etcdscope.lessons.1'),
  lessonPath: jsonKey('localStorage', 'etcdscope.path.1'),
  tutorialProgress: jsonKey('localStorage', 'etcdscope.tutorial'),
  /** The assignments made or opened in this browser, the work on each, and the teacher's draft. */
  assignments: workKey('localStorage', 'etcdscope.assignments.1'),
  assignmentProgress: workKey('localStorage', 'etcdscope.assignments.progress.1'),
  assignmentDraft: workKey('localStorage', 'etcdscope.assignments.draft.1'),
  /** The teacher's compiled lessons, one version of each. */
  ownLessons: workKey('localStorage', 'etcdscope.ownLessons.1'),
  /** The lessons that were opened from links and files, one version of each. */
  keptLessons: workKey('localStorage', 'etcdscope.keptLessons.1'),
  /** The log editor's rows, and the earlier ones that its Undo restores. */
  logEditor: workKey('localStorage', 'etcdscope.logEditor.1'),
  /** The YAML of the teacher's lessons. */
  lessonDrafts: workKey('localStorage', 'etcdscope.lessonDrafts.1'),

  /** The name under which this tab's run is autosaved. */
  tabName: textItem('sessionStorage', autosaveKey('etcdscope.tab')),
  /**
   * Present while a page uses the tab name. A reload finds it removed; a duplicate inherits it, even from a tab too busy to answer
   * a ping.
   */
  tabNameInUse: textItem('sessionStorage', 'etcdscope.tab.inUse'),
  /** The key of this tab's branch tree, if it has one, so that a reload knows without opening the branch database. */
  branchTreeKey: textItem('sessionStorage', autosaveKey('etcdscope.branches')),
  /** IndexedDB writes are lost on unload, so the last changes go here synchronously. The next page moves them into the database. */
  pendingAutosave: workKey('sessionStorage', autosaveKey('etcdscope.tail')),
  pendingBranches: workKey('sessionStorage', 'etcdscope.branches.tail.3'),
  /**
   * Left by pages with earlier versions of the branch database. Such a page reads its own even if it is locked out, so they are
   * never written.
   */
  pendingBranchesVersion2: workKey('sessionStorage', 'etcdscope.branches.tail.2'),
  pendingBranchesVersion1: workKey('sessionStorage', 'etcdscope.branches.tail'),
  /** What the tab is doing, and how its screen is arranged (storedTab.ts). */
  tabState: workKey('sessionStorage', 'etcdscope.tab.state'),
  /** Left by release 0.12.0 and earlier, and moved into `tabState`. */
  legacyLesson: jsonKey('sessionStorage', 'etcdscope.lesson').open(parseLessonPosition),
  legacyAssignment: textItem('sessionStorage', 'etcdscope.assignment'),
  legacyEditor: jsonKey('sessionStorage', 'etcdscope.lessonEditor'),
  legacyNote: workKey('sessionStorage', 'etcdscope.noteDraft'),
  /** The lessons that this tab has opened from links and files. */
  receivedLessons: workKey('sessionStorage', 'etcdscope.receivedLessons.1'),
  /** Left by release 0.3.0 and earlier, and only read (storedActivity.ts). */
  legacyTutorialRow: jsonKey('sessionStorage', autosaveKey('etcdscope.tutorial.row')),
  /** The current exercise of free practice, and the results so far. */
  practice: jsonKey('sessionStorage', 'etcdscope.practice.1'),
  /** The class in progress, with its votes. */
  classroom: workKey('sessionStorage', 'etcdscope.class'),
  /** The ports opened for external clients, and the speed chosen for them. */
  clientPorts: jsonKey('sessionStorage', 'etcdscope.ports'),
  clientSpeed: jsonKey('sessionStorage', 'etcdscope.ports.pace'),
} as const;

type Area = 'localStorage' | 'sessionStorage';
type Key = string | (() => string);

let autosaveSuffix = '';

/** Gives a `?seed=` page autosave keys of its own, so that the tab's run at the plain address stays as it was. */
export function selectSeededKeys(): void {
  autosaveSuffix = '.seeded';
}

function autosaveKey(key: string): () => string {
  return () => key + autosaveSuffix;
}

export interface JsonKey {
  open<T>(parse: EntryParser<T>, options?: RecordOptions<T>): JsonRecord<T>;
}

function jsonKey(area: Area, key: Key, keepCopy = (_text: string, _id?: string) => true): JsonKey {
  return { open: (parse, options) => createRecord(textItem(area, key), keepCopy, parse, options) };
}

/** A JSON key with the user's work. Before unreadable text in it is overwritten, it is appended to `etcdscope.unreadable`. */
function workKey(area: Area, key: Key): JsonKey {
  const copies = textItem(area, 'etcdscope.unreadable');
  return jsonKey(area, key, (text, id) => {
    const lines = copies.read() ?? '';
    const line = `${JSON.stringify({ key: nameOf(key), id, text })}\n`;
    return lines.includes(line) || copies.write(lines + line);
  });
}

function nameOf(key: Key): string {
  return typeof key === 'string' ? key : key();
}

function textItem(area: Area, key: Key): StorageItem {
  // Where storage is blocked, reading the global already throws.
  return {
    read: () => attempt(() => globalThis[area].getItem(nameOf(key))) ?? undefined,
    write: (text) =>
      attempt(() => {
        if (text === undefined) globalThis[area].removeItem(nameOf(key));
        else globalThis[area].setItem(nameOf(key), text);
        return true;
      }) ?? false,
    subscribe(onChange) {
      const listener = (event: StorageEvent) => {
        if (event.key === nameOf(key) || event.key === null) onChange(); // null: the storage was cleared
      };
      window.addEventListener('storage', listener);
      return () => window.removeEventListener('storage', listener);
    },
  };
}
