/** Members that start inline in the bus and migrate to workers at different times behave exactly as in a single-threaded run. */
import { expect, it } from 'vitest';
import { loadLabRun } from '../../../src/lessons/index.ts';
import {
  act,
  advance,
  advanceInline,
  createInlineRun,
  createKernel,
  digestsInline,
  freshScenario,
  type Kernel,
  loadJournal,
  SECOND,
  takeReleased,
  traceDigest,
  UNSAFE_SWITCHES,
} from '../../../src/sim/index.ts';
import { createMemberPool, type MemberPool } from '../../../src/workers/bus/memberWorkerPool.ts';
import { startMember } from '../../../src/workers/member/member.ts';
import type { MemberRequest } from '../../../src/workers/shared/protocol.ts';

/** Fake workers that queue requests until the test marks them as loaded. `failing` ones fail when they take over a member. */
function slowWorkers(failing: readonly number[] = []) {
  const requests: string[] = [];
  const pendingStarts = new Map<number, () => void>();
  const start = (member: number): Worker => {
    const early: MemberRequest[] = [];
    let isReady = false;
    const handleRequest = startMember((answer) => worker.onmessage?.({ data: structuredClone(answer) } as MessageEvent));
    const worker = {
      onmessage: undefined as ((event: MessageEvent) => void) | undefined,
      postMessage(request: MemberRequest) {
        requests.push(`${request.type} ${member}`);
        if (request.type === 'takeOver' && failing.includes(member)) {
          queueMicrotask(() => worker.onmessage?.({ data: { failure: 'out of memory', isMissing: false } } as MessageEvent));
          return;
        }
        if (isReady) queueMicrotask(() => handleRequest(structuredClone(request)));
        else early.push(request);
      },
      terminate: () => requests.push(`end ${member}`),
    };
    pendingStarts.set(member, () => {
      isReady = true;
      for (const request of early.splice(0)) handleRequest(request);
    });
    return worker as unknown as Worker; // the pool uses no other members
  };
  return { start, orders: requests, read: (member: number) => pendingStarts.get(member)?.() };
}

async function runTo(kernel: Kernel, pool: MemberPool, seconds: number): Promise<void> {
  const steps = advance(kernel, Math.round(seconds * SECOND), 'horizons');
  let step = steps.next();
  while (step.done !== true) step = steps.next(await Promise.all(step.value.map((work) => pool.execute(work))));
  takeReleased(kernel);
}

it.each(UNSAFE_SWITCHES)('has the same trace in workers as inline with %s', { tags: 'long' }, async (name) => {
  const { scenario, journal, end } = (await loadLabRun(name)).run;
  const inline = createInlineRun(scenario, { journal });
  advanceInline(inline, end);
  const kernel = createKernel(scenario);
  loadJournal(kernel, journal);
  const workers = slowWorkers();
  const pool = createMemberPool((member) => {
    const worker = workers.start(member);
    workers.read(member);
    return worker;
  });
  await runTo(kernel, pool, 0.001);
  pool.startWorkers();
  for (let time = 10_000; time < end; time += 50_000) await runTo(kernel, pool, time / SECOND);
  await runTo(kernel, pool, end / SECOND);
  expect(workers.orders).toEqual(expect.arrayContaining(['run 1', 'run 2', 'run 3']));
  expect(traceDigest(kernel.hash)).toBe(traceDigest(inline.kernel.hash));
});

it('matches the single-threaded run while its members migrate one by one', { tags: 'long' }, async () => {
  const scenario = freshScenario(5, 7);
  const inline = createInlineRun(scenario);
  const kernel = createKernel(scenario);
  const workers = slowWorkers();
  const pool = createMemberPool(workers.start);
  const goTo = async (seconds: number) => {
    await runTo(kernel, pool, seconds);
    advanceInline(inline, seconds * SECOND);
    expect(traceDigest(kernel.hash)).toBe(traceDigest(inline.kernel.hash));
  };
  const both = (action: Parameters<typeof act>[1]) => [kernel, inline.kernel].map((each) => act(each, action));
  const takeOvers = () => workers.orders.filter((request) => request.startsWith('takeOver'));

  await goTo(2);
  expect(workers.orders).toEqual([]);
  pool.startWorkers();
  await goTo(3);
  expect(workers.orders).toEqual(['digest 1']);
  workers.read(1);
  await goTo(4);
  expect(workers.orders.filter((request) => !request.startsWith('run'))).toEqual(['digest 1', 'digest 2', 'takeOver 1']);
  // A member stopped while its worker loads blocks no other; it reboots in its own worker, and the others follow.
  both({ type: 'crash', member: 2 });
  await goTo(5);
  both({ type: 'restart', member: 2 });
  const booting = goTo(6);
  setTimeout(() => workers.read(2));
  await booting;
  for (const member of [3, 4, 5]) {
    workers.read(member);
    await goTo(4 + member);
  }
  await goTo(10);
  expect(takeOvers()).toEqual(['takeOver 1', 'takeOver 3', 'takeOver 4', 'takeOver 5']);
  expect(await Promise.all([1, 2, 3, 4, 5].map((member) => pool.digest(member)))).toEqual(digestsInline(inline));
});

it('keeps a member inline if its worker fails during the migration', async () => {
  const scenario = freshScenario(3, 7);
  const inline = createInlineRun(scenario);
  const kernel = createKernel(scenario);
  const workers = slowWorkers([2]);
  const pool = createMemberPool(workers.start);
  for (const seconds of [1, 2, 3]) {
    await runTo(kernel, pool, seconds);
    pool.startWorkers();
    for (const member of [1, 2, 3]) workers.read(member);
  }
  advanceInline(inline, 3 * SECOND);
  expect(workers.orders.filter((request) => request.startsWith('takeOver')).sort()).toEqual([
    'takeOver 1',
    'takeOver 2',
    'takeOver 3',
  ]);
  expect(traceDigest(kernel.hash)).toBe(traceDigest(inline.kernel.hash));
  expect(await Promise.all([1, 2, 3].map((member) => pool.digest(member)))).toEqual(digestsInline(inline));
});

it('keeps the members inline if the browser refuses to create their workers', async () => {
  const scenario = freshScenario(3, 1);
  const kernel = createKernel(scenario);
  const inline = createInlineRun(scenario);
  const pool = createMemberPool(() => {
    throw new DOMException('The operation is insecure.', 'SecurityError');
  });
  await runTo(kernel, pool, 1);
  pool.startWorkers();
  await runTo(kernel, pool, 3);
  advanceInline(inline, 3 * SECOND);
  expect(await Promise.all([1, 2, 3].map(pool.digest))).toEqual(digestsInline(inline));
});
