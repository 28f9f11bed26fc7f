/**
 * Tracks the timers, animation frames and listeners on `window` and `document` that this project's code registers, so that they end
 * with their test or file. Those of Node and of packages stay, because they belong to state that lasts as long as the worker.
 */
import { setTimeout as sleep } from 'node:timers/promises';

/** Timeouts up to this long get to fire, because modules reset their state in them or cache a promise that they resolve. */
const SHORT_TIMEOUT_MS = 250;

interface Registration {
  /** Its stack starts at the caller. V8 formats it only when it is read. */
  readonly origin: { stack?: string };
  readonly cancel: () => void;
  /** The time to wait before cancelling. */
  readonly waitMs: number;
}

/** These last as long as the file, because its tests may share a server. */
const timers = new Set<Registration>();
const framesAndListeners = new Set<Registration>();

function originOf(callee: (...args: never[]) => unknown): Registration['origin'] {
  const origin = {};
  Error.captureStackTrace(origin, callee);
  return origin;
}

function isOwn({ origin }: Registration): boolean {
  return !/node_modules|node:/.test(origin.stack?.split('\n')[1] ?? '');
}

function trackTimers(startName: string, cancelName: string, registrations: Set<Registration>): void {
  type Callback = (...args: unknown[]) => unknown;
  const cancel: Callback = Reflect.get(globalThis, cancelName);
  function apply(start: Callback, _self: unknown, [callback, delayMs, ...rest]: [Callback, number?, ...unknown[]]): unknown {
    const waitMs = startName === 'setTimeout' && (delayMs ?? 0) <= SHORT_TIMEOUT_MS ? (delayMs ?? 0) + 1 : 0;
    const registration = { origin: originOf(apply), cancel: () => cancel(timer), waitMs };
    function fire(this: unknown, ...args: unknown[]): unknown {
      if (startName !== 'setInterval') registrations.delete(registration);
      return callback.apply(this, args);
    }
    const timer: unknown = start(fire, delayMs, ...rest);
    registrations.add(registration);
    return timer;
  }
  Reflect.set(globalThis, startName, new Proxy(Reflect.get(globalThis, startName), { apply }));
}

function trackListeners(target: EventTarget): void {
  const add = target.addEventListener.bind(target);
  target.addEventListener = function addEventListener(...args): void {
    framesAndListeners.add({ origin: originOf(addEventListener), cancel: () => target.removeEventListener(...args), waitMs: 0 });
    add(...args);
  };
}

trackTimers('setTimeout', 'clearTimeout', timers);
trackTimers('setInterval', 'clearInterval', timers);
if ('document' in globalThis) {
  trackTimers('requestAnimationFrame', 'cancelAnimationFrame', framesAndListeners);
  trackListeners(window);
  trackListeners(document);
}

function cancelAll(registrations: Set<Registration>): void {
  for (const each of registrations) if (isOwn(each)) each.cancel();
  registrations.clear();
}

export function cancelFramesAndListeners(): void {
  cancelAll(framesAndListeners);
}

export async function cancelCallbacks(): Promise<void> {
  const waitMs = [...timers].reduce((most, each) => (each.waitMs > most && isOwn(each) ? each.waitMs : most), 0);
  if (waitMs > 0) await sleep(waitMs);
  cancelAll(timers);
  cancelFramesAndListeners();
}
