/** What the page says of a write whose commit, replicas or outcome become known late. n3 leads. */
import { expect, test } from 'vitest';
import { ENGLISH, formatChangeRow } from '../../../../src/i18n/index.ts';
import { listRowsOf } from '../../../../src/ui/regions/changes/listRows.ts';
import { changeRowsOf, type Frame, phaseRowOf, phaseTimesOf } from '../../../../src/view/index.ts';
import { put } from '../../inlineRun.ts';
import { openCluster } from './typedCluster.ts';

type Cluster = ReturnType<typeof openCluster>;

async function advanceUntil({ run }: Cluster, isReached: (frame: Frame) => boolean): Promise<void> {
  for (let ms = 0; ms < 500 && !isReached(run.frame()); ms++) await run.advanceTo(run.live() + 1_000);
}

/** Returns the index of a put that all members have stored, and that only the leader knows to be committed. */
async function storeEverywhere(cluster: Cluster): Promise<number> {
  const index = cluster.run.frame().highestCommitIndex + 1;
  cluster.run.act(put(1, 3, 'a', '1'));
  await advanceUntil(cluster, ({ members }) => members.every(({ durableIndex }) => durableIndex === index));
  for (const message of ['MsgApp', 'MsgHeartbeat'] as const)
    cluster.run.act({
      type: 'drop',
      message,
      links: [
        [3, 1],
        [3, 2],
      ],
    });
  await advanceUntil(cluster, ({ members }) => members[2]?.appliedIndex === index);
  return index;
}

const textsOf = ({ run }: Cluster) => changeRowsOf(run.frame()).rows.map((row) => formatChangeRow(ENGLISH, row));

test('members that had a write have not caught up, but learned that it is committed', async () => {
  const cluster = openCluster(3);
  const index = await storeEverywhere(cluster);
  await cluster.enter('fault stop 3', 4);
  expect(textsOf(cluster)).toContain(`n1 and n2 learned that entry ${index} is committed.`);
  expect(textsOf(cluster).join()).not.toContain('caught up');
  expect(cluster.smallLine().type).not.toBe('resent');
});

test('a member that catches up counts only the entries that it lacked', async () => {
  const cluster = openCluster(3);
  await storeEverywhere(cluster);
  await cluster.enter('fault release 3>2');
  await cluster.enter('put b 2', 0.3, 3);
  await cluster.enter('fault release', 0.5);
  expect(cluster.latest()).toContainEqual(expect.objectContaining({ type: 'caughtUp', members: ['n1'], entries: 1 }));
});

test('a write whose connection broke has an unknown outcome, and a refused one has failed', async () => {
  const cluster = openCluster(3);
  const { run, enter, largeLine } = cluster;
  await enter('put a 1', 0.02);
  await enter('fault isolate client 1', 0.3, 2);
  expect(largeLine().type).toBe('tookEffect');
  expect(phaseRowOf(run.frame(), 0)?.status).toBe('abandoned');
  expect(phaseTimesOf(run.frame(), phaseRowOf(run.frame(), 0)?.call ?? 0, run.live())?.status).toBe('abandoned');
  await enter('put b 1 --lease=1234', 0.3, 2);
  expect(phaseRowOf(run.frame(), 0)?.status).toBe('failed');
});

test('each of several quick puts is followed by where it was stored', async () => {
  const { run, enter } = openCluster(5);
  await enter('fault split 1,2', 0.5);
  const since = run.live();
  for (const key of ['a', 'b', 'c']) await enter(`put ${key} 1`, key === 'c' ? 0.5 : 0.04, 3);
  const rows = listRowsOf(changeRowsOf(run.frame()).rows, []).filter(({ at }) => at >= since);
  const subjects = rows.flatMap((row) => {
    const activity = row.type === 'change' ? row.activity : undefined;
    if (activity?.type === 'storedOn') return activity.write;
    return activity?.type === 'result' ? activity.result.type : row.type === 'action' ? row.action.text : [];
  });
  expect(subjects).toEqual(['a', 'b', 'c'].flatMap((key) => [`put ${key} 1`, 'put', `${key} = 1`]));
  const ids = rows.map(({ id }) => id);
  expect(ids).toEqual([...new Set(ids)].sort((a, b) => a - b));
});
