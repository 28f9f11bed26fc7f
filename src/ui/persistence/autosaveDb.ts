/**
 * The IndexedDB database of autosaved runs, one per tab. A run is split across object stores so that writes are incremental, and
 * each write is one transaction.
 */
import type { DBSchema, IDBPDatabase, IDBPTransaction } from 'idb';
import { type Checkpoint, currentStep, type JournalEntry, plannedEntries, type Run, type Scenario } from '../../workers/index.ts';
import { allSessionsOf } from '../core/consoles/consoleState.ts';
import type { ConsoleTab, Sessions } from '../core/consoles/consoles.ts';
import type { AwaitingInput } from '../core/stores/branches.ts';
import type { SerializedRun } from '../core/stores/serializedRun.ts';
import { userStateOf } from '../core/stores/userState.ts';
import { commitAll } from './atomicTransaction.ts';
import { type AutosaveDelta, parseDelta, type TabHistory, type TabRecord } from './autosaveRecords.ts';
import type { StoredDigests } from './digestSampler.ts';
import { openDatabase } from './openDatabase.ts';
import { WEB_STORAGE } from './storage.ts';
import { tabsInUse } from './tabName.ts';

interface Schema extends DBSchema {
  readonly places: { key: string; value: TabRecord; indexes: { savedAt: number } };
  readonly scenarios: { key: string; value: Scenario };
  /** A run's journal in segments, keyed by the index of their first entry. */
  readonly journals: { key: [tab: string, first: number]; value: readonly JournalEntry[] };
  readonly sessions: { key: [tab: string, client: number]; value: ConsoleTab };
  /** Since version 2: the newest checkpoint of each run. It only makes reopening faster. */
  readonly checkpoints: { key: string; value: Checkpoint };
  /** Since version 3: a run's scheduled entries at its first write. Earlier versions stored the remaining ones in `places`. */
  readonly plans: { key: string; value: readonly JournalEntry[] };
}

const STORES = ['places', 'scenarios', 'journals', 'sessions', 'checkpoints', 'plans'] as const;

export interface TabRun extends SerializedRun, Pick<TabRecord, 'meant' | 'savedAt' | 'awaiting'> {
  /** Undefined: stored by release 7237d82 or earlier. */
  readonly history: TabHistory | undefined;
}

/** A tab that was closed or killed, with its last run. */
export interface ClosedTab {
  readonly tab: string;
  /** ms since 1970. */
  readonly savedAt: number;
  readonly run: TabRun;
}

/** The state of the page that is stored with its run. */
export interface RunContext {
  readonly sessions: Sessions | undefined;
  readonly history: TabHistory;
  readonly awaiting: readonly AwaitingInput[];
}

export interface AutosaveDb {
  /** Undefined: the tab has no stored run. */
  read(tab: string): Promise<TabRun | undefined>;
  /** Names of all tabs that have a stored run. */
  tabs(): Promise<ReadonlySet<string>>;
  /** The records of closed tabs, oldest first. */
  closed(): Promise<readonly TabRecord[]>;
  /** Updates the record of a closed tab, unless the tab has written again since `place` was read. */
  amend(place: TabRecord, change: Partial<TabRecord>): Promise<void>;
  /** Deletes the oldest archived runs of closed tabs. */
  prune(): Promise<void>;
  /** Declares that `run` continues this tab's stored run, whose journal then need not be written again. */
  markAsStored(run: Run): void;
  /** Sets the digests that are written with this run from now on. */
  setDigests(run: Run, digests: StoredDigests): void;
  /**
   * Writes what has changed since the last time. After a rejection the next call writes it again.
   * @param checkpoint a new one of this run
   */
  write(run: Run, context: RunContext, checkpoint?: Checkpoint): Promise<void>;
  /** Like `write`, but stashes the changes synchronously because the page is unloading. */
  writeOnUnload(run: Run, context: RunContext): void;
}

/** Tracks which parts of a run have been persisted. */
interface WrittenState {
  readonly run: Run;
  /** Number of journal entries written. Those before `mergedCount` are in segments that will not be merged again. */
  readonly count: number;
  readonly mergedCount: number;
  readonly tabs: ReadonlySet<ConsoleTab>;
  readonly hasPlan: boolean;
}

/** Runs of closed tabs that are retained, so that a reopened tab finds its run. */
const MAX_CLOSED_TABS = 12;
/** Only the newest closed tabs keep their checkpoints; the others replay from the start. */
const MAX_CHECKPOINTS = 2;
/** Larger checkpoints are not stored. */
const MAX_CHECKPOINT_BYTES = 64_000_000;

const unloadBuffer = WEB_STORAGE.pendingAutosave.open(parseDelta);

function connect(): Promise<IDBPDatabase<Schema>> {
  return openDatabase<Schema>('autosave', (db, oldVersion) => {
    if (oldVersion < 1) {
      db.createObjectStore('places', { keyPath: 'tab' }).createIndex('savedAt', 'savedAt');
      db.createObjectStore('scenarios');
      db.createObjectStore('journals');
      db.createObjectStore('sessions');
    }
    if (oldVersion < 2) db.createObjectStore('checkpoints');
    if (oldVersion < 3) db.createObjectStore('plans');
    // Versions 4 and 5 have the same records; their journals may hold the actions of versions 2 and 5 of the run format.
  });
}

/** @param takeName returns this tab's name; called once the database has opened */
export async function openAutosaveDb(takeName: () => Promise<string>): Promise<AutosaveDb> {
  let db = await connect();
  const ownName = await takeName();
  /** The last write failed, perhaps because the browser closed the connection. */
  let needsReconnect = false;
  let written: WrittenState | undefined;
  /** A write that merges the journal segments since the last checkpoint is in progress. */
  let isMerging = false;
  let sampled: { readonly run: Run; readonly digests: StoredDigests } | undefined;
  /** Journal length of this tab's own run when it was read. */
  let known: number | undefined;

  async function closed(): Promise<readonly TabRecord[]> {
    const [places, inUse] = await Promise.all([db.getAllFromIndex('places', 'savedAt'), tabsInUse()]);
    return places.filter(({ tab }) => tab !== ownName && !inUse.has(tab));
  }

  async function prune(): Promise<void> {
    const places = await closed();
    for (const { tab, isArchived } of places.slice(0, -MAX_CLOSED_TABS)) if (isArchived) await drop(tab);
    for (const { tab } of places.slice(0, -MAX_CHECKPOINTS)) await db.delete('checkpoints', tab);
  }

  async function amend({ tab, savedAt }: TabRecord, part: Partial<TabRecord>): Promise<void> {
    const transaction = db.transaction('places', 'readwrite');
    const place = await transaction.store.get(tab);
    if (place?.savedAt === savedAt) await transaction.store.put({ ...place, ...part });
    await transaction.done;
  }

  async function drop(tab: string): Promise<void> {
    const transaction = db.transaction(STORES, 'readwrite');
    const places = transaction.objectStore('places').delete(tab);
    await Promise.all([places, ...dropParts(transaction, tab), transaction.done]);
  }

  /** @param isWhole merge the segments since the last checkpoint into one; otherwise a long run would have thousands */
  function deltaOf(run: Run, { sessions, history, awaiting }: RunContext, isWhole: boolean): AutosaveDelta {
    const isNew = written?.run !== run;
    const before = written?.run === run ? written : { count: 0, mergedCount: 0, tabs: new Set<ConsoleTab>(), hasPlan: false };
    const first = isWhole ? before.mergedCount : before.count;
    const { exampleCalls } = run;
    const place: TabRecord = {
      tab: ownName,
      savedAt: Date.now(),
      live: run.live(),
      playhead: run.playhead(),
      isPlaying: run.state().playing,
      isBetweenSteps: currentStep(run.state(), run.playhead()) === undefined,
      undone: run.pendingActions(),
      origins: run.origins(),
      userState: userStateOf(run).getState(),
      examples: { exampleCalls, planned: [] },
      hasActed: run.hasActed(),
      about: run.state().annotations,
      history,
      awaiting,
      meant: sampled?.run === run ? sampled.digests : undefined,
      sessions: sessions && {
        clients: sessions.tabs.map(({ client }) => client),
        closings: (sessions.closed ?? []).map(({ client, closedAt }) => ({ client, closedAt })),
        sides: sessions.sides,
        active: sessions.active,
        open: sessions.open,
        panes: sessions.panes,
        ...(sessions.files && { files: sessions.files }),
      },
    };
    return {
      place,
      ...(isNew ? { scenario: run.scenario } : {}),
      first,
      news: run.journal().slice(first),
      tabs: allSessionsOf(sessions).filter((tab) => !before.tabs.has(tab)),
      ...(before.hasPlan ? {} : { plan: run.planned() }),
    };
  }

  async function put({ place, scenario, first, news, tabs, checkpoint, plan }: AutosaveDelta): Promise<void> {
    const { tab } = place;
    const transaction = db.transaction(STORES, 'readwrite');
    await commitAll(transaction, (add) => {
      add(transaction.objectStore('places').put(place));
      if (scenario !== undefined) {
        add(...dropParts(transaction, tab));
        add(transaction.objectStore('scenarios').put(scenario, tab));
      }
      if (news.length > 0) {
        add(transaction.objectStore('journals').delete(IDBKeyRange.bound([tab, first], [tab, []])));
        add(transaction.objectStore('journals').put(news, [tab, first]));
      }
      for (const each of tabs) add(transaction.objectStore('sessions').put(each, [tab, each.client]));
      if (checkpoint !== undefined) add(transaction.objectStore('checkpoints').put(checkpoint, tab));
      if (plan !== undefined) add(transaction.objectStore('plans').put(plan, tab));
    });
  }

  async function readStored(tab: string): Promise<StoredParts> {
    const transaction = db.transaction(STORES);
    const [place, scenario, parts, tabs, checkpoint, plan] = await Promise.all([
      transaction.objectStore('places').get(tab),
      transaction.objectStore('scenarios').get(tab),
      transaction.objectStore('journals').getAll(allOf(tab)),
      transaction.objectStore('sessions').getAll(allOf(tab)),
      transaction.objectStore('checkpoints').get(tab),
      transaction.objectStore('plans').get(tab),
    ]);
    return { place, scenario, journal: parts.flat(), tabs, checkpoint, plan };
  }

  return {
    async read(tab) {
      const unloadDelta = unloadBuffer.read();
      unloadBuffer.write(undefined);
      const stored = await readStored(tab);
      const isNewer = unloadDelta?.place.tab === tab && unloadDelta.place.savedAt >= (stored.place?.savedAt ?? 0);
      const serialized = runOf(isNewer ? withDelta(stored, unloadDelta) : stored);
      // If the tail cannot be stored now, the next write stores the whole run.
      const isStored =
        !isNewer ||
        (await put(unloadDelta).then(
          () => true,
          () => false,
        ));
      if (tab === ownName && isStored) known = serialized?.journal.length;
      return serialized;
    },
    tabs: async () => new Set(await db.getAllKeys('places')),
    closed,
    amend,
    prune,
    markAsStored(run) {
      if (known !== undefined) written = { run, count: known, mergedCount: known, tabs: new Set(), hasPlan: false };
    },
    setDigests: (run, digests) => {
      sampled = { run, digests };
    },
    async write(run, context, checkpoint) {
      if (needsReconnect) {
        db.close();
        db = await connect();
      }
      needsReconnect = true;
      const isSmall = checkpoint !== undefined && sizeOf(checkpoint) <= MAX_CHECKPOINT_BYTES;
      const change = { ...deltaOf(run, context, isSmall), ...(isSmall ? { checkpoint } : {}) };
      const { length } = run.journal();
      isMerging = isSmall;
      // If the checkpoint exceeds the quota, the rest may still fit.
      await put(change).catch((error: unknown) => (isSmall ? put({ ...change, checkpoint: undefined }) : Promise.reject(error)));
      isMerging = false;
      needsReconnect = false;
      const mergedCount = isSmall ? length : written?.run === run ? written.mergedCount : 0;
      written = { run, count: length, mergedCount, tabs: new Set(allSessionsOf(context.sessions)), hasPlan: true };
    },
    writeOnUnload(run, context) {
      const change = deltaOf(run, context, isMerging);
      unloadBuffer.write(undefined); // an older change must not outlive one that does not fit
      unloadBuffer.write(change);
      // sessionStorage is lost when the tab is closed, so also try the write: the browser may still complete it.
      put(change).catch(() => undefined);
    },
  };
}

function dropParts(change: IDBPTransaction<Schema, typeof STORES, 'readwrite'>, tab: string): Promise<void>[] {
  return [
    change.objectStore('scenarios').delete(tab),
    change.objectStore('checkpoints').delete(tab),
    change.objectStore('plans').delete(tab),
    change.objectStore('journals').delete(allOf(tab)),
    change.objectStore('sessions').delete(allOf(tab)),
  ];
}

/** The records of one tab. */
interface StoredParts {
  readonly place: TabRecord | undefined;
  readonly scenario: Scenario | undefined;
  readonly journal: readonly JournalEntry[];
  readonly tabs: readonly ConsoleTab[];
  readonly checkpoint: Checkpoint | undefined;
  readonly plan: readonly JournalEntry[] | undefined;
}

/** Applies a change in memory, as `put` does in the database. */
function withDelta(stored: StoredParts, { place, scenario, first, news, tabs, plan }: AutosaveDelta): StoredParts {
  const base = scenario === undefined ? stored : { scenario, journal: [], tabs: [], checkpoint: undefined, plan: undefined };
  const journal = news.length > 0 ? [...base.journal.slice(0, first), ...news] : base.journal;
  return { ...base, place, journal, tabs: [...tabs, ...base.tabs], plan: plan ?? base.plan };
}

function runOf({ place, scenario, journal, tabs, checkpoint, plan }: StoredParts): TabRun | undefined {
  if (place === undefined || scenario === undefined) return undefined;
  const { sessions, hasActed = false, history, ...rest } = place;
  const { exampleCalls, planned: recordedPlan } = place.examples;
  const planned = plannedEntries({ journal: plan ?? recordedPlan, exampleCalls }, place.live, hasActed);
  const recordsOf = (client: number) => tabs.filter((tab) => tab.client === client).slice(0, 1);
  const open = (sessions?.clients ?? []).flatMap(recordsOf);
  const closed = sessions?.closings?.flatMap(({ client, closedAt }) => recordsOf(client).map((tab) => ({ ...tab, closedAt })));
  const examples = { exampleCalls, planned };
  return { ...rest, scenario, journal, examples, sessions: sessions && { ...sessions, tabs: open, closed }, checkpoint, history };
}

/** Approximate size in bytes, counting one per character of Latin text. */
function sizeOf({ parts }: Checkpoint): number {
  return parts.bytes.byteLength + parts.text.length + parts.ends.byteLength;
}

/** The range of keys that start with this tab's name. */
function allOf(tab: string): IDBKeyRange {
  return IDBKeyRange.bound([tab], [tab, []]);
}
