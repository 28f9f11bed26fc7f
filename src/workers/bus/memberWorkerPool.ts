/**
 * The worker pool of the bus. A member's worker is started when its member boots and terminated when it stops; requests are matched
 * to responses by number. Loading a worker takes longer than electing a leader, so the members of a new run start inline in the bus
 * and migrate when their workers are ready. A member behaves identically in both places.
 */
import { pack } from '../../base/index.ts';
import { bootHost, type Host, type HostResult, hostDigest, runHost, serializeHost, type Work } from '../../sim/index.ts';
import type { Checkpoint } from '../shared/checkpoint.ts';
import type { MemberRequest, MemberResponse, SentHostConfig, WorkerFailure } from '../shared/protocol.ts';
import { errorOf, failureOfEvent, isChunkError, isFailure } from '../shared/workerFailure.ts';

interface MemberWorker {
  readonly worker: Worker;
  readonly waiting: Map<number, { resolve(response: MemberResponse): void; reject(error: Error): void }>;
  /** Set when the worker has failed. */
  error: Error | undefined;
  /** The worker has loaded its code and can take over a member. */
  isReady: boolean;
}

type Unnumbered<T> = T extends unknown ? Omit<T, 'number'> : never;

export interface MemberPool {
  /** Executes one work item. If a worker fails, its member counts as having thrown; if it cannot load, the member runs inline. */
  execute(work: Work): Promise<HostResult | undefined>;
  /** Adds an already running member as an inline member. */
  addInline(host: Host): void;
  /** Starts a member in a worker from its state in a checkpoint. Rejects if that fails. */
  resumeMember(member: number, from: Checkpoint): Promise<void>;
  /** '' for a member that is not running. */
  digest(member: number): Promise<string>;
  /** Call after page startup: members now boot in workers, and inline members migrate as their workers become ready. */
  startWorkers(): void;
  /** Ordinals of the members that run in workers of their own. */
  membersInWorkers(): readonly number[];
}

/** @param start starts the worker of a member */
export function createMemberPool(start: (member: number) => Worker): MemberPool {
  const workers = new Map<number, MemberWorker>();
  const inline = new Map<number, Host>();
  let isStartingUp = true;
  let requestCount = 0;

  function launch(member: number): MemberWorker {
    const handle: MemberWorker = { worker: start(member), waiting: new Map(), error: undefined, isReady: false };
    const fail = (failure: WorkerFailure) => {
      const error = errorOf(failure);
      handle.error = error;
      handle.worker.terminate();
      for (const waiting of handle.waiting.values()) waiting.reject(error);
      handle.waiting.clear();
    };
    handle.worker.onmessage = (event: MessageEvent<MemberResponse | WorkerFailure>) => {
      if (isFailure(event.data)) return fail(event.data);
      const { number } = event.data;
      const waiting = handle.waiting.get(number);
      handle.waiting.delete(number);
      waiting?.resolve(event.data);
    };
    handle.worker.onerror = (event) => fail(failureOfEvent(`member:${member}`, event));
    workers.set(member, handle);
    return handle;
  }

  function terminate(member: number): void {
    const handle = workers.get(member);
    workers.delete(member);
    handle?.worker.terminate();
    for (const waiting of handle?.waiting.values() ?? []) waiting.reject(new Error('the member was stopped'));
  }

  function send(handle: MemberWorker, request: Unnumbered<MemberRequest>): Promise<MemberResponse> {
    const number = ++requestCount;
    if (handle.error !== undefined) return Promise.reject(handle.error);
    return new Promise((resolve, reject) => {
      handle.waiting.set(number, { resolve, reject });
      handle.worker.postMessage({ ...request, number });
    });
  }

  async function result(handle: MemberWorker, request: Unnumbered<MemberRequest>, at: number): Promise<HostResult> {
    try {
      const response = await send(handle, request);
      if (response.type === 'result') return response.result;
      return failedResult(response.type === 'refused' ? response.reason : `unexpected response: ${response.type}`, '', at);
    } catch (error) {
      if (isChunkError(error)) throw error; // not a failure of the member
      const exception = error instanceof Error ? error : new Error(String(error));
      return failedResult(exception.message, exception.stack ?? '', at);
    }
  }

  /** Boots a member in its own worker. Returns undefined if the worker cannot be loaded. */
  async function bootInWorker({ config, records, at }: Extract<Work, { type: 'boot' }>): Promise<HostResult | undefined> {
    try {
      return await result(launch(config.ordinal), { type: 'boot', config: withoutRules(config), records, at }, at);
    } catch {
      terminate(config.ordinal);
      return undefined;
    }
  }

  /**
   * Migrates an inline member if its worker is ready. Returns the host if the member stays inline, as it does when migration fails.
   */
  async function migrateIfReady(member: number): Promise<Host | undefined> {
    const host = inline.get(member);
    const handle = workers.get(member);
    if (host === undefined || handle?.isReady !== true) return host;
    try {
      const response = await send(handle, { type: 'takeOver', host: pack([serializeHost(host)]) });
      if (response.type !== 'ready') throw new Error(`unexpected response to takeOver: ${response.type}`);
    } catch {
      handle.isReady = false;
      return host;
    }
    inline.delete(member);
    return undefined;
  }

  /** Starts workers for the inline members one at a time: on two cores, five loading at once would starve the main thread. */
  function startNextWorker(): void {
    const member = [...inline.keys()].find((one) => !workers.has(one));
    if (member === undefined) return;
    let handle: MemberWorker;
    try {
      handle = launch(member);
    } catch {
      return; // the browser refuses nested workers, so the members stay inline
    }
    const markReady = () => {
      handle.isReady = true;
      startNextWorker();
    };
    send(handle, { type: 'digest' }).then(markReady, startNextWorker); // without a worker the member stays inline
  }

  return {
    async execute(work) {
      switch (work.type) {
        case 'boot': {
          const { config, records, at } = work;
          inline.delete(config.ordinal);
          terminate(config.ordinal);
          if (!isStartingUp) {
            const booted = await bootInWorker(work);
            if (booted !== undefined) return booted;
          }
          const { host, result } = bootHost(config, records, at);
          if (host !== undefined) inline.set(config.ordinal, host);
          return result;
        }
        case 'run': {
          const host = await migrateIfReady(work.member);
          if (host !== undefined) return runHost(host, work.until, work.deliveries);
          const handle = workers.get(work.member);
          if (handle === undefined) return failedResult('a member without a worker is run', '', work.until - 1);
          const { until, deliveries } = work;
          return result(handle, { type: 'run', until, deliveries }, until - 1);
        }
        case 'stop':
          inline.delete(work.member);
          terminate(work.member);
          return undefined;
      }
    },
    addInline: (host) => void inline.set(host.config.ordinal, host),
    async resumeMember(member, from) {
      terminate(member);
      const response = await send(launch(member), { type: 'resume', member, from });
      if (response.type !== 'ready')
        throw new Error(response.type === 'refused' ? response.reason : `unexpected response: ${response.type}`);
    },
    startWorkers() {
      isStartingUp = false;
      startNextWorker();
    },
    membersInWorkers: () => [...workers.keys()].filter((member) => !inline.has(member)),
    async digest(member) {
      const host = inline.get(member);
      if (host !== undefined) return hostDigest(host);
      const handle = workers.get(member);
      if (handle === undefined) return '';
      const response = await send(handle, { type: 'digest' });
      return response.type === 'digest' ? response.digest : '';
    },
  };
}

function withoutRules(config: Extract<Work, { type: 'boot' }>['config']): SentHostConfig {
  const { raftRules: _raft, serverRules: _server, ...member } = config.member;
  return { ...config, member };
}

function failedResult(message: string, stack: string, time: number): HostResult {
  return {
    outputs: [],
    rows: [],
    notes: [],
    changes: [],
    stores: [],
    statuses: [],
    nextLocal: Number.POSITIVE_INFINITY,
    handled: 0,
    exitedAt: undefined,
    thrown: { time, message, stack },
  };
}
