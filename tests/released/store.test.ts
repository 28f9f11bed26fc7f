/** A snapshot file and browser settings written by an earlier release load completely. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { UnaryRequest } from '../../src/engine/server/index.ts';
import { SECOND } from '../../src/sim/index.ts';
import { createSettings } from '../../src/ui/core/stores/settings.ts';
import { WEB_STORAGE } from '../../src/ui/persistence/storage.ts';
import { readSnapshot } from '../../src/workers/mainThread/readSnapshot.ts';
import { ask, createLedCluster, endOf, pass } from '../sim/support.ts';
import { stubWebStorage } from '../ui/persistence/stubWebStorage.ts';

const fileOf = (name: string) => readFileSync(new URL(`recorded/fed9a07/${name}`, import.meta.url), 'latin1');

test('a snapshot of fed9a07 restores a cluster with all its data', () => {
  const snapshot = fileOf('store.snapshot');
  const read = readSnapshot(snapshot);
  expect(read).toMatchObject({ ok: true, value: { revision: 8, compactRevision: 3, keyCount: 4, leaseCount: 1, hasAuth: false } });

  const cluster = createLedCluster(3, { scenario: { boot: 'etcd', snapshot } });
  const answer = (request: UnaryRequest) => {
    const call = ask(cluster, request, [1]);
    pass(cluster, SECOND);
    const end = endOf(cluster, call);
    return end?.outcome.type === 'ok' ? end.outcome.response : end;
  };
  // The result of `endpoint hashkv` before the snapshot was saved; it covers every version of every key.
  expect(answer({ type: 'hashKv', revision: 0 })).toMatchObject({ hash: 969_986_102, compactRevision: 3, hashRevision: 8 });
  expect(answer({ type: 'leaseLeases' })).toMatchObject({ leases: ['0000000000000007'] });
});

test('settings of fed9a07 are loaded', () => {
  stubWebStorage('localStorage').set('etcdscope.settings', fileOf('settings.json'));
  const { visits, hall, chipsDone, ...stored } = JSON.parse(fileOf('settings.json'));
  const renamed = { isPresentationMode: hall, completedHints: chipsDone };
  expect(createSettings(WEB_STORAGE.settings).getState()).toMatchObject({ ...stored, ...renamed, visits: visits + 1 });
});
