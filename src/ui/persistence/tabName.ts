/**
 * Gives each tab a name of its own, under which its run is persisted. A duplicated tab inherits the name with sessionStorage and
 * must take a new one. Web Locks detect that; on plain http and on disk, a flag in sessionStorage and a BroadcastChannel do.
 */

import { thisCopy } from '../core/hosting/thisCopy.ts';
import { randomId } from '../core/stores/recentRuns.ts';
import { WEB_STORAGE } from './storage.ts';

const { tabName, tabNameInUse } = WEB_STORAGE;
const LOCK_PREFIX = 'etcdscope tab ';
const CHANNEL = 'etcdscope.tabs';
const PING = 'ping';
/** During a reload the previous page may hold the lock for this long. */
const LOCK_TIMEOUT_MS = 400;
const PING_TIMEOUT_MS = 200;

/** The name that this tab had before the reload. Undefined: it is a new tab, or sessionStorage is forbidden. */
export function previousTabName(): string | undefined {
  return tabName.read();
}

let announce: (name: string) => void;
/** The name that this page has taken. Never resolves on a page without autosave. */
export const ownTabName = new Promise<string>((resolve) => {
  announce = resolve;
});

/** Names of the tabs that are open. Without Web Locks a frozen tab is missing from them. */
export async function tabsInUse(): Promise<ReadonlySet<string>> {
  const locks = webLocks();
  if (locks !== undefined) {
    const { held = [] } = await locks.query();
    return new Set(held.map(({ name = '' }) => name.replace(LOCK_PREFIX, '')));
  }
  const names = new Set<string>();
  const channel = new BroadcastChannel(CHANNEL);
  channel.addEventListener('message', ({ data }) => data !== PING && names.add(String(data)));
  channel.postMessage(PING);
  await new Promise((resolve) => setTimeout(resolve, PING_TIMEOUT_MS));
  channel.close();
  return names;
}

/** Takes a name for the lifetime of the page: `before`, or a new one if another tab has that. */
export async function acquireTabName(before: string | undefined): Promise<string> {
  const locks = webLocks();
  const isFree = async (name: string) =>
    locks === undefined ? tabNameInUse.read() === undefined && !(await tabsInUse()).has(name) : await lock(locks, name);
  const name = before !== undefined && (await isFree(before)) ? before : randomId();
  if (locks === undefined) holdWithoutLocks(name);
  else if (name !== before) void lock(locks, name);
  tabName.write(name);
  announce(name);
  return name;
}

/** Undefined where tabs do not share them, and outside a secure context, although the type says otherwise. */
function webLocks(): LockManager | undefined {
  return thisCopy().sharesLocks ? (navigator.locks ?? undefined) : undefined;
}

/** Exported for tests. @returns false if another tab holds the lock */
export async function lock(locks: Pick<LockManager, 'request'>, name: string): Promise<boolean> {
  const request = (options: LockOptions) =>
    new Promise<boolean>((resolve) => {
      const holdForever = (granted: Lock | null) => {
        resolve(granted !== null);
        return granted && new Promise<void>(() => {});
      };
      locks.request(LOCK_PREFIX + name, options, holdForever).catch(() => resolve(false));
    });
  // The first request has no timeout, which on a busy machine could expire before a free lock is granted.
  return (await request({ ifAvailable: true })) || request({ signal: AbortSignal.timeout(LOCK_TIMEOUT_MS) });
}

function holdWithoutLocks(name: string): void {
  const channel = new BroadcastChannel(CHANNEL);
  channel.addEventListener('message', ({ data }) => data === PING && channel.postMessage(name));
  tabNameInUse.write(name);
  window.addEventListener('pagehide', () => tabNameInUse.write(undefined));
  window.addEventListener('pageshow', () => tabNameInUse.write(name));
}
