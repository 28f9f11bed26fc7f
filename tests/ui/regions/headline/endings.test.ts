/** What the list reports as begun gets its end, and the small line and the timeline stay with their subject. n3 leads. */
import { expect, test } from 'vitest';
import { ENGLISH, formatChangeRow, loadMessages } from '../../../../src/i18n/index.ts';
import { SECOND } from '../../../../src/sim/index.ts';
import { changeRowsOf, explain } from '../../../../src/view/index.ts';
import { openCluster, typesOf } from './typedCluster.ts';

/** Types the lines, and then asks n3 to hand over to n2. */
async function transferAfter(...lines: readonly string[]) {
  const cluster = openCluster(5);
  for (const line of ['member list', ...lines]) await cluster.type(line);
  await cluster.enter(`move-leader ${cluster.idOf('n2')}`, 0.2, 3);
  return cluster;
}

test('a handover to a lagging member has a beginning and an end', async () => {
  const { enter, latest } = await transferAfter('fault disk 2 stall', 'put a 1');
  await enter('', 2);
  expect(latest().filter((fact) => fact.type.startsWith('transfer'))).toMatchObject([
    { type: 'transfer', to: 'n2' },
    { type: 'transferFailed', from: 'n3', to: 'n2', isTimedOut: true },
  ]);
});

test('a handover begins only once if its successor catches up', async () => {
  const { type, latest } = await transferAfter('fault cut 3-2', 'put a 1');
  expect(typesOf(latest())).toContain('transfer');
  const lines = await type('fault heal', 1);
  expect(typesOf(lines)).not.toContain('transfer');
  expect(lines).toContainEqual(expect.objectContaining({ type: 'elected', leader: 'n2', from: 'n3' }));
});

test('a handover is not explained by the campaign of a third member', async () => {
  const { enter, idOf, largeLine, smallLine } = openCluster(5);
  await enter('member list');
  await enter('fault isolate 5', 2.5);
  await enter('fault stop 2');
  await enter(`move-leader ${idOf('n2')}`, 0.3, 3);
  expect(largeLine().type).toBe('transfer');
  expect(smallLine()).toMatchObject({ type: 'faults', faults: [{ is: 'stop', members: [2] }] });
});

test('a failed election has one closing row, and the pre-votes after it have none', async () => {
  const { run, enter } = await transferAfter('fault cut 2>1,3,4,5');
  await enter('', 6);
  const rows = changeRowsOf(run.frame()).rows.filter((row) => row.type === 'change' && row.activity.type.startsWith('campaign'));
  const languages = [ENGLISH, await loadMessages('zh')];
  expect(rows.map((row) => languages.map((messages) => formatChangeRow(messages, row)))).toEqual([
    ['n2 started an election, for term 2.', 'n2 发起了任期 2 的选举。'],
    ['n2 did not win the election for term 2.', 'n2 未能赢得任期 2 的选举。'],
  ]);
});

test.each([
  { lines: ['fault split 3,4'], status: 'cutOffLeader', reason: 'hearsNoQuorum' },
  { lines: ['fault disk 3 stall', 'put a 1'], status: 'blockedLeader', reason: 'noHeartbeats' },
])('the small line stays with a $status while others campaign', async ({ lines, status, reason }) => {
  const { run, enter } = openCluster(5);
  for (const line of lines) await enter(line, 0.01);
  const reasons = new Set<string>();
  while (run.frame().lastLedTerm === 1) {
    await run.advanceTo(run.live() + SECOND / 200);
    const { activity, leaderStatus, why } = explain(run.frame(), { exampleCalls: 1_000 });
    if (activity === undefined && leaderStatus.type === status) reasons.add(why.type);
  }
  expect([...reasons]).toEqual([reason]);
});

test('a leader’s band outlasts a mere candidate’s term, and ends with its leadership', async () => {
  const { run, enter } = await transferAfter('fault disk 2 stall');
  await enter('', 2);
  expect(run.frame().members[1]).toMatchObject({ role: 'candidate', term: 2 });
  expect(run.timeline().bands).toMatchObject([{ term: 1, leader: 3, to: run.live() }]);
  await enter('fault stop 3');
  const crashedAt = run.frame().members[2]?.since;
  expect(run.timeline().bands).toMatchObject([
    { term: 1, to: crashedAt },
    { term: 2, leader: 0, from: crashedAt },
  ]);
});
