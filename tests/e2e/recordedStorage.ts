/**
 * Restores the storage that tests/released/recordStorage.ts recorded. Playwright's `setStorageState` reads the same format, but it
 * empties the HTTP cache, after which the page takes twice as long to load.
 */
import type { Page } from '@playwright/test';
import { resetBrowser } from './fixtures.ts';

interface Entry<Key> {
  readonly k: Key;
  readonly v: Encoded;
}

/** Playwright's encoding of a value that JSON cannot hold. */
type Encoded =
  | string
  | number
  | boolean
  | { readonly v: string }
  | { readonly ref: number }
  /** A typed array: its bytes in base64, and its kind. */
  | { readonly ta: { readonly b: string; readonly k: 'ui8' | 'ui32' } }
  | { readonly id: number; readonly a: readonly Encoded[] }
  | { readonly id: number; readonly o: readonly Entry<string>[] }
  | { readonly id: number; readonly m: readonly Entry<Encoded>[] };

interface RecordedStore extends IDBObjectStoreParameters {
  readonly name: string;
  readonly indexes: readonly (IDBIndexParameters & { readonly name: string; readonly keyPath: string })[];
  readonly records: readonly { readonly key?: IDBValidKey; readonly value?: unknown; readonly valueEncoded?: Encoded }[];
}

export interface RecordedStorage {
  readonly indexedDB: readonly { readonly name: string; readonly version: number; readonly stores: readonly RecordedStore[] }[];
  readonly localStorage: readonly { readonly name: string; readonly value: string }[];
  readonly sessionStorage: Readonly<Record<string, string>>;
}

/** Leaves the app, and replaces all of its storage. */
export async function restoreStorage(page: Page, recorded: RecordedStorage): Promise<void> {
  await resetBrowser(page);
  // As text, because Playwright is slow to pass a large object.
  await page.evaluate(writeStorage, JSON.stringify(recorded));
}

/** Runs in the page. */
async function writeStorage(json: string): Promise<void> {
  function decode(encoded: Encoded, objects: Map<number, unknown>): unknown {
    if (typeof encoded !== 'object') return encoded;
    if ('ref' in encoded) return objects.get(encoded.ref);
    if ('v' in encoded && encoded.v === 'undefined') return undefined;
    if ('v' in encoded && encoded.v === 'null') return null;
    if ('ta' in encoded) {
      const bytes = Uint8Array.from(atob(encoded.ta.b), (char) => char.charCodeAt(0));
      return encoded.ta.k === 'ui8' ? bytes : new Uint32Array(bytes.buffer);
    }
    const inner = (each: Encoded) => decode(each, objects);
    let value: unknown;
    if ('a' in encoded) value = encoded.a.map(inner);
    else if ('o' in encoded) value = Object.fromEntries(encoded.o.map(({ k, v }) => [k, inner(v)]));
    else if ('m' in encoded) value = new Map(encoded.m.map(({ k, v }) => [inner(k), inner(v)]));
    else throw new Error(`unknown encoding: ${JSON.stringify(encoded)}`);
    objects.set(encoded.id, value);
    return value;
  }

  const recorded: RecordedStorage = JSON.parse(json);
  for (const { name, value } of recorded.localStorage) localStorage.setItem(name, value);
  Object.assign(sessionStorage, recorded.sessionStorage);
  for (const { name, version, stores } of recorded.indexedDB) {
    const opening = indexedDB.open(name, version);
    await new Promise((resolve, reject) => {
      opening.addEventListener('success', resolve);
      opening.addEventListener('upgradeneeded', () => {
        try {
          for (const { name: storeName, indexes, records, ...parameters } of stores) {
            const store = opening.result.createObjectStore(storeName, parameters);
            for (const index of indexes) store.createIndex(index.name, index.keyPath, index);
            for (const { key, value, valueEncoded } of records)
              store.add(valueEncoded === undefined ? value : decode(valueEncoded, new Map()), key);
          }
        } catch (error) {
          reject(error);
        }
      });
      opening.addEventListener('error', () => reject(opening.error));
    });
    opening.result.close();
  }
}
