/**
 * Keeps the page in the browser, so that it opens without a network. A version is kept whole or not at all, and rests until nobody uses the
 * one before, or somebody asks for it. The build puts it beside the page and writes down what belongs to it (`scripts/vite/offline.ts`).
 */

/** Set by the build. */
declare const VERSION: string;
declare const FILES: readonly string[];

/** What the browser library has of a service worker's world is not among a page's. */
interface Waiting {
  waitUntil(work: Promise<unknown>): void;
}
interface Asked extends Waiting {
  readonly request: Request;
  respondWith(answer: Promise<Response>): void;
}
interface World {
  readonly registration: { readonly scope: string };
  readonly clients: { claim(): Promise<void> };
  skipWaiting(): Promise<void>;
  addEventListener(type: 'install' | 'activate', listener: (event: Waiting) => void): void;
  addEventListener(type: 'fetch', listener: (event: Asked) => void): void;
  addEventListener(type: 'message', listener: (event: MessageEvent<unknown>) => void): void;
}
const world = globalThis as unknown as World;

const PREFIX = 'etcdscope ';
const MINE = `${PREFIX}${world.registration.scope} ${VERSION}`;
/** A page of the version before, in another tab, may still ask for its parts. */
const MOST_VERSIONS = 2;

const addressOf = (file: string) => new URL(file, world.registration.scope).href;

async function take(): Promise<void> {
  const cache = await caches.open(MINE);
  await Promise.all(
    FILES.map(async (file) => {
      const address = addressOf(file);
      // A name with a hash in it is the same file in every version.
      const known = file.startsWith('assets/') ? await caches.match(address) : undefined;
      const answer = known ?? (await fetch(address, { cache: file.startsWith('assets/') ? 'default' : 'reload' }));
      if (!answer.ok) throw new Error(`${address}: ${answer.status}`);
      await cache.put(address, answer);
    }),
  );
}

async function leaveOld(): Promise<void> {
  const names = (await caches.keys()).filter((name) => name.startsWith(`${PREFIX}${world.registration.scope} `) && name !== MINE);
  for (const name of names.slice(0, -(MOST_VERSIONS - 1))) await caches.delete(name);
}

/** The page itself, whatever its address says behind `?`; or a part of it, of this version or of the one before. */
async function answer(request: Request): Promise<Response> {
  const { origin, pathname } = new URL(request.url);
  const isPage = origin + pathname === world.registration.scope;
  const cache = await caches.open(MINE);
  const address = isPage ? addressOf('index.html') : origin + pathname;
  const cached = (await cache.match(address)) ?? (await caches.match(address));
  if (cached === undefined) return fetch(request);
  // Browsers reject a redirected response to a navigation, and many hosts redirect /index.html to ./. A copy is not marked as redirected.
  return cached.redirected ? new Response(cached.body, cached) : cached;
}

world.addEventListener('install', (event) => event.waitUntil(take()));
world.addEventListener('activate', (event) => event.waitUntil(leaveOld().then(() => world.clients.claim())));
world.addEventListener('fetch', (event) => {
  const { method, url } = event.request;
  if (method === 'GET' && url.startsWith(world.registration.scope)) event.respondWith(answer(event.request));
});
world.addEventListener('message', ({ data }) => {
  if (data === 'begin') void world.skipWaiting();
});
