/**
 * A sentence names its own cause and its own client, and leaves the large line when it stops being true.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { openCluster } from './typedCluster.ts';

test('of two writes at one instant, each result names its client', async () => {
  const { type, latest } = openCluster(3);
  await type('put a 1', 0, 1);
  expect((await type('put a 3', 0.2, 3)).at(-1)).toBe('Client 1 stored a = 1.');
  expect(latest().slice(1, -1)).toEqual(['Client 3 stored a = 3.', 'Client 1 stored a = 1.']);
});

test('without PreVote, a heal costs the leader its role because of the term, and not because of earlier losses', async () => {
  const { type, headline } = openCluster(5, { preVote: false });
  await type('fault isolate 2', 6);
  expect((await type('fault heal', 0.3)).at(-1)).toBe('n3 stepped down: it saw a later term.');
  expect(headline().reason).toMatch(/^n3 still led an older term, and became a follower when it saw term \d\.$/);
});

test('a campaign that failed before the leader crashed is not the reason for the election', async () => {
  const { type, headline } = openCluster(5);
  await type('fault cut 2-3', 3);
  await type('fault stop 3', 0.05);
  expect(headline().reason).toMatch(/^A follower that gets no heartbeat/);
});

test('a serializable read waits for its own member, and not for a majority', async () => {
  const { type, headline } = openCluster(5);
  await type('fault stop 1,2,4');
  expect((await type('get color --consistency=s', 0.5)).at(-1)).toBe('The get is waiting.');
  expect(headline().reason).toMatch(/^n1 is down/);
});

test('a staged campaign is listed with its outcome', async () => {
  const { type, latest } = openCluster(5);
  await type('fault isolate 1', 3);
  for (const line of ['put a 1', 'fault stop 3', 'fault heal']) await type(line, 0.05, 3);
  await type('fault first 1', 4);
  expect(latest()[1]).toMatch(/^n1 was not elected: /);
});

test('a member with a slow disk is never back, because it never left', async () => {
  const { type, latest } = openCluster(5);
  await type('fault disk 1 slow 2s');
  expect([...(await type('put a 1', 5, 3)), ...latest()].join()).not.toContain('back');
  expect(latest()).toContain('n1 was blocked by its disk.');
});

test('the large line does not say that a member has caught up while it has old data', async () => {
  const { type, latest, headline } = openCluster(3);
  for (const line of ['fault workload 20', 'fault slow 1-3 400ms', 'put a 1']) await type(line, 0.1, 3);
  const lines = new Set<string>();
  for (let i = 0; i < 100; i++) {
    await type('', 0.1, 2);
    if (latest().at(-1)?.includes('old data')) lines.add(headline().statement);
  }
  expect([...lines]).toContain('n1 is behind.');
  expect([...lines].join()).not.toMatch(/caught up|without/);
});

test('a lost majority is stated after its change has left the list', async () => {
  const { type, latest, headline } = openCluster(3);
  await type('fault stop 2,3');
  for (let i = 0; i < 106; i++) await type('get a --consistency=s', 0.02);
  expect(latest().at(-1)).toBe('No majority: 1 of 3 is running');
  expect(headline({ standsAlone: true }).reason).toBe('No majority: 1 of 3 is running.');
});

test('a waiting put does not hide an election, and stays in Now', async () => {
  const { type, latest } = openCluster(5);
  await type('fault stop 3', 0.1);
  expect((await type('put a 1', 3)).slice(-2)).toEqual(['The put is waiting.', 'n5 is the new leader, in term 2.']);
  expect(latest().at(-1)).toContain('the put is waiting');
});

test('a command in the same pause as a fault follows the effects of that fault', async () => {
  const { type, latest } = openCluster(5);
  await type('fault stop 1,2,4', 0, 2);
  expect((await type('get color --consistency=s', 0.5)).at(-1)).toBe('The get is waiting.');
  expect(latest().slice(1, -1)).toEqual(['The get had to wait. n1 was down.']);
});

test('Now says that a write is lost, and that a leader is removed', async () => {
  const { type, latest, idOf } = openCluster(5);
  for (const line of ['member list', 'fault isolate 3']) await type(line, 0.1, 1);
  await type('put a 1', 3.5, 3);
  expect(latest().at(-1)).toContain('client 3’s put is lost, and will time out');
  await type('fault heal', 7);
  await type(`member remove ${idOf('n5')}`);
  expect(latest().at(-1)).toMatch(/^n5 .* · it is removed, and accepts no writes$/);
});

test('the end of a keep-alive is listed', async () => {
  const { type, latest, headline } = openCluster(3);
  await type('lease grant 6');
  const lease = /id is (\w+)/.exec(headline().reason)?.[1];
  await type(`lease keep-alive ${lease}`);
  await type(`lease revoke ${lease}`, 3, 2);
  expect(latest().at(-2)).toBe(`Client 1’s keep-alive: lease ${lease} has been revoked.`);
});
