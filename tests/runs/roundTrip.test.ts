/** Any run round-trips through a file and a link, and replays identically. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { encodeSnapshotFile } from '../../src/engine/server/index.ts';
import { decodeRunLink, encodeRunLink, readRunFile, type SavedRun, writeRunFile } from '../../src/runs/index.ts';
import { type Scenario, SECOND } from '../../src/sim/index.ts';
import { scaled } from '../scale.ts';
import { anyRun } from './anyRun.ts';
import { preparedState } from './lectures.ts';
import { play } from './play.ts';

/** Round-trips through both forms. */
function roundTrip(run: SavedRun): SavedRun {
  const address = encodeRunLink(run);
  expect(address.ok && address.value).toMatch(/^1[\w-]*[A-Za-z0-9]$/);
  const opened = decodeRunLink(address.ok ? address.value : '');
  expect(opened).toMatchObject({ ok: true, value: { ignored: [] } });
  const file = readRunFile(writeRunFile(opened.ok ? opened.value.run : run));
  expect(file).toMatchObject({ ok: true, value: { ignored: [] } });
  return file.ok ? file.value.run : run;
}

const sameRun = fc.property(anyRun, (run) => {
  expect(roundTrip(run)).toEqual(run);
});

it('comes back as it was', { tags: 'long' }, () => fc.assert(sameRun, { numRuns: scaled(25) }));

it('plays as it did', { tags: 'long' }, async () => {
  const samePlay = fc.property(anyRun, (run) => {
    const until = Math.min(run.end, 20 * SECOND);
    expect(play(roundTrip(run), until)).toEqual(play(run, until));
  });
  await fc.assert(samePlay, { numRuns: scaled(4) });
});

describe('a run that begins with a snapshot', () => {
  const kv = { revision: 1, compactRevision: -1, finishedCompactRevision: -1, versions: [] };
  const membership = { members: [], removed: [], clusterVersion: '3.6.0' };
  const auth = { isEnabled: false, revision: 1, users: [], roles: [] };
  const snapshot = encodeSnapshotFile({ kv, membership, leases: [], auth, alarms: [], downgrade: '' });
  const from = (options: Partial<Scenario>): SavedRun => {
    const run = preparedState(1);
    return { ...run, scenario: { ...run.scenario, ...options } };
  };

  it('comes back with it', { tags: 'long' }, () => {
    for (const run of [from({ snapshot }), from({ snapshot, restoreOptions: { bumpRevision: 9, markCompacted: true } })])
      expect(roundTrip(run)).toEqual(run);
  });

  it.each<Partial<Scenario>>([
    { snapshot: `${snapshot}x` },
    { restoreOptions: { bumpRevision: 0, markCompacted: false } },
    { snapshot, restoreOptions: { bumpRevision: 9, markCompacted: false } },
    { snapshot, restoreOptions: { bumpRevision: -1, markCompacted: true } },
  ])('is rejected with invalid restore options', (options) => {
    expect(readRunFile(writeRunFile(from(options)))).toMatchObject({ ok: false, error: { problem: { code: 'snapshot' } } });
  });
});
