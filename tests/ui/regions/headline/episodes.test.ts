/**
 * The large lines that follow lines typed into real consoles. Client N is connected to member N; n3 leads.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { ENGLISH, formatHeadline } from '../../../../src/i18n/index.ts';
import { freshScenario, SECOND } from '../../../../src/sim/index.ts';
import { explain, type HeadlineOptions } from '../../../../src/view/index.ts';
import { consolesOf } from '../../inlineConsoles.ts';
import { openInlineRun } from '../../inlineRun.ts';

function openCluster(members: number) {
  const electionTimeouts = { 1: [19], 2: [18], 3: [10], 4: [17], 5: [16] };
  const run = openInlineRun({ ...freshScenario(members, 7), electionTimeouts }, [], 8 * SECOND);
  const consoles = consolesOf(run, members);
  const headline = (options: HeadlineOptions = { resultsAfter: 0 }) => formatHeadline(ENGLISH, explain(run.frame(), options));
  /** Returns the large lines of the following seconds, in order. */
  async function type(line: string, seconds = 0.2, client = 1): Promise<readonly string[]> {
    // A `fault` line must not wait for its grammar while virtual time passes.
    await consoles.faultsLoaded;
    void consoles.getState().shell(client)?.enter(line);
    const lines: string[] = [];
    for (const end = run.live() + seconds * SECOND; run.live() < end; ) {
      await run.advanceTo(run.live() + SECOND / 100);
      if (headline().statement !== lines.at(-1)) lines.push(headline().statement);
    }
    return lines;
  }
  /** After a `member list`. */
  const idOf = (name: string) =>
    new RegExp(`(\\w+), \\w+, \\w*, http://${name}:`).exec(JSON.stringify(consoles.getState().tabs[0]?.session.lines))?.[1];
  return { type, headline, idOf };
}

test('a crash of the leader has three large lines, and its return says that it catches up', async () => {
  const { type } = openCluster(5);
  expect(await type('fault stop leader', 12)).toEqual([
    'Leader n3 is down: the others must elect a new one.',
    'n5 is the new leader, in term 2.',
    'n3 is down. The other four work.',
  ]);
  expect((await type('fault start 3', 1)).at(-1)).toBe('n3 is back, as a follower of n5. It has caught up.');
});

test('a stale read stays while the minority campaigns, and a challenge withholds it', async () => {
  const { type, headline } = openCluster(5);
  await type('put color green');
  await type('fault split 1,2 | 3,4,5');
  expect(await type('put color yellow', 0.2, 3)).toEqual(['The put is in progress.', 'Stored: color = yellow.']);
  expect(await type('get color --consistency=s', 4)).toEqual(['Stale: n1 answered green, but color was already yellow.']);
  expect(headline({ isWithheld: true }).statement).toBe('n1 and n2 cannot reach the leader.');
});

test('a cut link is news, but not the campaign that it causes', async () => {
  const { type, headline } = openCluster(5);
  expect(await type('fault cut 2-3', 4)).toEqual(['n2 cannot reach the leader. The other four work.']);
  expect(headline().reason).toContain('ignored n2');
  expect(await type('put a b', 5.2, 2)).toEqual([
    'The put is waiting.',
    'The put timed out. Its client cannot know whether it took effect.',
  ]);
  expect(headline().reason).toBe('We can see that it was lost. n2 knew no leader, so the request waited there.');
});

test('a campaign that the user triggers is news, although it cannot win', async () => {
  const { type } = openCluster(3);
  expect((await type('fault timeout 1', 2)).at(-1)).toBe('n1 was not elected: n3 still leads.');
});

test('a heal names the entries that it overwrites', async () => {
  const { type, headline } = openCluster(3);
  await type('fault isolate 3');
  expect((await type('put x 1', 6, 3))[0]).toBe('The put cannot be committed.');
  expect((await type('fault heal', 1)).at(-1)).toBe('The uncommitted write x = 1 is discarded on n3.');
  expect(headline().reason).toBe('n3 follows term 2, and gave up its own entries from 2 on.');
});

test('a hopeless election says so once, with its reason', async () => {
  const { type, headline } = openCluster(5);
  for (const line of ['fault cut 1-3', 'put a b', 'fault stop 3', 'fault cut 2-4,5']) await type(line, 0.1, 3);
  expect(await type('fault cut 4-5', 6)).toEqual(['No one can win an election: the logs are too old.']);
  expect(headline().reason).toBe('Only n1 reaches a majority, and its log is too old.');
});

test('a lost write is named, also after a read of its key, until the next write', async () => {
  const { type } = openCluster(3);
  for (const line of ['put k old', 'fault stop 2', 'put k new', 'fault stop 1,3', 'fault wipe 1', 'fault start 2'])
    await type(line);
  const lost = 'A committed write is lost: k = new.';
  expect((await type('fault start 1 --initial-cluster-state existing', 4)).at(-1)).toBe(lost);
  expect((await type('get k')).at(-1)).toBe(lost);
  await type('put k again');
  expect((await type('get k')).at(-1)).toBe('n1 answered: k = again.');
});

test('a lock is one command, although it makes several requests', async () => {
  const { type } = openCluster(3);
  expect(await type('lock job', 1)).toEqual(['“lock” is in progress.', 'Client 1 holds lock job.']);
});

test('move-leader keeps the large line through its election, and says who leads after a timeout', async () => {
  const { type, headline, idOf } = openCluster(5);
  for (const line of ['member list', 'fault stop 2']) await type(line);
  const running = '“move-leader” is in progress.';
  expect(await type(`move-leader ${idOf('n2')}`, 6, 3)).toEqual([running, '“move-leader” timed out: n3 is still the leader.']);
  expect(headline().reason).toBe('Active fault: n2 is down.');
  expect(await type(`move-leader ${idOf('n1')}`, 1, 3)).toEqual([running, 'n1 is now the leader.']);
});

test('a promotion through a follower states the new majority', async () => {
  const { type, idOf } = openCluster(3);
  expect((await type('member add n4 --learner --peer-urls=http://n4:2380'))[0]).toBe('“member add” is in progress.');
  for (const line of ['fault start 4', 'member list']) await type(line, 1);
  expect((await type(`member promote ${idOf('n4')}`)).at(-1)).toBe('n4 is promoted: a majority is now 3 of 4.');
});

test('a fault names its consequence for writes and leases', async () => {
  const { type } = openCluster(3);
  expect(await type('fault disk 1 slow 50ms')).toEqual(['n1’s disk is slow. The cluster works.']);
  expect(await type('fault disk 2 slow 50ms')).toEqual(['n2’s disk is slow. Every write now waits for a slow disk.']);
  await type('lease grant 60');
  expect((await type('fault stop leader', 4)).at(-1)).toBe('n2 is the new leader, in term 2. Leases now expire later.');
  await type('fault stop 1', 3);
  expect((await type('fault wipe 1')).at(-1)).toMatch(/^n1’s data directory deleted\./);
});

test('a wiped member is not said to have joined before it fails', async () => {
  const { type } = openCluster(3);
  for (const line of ['put k v', 'fault stop 2', 'fault wipe 2']) await type(line);
  const lines = await type('fault start 2 --initial-cluster-state existing', 1);
  expect(lines.slice(-2)).toEqual(['n2 is running, and waits to hear from the leader.', 'n2 was started, but has exited.']);
});

test('a shutdown names the handover, and a forced new cluster what it lost', async () => {
  const { type } = openCluster(3);
  expect((await type('fault shutdown 3', 2)).at(-1)).toMatch(/^n3 handed over to n[12], so no timer had to run out\.$/);
  for (const line of ['put k v', 'fault stop 1,2']) await type(line);
  expect((await type('fault start 3 --force-new-cluster', 3)).at(-1)).toMatch(/^n3 forced a new cluster\. It lost [12] committed/);
});

test('a result names a long wait, a past revision, and a lock that was lost meanwhile', async () => {
  const { type } = openCluster(3);
  for (const line of ['put k old', 'put k new']) await type(line);
  expect((await type('get k --rev=2')).at(-1)).toBe('n1 answered: k = old at revision 2.');
  await type('lock job --ttl=2');
  await type('fault pause client 1', 5, 2);
  expect((await type('fault resume client 1', 1, 2)).at(-1)).toBe('Client 1 lost lock job.');
  await type('fault slow 200ms', 1, 2);
  expect((await type('put k far', 1, 3)).at(-1)).toMatch(/^Stored: k = far\. It took 0\.4\d? s\.$/);
});

test('a command names its effect on a watch or a lock of another client', async () => {
  const { type } = openCluster(3);
  await type('watch /a/ --prefix');
  expect((await type('put /b/1 x', 0.2, 2)).at(-1)).toBe('Stored: /b/1 = x.');
  expect((await type('put /a/1 y', 0.2, 2)).at(-1)).toBe('Stored: /a/1 = y. Client 1’s watch gets the change.');
  await type('lock m', 0.5, 3);
  expect((await type('del m/ --prefix', 0.2, 2)).at(-1)).toBe('Client 3 lost lock m, unaware.');
});

test('a leader that survives a fault still leads, and a refused change of members has a reason', async () => {
  const { type, headline } = openCluster(3);
  await type('fault pause 3');
  expect((await type('fault resume 3')).at(-1)).toBe('n3 resumed. n3 still leads. The cluster works.');
  await type('fault stop 2', 1);
  await type('member add n4 --peer-urls=http://n4:2380');
  expect(headline().reason).toMatch(/^etcd adds a member only if/);
});
