/**
 * The service worker: precaches the app so that it opens offline. A version is cached completely or not at all, and waits until the
 * previous one is unused or the user accepts the update. The build injects its file list (`scripts/build/offlinePlugin.ts`).
 */

/** Set by the build. */
declare const VERSION: string;
declare const FILES: readonly string[];
/** The lesson editor's tools. They are cached from their first use on. */
declare const EDITOR_FILES: readonly string[];

/** Minimal service worker types, which TypeScript's DOM library lacks. */
interface ExtendableEvent {
  waitUntil(work: Promise<unknown>): void;
}
interface FetchEvent extends ExtendableEvent {
  readonly request: Request;
  readonly resultingClientId: string;
  respondWith(response: Promise<Response>): void;
}
interface WorkerScope {
  readonly registration: { readonly scope: string; readonly installing: object | null; readonly waiting: object | null };
  readonly clients: {
    claim(): Promise<void>;
    matchAll(options: { includeUncontrolled: boolean }): Promise<readonly { readonly id: string; readonly url: string }[]>;
  };
  skipWaiting(): Promise<void>;
  addEventListener(type: 'install' | 'activate', listener: (event: ExtendableEvent) => void): void;
  addEventListener(type: 'fetch', listener: (event: FetchEvent) => void): void;
  addEventListener(type: 'message', listener: (event: MessageEvent<unknown>) => void): void;
}
const worker = globalThis as unknown as WorkerScope;

const PREFIX = 'etcdscope ';
const CACHE_NAME = `${PREFIX}${worker.registration.scope} ${VERSION}`;
/** Of a browser's six connections to a server. With all of them in use, a chunk that the page needs would wait in line. */
const PARALLEL_DOWNLOADS = 3;

const urlOf = (file: string) => new URL(file, worker.registration.scope).href;

/** An empty cache entry, which tells the next version that the editor has been used. */
const EDITOR_MARKER = urlOf('editor-used');

async function precache(): Promise<void> {
  await cacheFiles(FILES);
  if ((await caches.match(EDITOR_MARKER)) !== undefined) await cacheEditor();
}

async function cacheEditor(): Promise<void> {
  const cache = await caches.open(CACHE_NAME);
  if ((await cache.match(EDITOR_MARKER)) !== undefined) return;
  await cacheFiles(EDITOR_FILES);
  await cache.put(EDITOR_MARKER, new Response());
}

async function cacheFiles(files: readonly string[]): Promise<void> {
  const cache = await caches.open(CACHE_NAME);
  const queue = files.values();
  const download = async () => {
    for (const file of queue) {
      const address = urlOf(file);
      // A content-hashed file is identical in every version.
      const known = file.startsWith('assets/') ? await caches.match(address) : undefined;
      const response = known ?? (await fetch(address, { cache: file.startsWith('assets/') ? 'default' : 'reload' }));
      if (!response.ok) throw new Error(`${address}: ${response.status}`);
      await cache.put(address, response);
    }
  };
  await Promise.all(Array.from({ length: PARALLEL_DOWNLOADS }, download));
}

/**
 * Deletes the caches of other versions, unless one may be in use: by an open tab, which can be any number of versions behind, or by
 * an update.
 *
 * @param openingTabId the tab that is loading this version
 */
async function deleteUnusedCaches(openingTabId: string): Promise<void> {
  const names = await caches.keys();
  const tabs = await worker.clients.matchAll({ includeUncontrolled: true });
  const { scope, installing, waiting } = worker.registration;
  if (installing || waiting || tabs.some(({ id, url }) => id !== openingTabId && url.startsWith(scope))) return;
  for (const name of names) if (name.startsWith(`${PREFIX}${scope} `) && name !== CACHE_NAME) await caches.delete(name);
}

/** Serves the page regardless of its query string, and other files from this version's cache or another one's. */
async function response(request: Request): Promise<Response> {
  const { origin, pathname } = new URL(request.url);
  const isPage = origin + pathname === worker.registration.scope;
  const cache = await caches.open(CACHE_NAME);
  const address = isPage ? urlOf('index.html') : origin + pathname;
  const cached = (await cache.match(address)) ?? (await caches.match(address));
  if (cached === undefined) return fetch(request);
  // Browsers reject a redirected response to a navigation, and many hosts redirect /index.html to ./. A copy is not marked as
  // redirected.
  return cached.redirected ? new Response(cached.body, cached) : cached;
}

worker.addEventListener('install', (event) => event.waitUntil(precache()));
worker.addEventListener('activate', (event) => event.waitUntil(worker.clients.claim()));
worker.addEventListener('fetch', (event) => {
  const { method, mode, url } = event.request;
  if (method !== 'GET' || !url.startsWith(worker.registration.scope)) return;
  // The single file is a download, and always comes from the network.
  if (new URL(url).pathname.endsWith('/etcdscope.html')) return;
  event.respondWith(response(event.request));
  if (EDITOR_FILES.some((file) => urlOf(file) === url)) event.waitUntil(cacheEditor());
  if (mode === 'navigate') event.waitUntil(deleteUnusedCaches(event.resultingClientId));
});
worker.addEventListener('message', ({ data }) => {
  if (data === 'begin') void worker.skipWaiting();
});
