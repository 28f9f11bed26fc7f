/**
 * Init scripts that make the page independent of the machine's speed. Its clock, timers and animation frames advance only in
 * `tick`, and only while no asynchronous work is pending. Playwright sends each function as text, so it cannot use anything else in
 * this module.
 */

interface PendingWork {
  /** Description by token. */
  readonly pending: Map<unknown, string>;
  /** Grows with every message, and whenever work ends. */
  eventCount: number;
  startedRuns: number;
  openRuns: number;
  track<T>(promise: Promise<T>, description: string): Promise<T>;
}

declare global {
  interface Window {
    work: PendingWork;
    /**
     * Advances the clock by one frame of 100 ms, and waits until the page is idle.
     * @param isAborted ends the wait early
     */
    tick(isAborted: () => boolean): Promise<void>;
  }
}

/** Tracks downloads, storage and locks. `serveBuild` adds dynamic imports. */
export function trackBrowserWork(): void {
  const work: PendingWork = {
    pending: new Map(),
    eventCount: 0,
    startedRuns: 0,
    openRuns: 0,
    track(promise, description) {
      const end = () => work.pending.delete(promise) && work.eventCount++;
      work.pending.set(promise, description);
      promise.then(end, end);
      return promise;
    },
  };
  window.work = work;

  function firstEvent(target: EventTarget, types: readonly string[]): Promise<unknown> {
    return new Promise((resolve) => {
      for (const type of types) target.addEventListener(type, resolve);
    });
  }
  /** @param endEvents for a method that returns an event target instead of a promise */
  function trackCalls(owner: object, method: string, endEvents?: readonly string[]): void {
    const original = Reflect.get(owner, method);
    Reflect.set(owner, method, function (this: unknown, ...args: unknown[]) {
      const result = original.apply(this, args);
      void work.track(endEvents ? firstEvent(result, endEvents) : result, method);
      return endEvents ? result : result.then(); // a new promise, so that an unhandled rejection is still reported
    });
  }
  trackCalls(window, 'fetch');
  for (const method of ['text', 'json', 'arrayBuffer', 'blob']) trackCalls(Response.prototype, method);
  for (const method of ['text', 'arrayBuffer']) trackCalls(Blob.prototype, method);
  for (const method of ['write', 'writeText']) trackCalls(navigator.clipboard, method);
  trackCalls(FontFace.prototype, 'load');
  trackCalls(HTMLImageElement.prototype, 'decode');
  trackCalls(indexedDB, 'databases');
  trackCalls(indexedDB, 'open', ['success', 'error']);
  trackCalls(IDBDatabase.prototype, 'transaction', ['complete', 'abort']);
  trackCalls(navigator.locks, 'query');

  // A lock may be held for good, so only the wait for it counts.
  navigator.locks.request = new Proxy(navigator.locks.request, {
    apply(request, locks, args) {
      const events = new EventTarget();
      const end = () => events.dispatchEvent(new Event('end'));
      const onGranted = args.pop();
      void work.track(firstEvent(events, ['end']), 'lock');
      return Reflect.apply(request, locks, [...args, (lock: Lock) => end() && onGranted(lock)]).finally(end);
    },
  });
  const { appendChild } = Node.prototype;
  HTMLHeadElement.prototype.appendChild = function (node) {
    if (node instanceof HTMLLinkElement && node.rel === 'stylesheet')
      void work.track(firstEvent(node, ['load', 'error']), node.href);
    appendChild.call(this, node);
    return node;
  };
}

/** Tracks the requests to workers, and counts runs by their bus workers. */
export function trackWorkers(): void {
  const { work } = window;
  const otherPorts = new WeakMap<object, MessagePort>();
  window.MessageChannel = class extends MessageChannel {
    constructor() {
      super();
      otherPorts.set(this.port2, this.port1);
      this.port1.addEventListener('message', () => work.eventCount++); // React schedules its renders this way
    }
  };

  /** Comlink's calls have an id. Advances have none, and are sent one at a time. */
  function trackRequests(endpoint: Worker | MessagePort, role: string, terminated: AbortSignal): void {
    /** The time of the historian's checkpoint, until its last backfill is requested. */
    let backfillEnd: number | undefined;
    /** Ids of the unanswered requests that may be waiting for the backfill. */
    const deferred = new Set<string>();
    function awaitResponse(token: unknown, description: string): void {
      work.pending.set(token, `${role} ${description}`);
      terminated.addEventListener('abort', () => work.pending.delete(token));
    }
    endpoint.postMessage = new Proxy(endpoint.postMessage, {
      apply(post, _, [message, transfer = []]) {
        for (const port of transfer.map((each: object) => otherPorts.get(each))) if (port) trackRequests(port, role, terminated);
        Reflect.apply(post, endpoint, [message, transfer]);
        if (terminated.aborted || !(message.type === 'APPLY' || 'until' in message)) return;
        const method = String(message.path ?? 'advance');
        const secondArgument = message.argumentList?.[1]?.value;
        if (role === 'historian' && method === 'start') backfillEnd = secondArgument?.at;
        if (method === 'backfill' && secondArgument === backfillEnd) {
          backfillEnd = undefined;
          for (const id of deferred) awaitResponse(id, 'deferred request');
        }
        if (backfillEnd === undefined) return awaitResponse(message.id ?? endpoint, method);
        // The backfill needs the page's timers, so wait only until the worker has read the request and answered a ping.
        const ping = { id: `ping ${message.id}`, type: 'GET', path: ['ping'] };
        deferred.add(message.id);
        awaitResponse(ping.id, method);
        Reflect.apply(post, endpoint, [ping]);
      },
    });
    endpoint.addEventListener('message', (event) => {
      const { id } = Reflect.get(event, 'data');
      deferred.delete(id);
      work.pending.delete(id ?? endpoint);
      work.eventCount++;
    });
  }

  window.Worker = new Proxy(Worker, {
    construct(RealWorker, [url, options]) {
      // The single file starts once a worker without a name has answered.
      if (options === undefined) {
        const probe = new RealWorker(url);
        void work.track(new Promise((resolve) => probe.addEventListener('message', resolve)), 'probe');
        return probe;
      }
      // These two follow the wall clock, and never start: the page paints the stage itself, and a search lasts until it is stopped.
      if (/^(painter|search)/.test(options.name)) return Object.assign(new EventTarget(), { postMessage() {}, terminate() {} });
      const worker = new RealWorker(url, options);
      const termination = new AbortController();
      termination.signal.addEventListener('abort', worker.terminate.bind(worker));
      worker.terminate = () => termination.abort();
      trackRequests(worker, options.name, termination.signal);
      if (options.name === 'bus') {
        work.startedRuns++;
        work.openRuns++;
        termination.signal.addEventListener('abort', () => work.openRuns--);
      }
      return worker;
    },
  });
}

/** Replaces the clock and the random numbers. The date continues across loads. */
export function installClock(): void {
  const FRAME_MS = 100;
  const { work } = window;
  const realTimeout = setTimeout.bind(window);
  const realFrame = requestAnimationFrame.bind(window);
  const loadedAt = Number(sessionStorage.getItem('randomUser.date') ?? Date.UTC(2030, 0)) + FRAME_MS;
  const timers = new Map<number, { readonly dueAt: number; readonly callback: () => void }>();
  let now = 0;
  let lastId = 0;
  let randomState = loadedAt;

  function schedule(callback: () => void, delayMs = 0, id = ++lastId): number {
    timers.set(id, { dueAt: now + delayMs, callback });
    return id;
  }
  function repeat(callback: () => void, delayMs: number, id = ++lastId): number {
    return schedule(() => repeat(callback, delayMs, id) && callback(), delayMs, id);
  }
  const cancel = (id: number) => timers.delete(id);
  Object.assign(window, {
    setTimeout: (callback: () => void, delayMs?: number) => schedule(callback, delayMs),
    setInterval: repeat,
    requestAnimationFrame: (callback: FrameRequestCallback) => schedule(() => callback(now), FRAME_MS),
    clearTimeout: cancel,
    clearInterval: cancel,
    cancelAnimationFrame: cancel,
  });
  AbortSignal.timeout = (delayMs) => {
    const controller = new AbortController();
    schedule(() => controller.abort(), delayMs);
    return controller.signal;
  };
  performance.now = () => now;
  Date.now = () => loadedAt + now;
  Math.random = () => {
    randomState = (Math.imul(randomState, 1_664_525) + 1_013_904_223) >>> 0;
    return randomState / 2 ** 32;
  };

  let needsFrame = true;
  new MutationObserver(() => {
    needsFrame = true;
  }).observe(document, { subtree: true, childList: true, attributes: true, characterData: true });

  /** After a change to the DOM, it takes a real frame for resize observers to report. */
  async function whenIdle(isAborted: () => boolean): Promise<void> {
    let eventCount: number;
    do {
      eventCount = work.eventCount;
      if (needsFrame && work.pending.size === 0) {
        needsFrame = false;
        for (const animation of document.getAnimations())
          if (Number.isFinite(animation.effect?.getComputedTiming().endTime)) animation.finish();
        await new Promise(realFrame);
      }
      await new Promise((resolve) => realTimeout(resolve, work.pending.size > 0 ? 8 : 0));
    } while ((work.pending.size > 0 || eventCount !== work.eventCount || needsFrame) && !isAborted());
  }

  window.tick = async (isAborted) => {
    needsFrame = true;
    await whenIdle(isAborted);
    now += FRAME_MS;
    randomState = Date.now();
    sessionStorage.setItem('randomUser.date', String(Date.now()));
    const dueTimers = () => [...timers].filter(([, { dueAt }]) => dueAt <= now).sort(([, a], [, b]) => a.dueAt - b.dueAt);
    for (let due = dueTimers(); due.length > 0 && !isAborted(); due = dueTimers()) {
      for (const [id, { callback }] of due) if (cancel(id)) await Promise.resolve().then(callback).catch(reportError);
      await whenIdle(isAborted);
    }
  };
}
