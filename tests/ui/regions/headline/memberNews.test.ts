/** The headline and the list say why a member campaigns, exits or stops leading. */
import { expect, test } from 'vitest';
import { openCluster, typesOf } from './typedCluster.ts';

test.each(['drop MsgHeartbeat 3>4', 'hold MsgHeartbeat 3>4', 'loss 3>4 99%', 'slow 3>4 5s'])(
  'a follower that times out after "fault %s" is news once',
  async (line) => {
    const { enter, largeLine, smallLine, latest } = openCluster(5);
    await enter(`fault ${line}`, 4);
    expect(largeLine()).toMatchObject({ type: 'missedHeartbeats', members: ['n4'], leader: 'n3' });
    expect(smallLine({ isPlaying: true })).toMatchObject({ type: 'faults' });
    expect(typesOf(latest())).toEqual(['action', 'missedHeartbeats']);
  },
);

test('without PreVote, the missed heartbeats are listed with the election that they cause', async () => {
  const { enter, latest } = openCluster(5, { preVote: false });
  await enter('fault drop MsgHeartbeat 3>4', 2);
  expect(typesOf(latest())).toEqual(['action', 'campaigned', 'missedHeartbeats']);
});

test.each(['cut 3>4', 'stop 3', 'isolate 3', 'timeout 4', 'first 4'])('"fault %s" explains its timeouts itself', async (line) => {
  const { enter, latest } = openCluster(5);
  await enter(`fault ${line}`, 3);
  expect(typesOf(latest())).not.toContain('missedHeartbeats');
});

test.each([
  [['fault isolate 4', 'member remove ID', 'fault heal'], 'exitedRemoved'],
  [['member remove ID', 'fault start 4'], 'exitedRemoved'],
  [['fault stop 4', 'member remove ID', 'fault start 4'], 'exitedRemoved'],
  [['fault isolate 4', 'fault stop 4', 'member remove ID', 'fault start 4'], 'starting'],
])('after %j, the news of the removed member is %s', async (lines, news) => {
  const { enter, largeLine, latest, idOf } = openCluster(5);
  await enter('member list');
  for (const line of lines) await enter(line.replace('ID', idOf('n4') ?? ''), 3);
  expect(largeLine()).toMatchObject({ type: news, members: ['n4'] });
  expect(typesOf(latest())).toEqual(['action', news]);
});

test.each([
  ['fault shutdown leader', ['action', 'shuttingDown', 'elected', 'stopped']],
  ['move-leader ID', ['action', 'leaderMoved']],
])('the handover of "%s" has one row', async (line, rows) => {
  const { enter, latest, idOf } = openCluster(5);
  await enter('member list');
  await enter(line.replace('ID', idOf('n1') ?? ''), 0.01, 3);
  for (let step = 0; step < 100; step++) {
    await enter('', 0.01);
    expect(typesOf(latest())).not.toContain('steppedDown');
  }
  expect(typesOf(latest())).toEqual(rows);
});
