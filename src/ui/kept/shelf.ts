/**
 * Runs as this browser keeps them, one for each tab: in parts, so that only what is new is written. What belongs together is written at once
 * or not at all.
 */
import { type DBSchema, type IDBPDatabase, type IDBPTransaction, openDB } from 'idb';
import { type Checkpoint, type JournalEntry, plannedOf, type Run, type Scenario } from '../../workers/index.ts';
import type { ConsoleTab, Sessions } from '../stores/consoles.ts';
import type { ShelvedRun } from '../stores/shelved.ts';
import type { Change, Place, TabHistory } from './change.ts';
import type { Meant } from './meant.ts';
import { tabsInUse } from './tab.ts';
import { leaveTail, takeTail } from './tail.ts';
import { commitAll } from './transaction.ts';

interface Shelved extends DBSchema {
  readonly places: { key: string; value: Place; indexes: { savedAt: number } };
  readonly scenarios: { key: string; value: Scenario };
  /** A run's entries, in parts: the number is that of the first. */
  readonly journals: { key: [tab: string, first: number]; value: readonly JournalEntry[] };
  readonly sessions: { key: [tab: string, client: number]; value: ConsoleTab };
  /** Since version 2: the newest one of each run. What is read without it is the same, and takes longer. */
  readonly checkpoints: { key: string; value: Checkpoint };
  /** Since version 3: what a run had planned when it was first written; before, what it still had stood with its place. */
  readonly plans: { key: string; value: readonly JournalEntry[] };
}

const VERSION = 3;
const STORES = ['places', 'scenarios', 'journals', 'sessions', 'checkpoints', 'plans'] as const;

export interface TabRun extends ShelvedRun, Pick<Place, 'meant'> {
  /** Undefined: stored by release 7237d82 or earlier. */
  readonly history: TabHistory | undefined;
}

/** A tab that was closed or killed, with its last run. */
export interface ClosedTab {
  readonly tab: string;
  /** ms since 1970. */
  readonly savedAt: number;
  readonly shelved: TabRun;
}

/** The state of the page that is stored with its run. */
export interface RunContext {
  readonly sessions: Sessions | undefined;
  readonly history: TabHistory;
}

export interface Shelf {
  /** Undefined: there is none of this tab. */
  read(tab: string): Promise<TabRun | undefined>;
  /** All tabs whose runs are kept. */
  tabs(): Promise<ReadonlySet<string>>;
  /** The places of closed tabs, oldest first. */
  closed(): Promise<readonly Place[]>;
  /** Changes the place of a closed tab, unless the tab has written again since `place` was read. */
  amend(place: Place, change: Partial<Place>): Promise<void>;
  /** Deletes the oldest archived runs of closed tabs. */
  prune(): Promise<void>;
  /** The run goes on that was read last: what there is of it need not be written again. */
  goOn(run: Run): void;
  /** From now on that is written with this run. */
  mean(run: Run, meant: Meant): void;
  /** Writes what has changed since the last time. After a rejection the next call writes it again. @param checkpoint a new one of this run */
  write(run: Run, context: RunContext, checkpoint?: Checkpoint): Promise<void>;
  /** The same of a page that ends now, with no time to wait for the browser. */
  leave(run: Run, context: RunContext): void;
  /** Forgets the run of the tab that writes. */
  clear(): Promise<void>;
}

/** What is there of a run. */
interface Written {
  readonly run: Run;
  /** Entries of its journal; up to `whole` they are in parts that stay. */
  readonly count: number;
  readonly whole: number;
  readonly tabs: ReadonlySet<ConsoleTab>;
  readonly hasPlan: boolean;
}

/** Of tabs that were closed so many are kept: whoever opens one again finds its run. */
const MOST_CLOSED = 12;
/** The newest of them keep their checkpoints; the others are played from their start. */
const MOST_CHECKPOINTS = 2;
/** A checkpoint that takes more is not kept, bytes. */
const LARGEST_CHECKPOINT = 64_000_000;

async function connect(): Promise<IDBPDatabase<Shelved>> {
  const db = await openDB<Shelved>('etcdscope', VERSION, {
    upgrade(db, before) {
      if (before < 1) {
        db.createObjectStore('places', { keyPath: 'tab' }).createIndex('savedAt', 'savedAt');
        db.createObjectStore('scenarios');
        db.createObjectStore('journals');
        db.createObjectStore('sessions');
      }
      if (before < 2) db.createObjectStore('checkpoints');
      if (before < 3) db.createObjectStore('plans');
    },
    // A newer page in another tab.
    blocking: () => db.close(),
  });
  return db;
}

/** @param mine the tab that writes */
export async function openShelf(mine: string): Promise<Shelf> {
  let db = await connect();
  /** The last write failed, perhaps because the browser closed the connection. */
  let needsReconnect = false;
  /** What has been written, of which run. */
  let written: Written | undefined;
  /** The parts since the last checkpoint are becoming one. */
  let isMerging = false;
  let means: { readonly run: Run; readonly meant: Meant } | undefined;
  /** Entries of the run that was read, if it is this tab's own. */
  let known: number | undefined;

  async function closed(): Promise<readonly Place[]> {
    const [places, inUse] = await Promise.all([db.getAllFromIndex('places', 'savedAt'), tabsInUse()]);
    return places.filter(({ tab }) => tab !== mine && !inUse.has(tab));
  }

  async function prune(): Promise<void> {
    const places = await closed();
    for (const { tab, isArchived } of places.slice(0, -MOST_CLOSED)) if (isArchived) await drop(tab);
    for (const { tab } of places.slice(0, -MOST_CHECKPOINTS)) await db.delete('checkpoints', tab);
  }

  async function amend({ tab, savedAt }: Place, part: Partial<Place>): Promise<void> {
    const change = db.transaction('places', 'readwrite');
    const place = await change.store.get(tab);
    if (place?.savedAt === savedAt) await change.store.put({ ...place, ...part });
    await change.done;
  }

  async function drop(tab: string): Promise<void> {
    const change = db.transaction(STORES, 'readwrite');
    const places = change.objectStore('places').delete(tab);
    await Promise.all([places, ...dropParts(change, tab), change.done]);
  }

  /** @param isWhole with the parts since the last checkpoint, as one: a long run would be read in thousands of them */
  function changeOf(run: Run, { sessions, history }: RunContext, isWhole: boolean): Change {
    const isNew = written?.run !== run;
    const before = written?.run === run ? written : { count: 0, whole: 0, tabs: new Set<ConsoleTab>(), hasPlan: false };
    const first = isWhole ? before.whole : before.count;
    const tabs = sessions?.tabs ?? [];
    const { exampleCalls } = run;
    const place: Place = {
      tab: mine,
      savedAt: Date.now(),
      live: run.live(),
      playhead: run.playhead(),
      isPlaying: run.state().playing,
      undone: run.undone(),
      examples: { exampleCalls, planned: [] },
      hasActed: run.hasActed(),
      about: run.state().about,
      history,
      meant: means?.run === run ? means.meant : undefined,
      sessions: sessions && { clients: tabs.map(({ client }) => client), active: sessions.active, open: sessions.open },
    };
    return {
      place,
      ...(isNew ? { scenario: run.scenario } : {}),
      first,
      news: run.journal().slice(first),
      tabs: tabs.filter((tab) => !before.tabs.has(tab)),
      ...(before.hasPlan ? {} : { plan: run.planned() }),
    };
  }

  async function put({ place, scenario, first, news, tabs, checkpoint, plan }: Change): Promise<void> {
    const { tab } = place;
    const change = db.transaction(STORES, 'readwrite');
    await commitAll(change, (add) => {
      add(change.objectStore('places').put(place));
      if (scenario !== undefined) {
        add(...dropParts(change, tab));
        add(change.objectStore('scenarios').put(scenario, tab));
      }
      if (news.length > 0) {
        add(change.objectStore('journals').delete(IDBKeyRange.bound([tab, first], [tab, []])));
        add(change.objectStore('journals').put(news, [tab, first]));
      }
      for (const each of tabs) add(change.objectStore('sessions').put(each, [tab, each.client]));
      if (checkpoint !== undefined) add(change.objectStore('checkpoints').put(checkpoint, tab));
      if (plan !== undefined) add(change.objectStore('plans').put(plan, tab));
    });
  }

  async function readStored(tab: string): Promise<Stored> {
    const look = db.transaction(STORES);
    const [place, scenario, parts, tabs, checkpoint, plan] = await Promise.all([
      look.objectStore('places').get(tab),
      look.objectStore('scenarios').get(tab),
      look.objectStore('journals').getAll(allOf(tab)),
      look.objectStore('sessions').getAll(allOf(tab)),
      look.objectStore('checkpoints').get(tab),
      look.objectStore('plans').get(tab),
    ]);
    return { place, scenario, journal: parts.flat(), tabs, checkpoint, plan };
  }

  return {
    async read(tab) {
      const tail = takeTail(tab);
      const stored = await readStored(tab);
      const isNewer = tail !== undefined && tail.place.savedAt >= (stored.place?.savedAt ?? 0);
      const shelved = runOf(isNewer ? withChange(stored, tail) : stored);
      // If the tail cannot be stored now, the next write stores the whole run.
      const isStored =
        !isNewer ||
        (await put(tail).then(
          () => true,
          () => false,
        ));
      if (tab === mine && isStored) known = shelved?.journal.length;
      return shelved;
    },
    tabs: async () => new Set(await db.getAllKeys('places')),
    closed,
    amend,
    prune,
    goOn(run) {
      if (known !== undefined) written = { run, count: known, whole: known, tabs: new Set(), hasPlan: false };
    },
    mean: (run, meant) => {
      means = { run, meant };
    },
    async write(run, context, checkpoint) {
      if (needsReconnect) {
        db.close();
        db = await connect();
      }
      needsReconnect = true;
      const isSmall = checkpoint !== undefined && sizeOf(checkpoint) <= LARGEST_CHECKPOINT;
      const change = { ...changeOf(run, context, isSmall), ...(isSmall ? { checkpoint } : {}) };
      const { length } = run.journal();
      isMerging = isSmall;
      // Where there is no room for a checkpoint, there may be for all else.
      await put(change).catch((error: unknown) => (isSmall ? put({ ...change, checkpoint: undefined }) : Promise.reject(error)));
      isMerging = false;
      needsReconnect = false;
      const whole = isSmall ? length : written?.run === run ? written.whole : 0;
      written = { run, count: length, whole, tabs: new Set(context.sessions?.tabs), hasPlan: true };
    },
    leave(run, context) {
      const change = changeOf(run, context, isMerging);
      leaveTail(change);
      // What a tab leaves there goes with it when it is closed, and the browser may still find the time.
      put(change).catch(() => undefined);
    },
    async clear() {
      written = undefined;
      await drop(mine);
    },
  };
}

function dropParts(change: IDBPTransaction<Shelved, typeof STORES, 'readwrite'>, tab: string): Promise<void>[] {
  return [
    change.objectStore('scenarios').delete(tab),
    change.objectStore('checkpoints').delete(tab),
    change.objectStore('plans').delete(tab),
    change.objectStore('journals').delete(allOf(tab)),
    change.objectStore('sessions').delete(allOf(tab)),
  ];
}

/** The records of one tab. */
interface Stored {
  readonly place: Place | undefined;
  readonly scenario: Scenario | undefined;
  readonly journal: readonly JournalEntry[];
  readonly tabs: readonly ConsoleTab[];
  readonly checkpoint: Checkpoint | undefined;
  readonly plan: readonly JournalEntry[] | undefined;
}

/** Applies a change in memory, as `put` does in the database. */
function withChange(stored: Stored, { place, scenario, first, news, tabs, plan }: Change): Stored {
  const base = scenario === undefined ? stored : { scenario, journal: [], tabs: [], checkpoint: undefined, plan: undefined };
  const journal = news.length > 0 ? [...base.journal.slice(0, first), ...news] : base.journal;
  return { ...base, place, journal, tabs: [...tabs, ...base.tabs], plan: plan ?? base.plan };
}

function runOf({ place, scenario, journal, tabs, checkpoint, plan }: Stored): TabRun | undefined {
  if (place === undefined || scenario === undefined) return undefined;
  const { sessions, hasActed = false, history, ...rest } = place;
  const { exampleCalls, planned: noted } = place.examples;
  const planned = plannedOf({ journal: plan ?? noted, exampleCalls }, place.live, hasActed);
  const open = (sessions?.clients ?? []).flatMap((client) => tabs.find((tab) => tab.client === client) ?? []);
  const examples = { exampleCalls, planned };
  return { ...rest, scenario, journal, examples, sessions: sessions && { ...sessions, tabs: open }, checkpoint, history };
}

/** Bytes, about: a text of nothing but Latin letters has one for each. */
function sizeOf({ parts }: Checkpoint): number {
  return parts.bytes.byteLength + parts.text.length + parts.ends.byteLength;
}

/** Keys that begin with this tab. */
function allOf(tab: string): IDBKeyRange {
  return IDBKeyRange.bound([tab], [tab, []]);
}
