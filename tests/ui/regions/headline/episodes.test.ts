/**
 * The large lines and the changes that follow lines typed into real consoles.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { explainCommand } from '../../../../src/view/explain/clientRequests.ts';
import { situationOf } from '../../../../src/view/explain/leadership.ts';
import { openCluster } from './typedCluster.ts';

test('a crash of the leader has two large lines, and its return says that it catches up', async () => {
  const { type } = openCluster(5);
  expect(await type('fault stop leader', 12)).toEqual([
    'Leader n3 is down: the others must elect a new one.',
    'n5 is the new leader, in term 2.',
  ]);
  expect((await type('fault start 3', 1)).at(-1)).toBe('n3 caught up: 1 entry.');
});

test('a stale read stays while the minority campaigns, and a challenge withholds it', async () => {
  const { type, headline } = openCluster(5);
  await type('put color green');
  await type('fault split 1,2 | 3,4,5');
  expect(await type('put color yellow', 0.2, 3)).toEqual(['Client 3’s put is in progress.', 'Client 3 stored color = yellow.']);
  expect(await type('get color --consistency=s', 4)).toEqual(['Stale: client 1 read green, but color was already yellow.']);
  expect(headline({ isWithheld: true }).statement).toBe('n1 and n2 cannot reach the leader.');
});

test('a cut link is news, but not the campaign that it causes', async () => {
  const { type, headline } = openCluster(5);
  expect(await type('fault cut 2-3', 4)).toEqual(['n2 cannot reach the leader.']);
  expect(headline().reason).toContain('ignored n2');
  expect(await type('put a b', 5.2, 2)).toEqual(['The put is waiting.', 'The put timed out.']);
  expect(headline().reason).toBe(
    'The write was lost, but its client cannot know that. n2 knew no leader, so the request waited there.',
  );
});

test('a campaign that the user triggers is news, although it cannot win', async () => {
  const { type } = openCluster(3);
  expect((await type('fault timeout 1', 2)).at(-1)).toBe('n1 was not elected: others had not given up on their leader.');
});

test('a heal names the entries that it overwrites', async () => {
  const { type, headline } = openCluster(3);
  await type('fault isolate 3');
  expect((await type('put x 1', 6, 3))[0]).toMatch(/^The put cannot be committed for now\./);
  expect((await type('fault heal', 1)).at(-1)).toBe('The uncommitted write x = 1 was discarded on n3.');
  expect(headline().reason).toBe('The leader of term 2 had a different entry 2, and a follower takes its leader’s log.');
});

test('a hopeless election says so once, with its reason', async () => {
  const { type, headline } = openCluster(5);
  for (const line of ['fault cut 1-3', 'put a b', 'fault stop 3', 'fault cut 2-4,5']) await type(line, 0.1, 3);
  expect(await type('fault cut 4-5', 6)).toEqual(['No one can win an election: the logs are too old.']);
  expect(headline().reason).toBe('Only n1 reaches a majority, and its log is too old.');
});

test('a lost write outlasts an election, and moves to Now with the next action', async () => {
  const { type, latest } = openCluster(3);
  for (const line of ['put k old', 'fault stop 2', 'put k new', 'fault stop 1,3', 'fault wipe 1', 'fault start 2'])
    await type(line);
  const lost = 'A committed write was lost: k = new.';
  expect((await type('fault start 1 --initial-cluster-state existing', 4)).at(-1)).toBe(lost);
  expect((await type('get k')).at(-1)).toBe('n1 answered: k = old.');
  expect(latest().at(-1)).toContain('a committed write is lost');
});

test('a lock is one command, although it makes several requests', async () => {
  const { type } = openCluster(3);
  expect(await type('lock job', 1)).toEqual(['“lock” is in progress.', 'Client 1 holds lock job.']);
});

test('move-leader follows the handover, and says who leads after a timeout', async () => {
  const { type, headline, idOf } = openCluster(5);
  for (const line of ['member list', 'fault stop 2']) await type(line);
  const running = 'Client 3’s “move-leader” is in progress.';
  expect(await type(`move-leader ${idOf('n2')}`, 6, 3)).toEqual([
    running,
    'The leader began to hand over to n2.',
    'Client 3’s “move-leader” timed out.',
  ]);
  expect(headline().reason).toBe('Active fault: n2 is down.');
  expect(await type(`move-leader ${idOf('n1')}`, 1, 3)).toEqual([
    running,
    'The leader began to hand over to n1.',
    'n3 handed over to n1, so no timer had to run out.',
    'Client 3’s move-leader: n1 became the leader.',
  ]);
});

test('a promotion through a follower states the new majority', async () => {
  const { type, idOf } = openCluster(3);
  expect((await type('member add n4 --learner --peer-urls=http://n4:2380'))[0]).toBe('“member add” is in progress.');
  for (const line of ['fault start 4', 'member list']) await type(line, 1);
  expect((await type(`member promote ${idOf('n4')}`)).at(-1)).toBe('n4 was promoted, which made the majority 3 of 4.');
});

test('a fault names its consequence for writes', async () => {
  const { type } = openCluster(3);
  expect(await type('fault disk 1 slow 50ms')).toEqual(['n1’s disk is slow.']);
  expect(await type('fault disk 2 slow 50ms')).toEqual(['n2’s disk is slow, so every write now waits for a slow disk.']);
  expect((await type('fault stop leader', 4)).at(-1)).toBe('n2 is the new leader, in term 2.');
  await type('fault stop 1', 3);
  expect((await type('fault wipe 1')).at(-1)).toMatch(/^No majority/);
});

test('a wiped member is not said to have joined before it fails', async () => {
  const { type } = openCluster(3);
  for (const line of ['put k v', 'fault stop 2', 'fault wipe 2']) await type(line);
  const lines = await type('fault start 2 --initial-cluster-state existing', 1);
  expect(lines.slice(-2)).toEqual(['n2 is running, and knows no leader yet.', 'n2 exited with an error.']);
});

test('a shutdown names the handover, and a forced new cluster what it lost', async () => {
  const { type } = openCluster(3);
  expect((await type('fault shutdown 3', 2)).at(-1)).toMatch(/^n3 handed over to n[12], so no timer had to run out\.$/);
  for (const line of ['put k v', 'fault stop 1,2']) await type(line);
  expect((await type('fault start 3 --force-new-cluster', 3)).at(-1)).toMatch(
    /^n3 forced a new cluster, which lost [12] committed/,
  );
});

test('a result names a long wait, a past revision, and a lock that was lost meanwhile', async () => {
  const { type, headline } = openCluster(3);
  for (const line of ['put k old', 'put k new']) await type(line);
  expect((await type('get k --rev=2')).at(-1)).toBe('n1 answered: k = old at revision 2.');
  await type('lock job --ttl=2');
  await type('fault pause client 1', 5, 2);
  expect((await type('fault resume client 1', 1, 2)).at(-1)).toBe('Client 1 lost lock job.');
  await type('fault slow 200ms', 1, 2);
  expect((await type('put k far', 1, 3)).at(-1)).toBe('Client 3 stored k = far.');
  expect(headline().reason).toMatch(/^It took 0\.4\d? s\./);
});

test('the list has the effect of a command on a watch or a lock of another client', async () => {
  const { type, latest } = openCluster(3);
  await type('watch /a/ --prefix');
  expect((await type('put /b/1 x', 0.2, 2)).at(-1)).toBe('Client 2 stored /b/1 = x.');
  expect((await type('put /a/1 y', 0.2, 2)).at(-1)).toBe('Client 2 stored /a/1 = y.');
  expect(latest()).toContain('Client 1’s watch got the change.');
  await type('lock m', 0.5, 3);
  expect((await type('del m/ --prefix', 0.2, 2)).at(-1)).toBe('Client 2 deleted 1 key.');
  expect(latest()).toContain('Client 3 lost lock m.');
});

test('a fault without an effect is stated, and a refused change of members has a reason', async () => {
  const { type, headline } = openCluster(3);
  await type('fault pause 3');
  expect((await type('fault resume 3')).at(-1)).toBe('n3 resumed.');
  await type('fault stop 2', 1);
  await type('member add n4 --peer-urls=http://n4:2380');
  expect(headline().reason).toMatch(/^etcd adds a member only if/);
});

test('a heal says who is back, and that the leader and the term are the same', async () => {
  const { type, latest } = openCluster(5);
  await type('fault isolate 2', 8);
  expect((await type('fault heal', 12)).at(-1)).toBe('n2 is back, as a follower of n3.');
  expect(latest()).toEqual([
    'Healed n2 ↔ n1, n3, n4, n5',
    'n2 came back, as a follower of n3.',
    'n3 still leads term 1 · any 2 may fail',
  ]);
});

test('a watch on a member that is cut off misses a put and a del, and gets them late', async () => {
  const { type, headline, latest } = openCluster(5);
  await type('watch k', 0.2, 2);
  await type('fault isolate 2');
  expect((await type('put k v')).at(-1)).toBe('Client 1 stored k = v.');
  expect(headline({ standsAlone: true }).reason).toBe('Client 2’s watch is 1 event behind.');
  expect(latest().at(-1)).toBe('n3 still leads term 1 · client 2’s watch is 1 event behind · n2 has old data');
  expect((await type('del k')).at(-1)).toBe('Client 1 deleted 1 key.');
  expect((await type('fault heal', 1)).at(-1)).toBe('Client 2’s watch got 2 late events.');
  expect((await type('fault isolate 2', 7)).at(-1)).toBe('Client 2’s watch was cancelled: n2 had no leader.');
});

test('a paused watcher does not get the change until it resumes', async () => {
  const { type } = openCluster(3);
  await type('watch k', 0.2, 2);
  await type('fault pause client 2');
  expect((await type('put k v', 1)).join()).not.toContain('got the change');
  expect((await type('fault resume client 2')).at(-1)).toBe('Client 2’s watch got 1 late event.');
});

test('a watch resumes after its member restarts, from the revision at which it was created', async () => {
  const { type, latest } = openCluster(3, { boot: 'etcd' });
  await type('put k old');
  await type('watch k', 0.2, 2);
  await type('fault stop 2', 1);
  await type('fault start 2', 5);
  expect(latest()).toContain('Client 2’s watch resumed at n2, from revision 2.');
});

test('a member that has missed compacted entries catches up by a snapshot', async () => {
  const { type } = openCluster(3, { snapshotCount: 5, catchUpEntries: 2 });
  await type('fault stop 2');
  for (let i = 0; i < 8; i++) await type(`put k ${i}`);
  expect((await type('fault start 2', 2)).at(-1)).toMatch(/^n2 caught up, by a snapshot\.$/);
});

test('a lost entry stays in the large line until the next action', async () => {
  const { type, latest } = openCluster(5);
  await type('fault cut 3-1,4,5', 0.01);
  await type('put x 1', 0.1, 3);
  await type('fault stop 3', 0.01);
  expect((await type('fault first 4', 20)).at(-1)).toBe('The uncommitted write x = 1 was lost.');
  expect(latest().at(-1)).toBe('n4 leads term 2 · any 1 more may fail');
});

test('a lost majority stays in Now after a later command', async () => {
  const { type, latest } = openCluster(5);
  expect(await type('fault stop 3,4,5', 3)).toEqual(['No majority: 2 of 5 are running.']);
  expect(latest().slice(0, -1)).toEqual(['Crash n3, n4, n5', 'No majority was left: 2 of 5 were running.']);
  expect((await type('put a b', 6)).at(-1)).toBe('The put timed out.');
  expect(latest().at(-1)).toBe('No majority: 2 of 5 are running');
});

test('the two lines have one subject, and the small one does not repeat the large', async () => {
  const { type, headline } = openCluster(5);
  await type('fault stop 1');
  expect(await type('fault cut 1-3')).toEqual(['Link n1 – n3 is cut.']);
  expect((await type('fault isolate leader', 15)).at(-1)).toContain('n5 is the new leader, in term 2.');
  expect(headline().reason).toBe('n2, n4 and n5 voted for n5: 3 of 5.');
  const slow = openCluster(5);
  expect(await slow.type('fault slow 600ms')).toEqual(['600 ms latency on all links.']);
  expect(slow.headline().reason).not.toContain('latency');
});

test('one line that starts two members is one action, and names both', async () => {
  const { type, latest } = openCluster(5);
  for (const line of ['fault stop 1,2', 'fault start 1,2']) await type(line, 1, 3);
  expect(latest().slice(0, -1)).toEqual(['Start n1, n2', 'n1 and n2 came back, as followers of n3.']);
});

test('a challenge does not say which of two leaders can commit', async () => {
  const { type, headline } = openCluster(5, { checkQuorum: false });
  expect((await type('fault isolate 3', 4)).at(-1)).toBe('Two leaders, but only n5 can commit.');
  expect(headline({ isWithheld: true }).statement).toBe('Two leaders; n5 has the newest term.');
});

test('a challenge does not say that a waiting write is lost', async () => {
  const { type, run } = openCluster(5);
  await type('fault isolate 3', 0.1);
  await type('put color blue', 3.5, 3);
  const reasonWith = (isWithheld: boolean) =>
    explainCommand(run.frame().calls.at(-1)?.id ?? 0, situationOf(run.frame(), isWithheld))?.why;
  expect(reasonWith(false)).toMatchObject({ state: { type: 'lost' } });
  expect(reasonWith(true)).toMatchObject({ state: { type: 'appended' } });
});

test('a lease does not expire without a leader, and starts again with the next', async () => {
  const { type, latest } = openCluster(3);
  await type('lease grant 5');
  await type('fault stop 2,3', 12);
  expect(latest().at(-1)).toContain('no lease expires without a leader');
  await type('fault start 2', 4);
  expect(latest()).toContain('The lease started again, from 6\u00a0s.');
});

test('an election says that the data is safe, and who lost for an old log', async () => {
  const { type, latest } = openCluster(3);
  await type('put a 1');
  expect((await type('fault stop 3', 4)).at(-1)).toBe('n2 is the new leader, in term 2.');
  expect(latest().at(-1)).toContain('no acknowledged write is lost');
  for (const line of ['put a 2', 'fault stop 2', 'fault start 3']) await type(line, line === 'fault stop 2' ? 2 : 0.1);
  const lost = 'n3 lost the election: its log was too old.';
  expect((await type('fault timeout 3', 6)).at(-1)).toBe('n1 is the new leader, in term 3.');
  expect(latest()).toContain(lost);
});

test('a read at an isolated leader fails because no majority confirms it', async () => {
  const { type, headline } = openCluster(3);
  await type('fault isolate 3', 0.1);
  await type('get a', 6, 3);
  expect(headline().reason).toBe('We can see: No majority had confirmed that n3 was still the leader.');
});

test('Now names the holder of a lock, and the list a paused one that has lost it', async () => {
  const { type, latest } = openCluster(3);
  for (const client of [1, 2]) await type('lock job --ttl=2', 0.3, client);
  expect(latest().at(-1)).toContain('client 1 holds lock job');
  await type('fault pause client 1', 5, 3);
  expect(latest().slice(-3, -1)).toEqual(['Client 1 lost lock job, unaware.', 'Client 2 got lock job.']);
});

test('a watch of compacted revisions and the start of an added member have no rows of their own', async () => {
  const { type, latest } = openCluster(3);
  for (const line of ['put a 1', 'put a 2', 'compaction 3', 'watch a --rev=2']) await type(line, 1);
  expect(latest().slice(0, -1)).toEqual(['watch a --rev=2', 'Client 1’s watch ended: its revisions were compacted.']);
  await type('member add n4 --peer-urls=http://n4:2380', 2);
  expect(latest()[0]).toBe('Add n4');
  expect(latest()).toContain('n4 joined, as a follower of n3.');
});

test('a leader that is elected after a triggered campaign does not "still" lead', async () => {
  const { type } = openCluster(3);
  await type('fault stop 3', 0.5);
  const lines = await type('fault timeout 1,2', 6);
  expect(lines.at(-1)).toMatch(/n\d is the new leader/);
  expect(lines.join()).not.toContain('still leads');
});

test('the only member of a forced new cluster catches up with no one', async () => {
  const { type, latest } = openCluster(3);
  for (const line of ['put a 1', 'fault stop 1', 'put a 2', 'fault stop 3,2']) await type(line, 0.5, 3);
  await type('fault start 1 --force-new-cluster', 4);
  expect(latest().join()).toContain('n1 was elected');
  expect(latest().join()).not.toContain('caught up');
});

test('the start of a member that is running is no news', async () => {
  const { type } = openCluster(3);
  expect((await type('fault start 1', 1)).join()).not.toContain('Starting');
});

test('a member that follows another leader is not "back", since none of its links was healed', async () => {
  const { type, latest } = openCluster(3);
  await type('fault cut 1>3');
  await type('fault cut 2>3', 7);
  expect(latest()).toContain('n1 began to follow n2.');
  await type('fault heal', 1);
  expect(latest()).toContain('n3 came back, as a follower of n2.');
});

test('a split vote is listed with the election that follows it', async () => {
  const { type, latest } = openCluster(3);
  await type('fault stop 3', 1.1);
  await type('fault timeout 1,2', 6);
  expect(latest().slice(1, 4)).toEqual([
    'n1 and n2 started an election, for term 2.',
    'The votes of term 2 were split: no one won.',
    expect.stringMatching(/^n\d was elected in term 3/),
  ]);
});

test('the message that a rule drops once is listed', async () => {
  const { type, latest } = openCluster(3);
  await type('fault drop next MsgApp 3>1');
  await type('put a 1', 1, 3);
  expect(latest().slice(1, 3)).toEqual(['Dropped: MsgApp from n3 to n1.', 'Stored: a = 1.']);
});

test('a failed start and an early expiry name their causes', async () => {
  const { type, latest } = openCluster(3);
  await type('fault clock 3 x5');
  await type('lease grant 20', 6);
  expect(latest().join()).toContain('A lease expired by n3’s fast clock');
  for (const line of ['fault stop 2', 'fault wipe 2', 'fault start 2']) await type(line, 1);
  expect(latest()).toContain('n2 failed to start: its data was gone.');
});

test('a failure names its command once another has been typed', async () => {
  const { type, latest } = openCluster(5);
  await type('fault split 1,3 | 2,4,5');
  await type('put a old', 4);
  expect((await type('put a new', 2, 2)).at(-1)).toMatch(/^Client 1’s “put a old” timed out\./);
  expect(latest().slice(1, 3)).toEqual([
    'Client 2 stored a = new.',
    'Client 2’s write a = new was stored on 3 of 5, without n1 and n3.',
  ]);
  expect(latest()[3]).toMatch(/^Client 1’s “put a old” timed out\./);
});

test('an expiry takes the place of the put whose key it deletes', async () => {
  const { type, headline } = openCluster(3);
  await type('watch a', 0.2, 2);
  await type('lease grant 3');
  const lease = /id is (\w+)/.exec(headline().reason)?.[1];
  expect((await type(`put a 1 --lease=${lease}`, 4)).at(-1)).toBe('A lease expired, which deleted key a.');
});
