/**
 * Snapshot files: a valid one is summarized before a cluster starts from it, and an invalid one is explained in both languages,
 * with the position of the error.
 */
import { describe, expect, it } from 'vitest';
import { ZERO_ID } from '../../../../src/base/index.ts';
import { encodeSnapshotFile, type StateSnapshot } from '../../../../src/engine/server/index.ts';
import { ENGLISH, loadMessages } from '../../../../src/i18n/index.ts';
import { createOverlayStore, type SnapshotOpenError } from '../../../../src/ui/core/stores/overlay.ts';
import { formatSnapshotError } from '../../../../src/ui/features/snapshotRestore/RestoreDialog.tsx';
import { offerRestore } from '../../../../src/ui/persistence/importExport/snapshotFile.ts';

const ID = '0000000000000001' as never; // an id
const pair = (key: string, modRevision: number, version: number) => {
  const fields =
    version === 0 ? { value: '', createRevision: 0, lease: ZERO_ID } : { value: 'v', createRevision: modRevision, lease: ID };
  return { sub: 0, kv: { key, modRevision, version, ...fields } };
};
const STATE: StateSnapshot = {
  kv: {
    revision: 4,
    compactRevision: 2,
    finishedCompactRevision: 2,
    versions: [pair('a', 2, 1), pair('b\xff', 3, 1), pair('a', 4, 0)],
  },
  membership: { members: [], removed: [], clusterVersion: '3.6.0' },
  leases: [{ id: ID, ttl: 60 }],
  auth: { isEnabled: true, revision: 3, users: [], roles: [] },
  alarms: [],
  downgrade: '',
};
const FILE = encodeSnapshotFile(STATE);

/** Wraps bytes in a browser `File`. */
function fileOf(bytes: string): File {
  return new File([Uint8Array.from(bytes, (char) => char.charCodeAt(0))], 's.db');
}

async function offerFile(bytes: string) {
  const overlay = createOverlayStore();
  await offerRestore(overlay, fileOf(bytes));
  const offered = overlay.getState().opened.restore?.file;
  if (offered === undefined) throw new Error('nothing was read');
  return offered;
}

describe('a file', () => {
  it('is summarized, and its bytes are preserved', async () => {
    const offered = await offerFile(FILE);
    expect(offered).toMatchObject({ name: 's.db', size: FILE.length });
    const token = expect.stringMatching(/^etcd-cluster-[0-9a-f]{8}$/);
    const summary = {
      revision: 4,
      compactRevision: 2,
      keyCount: 1,
      leaseCount: 1,
      hasAuth: true,
      token,
      fileId: expect.stringMatching(/^[0-9a-f]{8}$/),
    };
    expect(offered.outcome).toEqual({ ok: true, value: { file: FILE, ...summary } });
  });

  it('is read whole even if it is long', { tags: 'long' }, async () => {
    const long = encodeSnapshotFile({
      ...STATE,
      kv: { ...STATE.kv, versions: [{ ...pair('a', 4, 1), kv: { ...pair('a', 4, 1).kv, value: '\xe9'.repeat(200_000) } }] },
    });
    expect((await offerFile(long)).outcome.ok).toBe(true);
  });

  it('of another type is rejected by its first bytes alone', async () => {
    let read = 0;
    const videoFile = Object.assign(new File(['x'.repeat(1_000_000)], 'film.mp4'), {
      arrayBuffer: () => {
        read++;
        throw new Error('the whole of it is not asked for');
      },
    });
    const overlay = createOverlayStore();
    await offerRestore(overlay, videoFile);
    expect(overlay.getState().opened.restore?.file?.outcome).toMatchObject({ ok: false, error: { code: 'foreign' } });
    expect(read).toBe(0);
  });

  const latin1 = (buffer: Buffer) => buffer.toString('latin1');
  const utf16 = (text: string) => Buffer.from(text, 'utf16le');

  it.each<[string, string]>([
    ['a byte-order mark', `\xef\xbb\xbf${FILE}`],
    ['CRLF', FILE.replaceAll('\n', '\r\n')],
    ['both', `\xef\xbb\xbf${FILE.replaceAll('\n', '\r\n')}`],
    ['line ends at its end', `${FILE}\r\n\n`],
  ])('to which an editor has added %s is the same, for its hash fits without', async (_, bytes) => {
    expect((await offerFile(bytes)).outcome).toEqual((await offerFile(FILE)).outcome);
  });

  it.each<[string, string, string]>([
    ['UTF-16LE', latin1(utf16(`\ufeff${FILE}`)), 'mark'],
    ['UTF-16BE', latin1(utf16(`\ufeff${FILE}`).swap16()), 'mark'],
    ['UTF-8, taken for UTF-8', latin1(Buffer.from(Buffer.from(FILE, 'latin1').toString('utf8'))), 'text'],
    ['UTF-8, taken for Latin-1', latin1(Buffer.from(FILE)), 'text'],
    ['UTF-8 with a mark', latin1(Buffer.from(`\ufeff${FILE}`)), 'mark'],
    ['lines that end with CR', FILE.replaceAll('\n', '\r'), 'lines'],
  ])('that an editor has saved as %s is refused for that', async (_, bytes, as) => {
    expect((await offerFile(bytes)).outcome).toEqual({ ok: false, error: { code: 'edited', as } });
  });

  it('that is too large, or differs from its declared size, is rejected by its ends alone', async () => {
    /** A 300 MB file of which only the ends can be read. */
    const hugeFile = (head: string) => {
      const size = 300_000_000;
      const bytes = (from: number, to = size) => {
        const length = (to < 0 ? size + to : to) - (from < 0 ? size + from : from);
        expect(length).toBeLessThanOrEqual(64);
        return fileOf(from === 0 ? head.padEnd(length, '{') : '\xff'.repeat(length));
      };
      // No other member of File is used.
      return { name: 'huge.db', size, slice: bytes, arrayBuffer: () => Promise.reject(new Error('too much')) } as unknown as File;
    };
    const overlay = createOverlayStore();
    await offerRestore(overlay, hugeFile(FILE.slice(0, 25)));
    expect(overlay.getState().opened.restore?.file?.outcome).toEqual({
      ok: false,
      error: { code: 'size', at: 21, declared: FILE.length, size: 300_000_000 },
    });
    const body = 300_000_000 - 57;
    const length = String.fromCharCode(body >>> 24, (body >>> 16) & 255, (body >>> 8) & 255, body & 255);
    await offerRestore(overlay, hugeFile(`${FILE.slice(0, 21)}${length}`));
    expect(overlay.getState().opened.restore?.file?.outcome).toMatchObject({
      ok: false,
      error: { code: 'large', size: 300_000_000 },
    });
  });

  it('that cannot be read is rejected with the browser’s error, and the last of several wins', async () => {
    const overlay = createOverlayStore();
    const unreadableFile = {
      name: 'gone.db',
      size: 5,
      slice: () => ({ arrayBuffer: () => Promise.reject(new Error('gone')) }),
    } as unknown as File; // no other member is used
    const first = offerRestore(overlay, unreadableFile);
    const second = offerRestore(overlay, fileOf(FILE));
    await Promise.all([first, second]);
    expect(overlay.getState().opened.restore?.file?.name).toBe('s.db');
    await offerRestore(overlay, unreadableFile);
    expect(overlay.getState().opened.restore?.file?.outcome).toEqual({ ok: false, error: { code: 'unreadable', message: 'gone' } });
    const cancelled = offerRestore(overlay, fileOf(FILE));
    overlay.getState().close('restore');
    await cancelled;
    expect(overlay.getState().opened.restore?.file).toBeUndefined();
  });
});

it('the etcdutl command is labelled as not for this file, which a real etcd cannot read', async () => {
  expect(ENGLISH.snapshotRestore.command('n1')).toContain('it cannot read this file');
  expect((await loadMessages('zh')).snapshotRestore.command('n1')).toContain('无法读取本文件');
});

describe('an error message', () => {
  const refusalOf = async (bytes: string): Promise<SnapshotOpenError> => {
    const { outcome } = await offerFile(bytes);
    if (outcome.ok) throw new Error('it was taken');
    return outcome.error;
  };

  it('says what is wrong and where', async () => {
    const errorText = async (bytes: string) => formatSnapshotError(ENGLISH, await refusalOf(bytes));
    const size = FILE.length;
    expect(await errorText('')).toEqual({ why: 'The file is empty.', where: '' });
    expect((await errorText('\x89PNG\r\n\x1a\n and more')).where).toBe('\ufffdPNG···· and more');
    expect((await errorText(FILE.slice(0, -7))).where).toBe(`Expected size (bytes 22 – 25): ${size} bytes.
Actual size: ${size - 7} bytes.`);
    const changed = await errorText(`${FILE.slice(0, 100)}?${FILE.slice(101)}`);
    expect(changed.where).toContain(`SHA-256 of bytes 1 – ${size - 32}:`);
    expect(changed.where).toContain(`Bytes ${size - 31} – ${size} contain:`);
    expect((await errorText(encodeSnapshotFile({ ...STATE, kv: { ...STATE.kv, revision: 9 } }))).where).toBe('kv.revision');
  });

  it('is translated into Chinese', async () => {
    const messages = await loadMessages('zh');
    const files = ['', 'x', FILE.slice(0, -1), `${FILE}!`, FILE.replace('"kv"', '"kw"'), FILE.replaceAll('\n', '\r')];
    for (const refusal of [...(await Promise.all(files.map(refusalOf))), { code: 'large', size: 9, maxSize: 8 } as const]) {
      expect(formatSnapshotError(messages, refusal).why).toMatch(/\p{Script=Han}/u);
      expect(formatSnapshotError(messages, refusal).why).not.toBe(formatSnapshotError(ENGLISH, refusal).why);
    }
  });
});
