/** The table of keys at any revision, and the version behind a bar. */
import { expect, it } from 'vitest';
import { utf8Encode } from '../../../src/base/index.ts';
import { createKv, type Kv } from '../../../src/engine/kv/index.ts';
import { findVersion, listKeys } from '../../../src/view/index.ts';
import { compactFully, del, LEASE, put } from '../../engine/kv/support.ts';

/** color: red at 2, blue at 4, deleted at 5, green at 6; name: etcd at 3. */
function colors(): Kv {
  const kv = createKv();
  put(kv, 'color', 'red');
  put(kv, 'name', 'etcd');
  put(kv, 'color', 'blue', { lease: LEASE });
  del(kv, 'color');
  put(kv, 'color', 'green');
  return kv;
}

const rowsAt = (kv: Kv, revision: number | undefined, prefix = '') =>
  listKeys(kv, { prefix, revision, limit: 10 }).rows.map(({ key, value, version }) => `${key}=${version === 0 ? '-' : value}`);

it('lists the store as it was at each revision', () => {
  const kv = colors();
  expect(rowsAt(kv, 1)).toEqual([]);
  expect(rowsAt(kv, 2)).toEqual(['color=red']);
  expect(rowsAt(kv, 3)).toEqual(['color=red', 'name=etcd']);
  expect(rowsAt(kv, 5)).toEqual(['color=-', 'name=etcd']);
  expect(rowsAt(kv, undefined)).toEqual(['color=green', 'name=etcd']);
});

it('stays between the compaction and the latest revision, however many versions a key has', () => {
  const kv = colors();
  for (let n = 0; n < 1000; n++) put(kv, 'color', `${n}`);
  compactFully(kv, 4);
  expect(rowsAt(kv, 2)).toEqual(['color=blue', 'name=etcd']);
  expect(listKeys(kv, { prefix: '', revision: 5000, limit: 1 })).toMatchObject({
    revision: 1006,
    isNewest: true,
    count: 2,
    rows: [{ value: '999' }],
  });
});

it('filters by prefix, and tells binary keys apart', () => {
  const kv = colors();
  for (const byte of ['\xfe', '\xff']) put(kv, utf8Encode('键') + byte, '\n');
  expect(rowsAt(kv, undefined, '键')).toEqual(['键\\xfe=\\n', '键\\xff=\\n']);
});

it('finds the version that a revision wrote, while the store has it', () => {
  const kv = colors();
  compactFully(kv, 4);
  expect(findVersion(kv, 4, undefined)).toMatchObject({ key: 'color', createRevision: 2, modRevision: 4, version: 2, lease: '7b' });
  expect(findVersion(kv, 3, 'name')?.value).toBe('etcd');
  expect(findVersion(kv, 2, 'color')).toBeUndefined();
  expect(findVersion(kv, 7, 'color')).toBeUndefined();
  expect(findVersion(kv, put(kv, 'long', 'x'.repeat(5000)), 'long')?.value).toHaveLength(5000);
  expect(findVersion(kv, put(kv, 'long', 'x'.repeat(70_000)), 'long')?.fullSize).toBe(70_000);
});
