/**
 * A sentence names its own cause and its own client, and leaves the large line when it stops being true.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { type Fact, openCluster, typesOf } from './typedCluster.ts';

test('of two writes at one instant, each result names its client', async () => {
  const { enter, largeLine, latest } = openCluster(3);
  await enter('put a 1', 0, 1);
  await enter('put a 3', 0.2, 3);
  expect(largeLine()).toMatchObject({ type: 'put', key: 'a', value: '1', owner: 1 });
  expect(latest().slice(1)).toMatchObject([
    { type: 'put', key: 'a', value: '3', owner: 3 },
    { type: 'put', key: 'a', value: '1', owner: 1 },
  ]);
});

test('without PreVote, a heal costs the leader its role because of the term, and not because of earlier losses', async () => {
  const { enter, largeLine, smallLine } = openCluster(5, { preVote: false });
  await enter('fault isolate 2', 6);
  await enter('fault heal', 0.3);
  expect(largeLine()).toMatchObject({ type: 'steppedDown', member: 'n3', cause: 'laterTerm' });
  expect(smallLine()).toMatchObject({ type: 'sawLaterTerm', old: 'n3' });
});

test('a campaign that failed before the leader crashed is not the reason for the election', async () => {
  const { enter, smallLine } = openCluster(5);
  await enter('fault cut 2-3', 3);
  await enter('fault stop 3', 0.05);
  expect(smallLine().type).toBe('firstTimer');
});

test('a serializable read waits for its own member, and not for a majority', async () => {
  const { enter, largeLine, smallLine } = openCluster(5);
  await enter('fault stop 1,2,4');
  await enter('get color --consistency=s', 0.5);
  expect(largeLine()).toMatchObject({ type: 'command', command: 'get', completes: 'uncertain', isLost: false, owner: undefined });
  expect(smallLine()).toMatchObject({ type: 'request', state: { type: 'notRunning', member: 'n1', isPaused: false } });
});

test('a staged campaign is listed with its outcome', async () => {
  const { enter, latest } = openCluster(5);
  await enter('fault isolate 1', 3);
  for (const line of ['put a 1', 'fault stop 3', 'fault heal']) await enter(line, 0.05, 3);
  await enter('fault first 1', 4);
  expect(latest()[1]).toMatchObject({ type: 'notElected', candidate: 'n1', cause: expect.any(String) });
});

test('a member with a slow disk is never back, because it never left', async () => {
  const { type, enter, latest } = openCluster(5);
  await enter('fault disk 1 slow 2s');
  const lines = await type('put a 1', 5, 3);
  const stated = typesOf([...lines, ...latest()]);
  expect(stated).not.toContain('follows');
  expect(stated).not.toContain('majorityBack');
  expect(latest()).toContainEqual(expect.objectContaining({ type: 'blocked', members: ['n1'] }));
});

test('the large line does not say that a member has caught up while it has old data', async () => {
  const { enter, largeLine, now } = openCluster(3);
  for (const line of ['fault workload 20', 'fault slow 1-3 400ms', 'put a 1']) await enter(line, 0.1, 3);
  const lines: Fact[] = [];
  for (let i = 0; i < 100; i++) {
    await enter('', 0.1, 2);
    if (now().oldData.length > 0) lines.push(largeLine());
  }
  expect(lines).toContainEqual(expect.objectContaining({ type: 'fallsBehind', members: ['n1'] }));
  expect(typesOf(lines)).not.toContain('caughtUp');
  expect(typesOf(lines)).not.toContain('storedOn');
});

test('a lost majority is stated after its change has left the list', async () => {
  const { enter, smallLine, now } = openCluster(3);
  await enter('fault stop 2,3');
  for (let i = 0; i < 106; i++) await enter('get a --consistency=s', 0.02);
  expect(now()).toMatchObject({ shortage: { cause: 'processes', have: 1, voters: 3 }, clients: [] });
  expect(smallLine({ standsAlone: true })).toMatchObject({ condition: { type: 'majorityLost', have: 1, voters: 3 } });
});

test('a waiting put does not hide an election, and stays in Now', async () => {
  const { type, enter, now } = openCluster(5);
  await enter('fault stop 3', 0.1);
  expect((await type('put a 1', 3)).slice(-2)).toMatchObject([
    { type: 'command', command: 'put', completes: 'uncertain', isLost: false, owner: undefined },
    { type: 'elected', leader: 'n5', term: 2, from: undefined },
  ]);
  expect(now().clients).toMatchObject([{ activity: { command: 'put', completes: 'uncertain', isLost: false }, owner: undefined }]);
});

test('a command in the same pause as a fault follows the effects of that fault', async () => {
  const { enter, largeLine, latest } = openCluster(5);
  await enter('fault stop 1,2,4', 0, 2);
  await enter('get color --consistency=s', 0.5);
  expect(largeLine()).toMatchObject({ type: 'command', command: 'get', completes: 'uncertain', isLost: false, owner: undefined });
  expect(latest().slice(1)).toMatchObject([
    { type: 'waits', command: 'get', state: { type: 'notRunning', member: 'n1', isPaused: false } },
  ]);
});

test('Now says that a write is lost, and that a leader is removed', async () => {
  const { enter, now, idOf } = openCluster(5);
  for (const line of ['member list', 'fault isolate 3']) await enter(line, 0.1, 1);
  await enter('put a 1', 3.5, 3);
  expect(now().clients).toMatchObject([{ activity: { command: 'put', isLost: true }, owner: 3 }]);
  await enter('fault heal', 7);
  await enter(`member remove ${idOf('n5')}`);
  expect(now()).toMatchObject({ leaderStatus: { leader: 'n5' }, isRemoved: true, tolerance: undefined });
});

test('the end of a keep-alive is listed', async () => {
  const { enter, latest, grantedLease } = openCluster(3);
  await enter('lease grant 6');
  const lease = grantedLease();
  await enter(`lease keep-alive ${lease}`);
  await enter(`lease revoke ${lease}`, 3, 2);
  expect(latest().at(-1)).toMatchObject({ type: 'leaseMissing', request: 'leaseKeepAlive', lease, cause: 'revoked', owner: 1 });
});
