// Fault injection for the keep file: a kill or a full disk at every file operation in turn, compared with what was acknowledged.
// @module-tag long
import fs, { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from 'vitest';
import { readKeepFile } from '../../../src/cli/serve/keepReader.ts';
import { createKeepWriter } from '../../../src/cli/serve/keepWriter.ts';
import { FileError, saveRun } from '../../../src/cli/serve/outputFiles.ts';
import { startServer } from '../../../src/cli/serve/server.ts';
import { cloneMember, type Member } from '../../../src/engine/server/index.ts';
import { dial } from './grpcClient.ts';
import { compaction, memberOf, newRun, patchFs, persistedRun, put, send, temporaryFolders } from './keepSupport.ts';

/** Operation number `at` fails; a write gets half of its bytes through first. After a kill, no later operation happens either. */
const fault = { at: Number.POSITIVE_INFINITY, isKill: false, operations: [] as string[] }; // starts empty

/** Node's `writeFileSync` and `readFileSync` call `openSync` and others. Those inner calls are not counted. */
let depth = 0;

const OPERATIONS = [
  'readFile',
  'open',
  'write',
  'writeFile',
  'fsync',
  'fdatasync',
  'close',
  'rename',
  'rm',
  'fchmod',
  'fchown',
  'ftruncate',
] as const;
const originals = Object.fromEntries(OPERATIONS.map((name) => [`${name}Sync`, fs[`${name}Sync`]]));

function withFaults(name: (typeof OPERATIONS)[number]): (...args: unknown[]) => unknown {
  const original = fs[`${name}Sync`];
  const call = (args: unknown[]) => {
    depth++;
    try {
      return Reflect.apply(original, fs, args);
    } finally {
      depth--;
    }
  };
  return (...args) => {
    if (depth > 0 || name === 'readFile') return call(args);
    const number = fault.operations.push(name) - 1;
    if (number < fault.at || (number > fault.at && !fault.isKill)) return call(args);
    // The header is overwritten within one sector, which is atomic.
    const isPartial = name === 'write' && number === fault.at && args[4] !== 0;
    if (isPartial) call(args.with(3, Math.floor(Number(args[3]) / 2)));
    if (name === 'close') call(args);
    throw Object.assign(new Error('ENOSPC: no space left on device'), { code: 'ENOSPC' });
  };
}

beforeAll(() => patchFs(Object.fromEntries(OPERATIONS.map((name) => [`${name}Sync`, withFaults(name)]))));
afterAll(() => patchFs(originals));

const newFolder = temporaryFolders();

function failAt(at: number, isKill = false): void {
  Object.assign(fault, { at, isKill, operations: [] });
}

const heal = () => failAt(Number.POSITIVE_INFINITY);
afterEach(heal);

/** A member after each of some writes. The compaction leads to a rewrite. */
function history(): readonly Member[] {
  const run = newRun();
  const requests = [put('a', '1'), put('b', 'x'.repeat(700_000)), put('b', '2'), compaction(4), put('c', '3')];
  const first = cloneMember(memberOf(run));
  return [
    first,
    ...requests.map((request) => {
      send(run, request);
      return cloneMember(memberOf(run));
    }),
  ];
}

test.each([
  ['a kill', true],
  ['a full disk', false],
])('every acknowledged write survives %s at each file operation', (_, isKill) => {
  const members = history();
  const stores = members.map((member) => {
    const path = join(newFolder(), 'kept');
    createKeepWriter(path).persist(member);
    return readKeepFile(path, () => undefined)?.kv;
  });
  const failed: string[] = [];
  for (let at = 0; ; at++) {
    const folder = newFolder();
    const path = join(folder, 'kept');
    const [first, ...rest] = members;
    if (first !== undefined) createKeepWriter(path).persist(first);
    const writer = createKeepWriter(path);
    let acknowledged = 0;
    failAt(at, isKill);
    try {
      for (const member of rest) {
        writer.persist(member);
        acknowledged++;
      }
      writer.close();
    } catch (error) {
      expect(error).toBeInstanceOf(FileError);
    }
    const operation = fault.operations[at];
    heal();
    if (operation === undefined) break;
    failed.push(operation);
    const warnings: string[] = [];
    const restored = readKeepFile(path, (warning) => warnings.push(warning));
    // The write in progress may be there too.
    expect(stores.slice(acknowledged, acknowledged + 2), `${operation}, operation ${at}`).toContainEqual(restored?.kv);
    expect(warnings.join()).not.toContain('lost');
    if (!isKill) expect({ warnings, files: readdirSync(folder) }).toEqual({ warnings: [], files: ['kept'] });
  }
  // One rewrite at the start and one after the compaction, each synced before its rename.
  expect(failed.join(' ').match(/write fsync close rename open fsync/g)).toHaveLength(2);
});

describe('a full disk', () => {
  test('at each file operation of the start refuses to serve or goes on, and leaves the store', async () => {
    const folder = newFolder();
    const keep = join(folder, 'kept');
    persistedRun(keep).write(put('a', '1'));
    let refusals = 0;
    for (let at = 0, isReached = true; isReached; at++) {
      failAt(at);
      const started = await startServer({ members: 1, port: 0, seed: 1, keep }).catch((error: FileError) => error);
      isReached = fault.operations.length > at;
      heal();
      if (started instanceof Error) {
        expect(started).toBeInstanceOf(FileError);
        expect(started.message).toMatch(/^.*kept: ENOSPC.*$/);
        refusals++;
      } else await started.close();
      expect(readKeepFile(keep, (warning) => expect.unreachable(warning))?.kv.revision).toBe(2);
      expect(readdirSync(folder)).toEqual(['kept']);
    }
    expect(refusals).toBeGreaterThan(5);
  });

  test('at an append stops the server before the client gets a response', async () => {
    const keep = join(newFolder(), 'kept');
    const server = await startServer({ members: 1, port: 0, seed: 1, keep });
    const client = dial(server.endpoints[0] ?? '');
    await client.unary('/etcdserverpb.KV/Put', { 1: 'a', 2: '1' });
    failAt(0);
    const outcome = client.unary('/etcdserverpb.KV/Put', { 1: 'b', 2: '2' }).then(
      () => 'acknowledged',
      () => 'failed',
    );
    expect(await server.failure).toEqual(new FileError(`cannot write ${keep}: ENOSPC: no space left on device`));
    await server.close();
    expect(await outcome).toBe('failed');
    client.close();
    expect(readKeepFile(keep, (warning) => expect.unreachable(warning))?.kv.revision).toBe(2);
  });

  test('at a reset stops the server and leaves the store', async () => {
    const keep = join(newFolder(), 'kept');
    persistedRun(keep).write(put('a', '1'));
    const server = await startServer({ members: 1, port: 0, seed: 1, keep });
    failAt(3);
    expect(await server.execute('reset')).toMatchObject({ ok: false, error: expect.stringContaining('ENOSPC') });
    expect(await server.failure).toBeInstanceOf(FileError);
    await server.close();
    expect(readKeepFile(keep, () => undefined)?.kv.revision).toBe(2);
  });

  test('leaves the earlier file of --save whole', () => {
    const folder = newFolder();
    const path = join(folder, 'run.json');
    writeFileSync(path, 'earlier');
    vi.stubEnv('TMPDIR', newFolder());
    failAt(4);
    const message = saveRun(path, Buffer.from('new')) ?? '';
    vi.unstubAllEnvs();
    expect(fault.operations[4]).toBe('writeFile');
    expect([readdirSync(folder), readFileSync(path, 'utf8')]).toEqual([['run.json'], 'earlier']);
    expect(readFileSync(message.split('the run is in ')[1] ?? '', 'utf8')).toBe('new');
  });
});
