// The auto-compaction flags are parsed as in etcd, and take effect in a served cluster.
import { expect, test } from 'vitest';
import { ZERO_ID } from '../../../src/base/index.ts';
import { autoCompactionOf } from '../../../src/cli/serve/autoCompactionFlags.ts';
import { createServedRun } from '../../../src/cli/serve/initialRun.ts';
import { actInline, advanceInline, SECOND } from '../../../src/sim/index.ts';

test.each([
  [undefined, undefined, undefined],
  ['revision', undefined, undefined],
  ['revision', '1000', { mode: 'revision', retention: 1_000 }],
  ['periodic', '2', { mode: 'periodic', period: 7_200 * SECOND }],
  [undefined, '1m30s', { mode: 'periodic', period: 90 * SECOND }],
])('mode %s with retention %s', (mode, retention, config) => {
  expect(autoCompactionOf(mode, retention)).toEqual(config);
});

test.each([
  ['sometimes', '1'],
  ['revision', '10m'],
  ['periodic', 'long'],
  ['periodic', '-1s'],
])('mode %s with retention %s is refused', (mode, retention) => {
  expect(() => autoCompactionOf(mode, retention)).toThrow(/^--auto-compaction-/);
});

test('members compact automatically', { tags: 'long' }, () => {
  const run = createServedRun({
    members: 1,
    seed: 1,
    clientPorts: [1],
    options: { autoCompaction: { mode: 'revision', retention: 2 } },
    snapshot: undefined,
  });
  const put = { type: 'put', key: 'a', value: 'x', lease: ZERO_ID, prevKv: false, ignoreValue: false, ignoreLease: false } as const;
  const callFields = { client: 1, endpoints: [1], request: put, timeout: undefined, requireLeader: false, text: '' };
  for (let call = 1; call <= 5; call++) actInline(run, { type: 'call', call, ...callFields });
  // Every five minutes, as in etcd.
  advanceInline(run, 302 * SECOND);
  expect(run.hosts.get(1)?.member.kv.compactRevision).toBe(4);
});
