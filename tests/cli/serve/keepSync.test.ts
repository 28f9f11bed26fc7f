// Power loss under `serve --keep`: a recording file system knows what has been synced whenever a message leaves for a client.
import fs, { fstatSync, readdirSync, readFileSync, realpathSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Duplex } from 'node:stream';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { bytesField } from '../../../src/base/index.ts';
import { readKeepFile } from '../../../src/cli/serve/keepReader.ts';
import { createKeepWriter, createRunPersister } from '../../../src/cli/serve/keepWriter.ts';
import { createFolder, FileError } from '../../../src/cli/serve/outputFiles.ts';
import { startServer } from '../../../src/cli/serve/server.ts';
import { actInline, advanceInline, SECOND } from '../../../src/sim/index.ts';
import { dial, fieldsOf } from './grpcClient.ts';
import { newRun, patchFs, persistedRun, put, submit, temporaryFolders } from './keepSupport.ts';

const PUT = '/etcdserverpb.KV/Put';
const FRAME_HEADER_BYTES = 5;
const newFolder = temporaryFolders();
const { fsyncSync, fdatasyncSync } = fs;
afterEach(() => patchFs({ fsyncSync, fdatasyncSync }));

/** Replaces both ways to sync a file or a folder. */
function onSync(sync: (fd: number) => void): void {
  patchFs({ fsyncSync: sync, fdatasyncSync: sync });
}

/**
 * Records what a power loss would leave at `path`: the file that had this name at the folder's last sync, with the content of that
 * file's last sync.
 */
function recordSyncs(path: string): { content: string; count: number } {
  const disk = { content: '', count: 0 };
  const contents = new Map<number, string>();
  const folder = dirname(path);
  let namedInode = 0;
  onSync((fd) => {
    const { ino } = fstatSync(fd);
    const file = readdirSync(folder).find((name) => statSync(join(folder, name)).ino === ino);
    if (file !== undefined) contents.set(ino, readFileSync(join(folder, file), 'utf8'));
    if (ino === statSync(folder).ino) namedInode = statSync(path).ino;
    // A new file may get the inode of a deleted one, so a file that is not at `path` yet must not replace the content.
    if (file !== 'kept.next') disk.content = contents.get(namedInode) ?? '';
    disk.count++;
  });
  return disk;
}

function revisionIn(content: string, warn: (message: string) => void = expect.unreachable): number | undefined {
  const path = join(newFolder(), 'kept');
  writeFileSync(path, content);
  return readKeepFile(path, warn)?.kv.revision;
}

async function serve(members = 3) {
  const keep = join(newFolder(), 'kept');
  const disk = recordSyncs(keep);
  /** Each response and watch event, with the disk as it was when the server handed the message to HTTP/2. */
  const sent: { readonly revision: number; readonly content: string }[] = [];
  const { write } = Duplex.prototype;
  vi.spyOn(Duplex.prototype, 'write').mockImplementation(function (this: Duplex, ...args) {
    if (this.constructor.name === 'ServerHttp2Stream') {
      const header = fieldsOf(args[0].toString('latin1', FRAME_HEADER_BYTES), 1)[0]?.bytes ?? '';
      sent.push({ revision: Number(fieldsOf(header, 3)[0]?.value), content: disk.content });
    }
    return Reflect.apply(write, this, args);
  });
  const server = await startServer({ members, port: 0, seed: 1, keep, warn: () => undefined });
  const client = dial(server.endpoints[0] ?? '');
  onTestFinished(async () => {
    client.close();
    await server.close();
  });
  const unsynced = () => sent.filter(({ revision, content }) => !(revision <= (revisionIn(content) ?? 0)));
  return { keep, disk, sent, unsynced, server, client };
}

test('no response or watch event leaves before its sync: in a new file, a batch, a rewrite and a recreated file', async () => {
  const { keep, sent, unsynced, client } = await serve();
  const watch = client.open('/etcdserverpb.Watch/Watch');
  watch.send({ 1: bytesField(1, 'k') });
  await watch.next();
  await client.unary(PUT, { 1: 'k', 2: 'first' });
  await Promise.all(Array.from({ length: 16 }, (_, i) => client.unary(PUT, { 1: 'k', 2: `${i}` })));

  await client.unary(PUT, { 1: 'large', 2: 'x'.repeat(700_000) });
  await client.unary(PUT, { 1: 'large', 2: '' });
  await client.unary('/etcdserverpb.KV/Compact', { 1: 20, 2: 1 });
  await client.unary(PUT, { 1: 'k', 2: 'rewritten' });
  expect(statSync(keep).size).toBeLessThan(100_000);

  rmSync(keep);
  await client.unary(PUT, { 1: 'k', 2: 'recreated' });
  while ((await watch.next())?.includes('recreated') === false);

  expect(sent.slice(-2).map(({ revision }) => revision)).toEqual([22, 22]);
  expect(unsynced()).toEqual([]);
});

test('a member that responds and exits within one advance leaves that write on the disk', () => {
  const path = join(newFolder(), 'kept');
  const disk = recordSyncs(path);
  const run = newRun();
  const persist = createRunPersister(run, createKeepWriter(path));
  submit(run, put('k', 'v'));
  advanceInline(run, run.kernel.now + 20); // the put is waiting for the member's disk
  persist();
  actInline(run, { type: 'shutdown', member: 1 });
  const { notifications } = advanceInline(run, run.kernel.now + SECOND);
  persist();
  expect(notifications).toContainEqual(expect.objectContaining({ outcome: expect.objectContaining({ type: 'ok' }) }));
  expect(run.hosts.size).toBe(0);
  expect(revisionIn(disk.content)).toBe(2);
});

test('reads cost no sync', async () => {
  const { disk, client } = await serve(1);
  const before = disk.count;
  await client.unary(PUT, { 1: 'k', 2: 'v' });
  await client.unary('/etcdserverpb.KV/Range', { 1: 'k' });
  expect(disk.count).toBe(before + 1);
});

function failSyncs(code: string, isFailing: (fd: number) => boolean): void {
  onSync((fd) => {
    if (isFailing(fd)) throw Object.assign(new Error(code), { code });
  });
}

const isFolder = (fd: number) => fstatSync(fd).isDirectory();

test.each([
  ['the file', false],
  ['the folder', true],
])('a failed sync of %s stops the server, and the write gets neither a response nor an event', async (_, isOfFolder) => {
  const { keep, sent, server, client } = await serve();
  const watch = client.open('/etcdserverpb.Watch/Watch');
  watch.send({ 1: bytesField(1, 'k') });
  await watch.next();
  if (isOfFolder) rmSync(keep);
  failSyncs('EIO', (fd) => isFolder(fd) === isOfFolder);
  const response = client.unary(PUT, { 1: 'k', 2: 'v' }).catch(() => 'failed');
  expect(await server.failure).toEqual(new FileError(`cannot write ${keep}: EIO`));
  await server.close();
  expect(await response).toBe('failed');
  expect(sent.map(({ revision }) => revision)).toEqual([1]);
});

test('a system that cannot sync folders is served', () => {
  const path = join(newFolder(), 'kept');
  failSyncs('EINVAL', isFolder);
  persistedRun(path).write(put('k', 'v'));
  expect(revisionIn(readFileSync(path, 'utf8'))).toBe(2);
});

test('each new folder of --data-dir is synced in its parent', () => {
  const root = realpathSync(newFolder());
  const synced: number[] = [];
  onSync((fd) => synced.push(fstatSync(fd).ino));
  createFolder(join(root, 'a/b'));
  expect(synced).toEqual([join(root, 'a'), root].map((folder) => statSync(folder).ino));
});

test('the file opens with every acknowledged write, whichever block of an unsynced append is lost', () => {
  const path = join(newFolder(), 'kept');
  const { write } = persistedRun(path);
  write(put('k', 'acknowledged'));
  const syncedSize = statSync(path).size;
  let unsynced = '';
  onSync(() => {
    unsynced = readFileSync(path, 'utf8');
  });
  write(put('k', 'x'.repeat(2_000)));

  const withHoleAt = (at: number) =>
    unsynced.slice(0, at).padEnd(Math.min(at + 512, unsynced.length), '\0') + unsynced.slice(at + 512);
  expect(unsynced.length).toBeGreaterThan(syncedSize + 2_000);
  for (let at = syncedSize; at < unsynced.length; at += 512) {
    const warn = vi.fn();
    expect(revisionIn(withHoleAt(at), warn)).toBe(2);
    expect(warn.mock.calls).toEqual([[expect.stringMatching(/is incomplete and was dropped$/)]]);
  }
  expect(() => revisionIn(withHoleAt(syncedSize - 20))).toThrow('wrong checksum');
});
