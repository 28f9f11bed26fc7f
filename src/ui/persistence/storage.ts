/**
 * Lists everything that the page stores in the browser, and is the only file that accesses web storage. The names and record formats
 * are released: a new format needs a migration or a new name. The first paint loads this file, so it imports nothing.
 */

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

/** One key of web storage. No method throws: the page works without storage. */
export interface StorageItem<T = unknown> {
  /** Undefined: the key is missing, its JSON is invalid, or storage is unavailable. */
  read(): T | undefined;
  /** Undefined removes the key. @returns false if storage is full or unavailable */
  write(value: T | undefined): boolean;
  /** Calls `onChange` when another tab has changed the key. @returns a function that unsubscribes */
  subscribe(onChange: () => void): () => void;
}

export const WEB_STORAGE = {
  settings: jsonItem('localStorage', 'etcdscope.settings'),
  /** `inline` runs the members in the bus worker. The user sets it (docs/scripting.md); the page only reads it. */
  memberPlacement: textItem('localStorage', 'etcdscope.members'),
  lessonProgress: jsonItem('localStorage', 'etcdscope.lessons.1'),
  lessonPath: jsonItem('localStorage', 'etcdscope.path.1'),
  tutorialProgress: jsonItem('localStorage', 'etcdscope.tutorial'),
  /** The assignments made or opened in this browser, the work on each, and the teacher's draft. */
  assignments: jsonItem('localStorage', 'etcdscope.assignments.1'),
  assignmentProgress: jsonItem('localStorage', 'etcdscope.assignments.progress.1'),
  assignmentDraft: jsonItem('localStorage', 'etcdscope.assignments.draft.1'),
  /** The teacher's compiled lessons, one version of each. */
  ownLessons: jsonItem('localStorage', 'etcdscope.ownLessons.1'),
  /** The log editor's rows, and the earlier ones that its Undo restores. */
  logEditor: jsonItem('localStorage', 'etcdscope.logEditor.1'),
  /** The YAML of the teacher's lessons. */
  lessonDrafts: jsonItem('localStorage', 'etcdscope.lessonDrafts.1'),

  /** The name under which this tab's run is autosaved. */
  tabName: autosaveItem(textItem, 'etcdscope.tab'),
  /** Present while a page uses the tab name. A reload finds it removed; a duplicate inherits it, even from a tab too busy to answer a ping. */
  tabNameInUse: textItem('sessionStorage', 'etcdscope.tab.inUse'),
  /** The key of this tab's branch tree, if it has one, so that a reload knows without opening the branch database. */
  branchTreeKey: autosaveItem(textItem, 'etcdscope.branches'),
  /** The unload buffers of autosave and of the branch database (unloadBuffer.ts). */
  pendingAutosave: autosaveItem(jsonItem, 'etcdscope.tail'),
  pendingBranches: jsonItem('sessionStorage', 'etcdscope.branches.tail.3'),
  /** Left by pages with earlier versions of the branch database. Such a page reads its own even if it is locked out, so they are never written. */
  pendingBranchesVersion2: jsonItem('sessionStorage', 'etcdscope.branches.tail.2'),
  pendingBranchesVersion1: jsonItem('sessionStorage', 'etcdscope.branches.tail'),
  /** The step and answers of the tab's lesson. They belong to the tab: a page that opens another run offers to return to them. */
  lessonPosition: jsonItem('sessionStorage', 'etcdscope.lesson'),
  /** The lessons that this tab has opened from links and files. */
  receivedLessons: jsonItem('sessionStorage', 'etcdscope.receivedLessons.1'),
  /** The digest of the assignment that is open in this tab. */
  openAssignment: textItem('sessionStorage', 'etcdscope.assignment'),
  /** Left by release 0.3.0 and earlier, and only read (storedActivity.ts). */
  legacyTutorialRow: autosaveItem(jsonItem, 'etcdscope.tutorial.row'),
  /** The current exercise of free practice, and the results so far. */
  practice: jsonItem('sessionStorage', 'etcdscope.practice.1'),
  /** The class in progress, with its votes. */
  classroom: jsonItem('sessionStorage', 'etcdscope.class'),
  /** The ports opened for external clients, and the speed chosen for them. */
  clientPorts: jsonItem('sessionStorage', 'etcdscope.ports'),
  clientSpeed: jsonItem('sessionStorage', 'etcdscope.ports.pace'),
} as const;

type Area = 'localStorage' | 'sessionStorage';

let autosaveSuffix = '';

/** Gives a `?seed=` page autosave keys of its own, so that the tab's run at the plain address stays as it was. */
export function selectSeededKeys(): void {
  autosaveSuffix = '.seeded';
}

function autosaveItem<T>(create: (area: Area, key: string) => StorageItem<T>, key: string): StorageItem<T> {
  const current = () => create('sessionStorage', key + autosaveSuffix);
  return {
    read: () => current().read(),
    write: (value) => current().write(value),
    subscribe: (onChange) => current().subscribe(onChange),
  };
}

function jsonItem(area: Area, key: string): StorageItem {
  return item<unknown>(area, key, JSON.parse, JSON.stringify);
}

function textItem(area: Area, key: string): StorageItem<string> {
  return item<string>(area, key, String, String);
}

function item<T>(area: Area, key: string, parse: (text: string) => T, serialize: (value: T) => string): StorageItem<T> {
  function attempt<R>(access: (storage: Storage) => R): R | undefined {
    try {
      return access(globalThis[area]); // Where storage is blocked, reading the global already throws.
    } catch {
      return undefined;
    }
  }
  return {
    read: () =>
      attempt((storage) => {
        const text = storage.getItem(key);
        return text === null ? undefined : parse(text);
      }),
    write: (value) =>
      attempt((storage) => {
        if (value === undefined) storage.removeItem(key);
        else storage.setItem(key, serialize(value));
        return true;
      }) ?? false,
    subscribe(onChange) {
      const listener = (event: StorageEvent) => {
        if (event.key === key || event.key === null) onChange(); // null: the storage was cleared
      };
      window.addEventListener('storage', listener);
      return () => window.removeEventListener('storage', listener);
    },
  };
}
