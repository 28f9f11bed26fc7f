/**
 * The facts that the headline and the list state after lines typed into real consoles. wording.test.ts has their sentences.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { explainCommand } from '../../../../src/view/explain/clientRequests.ts';
import { situationOf } from '../../../../src/view/explain/leadership.ts';
import { openCluster, typesOf } from './typedCluster.ts';

test('a crash of the leader has two large lines, and its return says that it catches up', async () => {
  const { type, enter, largeLine } = openCluster(5);
  expect(await type('fault stop leader', 12)).toMatchObject([
    { type: 'noLeader', stopped: 'n3', isPaused: false },
    { type: 'elected', leader: 'n5', term: 2, from: undefined },
  ]);
  await enter('fault start 3', 1);
  expect(largeLine()).toMatchObject({ type: 'caughtUp', members: ['n3'], entries: 1 });
});

test('a stale read stays while the minority campaigns, and a challenge withholds it', async () => {
  const { type, enter, largeLine } = openCluster(5);
  await enter('put color green');
  await enter('fault split 1,2 | 3,4,5');
  expect(await type('put color yellow', 0.2, 3)).toMatchObject([
    { type: 'command', command: 'put', completes: 'yes', owner: 3 },
    { type: 'put', key: 'color', value: 'yellow', owner: 3 },
  ]);
  expect(await type('get color --consistency=s', 4)).toMatchObject([
    { type: 'get', pair: { key: 'color', value: 'green' }, stale: { value: 'yellow' }, owner: 1 },
  ]);
  expect(largeLine({ isWithheld: true })).toMatchObject({ type: 'cutOff', members: ['n1', 'n2'], lost: 'to' });
});

test('a cut link is news, but not the campaign that it causes', async () => {
  const { type, smallLine } = openCluster(5);
  expect(await type('fault cut 2-3', 4)).toMatchObject([{ type: 'cutOff', members: ['n2'], lost: 'to' }]);
  expect(smallLine()).toMatchObject({ type: 'refused', refused: { type: 'hearsLeader', candidate: 'n2', isAnswered: false } });
  expect(await type('put a b', 5.2, 2)).toMatchObject([
    { type: 'command', command: 'put', completes: 'uncertain', isLost: false, owner: undefined },
    { type: 'failed', request: 'put', cause: 'timeout', effect: 'lost', owner: undefined },
  ]);
  expect(smallLine()).toMatchObject({ result: { effect: 'lost' }, request: { type: 'noLeader', member: 'n2' } });
});

test('a campaign that the user triggers is news, although it cannot win', async () => {
  const { enter, largeLine } = openCluster(3);
  await enter('fault timeout 1', 2);
  expect(largeLine()).toMatchObject({ type: 'notElected', candidate: 'n1', cause: 'hearsLeader' });
});

test('a heal names the entries that it overwrites', async () => {
  const { type, enter, largeLine, smallLine } = openCluster(3);
  await enter('fault isolate 3');
  expect((await type('put x 1', 6, 3))[0]).toMatchObject({
    type: 'command',
    command: 'put',
    completes: 'no',
    isLost: false,
    owner: undefined,
  });
  await enter('fault heal', 1);
  expect(largeLine()).toMatchObject({ type: 'writeDiscarded', write: 'x = 1', members: ['n3'] });
  expect(smallLine()).toMatchObject({ type: 'gaveUp', index: 2, term: 2 });
});

test('a hopeless election says so once, with its reason', async () => {
  const { type, enter, smallLine } = openCluster(5);
  for (const line of ['fault cut 1-3', 'put a b', 'fault stop 3', 'fault cut 2-4,5']) await enter(line, 0.1, 3);
  expect(await type('fault cut 4-5', 6)).toMatchObject([{ type: 'noElection', obstacle: { type: 'oldLogs', names: ['n1'] } }]);
  expect(smallLine()).toMatchObject({ type: 'noElection', obstacle: { type: 'oldLogs', names: ['n1'] } });
});

test('a lost write outlasts an election, and moves to Now with the next action', async () => {
  const { enter, largeLine, now } = openCluster(3);
  for (const line of ['put k old', 'fault stop 2', 'put k new', 'fault stop 1,3', 'fault wipe 1', 'fault start 2'])
    await enter(line);
  const lost = { type: 'lostWrite', write: { count: 1, key: 'k', value: 'new' } };
  await enter('fault start 1 --initial-cluster-state existing', 4);
  expect(largeLine()).toMatchObject(lost);
  await enter('get k');
  expect(largeLine()).toMatchObject({ type: 'get', member: 1, pair: { key: 'k', value: 'old' } });
  expect(now().writes).toBe('lost');
});

test('a lock is one command, although it makes several requests', async () => {
  const { type } = openCluster(3);
  expect(await type('lock job', 1)).toMatchObject([
    { type: 'command', command: 'lock', completes: 'yes', owner: undefined },
    { type: 'lock', status: { name: 'job', client: 1, state: 'holding', isUnaware: false } },
  ]);
});

test('move-leader follows the handover, and says who leads after a timeout', async () => {
  const { type, enter, smallLine, idOf } = openCluster(5);
  for (const line of ['member list', 'fault stop 2']) await enter(line);
  const running = { type: 'command', command: 'move-leader', completes: 'yes', owner: 3 };
  expect(await type(`move-leader ${idOf('n2')}`, 6, 3)).toMatchObject([
    running,
    { type: 'transfer', to: 'n2' },
    { type: 'transferFailed', from: 'n3', to: 'n2', isTimedOut: true },
    { type: 'failed', request: 'moveLeader', cause: 'timeout', effect: 'none', typed: 'move-leader', owner: 3 },
  ]);
  expect(smallLine()).toMatchObject({ type: 'faults', faults: [{ is: 'stop', members: [2], text: '' }], isBlocking: false });
  expect(await type(`move-leader ${idOf('n1')}`, 1, 3)).toMatchObject([
    running,
    { type: 'transfer', to: 'n1' },
    { type: 'elected', leader: 'n1', term: 2, from: 'n3' },
    { type: 'leaderMoved', leader: 1, owner: 3 },
  ]);
});

test('a promotion through a follower states the new majority', async () => {
  const { type, enter, largeLine, idOf } = openCluster(3);
  expect((await type('member add n4 --learner --peer-urls=http://n4:2380'))[0]).toMatchObject({
    type: 'command',
    command: 'member add',
    completes: 'yes',
    owner: undefined,
  });
  for (const line of ['fault start 4', 'member list']) await enter(line, 1);
  await enter(`member promote ${idOf('n4')}`);
  expect(largeLine()).toMatchObject({ type: 'members', request: 'memberPromote', changed: 4, voters: 4 });
});

test('a fault names its consequence for writes', async () => {
  const { type, enter, largeLine } = openCluster(3);
  expect(await type('fault disk 1 slow 50ms')).toMatchObject([
    { type: 'disk', member: 'n1', isStalled: false, delaysWrites: false },
  ]);
  expect(await type('fault disk 2 slow 50ms')).toMatchObject([
    { type: 'disk', member: 'n2', isStalled: false, delaysWrites: true },
  ]);
  await enter('fault stop leader', 4);
  expect(largeLine()).toMatchObject({ type: 'elected', leader: 'n2', term: 2, from: undefined });
  await enter('fault stop 1', 3);
  await enter('fault wipe 1');
  expect(largeLine()).toMatchObject({ type: 'majorityLost' });
});

test('a wiped member is not said to have joined before it fails', async () => {
  const { type, enter } = openCluster(3);
  for (const line of ['put k v', 'fault stop 2', 'fault wipe 2']) await enter(line);
  const lines = await type('fault start 2 --initial-cluster-state existing', 1);
  expect(lines.slice(-2)).toMatchObject([
    { type: 'starting', members: ['n2'] },
    { type: 'exited', members: ['n2'] },
  ]);
});

test('a shutdown names the handover, and a forced new cluster what it lost', async () => {
  const { enter, largeLine } = openCluster(3);
  await enter('fault shutdown 3', 2);
  expect(largeLine()).toMatchObject({ type: 'elected', from: 'n3' });
  for (const line of ['put k v', 'fault stop 1,2']) await enter(line);
  await enter('fault start 3 --force-new-cluster', 3);
  expect(largeLine()).toMatchObject({ type: 'newCluster', member: 'n3', lost: expect.toBeOneOf([1, 2]) });
});

test('a result names a long wait, a past revision, and a lock that was lost meanwhile', async () => {
  const { enter, largeLine } = openCluster(3);
  for (const line of ['put k old', 'put k new']) await enter(line);
  await enter('get k --rev=2');
  expect(largeLine()).toMatchObject({ type: 'get', member: 1, pair: { key: 'k', value: 'old' }, isPast: true, revision: 2 });
  await enter('lock job --ttl=2');
  await enter('fault pause client 1', 5, 2);
  await enter('fault resume client 1', 1, 2);
  expect(largeLine()).toMatchObject({
    type: 'lock',
    status: { name: 'job', client: 1, state: 'left', departure: { cause: 'expired', isUnaware: false } },
  });
  await enter('fault slow 200ms', 1, 2);
  await enter('put k far', 1, 3);
  expect(largeLine()).toMatchObject({ type: 'put', key: 'k', value: 'far', owner: 3 });
  expect(largeLine().duration).toBeCloseTo(450_000, -5);
});

test('the list has the effect of a command on a watch or a lock of another client', async () => {
  const { enter, largeLine, latest } = openCluster(3);
  await enter('watch /a/ --prefix');
  await enter('put /b/1 x', 0.2, 2);
  expect(largeLine()).toMatchObject({ type: 'put', key: '/b/1', value: 'x', owner: 2 });
  await enter('put /a/1 y', 0.2, 2);
  expect(largeLine()).toMatchObject({ type: 'put', key: '/a/1', value: 'y', owner: 2 });
  expect(latest()).toContainEqual(expect.objectContaining({ type: 'watchEvents', clients: [1], count: 1, isLate: false }));
  await enter('lock m', 0.5, 3);
  await enter('del m/ --prefix', 0.2, 2);
  expect(largeLine()).toMatchObject({ type: 'delete', count: 1, owner: 2 });
  expect(latest().find((row) => row.type === 'lock')).toMatchObject({
    type: 'lock',
    status: { name: 'm', client: 3, state: 'left', departure: { cause: 'deleted', isUnaware: false } },
  });
});

test('a fault without an effect is stated, and a refused change of members has a reason', async () => {
  const { enter, largeLine, smallLine } = openCluster(3);
  await enter('fault pause 3');
  await enter('fault resume 3');
  expect(largeLine()).toMatchObject({ type: 'fault', fault: { is: 'resume', members: [3] }, isActive: false });
  await enter('fault stop 2', 1);
  await enter('member add n4 --peer-urls=http://n4:2380');
  expect(smallLine()).toMatchObject({ result: { type: 'failed', request: 'memberAdd', error: 'unhealthy cluster' } });
});

test('a member that resumes catches up from the messages that have waited', async () => {
  const { enter, largeLine, smallLine } = openCluster(3);
  await enter('fault pause 2');
  await enter('put a 1', 0.4);
  await enter('fault resume 2', 0.5);
  expect([largeLine().type, smallLine().type]).toEqual(['caughtUp', 'queuedWhilePaused']);
});

test('a heal says who is back, and that the leader and the term are the same', async () => {
  const { enter, largeLine, latest, now } = openCluster(5);
  await enter('fault isolate 2', 8);
  await enter('fault heal', 12);
  expect(largeLine()).toMatchObject({ type: 'follows', members: ['n2'], leader: 'n3', arrival: 'back', isLearner: false });
  expect(latest()).toMatchObject([
    { type: 'action', network: { change: { healed: 'all' } } },
    { type: 'follows', members: ['n2'], leader: 'n3', arrival: 'back', isLearner: false },
  ]);
  expect(now()).toMatchObject({
    leaderStatus: { type: 'leads', leader: 'n3', term: 1 },
    stillLeads: true,
    tolerance: { count: 2, isMore: false },
    oldData: [],
    clients: [],
    writes: undefined,
  });
});

test('a watch on a member that is cut off misses a put and a del, and gets them late', async () => {
  const { enter, largeLine, smallLine, now } = openCluster(5);
  await enter('watch k', 0.2, 2);
  await enter('fault isolate 2');
  await enter('put k v');
  expect(largeLine()).toMatchObject({ type: 'put', key: 'k', value: 'v', owner: 1 });
  expect(smallLine({ standsAlone: true })).toMatchObject({
    type: 'condition',
    condition: { type: 'watchBehind', client: 2, count: 1 },
  });
  expect(now()).toMatchObject({
    leaderStatus: { type: 'leads', leader: 'n3', term: 1 },
    stillLeads: true,
    clients: [{ activity: { type: 'watchBehind', client: 2, count: 1 } }],
    oldData: ['n2'],
  });
  await enter('del k');
  expect(largeLine()).toMatchObject({ type: 'delete', count: 1, owner: 1 });
  await enter('fault heal', 1);
  expect(largeLine()).toMatchObject({ type: 'watchEvents', clients: [2], count: 2, isLate: true });
  await enter('fault isolate 2', 7);
  expect(largeLine()).toMatchObject({ type: 'watchCanceled', client: 2, member: 'n2' });
});

test('a paused watcher does not get the change until it resumes', async () => {
  const { type, enter, largeLine } = openCluster(3);
  await enter('watch k', 0.2, 2);
  await enter('fault pause client 2');
  expect(typesOf(await type('put k v', 1))).not.toContain('watchEvents');
  await enter('fault resume client 2');
  expect(largeLine()).toMatchObject({ type: 'watchEvents', clients: [2], count: 1, isLate: true });
});

test('a watch resumes after its member restarts, from the revision at which it was created', async () => {
  const { enter, latest } = openCluster(3, { boot: 'etcd' });
  await enter('put k old');
  await enter('watch k', 0.2, 2);
  await enter('fault stop 2', 1);
  await enter('fault start 2', 5);
  expect(latest()).toContainEqual(expect.objectContaining({ type: 'watchResumed', client: 2, member: 'n2', revision: 2 }));
});

test('a member that has missed compacted entries catches up by a snapshot', async () => {
  const { enter, largeLine } = openCluster(3, { snapshotCount: 5, catchUpEntries: 2 });
  await enter('fault stop 2');
  for (let i = 0; i < 8; i++) await enter(`put k ${i}`);
  await enter('fault start 2', 2);
  expect(largeLine()).toMatchObject({ type: 'caughtUp', members: ['n2'], entries: undefined });
});

test('a lost entry stays in the large line until the next action', async () => {
  const { enter, largeLine, now } = openCluster(5);
  await enter('fault cut 3-1,4,5', 0.01);
  await enter('put x 1', 0.1, 3);
  await enter('fault stop 3', 0.01);
  await enter('fault first 4', 20);
  expect(largeLine()).toMatchObject({ type: 'writeLost', write: 'x = 1', isHeld: false });
  expect(now()).toMatchObject({
    leaderStatus: { type: 'leads', leader: 'n4', term: 2 },
    stillLeads: false,
    tolerance: { count: 1, isMore: true },
    oldData: [],
    clients: [],
    writes: undefined,
  });
});

test('a lost majority stays in Now after a later command', async () => {
  const { type, enter, largeLine, latest, now } = openCluster(5);
  expect(await type('fault stop 3,4,5', 3)).toMatchObject([{ type: 'majorityLost', cause: 'processes', have: 2, voters: 5 }]);
  expect(latest()).toMatchObject([
    { type: 'action', action: { is: 'stop', members: [3, 4, 5] } },
    { type: 'majorityLost', cause: 'processes', have: 2, voters: 5 },
  ]);
  await enter('put a b', 6);
  expect(largeLine()).toMatchObject({ type: 'failed', request: 'put', cause: 'timeout', effect: 'lost', owner: undefined });
  expect(now()).toMatchObject({ shortage: { cause: 'processes', have: 2, voters: 5 }, clients: [] });
});

test('the two lines have one subject, and the small one does not repeat the large', async () => {
  const { type, enter, largeLine, smallLine } = openCluster(5);
  await enter('fault stop 1');
  expect(await type('fault cut 1-3')).toMatchObject([{ type: 'network', shape: { type: 'links' } }]);
  await enter('fault isolate leader', 15);
  expect(largeLine()).toMatchObject({ type: 'elected', leader: 'n5', term: 2, from: undefined });
  expect(smallLine()).toMatchObject({ type: 'wonVotes', leader: 'n5', voters: ['n2', 'n4', 'n5'], members: 5 });
  const slow = openCluster(5);
  expect(await slow.type('fault slow 600ms')).toMatchObject([
    { type: 'fault', fault: { text: '600 ms', is: 'slow', links: 'all' }, isActive: true },
  ]);
  expect(slow.smallLine().type).not.toBeOneOf(['faults', 'condition']);
});

test('one line that starts two members is one action, and names both', async () => {
  const { enter, latest } = openCluster(5);
  for (const line of ['fault stop 1,2', 'fault start 1,2']) await enter(line, 1, 3);
  expect(latest()).toMatchObject([
    { type: 'action', action: { is: 'start', members: [1, 2] } },
    { type: 'follows', members: ['n1', 'n2'], leader: 'n3', arrival: 'back', isLearner: false },
  ]);
});

test('a challenge does not say which of two leaders can commit', async () => {
  const { enter, largeLine } = openCluster(5, { checkQuorum: false });
  await enter('fault isolate 3', 4);
  expect(largeLine()).toMatchObject({ type: 'twoLeaders', leaders: 2, current: 'n5', canCommit: true });
  expect(largeLine({ isWithheld: true })).toMatchObject({ type: 'twoLeaders', leaders: 2, current: 'n5', canCommit: undefined });
});

test('a challenge does not say that a waiting write is lost', async () => {
  const { enter, run } = openCluster(5);
  await enter('fault isolate 3', 0.1);
  await enter('put color blue', 3.5, 3);
  const reasonWith = (isWithheld: boolean) =>
    explainCommand(run.frame().calls.at(-1)?.id ?? 0, situationOf(run.frame(), isWithheld))?.why;
  expect(reasonWith(false)).toMatchObject({ state: { type: 'lost' } });
  expect(reasonWith(true)).toMatchObject({ state: { type: 'appended' } });
});

test('a lease does not expire without a leader, and starts again with the next', async () => {
  const { enter, latest, now } = openCluster(3);
  await enter('lease grant 5');
  await enter('fault stop 2,3', 12);
  expect(now().areLeasesStopped).toBe(true);
  await enter('fault start 2', 4);
  expect(latest()).toContainEqual(expect.objectContaining({ type: 'leasesRestarted', count: 1, seconds: 6 }));
});

test('an election says that the data is safe, and who lost for an old log', async () => {
  const { enter, largeLine, latest, now } = openCluster(3);
  await enter('put a 1');
  await enter('fault stop 3', 4);
  expect(largeLine()).toMatchObject({ type: 'elected', leader: 'n2', term: 2, from: undefined });
  expect(now().writes).toBe('kept');
  for (const line of ['put a 2', 'fault stop 2', 'fault start 3']) await enter(line, line === 'fault stop 2' ? 2 : 0.1);
  await enter('fault timeout 3', 6);
  expect(largeLine()).toMatchObject({ type: 'elected', leader: 'n1', term: 3, from: undefined });
  expect(latest()).toContainEqual(expect.objectContaining({ type: 'oldLog', members: ['n3'] }));
});

test('a read at an isolated leader fails because no majority confirms it', async () => {
  const { enter, smallLine } = openCluster(3);
  await enter('fault isolate 3', 0.1);
  await enter('get a', 6, 3);
  expect(smallLine()).toMatchObject({ result: { type: 'failed', effect: 'none' }, request: { type: 'readIndex', leader: 'n3' } });
});

test('Now names the holder of a lock, and the list a paused one that has lost it', async () => {
  const { enter, latest, now } = openCluster(3);
  for (const client of [1, 2]) await enter('lock job --ttl=2', 0.3, client);
  expect(now().lock).toMatchObject({ client: 1, name: 'job' });
  await enter('fault pause client 1', 5, 3);
  expect(latest().slice(-2)).toMatchObject([
    { type: 'lock', status: { name: 'job', client: 1, state: 'left', departure: { cause: 'expired', isUnaware: true } } },
    { type: 'lock', status: { name: 'job', client: 2, state: 'holding', isUnaware: false } },
  ]);
});

test('a watch of compacted revisions and the start of an added member have no rows of their own', async () => {
  const { enter, latest } = openCluster(3);
  for (const line of ['put a 1', 'put a 2', 'compaction 3', 'watch a --rev=2']) await enter(line, 1);
  expect(latest()).toMatchObject([
    { type: 'action', action: { text: 'watch a --rev=2' } },
    { type: 'watchCompacted', client: 1 },
  ]);
  await enter('member add n4 --peer-urls=http://n4:2380', 2);
  expect(latest()[0]).toMatchObject({ type: 'action', memberRequest: { type: 'memberAdd' }, member: 'n4' });
  expect(latest()).toContainEqual(
    expect.objectContaining({ type: 'follows', members: ['n4'], leader: 'n3', arrival: 'joined', isLearner: false }),
  );
});

test('a leader that is elected after a triggered campaign does not "still" lead', async () => {
  const { type, enter, now } = openCluster(3);
  await enter('fault stop 3', 0.5);
  const lines = await type('fault timeout 1,2', 6);
  expect(lines.at(-1)).toMatchObject({ type: 'elected', from: undefined });
  expect(now().stillLeads).toBe(false);
});

test('the only member of a forced new cluster catches up with no one', async () => {
  const { enter, latest } = openCluster(3);
  for (const line of ['put a 1', 'fault stop 1', 'put a 2', 'fault stop 3,2']) await enter(line, 0.5, 3);
  await enter('fault start 1 --force-new-cluster', 4);
  expect(latest()).toContainEqual(expect.objectContaining({ type: 'elected', leader: 'n1' }));
  expect(typesOf(latest())).not.toContain('caughtUp');
});

test('the start of a member that is running is no news', async () => {
  const { type } = openCluster(3);
  expect(typesOf(await type('fault start 1', 1))).not.toContain('fault');
});

test('a member that follows another leader is not "back", since none of its links was healed', async () => {
  const { enter, latest } = openCluster(3);
  await enter('fault cut 1>3');
  await enter('fault cut 2>3', 7);
  expect(latest()).toContainEqual(
    expect.objectContaining({ type: 'follows', members: ['n1'], leader: 'n2', arrival: 'otherLeader', isLearner: false }),
  );
  await enter('fault heal', 1);
  expect(latest()).toContainEqual(
    expect.objectContaining({ type: 'follows', members: ['n3'], leader: 'n2', arrival: 'back', isLearner: false }),
  );
});

test('a split vote is listed with the election that follows it', async () => {
  const { enter, latest } = openCluster(3);
  await enter('fault stop 3', 1.1);
  await enter('fault timeout 1,2', 6);
  expect(latest().slice(1, 4)).toMatchObject([
    { type: 'campaigned', members: ['n1', 'n2'], term: 2 },
    { type: 'splitVote', term: 2 },
    { type: 'elected', term: 3 },
  ]);
});

test('the message that a rule drops once is listed', async () => {
  const { enter, latest } = openCluster(3);
  await enter('fault drop next MsgApp 3>1');
  await enter('put a 1', 1, 3);
  expect(latest().slice(1, 3)).toMatchObject([
    { type: 'dropped', message: 'MsgApp', from: 'n3', members: ['n1'], others: 0 },
    { type: 'put', key: 'a', value: '1', owner: undefined },
  ]);
});

test('a failed start and an early expiry name their causes', async () => {
  const { enter, latest } = openCluster(3);
  await enter('fault clock 3 x5');
  await enter('lease grant 20', 6);
  expect(latest()).toContainEqual(expect.objectContaining({ type: 'leaseExpired', count: 1, fastClock: 'n3' }));
  for (const line of ['fault stop 2', 'fault wipe 2', 'fault start 2']) await enter(line, 1);
  expect(latest()).toContainEqual(expect.objectContaining({ type: 'exited', members: ['n2'], cause: 'alreadyBootstrapped' }));
});

test('a failure names its command once another has been typed', async () => {
  const { enter, largeLine, latest } = openCluster(5);
  await enter('fault split 1,3 | 2,4,5');
  await enter('put a old', 4);
  const timedOut = { type: 'failed', cause: 'timeout', effect: 'lost', typed: 'put a old', owner: 1 };
  await enter('put a new', 2, 2);
  expect(largeLine()).toMatchObject(timedOut);
  expect(latest().slice(1, 3)).toMatchObject([
    { type: 'put', key: 'a', value: 'new', owner: 2 },
    { type: 'storedOn', write: 'a = new', count: 3, members: ['n1', 'n3'], owner: 2 },
  ]);
  expect(latest()[3]).toMatchObject(timedOut);
});

test('an expiry takes the place of the put whose key it deletes', async () => {
  const { enter, largeLine, grantedLease } = openCluster(3);
  await enter('watch a', 0.2, 2);
  await enter('lease grant 3');
  const lease = grantedLease();
  await enter(`put a 1 --lease=${lease}`, 4);
  expect(largeLine()).toMatchObject({ type: 'leaseExpired', count: 1, changes: { deleted: { names: ['a'], more: 0 } } });
});
