/**
 * A JSON record in web storage: a single value, or entries with ids. Each access rereads the key, which other tabs share, and a
 * write replaces only its own entry. What storage refuses stays in memory. The first paint loads this file.
 */
import { guardUnload } from './guardUnload.ts';
import { array, object, string } from './parsers.ts';

/** One key of web storage, as text. No method throws: the page works without storage. */
export interface StorageItem {
  /** Undefined: the key is missing, or storage is unavailable. */
  read(): string | undefined;
  /** Undefined removes the key. @returns false if storage is full or unavailable */
  write(text: string | undefined): boolean;
  /** Calls `onChange` when another tab has changed the key. @returns a function that unsubscribes */
  subscribe(onChange: () => void): () => void;
}

/** Only a record with a layout takes ids. */
export interface JsonRecord<T> extends Pick<StorageItem, 'subscribe'> {
  /** Undefined: it is missing or cannot be read. */
  read(id?: string): T | undefined;
  /** The readable entries, the one written last first. */
  entries(): Entries<T>;
  /** Undefined removes it. @returns false if the change is only in memory */
  write(value: T | undefined, id?: string): boolean;
  /** Without an id, whether all entries are. */
  isStored(id?: string): boolean;
  /** Discards the change in memory and reads what is stored, for a caller that merges it with a copy of its own. */
  revert(id?: string): T | undefined;
}

type Entries<T = unknown> = readonly (readonly [id: string, value: T])[];

/** Converts between a record's JSON and its entries. `split` throws if the JSON has another shape. */
interface RecordLayout {
  split(json: unknown): Entries;
  join(entries: Entries): unknown;
}

const SINGLE: RecordLayout = { split: (json) => [['', json]], join: (entries) => entries[0]?.[1] };
export const MAP: RecordLayout = { split: (json) => Object.entries(object(json)), join: Object.fromEntries };

/** An array of objects, each with its id in `field`. */
export function listBy(field: string, maxCount = Infinity): RecordLayout {
  return {
    split: (json) => array(json).map((entry) => [attempt(() => string(object(entry)[field])) ?? '', entry]),
    join: (entries) => entries.slice(0, maxCount).map(([, entry]) => entry),
  };
}

export interface RecordOptions<T> {
  readonly layout?: RecordLayout;
  /** The inverse of the parser, if `T` is not the stored JSON. Undefined: the value cannot be stored. */
  readonly serialize?: (value: T, id: string) => unknown;
  /** Asks before the page unloads while a change is only in memory. */
  readonly warnsOnUnload?: boolean;
}

/** Returns undefined or throws if the entry cannot be read. */
export type EntryParser<T> = (json: unknown, id: string) => T | undefined;

export function attempt<T>(action: () => T): T | undefined {
  try {
    return action();
  } catch {
    return undefined;
  }
}

/** The memory of every record. Tests clear it, since they share this module. */
export const UNSTORED_CHANGES: Map<string, unknown>[] = [];

/** @param keepCopy gets unreadable text before it is overwritten, and returns false to prevent that */
export function createRecord<T>(
  item: StorageItem,
  keepCopy: (text: string, id?: string) => boolean,
  parse: EntryParser<T>,
  { layout = SINGLE, serialize = (value) => value, warnsOnUnload = false }: RecordOptions<T> = {},
): JsonRecord<T> {
  /** By id, oldest first. `replaced` is the entry's stored JSON at the time. */
  const unstored = new Map<string, { readonly value: T | undefined; readonly replaced: string | undefined }>();
  UNSTORED_CHANGES.push(unstored);
  let removeGuard: (() => void) | undefined;

  const split = (text: string | undefined) => (text === undefined ? [] : attempt(() => layout.split(JSON.parse(text))));
  const storedJson = (id: string) => split(item.read())?.find(([other]) => other === id)?.[1];
  const parseEntry = (json: unknown, id: string) => (json === undefined ? undefined : attempt(() => parse(json, id)));

  function store(value: T | undefined, id: string): boolean {
    const text = item.read();
    const entries = split(text);
    const replaced = entries?.filter(([other]) => other === id) ?? [];
    const json = value === undefined ? undefined : serialize(value, id);
    if (value !== undefined && json === undefined) return false;
    if (text !== undefined && entries === undefined && !keepCopy(text)) return false;
    if (replaced.some(([, old]) => parseEntry(old, id) === undefined && !keepCopy(JSON.stringify(old), id))) return false;
    const others = entries?.filter(([other]) => other !== id) ?? [];
    const next: Entries = json === undefined ? others : [[id, json], ...others];
    const nextText: string | undefined = next.length === 0 ? undefined : JSON.stringify(layout.join(next));
    return nextText === text || item.write(nextText);
  }

  /** Skips an entry that another tab has changed meanwhile. @returns whether changes remain in memory */
  function retry(): boolean {
    for (const [id, { value, replaced }] of unstored)
      if (JSON.stringify(storedJson(id)) === replaced && store(value, id)) unstored.delete(id);
    return unstored.size > 0;
  }

  const read = (id = '') => (unstored.has(id) ? unstored.get(id)?.value : parseEntry(storedJson(id), id));
  return {
    read,
    entries() {
      const stored =
        split(item.read())?.flatMap(([id, json]) => (unstored.has(id) ? [] : [[id, parseEntry(json, id)] as const])) ?? [];
      const inMemory = [...unstored].map(([id, { value }]) => [id, value] as const).reverse();
      return [...inMemory, ...stored].flatMap(([id, value]) => (value === undefined ? [] : [[id, value] as const]));
    },
    write(value, id = '') {
      unstored.delete(id);
      const isStored = store(value, id);
      if (isStored) retry();
      else unstored.set(id, { value, replaced: JSON.stringify(storedJson(id)) });
      removeGuard?.();
      if (warnsOnUnload && unstored.size > 0) removeGuard = guardUnload(retry);
      return isStored;
    },
    isStored: (id) => (id === undefined ? unstored.size === 0 : !unstored.has(id)),
    revert(id = '') {
      unstored.delete(id);
      return read(id);
    },
    subscribe: item.subscribe,
  };
}
