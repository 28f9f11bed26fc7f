// The live page's write guard: read-only until writes are enabled, and bulk deletes need confirmation. Runs against an in-process
// simulated cluster.
// @module-tag long

import * as fc from 'fast-check';
import { beforeEach, expect, test } from 'vitest';
import { createInlineDriver, type InlineDriver } from '../../../../src/cli/transcript/inlineDriver.ts';
import { type ConsoleTarget, collectRun, etcdctl } from '../../../../src/console/index.ts';
import { advanceInline, createInlineRun, freshScenario, SECOND } from '../../../../src/sim/index.ts';
import { isReadOnly, withWriteGuard } from '../../../../src/ui/pages/live/writeGuard.ts';
import { anyRequest } from '../../../runs/anyRequest.ts';
import { scaled } from '../../../scale.ts';

let driver: InlineDriver;
let target: ConsoleTarget;
let mayWrite: boolean;
let isConfirmed: boolean;
let counts: number[];

beforeEach(() => {
  const run = createInlineRun(freshScenario(1, 1));
  advanceInline(run, 5 * SECOND);
  driver = createInlineDriver(run, () => 1);
  mayWrite = true;
  isConfirmed = true;
  counts = [];
  target = withWriteGuard(driver.createTarget(), {
    mayWrite: () => mayWrite,
    errorText: (what) => what,
    async confirm(count) {
      counts.push(count);
      return isConfirmed;
    },
  });
});

/** Returns a command's output. Confirmations are answered between two steps of the cluster. */
async function run(line: string, stdin = ''): Promise<string> {
  const collected = collectRun(etcdctl(line.split(' '), { env: {}, endpoints: ['n1:2379'], isPiped: true }), target, stdin, false);
  for (let i = 0; i < 20 && collected.exit === undefined; i++) {
    driver.advanceTo(driver.run.kernel.now + SECOND / 10, () => collected.exit !== undefined);
    await new Promise(setImmediate);
  }
  return collected.stdout + collected.stderr;
}

test('rejects writes until the user enables them', async () => {
  await run('put a x');
  mayWrite = false;
  for (const line of ['put a y', 'del a', 'lease grant 60', 'compaction 1', 'member remove 1', 'user add root:pw', 'defrag'])
    expect(await run(line)).toContain('refused');
  expect(await run('txn', '\nput a y\n\n\n')).toContain('refused');
  expect(await run('get a')).toBe('a\nx\n');
  expect(await run('txn', '\nget a\n\n\n')).toContain('a\nx\n');
});

test('a range delete asks for confirmation with the number of keys', async () => {
  for (const key of ['a1', 'a2', 'b']) await run(`put ${key} x`);
  isConfirmed = false;
  expect(await run('del a --prefix')).toContain('deleteCancelled');
  expect(await run('txn', '\ndel a --prefix\n\n\n')).toContain('deleteCancelled');
  isConfirmed = true;
  expect(await run('del a --prefix')).toBe('2\n');
  expect(counts).toEqual([2, 2, 2]);
  // A single named key or an empty range needs no confirmation.
  expect([await run('del b'), await run('del a --prefix')]).toEqual(['1\n', '0\n']);
  expect(counts).toHaveLength(3);
});

test('cancelling a command withdraws its confirmation', async () => {
  await run('put a1 x');
  let confirmSignal: AbortSignal | undefined;
  const waiting = withWriteGuard(driver.createTarget(), {
    mayWrite: () => true,
    errorText: (what) => what,
    confirm(_count, _removals, signal) {
      confirmSignal = signal;
      return new Promise(() => undefined);
    },
  });
  const del = collectRun(etcdctl(['del', 'a', '--prefix'], { env: {}, endpoints: ['n1:2379'], isPiped: true }), waiting, '', false);
  for (let i = 0; i < 20 && confirmSignal === undefined; i++) {
    driver.advanceTo(driver.run.kernel.now + SECOND / 10, () => false);
    await new Promise(setImmediate);
  }
  expect(confirmSignal?.aborted).toBe(false);
  del.running.interrupt();
  expect(confirmSignal?.aborted).toBe(true);
});

test('a lease revoke and a transaction with several deletes also ask for confirmation', async () => {
  const leaseWith = async (...keys: string[]) => {
    const id = (await run('lease grant 600')).split(' ')[1] ?? '';
    for (const key of keys) await run(`put ${key} x --lease=${id}`);
    return id;
  };
  const lease = await leaseWith('a1', 'a2');
  isConfirmed = false;
  expect(await run(`lease revoke ${lease}`)).toContain('deleteCancelled');
  expect(await run('txn', '\ndel a1\ndel a2\n\ndel a1\n\n')).toContain('deleteCancelled');
  expect(await run('get a --prefix --count-only --write-out=fields')).toContain('"Count" : 2');
  isConfirmed = true;
  expect(await run(`lease revoke ${lease}`)).toContain('revoked');
  expect(await run('get a --prefix')).toBe('');
  expect(counts).toEqual([2, 2, 2]);
  // A lease without keys and a single named key need no confirmation.
  expect(await run(`lease revoke ${await leaseWith()}`)).toContain('revoked');
  await run('put b x');
  expect(await run('txn', '\ndel b\n\n\n')).toContain('SUCCESS');
  expect(counts).toHaveLength(3);
});

test('requests classified as reads leave the cluster unchanged', async () => {
  const types = new Set(
    (await fc.sample(anyRequest, { numRuns: scaled(3_000) })).flatMap((request) => {
      if (request.type === 'watch' || request.type === 'snapshot') return [];
      return isReadOnly(request) ? request.type : [];
    }),
  );
  for (const type of [
    'put',
    'deleteRange',
    'compaction',
    'leaseGrant',
    'leaseRevoke',
    'leaseKeepAlive',
    'moveLeader',
    'authEnable',
    'memberAdd',
  ])
    expect(types).not.toContain(type);
  for (const type of ['range', 'status', 'leaseLeases', 'memberList', 'authUserList']) expect(types).toContain(type);
});
