/**
 * Sends 2,000 malformed messages to members, the bus and the historian. Each is answered or rejected with a reason, nothing hangs
 * or is lost, and a bus continues after a rejection. Node's message ports stand in for workers, so everything is cloned.
 *
 * @module-tag long
 */
import { type Remote, wrap } from 'comlink';
import * as fc from 'fast-check';
import { afterEach, describe, expect, it } from 'vitest';
import { utf8Encode, ZERO_ID } from '../../../src/base/index.ts';
import {
  type Action,
  actInline,
  advanceInline,
  createInlineRun,
  freshScenario,
  MAX_RUN_ROWS,
  SECOND,
  type Work,
} from '../../../src/sim/index.ts';
import { startBus } from '../../../src/workers/bus/bus.ts';
import { startHistorian } from '../../../src/workers/historian/historian.ts';
import { startMember } from '../../../src/workers/member/member.ts';
import type { Batch, BusControl, HistorianControl, MemberResponse, WorkerFailure } from '../../../src/workers/shared/protocol.ts';
import { scaled } from '../../scale.ts';

const cleanups: (() => void)[] = [];
afterEach(() => {
  for (const close of cleanups.splice(0)) close();
});

/** Any value that survives structured cloning. */
const anything = fc
  .anything({ withBigInt: true, withDate: true, withMap: true, withTypedArray: true, withNullPrototype: false })
  .filter((value) => {
    try {
      structuredClone(value);
      return true;
    } catch {
      return false;
    }
  });
const invalidValue = fc.oneof(
  fc.constantFrom<unknown>(undefined, null, Number.NaN, Number.POSITIVE_INFINITY, -1, 0.5, 2 ** 60, '', 'leader', [], {}),
  anything,
);

describe('a member', () => {
  it('answers every request once, with its number', async () => {
    const boot = bootRequest();
    const anyRequest = fc.oneof(
      anything,
      fc.record(
        { type: fc.constantFrom('boot', 'run', 'digest', 'sink'), number: fc.oneof(fc.nat(), invalidValue) },
        { requiredKeys: ['type'] },
      ),
      fc.record({
        type: fc.constant('run'),
        number: fc.nat(),
        until: fc.oneof(fc.nat(5 * SECOND), invalidValue),
        deliveries: fc.oneof(fc.constant([]), invalidValue, fc.array(delivery())),
      }),
      fc.record({
        type: fc.constant('boot'),
        number: fc.nat(),
        config: corrupted(boot.config),
        records: fc.oneof(fc.constant([]), invalidValue),
        at: fc.oneof(fc.constant(0), invalidValue),
      }),
    );
    const seen = new Map<string, number>();
    let requestCount = 0;
    let boots = true;
    await fc.assert(
      fc.property(fc.array(anyRequest, { minLength: 1, maxLength: 8 }), (requests) => {
        const answers: MemberResponse[] = [];
        const handleRequest = startMember((answer) => answers.push(structuredClone(answer)));
        boots = !boots;
        if (boots) handleRequest({ type: 'boot', number: 0, config: boot.config, records: [], at: 0 });
        answers.length = 0;
        for (const [i, message] of requests.entries()) {
          handleRequest(structuredClone(message));
          requestCount++;
          expect(answers.length).toBe(i + 1);
          const answer = answers[i];
          seen.set(answer?.type ?? '', (seen.get(answer?.type ?? '') ?? 0) + 1);
          if (answer?.type === 'refused') expect(answer.reason).not.toBe('');
          const { number } = Object(message) as { number?: unknown };
          expect(answer?.number).toEqual(typeof number === 'number' ? number : 0);
        }
      }),
      { numRuns: scaled(250) },
    );
    expect(requestCount).toBeGreaterThan(900);
    expect([...seen.keys()].sort()).toEqual(['digest', 'refused', 'result']);
    for (const count of seen.values()) expect(count).toBeGreaterThan(20);
  });
});

describe('a bus', () => {
  it('answers every advance, and continues after those that it rejects', async () => {
    const bus = await openBus();
    const advance = fc.oneof(
      anything,
      fc.record({ until: invalidValue, stop: invalidValue }),
      fc.record({ until: fc.nat(SECOND), stop: fc.constantFrom(undefined, 'decision', 'row') }),
    );
    let refused = 0;
    let requestCount = 0;
    for (const message of await fc.sample(advance, { numRuns: scaled(500) })) {
      requestCount++;
      const before = bus.now;
      const answer = await bus.advance(message);
      if ('failure' in answer) {
        refused++;
        expect(answer.failure).not.toBe('');
      } else expect(answer.now).toBeGreaterThanOrEqual(before);
    }
    expect(requestCount).toBe(500);
    expect(refused).toBeGreaterThan(200);
    const last = await bus.advance({ until: bus.now + SECOND, stop: undefined });
    expect('failure' in last ? last.failure : last.now).toBe(bus.now);
  });

  it('performs an action or rejects it with a reason, and can advance after either', {
    tags: 'long',
    timeout: 60_000,
  }, async () => {
    const bus = await openBus();
    await bus.advance({ until: 3 * SECOND, stop: undefined });
    const put = callAction(1, {
      type: 'put',
      key: utf8Encode('a'),
      value: utf8Encode('b'),
      lease: ZERO_ID,
      prevKv: false,
      ignoreValue: false,
      ignoreLease: false,
    });
    const action = fc.oneof(
      invalidValue,
      corrupted<unknown>({ type: 'crash', member: 1 }),
      corrupted<unknown>({ type: 'restart', member: 1 }),
      corrupted<unknown>({ type: 'cut', cause: 'hand', links: [[1, 2]] }),
      corrupted<unknown>({ type: 'heal', cause: 'all', links: [[1, 2]] }),
      corrupted<unknown>({ type: 'cancel', call: 1 }),
      corrupted<unknown>(put),
      corrupted<unknown>(put.request).map((request) => ({ ...put, request })),
    );
    const counts = { done: 0, refused: 0, thrown: 0 };
    let call = 1;
    for (const input of await fc.sample(action, { numRuns: scaled(400) })) {
      const message = numbered(input, () => ++call);
      await bus.control.act(message as Action).then(
        () => counts.done++,
        (error: Error) => {
          counts.refused++;
          expect(error.message).not.toBe('');
        },
      );
      const batch = await bus.advance({ until: bus.now + 5_000, stop: undefined });
      if ('failure' in batch) throw new Error(`after ${JSON.stringify(message)}: ${batch.failure}`);
      counts.thrown += batch.thrown.length;
      // Restart a member that threw or was crashed, so that the next message has a recipient.
      for (const member of [1, 2, 3]) await bus.control.act({ type: 'restart', member });
    }
    expect(counts.done + counts.refused).toBe(400);
    expect(counts.done).toBeGreaterThan(60);
    expect(counts.refused).toBeGreaterThan(100);
    // No call is lost: each open one gets a response or times out.
    await bus.control.act({
      type: 'heal',
      cause: 'all',
      links: [
        [1, 2],
        [2, 1],
      ],
    });
    const end = callAction(call + 1, put.request);
    await bus.control.act(end);
    const batch = await bus.advance({ until: bus.now + 6 * SECOND, stop: undefined });
    if ('failure' in batch) throw new Error(batch.failure);
    expect(
      batch.notifications.some(
        (notifications) => notifications.type === 'end' && notifications.call === call + 1 && notifications.outcome.type === 'ok',
      ),
    ).toBe(true);
    expect((await bus.control.digests()).filter((digest) => digest !== '')).toHaveLength(3);
  });
});

describe('a historian', () => {
  it('answers every query, and continues after those that it rejects', async () => {
    const { port1, port2 } = channel();
    startHistorian({ control: port2 });
    const historian: Remote<HistorianControl> = wrap<HistorianControl>(port1);
    await expect(historian.query('digests', 0, [])).rejects.toThrow('started');
    const scenario = freshScenario(3, 5);
    await historian.start(scenario);
    const run = createInlineRun(scenario);
    advanceInline(run, 2 * SECOND);
    const { hash } = await historian.replay([], 2 * SECOND);
    const questions = await fc.sample(fc.tuple(fc.constantFrom('memberAt', 'digestsAt', 'follow'), invalidValue, invalidValue), {
      numRuns: scaled(200),
    });
    let refused = 0;
    for (const [what, a, b] of questions) {
      const question =
        what === 'memberAt'
          ? historian.query('member', b as number, [a])
          : what === 'digestsAt'
            ? historian.query('digests', a as number, [])
            : historian.replay(a as never, b as number);
      await question.catch((error: Error) => {
        refused++;
        expect(String(error.message)).not.toBe('');
      });
    }
    expect(refused).toBeGreaterThan(100);
    actInline(run, { type: 'crash', member: 1 });
    advanceInline(run, 3 * SECOND);
    expect((await historian.replay([], 2 * SECOND)).hash).toBe(hash);
    await historian.replay(run.kernel.journal, 3 * SECOND);
    expect(await historian.query('digests', 3 * SECOND, [])).toHaveProperty('0', '');
  });
});

/** The record with some fields corrupted or removed. */
function corrupted<T>(good: T): fc.Arbitrary<T> {
  const keys = Object.keys(good as object);
  return fc.tuple(fc.subarray(keys, { maxLength: 2 }), invalidValue, fc.boolean()).map(([corrupted, value, isDeleted]) => {
    const copy = { ...(good as object) } as Record<string, unknown>;
    for (const key of corrupted) {
      if (isDeleted) delete copy[key];
      else copy[key] = value;
    }
    return copy as T;
  });
}

function delivery(): fc.Arbitrary<unknown> {
  return fc.record({
    time: fc.oneof(fc.nat(SECOND), invalidValue),
    source: fc.nat(9),
    sequence: fc.nat(),
    input: fc.oneof(
      invalidValue,
      fc.record({
        type: fc.constantFrom('tick', 'message', 'request', 'synced', 'unreachable', 'cancel'),
        message: invalidValue,
        request: invalidValue,
        call: invalidValue,
      }),
    ),
  });
}

/** Call numbers must be unique, or the bus answers for a different call. */
function numbered(action: unknown, next: () => number): unknown {
  if (typeof action !== 'object' || action === null || !('type' in action) || action.type !== 'call' || !('call' in action))
    return action;
  return action.call === 1 ? { ...action, call: next() } : action;
}

function callAction(call: number, request: Extract<Action, { type: 'call' }>['request']): Extract<Action, { type: 'call' }> {
  return { type: 'call', client: 1, call, endpoints: [2], request, timeout: 5 * SECOND, requireLeader: false, text: '' };
}

function bootRequest(): Extract<Work, { type: 'boot' }> {
  const run = createInlineRun(freshScenario(1, 1));
  advanceInline(run, 1);
  const config = run.hosts.get(1)?.config;
  if (config === undefined) throw new Error('a cluster of one has a member');
  const { raftRules: _raft, serverRules: _server, ...member } = config.member;
  return { type: 'boot', config: { ...config, member } as typeof config, records: [], at: 0 };
}

function channel(): MessageChannel {
  const both = new MessageChannel();
  cleanups.push(() => {
    both.port1.close();
    both.port2.close();
  });
  return both;
}

interface OpenBus {
  readonly now: number;
  readonly control: Remote<BusControl>;
  advance(message: unknown): Promise<Batch | WorkerFailure>;
}

/** A bus with three members, each behind a port. */
async function openBus(): Promise<OpenBus> {
  const controls = channel();
  const rows = channel();
  startBus(startFakeWorker)({ control: controls.port2, rows: rows.port2 });
  const control: Remote<BusControl> = wrap<BusControl>(controls.port1);
  await control.start(freshScenario(3, 5), [], { pacing: 'horizons', openAt: 0, maxRows: MAX_RUN_ROWS });
  let now = 0;
  return {
    get now() {
      return now;
    },
    control,
    advance: (message) =>
      new Promise((resolve) => {
        rows.port1.onmessage = (event: MessageEvent<Batch | WorkerFailure>) => {
          if ('now' in event.data) now = event.data.now;
          resolve(event.data);
        };
        rows.port1.postMessage(message);
      }),
  };
}

/** A fake member worker, as the bus sees it. */
function startFakeWorker(): Worker {
  const { port1, port2 } = channel();
  const handleRequest = startMember((answer) => port2.postMessage(answer));
  port2.onmessage = (event: MessageEvent<unknown>) => handleRequest(event.data);
  const worker = {
    onmessage: undefined as ((event: MessageEvent<unknown>) => void) | undefined,
    onerror: undefined,
    postMessage: (message: unknown) => port1.postMessage(message),
    terminate: () => {
      port1.close();
      port2.close();
    },
  };
  port1.onmessage = (event: MessageEvent<unknown>) => worker.onmessage?.(event);
  return worker as unknown as Worker; // the bus uses nothing else of it
}
