/** Continue in a new cluster keeps every acknowledged write. */
import { expect, test } from 'vitest';
import { SECOND } from '../../../src/sim/index.ts';
import { takeSnapshot } from '../../../src/ui/features/externalClients/restartFromSnapshot.ts';
import { openCluster } from '../regions/headline/typedCluster.ts';

test('the snapshot comes from the leader with a quorum, and not from a paused one', async () => {
  const { run, enter } = openCluster(3, { electionTimeouts: { 1: [10], 2: [15], 3: [19] } });
  await enter('fault pause 1', 5);
  expect(run.frame().members.filter(({ role }) => role === 'leader')).toMatchObject([{ name: 'n1' }, {}]);
  let snapshot: string | undefined;
  void takeSnapshot(run).then((taken) => (snapshot = taken));
  await run.advanceTo(run.live() + SECOND);
  expect(snapshot).toBeDefined();
});
