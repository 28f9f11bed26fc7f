// Writing the keep file: the store that comes back, the size bound, symbolic links, modes and leftovers.
// @module-tag long
import {
  chmodSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { toId64 } from '../../../src/base/index.ts';
import { snapshotSize } from '../../../src/cli/serve/keepFormat.ts';
import { readKeepFile } from '../../../src/cli/serve/keepReader.ts';
import { startServer } from '../../../src/cli/serve/server.ts';
import { actInline, advanceInline, SECOND } from '../../../src/sim/index.ts';
import { compaction, memberOf, newRun, persistedRun, put, send, stateOf, temporaryFolders } from './keepSupport.ts';

const newFolder = temporaryFolders();
const read = (path: string) => readKeepFile(path, (warning) => expect.unreachable(warning));
const keysIn = (path: string) => read(path)?.kv.versions.map(({ kv }) => kv.key);
const MIB = 1024 * 1024;

describe('the restored store', () => {
  test('has the keys, history, leases, roles and membership changes, from entries and from a snapshot', () => {
    const path = join(newFolder(), 'kept');
    const { run, write } = persistedRun(path, newRun(3));
    write({ type: 'leaseGrant', id: toId64(7), ttl: 600 });
    write(put('\0\n\r"\xff', String.fromCharCode(...Array.from({ length: 256 }, (_, i) => i))));
    write(put('a', '1'));
    write({ type: 'memberAdd', peerUrls: ['http://n4:2380'], isLearner: true });
    write({ type: 'memberRemove', id: run.kernel.members[2]?.id ?? toId64(0) });
    advanceInline(run, run.kernel.now + 5 * SECOND);
    write({ type: 'authRoleAdd', name: 'reader' });
    write({ type: 'deleteRange', key: 'a', rangeEnd: '', prevKv: false });
    write(compaction(3));
    const state = stateOf(run);
    expect(state).toMatchObject({ kv: { revision: 4 }, leases: [{}], auth: { roles: [{}] }, membership: { removed: [{}] } });
    expect(read(path)).toEqual(state);
    persistedRun(path, run);
    expect(read(path)).toEqual(state);
  });

  test('has no gap if the entries have left the log before they were persisted', () => {
    const path = join(newFolder(), 'kept');
    const { run, keeper } = persistedRun(path);
    Object.assign(memberOf(run).config, { catchUpEntries: 0 });
    for (let i = 0; i < 120; i++) send(run, put(`k${i}`, 'v'));
    keeper.persist(memberOf(run));
    expect(keysIn(path)).toHaveLength(120);
  });

  test('follows a forced new cluster, although its log is shorter', () => {
    const path = join(newFolder(), 'kept');
    const { run, keeper, write } = persistedRun(path, newRun(3));
    advanceInline(run, run.kernel.now + 5 * SECOND);
    write(put('a', '1'));
    advanceInline(run, run.kernel.now + SECOND);
    actInline(run, { type: 'crash', member: 1 });
    advanceInline(run, run.kernel.now + 5 * SECOND);
    for (let i = 0; i < 4; i++) {
      const call = { call: 100 + i, client: 1, endpoints: [2], timeout: undefined, requireLeader: false, text: '' };
      actInline(run, { type: 'call', ...call, request: put(`lost${i}`, '1') });
    }
    advanceInline(run, run.kernel.now + 5 * SECOND);
    keeper.persist(memberOf(run));
    expect(keysIn(path)).toHaveLength(5);
    actInline(run, { type: 'forceNewCluster', member: 1 });
    advanceInline(run, run.kernel.now + 3 * SECOND);
    keeper.persist(memberOf(run), run.kernel.membership.generation);
    expect(keysIn(path)).toEqual(['a']);
  });

  test('does not go back when only a lagging member still runs', () => {
    const path = join(newFolder(), 'kept');
    const { run, keeper, write } = persistedRun(path, newRun(3));
    actInline(run, { type: 'crash', member: 3 });
    advanceInline(run, run.kernel.now + 5 * SECOND);
    write(put('a', '1'));
    const before = readFileSync(path, 'utf8');
    for (const member of [1, 2]) actInline(run, { type: 'crash', member });
    actInline(run, { type: 'restart', member: 3 });
    advanceInline(run, run.kernel.now + SECOND);
    keeper.persist(memberOf(run));
    for (const member of [1, 2]) actInline(run, { type: 'restart', member });
    advanceInline(run, run.kernel.now + 5 * SECOND);
    write(put('b', '2'));
    expect(readFileSync(path, 'utf8').split('\n').slice(1).join('\n')).toContain(before.split('\n').slice(1).join('\n'));
    expect(keysIn(path)).toEqual(['a', 'b']);
  });

  test('can be larger than a run file', () => {
    const path = join(newFolder(), 'kept');
    const { write } = persistedRun(path);
    for (let i = 0; i < 9; i++) write(put('k', '\0'.repeat(1_000_000))); // 54 MB as JSON
    const state = read(path);
    expect(state?.kv.versions).toHaveLength(9);
    expect(stateOf(newRun(3, state)).kv).toEqual(state?.kv);
  });
});

describe('the file stays within twice the store plus 1 MiB', () => {
  test.each([
    ['zero bytes, compacted after each write', '\0', 1],
    ['text, compacted after every tenth write', 'x', 10],
    ['high bytes, never compacted', '\xff', 0],
  ])('with values of %s', (_, byte, compactEvery) => {
    const path = join(newFolder(), 'kept');
    const { run, write } = persistedRun(path);
    for (let i = 1; i <= 20; i++) {
      write(put('k', byte.repeat(200_000)));
      if (compactEvery > 0 && i % compactEvery === 0) write(compaction(i + 1));
      expect(statSync(path).size).toBeLessThanOrEqual(2 * snapshotSize(stateOf(run)) + MIB);
    }
    expect(snapshotSize(stateOf(run))).toBeLessThan((compactEvery > 0 ? 1 : 20) * 270_000);
    expect(read(path)).toEqual(stateOf(run));
  });
});

describe('the path', () => {
  test.each<[string, (folder: string) => void]>([
    ['an existing file', (folder) => writeFileSync(join(folder, 'data/kept'), '')],
    ['a file that does not exist yet', () => undefined],
    ['another link', (folder) => symlinkSync('elsewhere', join(folder, 'data/kept'))],
  ])('stays a symbolic link to %s', (_, prepare) => {
    const folder = newFolder();
    mkdirSync(join(folder, 'data'));
    prepare(folder);
    symlinkSync('data/kept', join(folder, 'link'));
    persistedRun(join(folder, 'link')).write(put('a', '1'));
    expect(lstatSync(join(folder, 'link')).isSymbolicLink()).toBe(true);
    expect(keysIn(join(folder, 'data/kept'))).toEqual(['a']);
  });

  test.each([0o600, 0o640, 0o666])('keeps mode %i', (mode) => {
    const path = join(newFolder(), 'kept');
    writeFileSync(path, '');
    chmodSync(path, mode);
    persistedRun(path);
    expect(statSync(path).mode & 0o777).toBe(mode);
  });

  test.each<[string, (next: string) => void]>([
    ['a partial file', (next) => writeFileSync(next, '{"format":')],
    ['a read-only file', (next) => writeFileSync(next, '', { mode: 0o400 })],
    ['a link to another file', (next) => symlinkSync('other', next)],
  ])('has its leftover temporary file removed: %s', (_, prepare) => {
    const folder = newFolder();
    writeFileSync(join(folder, 'other'), 'mine');
    prepare(join(folder, 'kept.next'));
    persistedRun(join(folder, 'kept'));
    expect(readdirSync(folder)).toEqual(['kept', 'other']);
    expect(readFileSync(join(folder, 'other'), 'utf8')).toBe('mine');
  });

  test('is locked under all its names', async () => {
    const folder = newFolder();
    const start = (name: string) => startServer({ members: 1, port: 0, seed: 1, keep: join(folder, name) });
    symlinkSync('kept', join(folder, 'link'));
    const server = await start('link');
    await expect(start('kept')).rejects.toThrow(`is kept by process ${process.pid}`);
    await server.close();
    expect(readdirSync(folder)).toEqual(['kept', 'link']);
  });

  test.each([
    ['a cycle', 'link', 'ELOOP'],
    ['a missing folder', 'no/kept', 'there is no folder'],
    ['a folder', '.', 'is a folder'],
  ])('is refused if it links to %s', async (_, target, message) => {
    const keep = join(newFolder(), 'link');
    symlinkSync(target, keep);
    await expect(startServer({ members: 1, port: 0, seed: 1, keep })).rejects.toThrow(message);
  });
});

describe('a file that another program changes', () => {
  function replace(path: string, content: string): void {
    writeFileSync(`${path}.bak`, content);
    renameSync(`${path}.bak`, path);
  }

  test.each([
    ['deleted', (path: string) => rmSync(path), false],
    ['replaced by a copy', (path: string) => replace(path, readFileSync(path, 'utf8')), true],
    ['replaced by another file', (path: string) => replace(path, 'notes'), true],
    ['truncated in place', (path: string) => writeFileSync(path, ''), true],
  ])('%s is written again before the next response, and at exit', (_, change, isSetAside) => {
    for (const isWritten of [true, false]) {
      const folder = newFolder();
      const path = join(folder, 'kept');
      const { write, keeper, warnings } = persistedRun(path);
      write(put('a', '1'));
      change(path);
      const foreign = isSetAside ? [readFileSync(path, 'utf8')] : [];
      if (isWritten) for (const key of ['b', 'c']) write(put(key, '2'));
      else keeper.close();
      expect(keysIn(path)).toEqual(isWritten ? ['a', 'b', 'c'] : ['a']);
      expect(warnings).toEqual([expect.stringContaining('written again')]);
      const others = readdirSync(folder).filter((name) => name !== 'kept');
      expect(others.map((name) => readFileSync(join(folder, name), 'utf8'))).toEqual(foreign);
    }
  });

  test('fails the write if its folder was deleted', () => {
    const folder = newFolder();
    const { write } = persistedRun(join(folder, 'kept'));
    rmSync(folder, { recursive: true });
    expect(() => write(put('a', '1'))).toThrow('cannot write');
  });
});
