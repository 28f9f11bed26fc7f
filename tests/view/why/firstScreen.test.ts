/**
 * What a student reads first after pressing Why?: the question, the short answer and its evidence.
 *
 * @module-tag long
 */
import { expect, it, vi } from 'vitest';
import { toId64 } from '../../../src/base/index.ts';
import { MILLISECOND, SECOND } from '../../../src/sim/index.ts';
import { answerWhy, explain, headlineQuestion, type WhySubject } from '../../../src/view/index.ts';
import { clusterStateAt } from '../../../src/view/why/clusterState.ts';
import { missingQuorum } from '../../../src/view/why/obstacles.ts';
import { act, ask, type Cluster, createCluster, get, healAll, isolate, leaderOf, pass, put } from '../../sim/support.ts';
import { firstScreen, sourceOf } from './answerLines.ts';
import { ledByN1, logOf, passUntil } from './clusters.ts';
import { stateOf } from './memberStates.ts';

/** Without a subject, it asks the headline's question. */
function screen(cluster: Cluster, asked?: WhySubject, language: 'en' | 'zh' = 'en'): string {
  const { now, journal } = cluster.run.kernel;
  const { frame } = sourceOf(cluster).stateAt(now);
  const subject = asked ?? headlineQuestion(frame, explain(frame), journal);
  const answer = subject && answerWhy(sourceOf(cluster), now, subject, false);
  return answer
    ? firstScreen(answer, language)
        .map((line) => line.trim())
        .join('\n')
    : 'no question';
}

it('names the majority that stored a write, which excludes a member that is down', () => {
  const cluster = ledByN1();
  act(cluster, { type: 'crash', member: 2 });
  pass(cluster, SECOND);
  expect(screen(cluster)).toBe('no question');
  ask(cluster, put('a', '1'), [3]);
  pass(cluster, SECOND);
  expect(screen(cluster)).toMatchInlineSnapshot(`
    "Why did “put a 1” succeed?
    A majority had stored it on disk: n1, n3 and n5. n2 was down, but the others were enough to commit the entry.
    n1 appended it at index 2.
    n1, n3 and n5 had it on disk; a quorum is 3 of 5.
    n1 had enough acks, and committed entry 2.
    n3 responded after it had applied entry 2."
  `);
});

it('follows two writes in a minority until they are discarded', () => {
  const cluster = ledByN1();
  isolate(cluster, [1, 2]);
  pass(cluster, 100 * MILLISECOND);
  const call = ask(cluster, put('x', '2'), [1]);
  pass(cluster, 300 * MILLISECOND);
  expect(screen(cluster)).toMatchInlineSnapshot(`
    "Why is “put x 2” waiting?
    An entry is committed only once a quorum has stored it, and a quorum is 3 of 5. Until then, a member without it could be elected and overwrite it.
    n1 | on disk |
    n2 | on disk |
    n3 | missing | cut off from n1
    n4 | missing | cut off from n1
    n5 | missing | cut off from n1"
  `);
  ask(cluster, put('y', '3'), [1]);
  pass(cluster, 6 * SECOND);
  expect(screen(cluster, { type: 'entry', term: 1, index: 3 })).toMatchInlineSnapshot(`
    "Why can y = 3 never be committed?
    It never reached a majority, so a member without it could be elected. A later leader has committed a conflicting log, and a commit is final.
    Partition: n1, n2 cut off from the others
    n1 appended it at index 3; only n1 and n2 stored it.
    n3 won term 2 without it, and committed its own entry 2."
  `);
  expect(screen(cluster, { type: 'call', call })).toMatchInlineSnapshot(`
    "Why did “put x 2” time out?
    etcd responds to a write when it applies its entry, and this entry can never be committed. Nothing tells the client, so it waits until its timeout.
    Partition: n1, n2 cut off from the others
    n1 appended it at index 2; only n1 and n2 stored it.
    n3 won term 2 without it, and committed its own entry 2."
  `);
  expect(screen(cluster, { type: 'roleChange', member: 1, change: 'steppedDown' })).toMatchInlineSnapshot(`
    "Why did n1 step down?
    n1 stepped down as the leader: in the last election timeout, CheckQuorum counted n1 and n2 as active, and a quorum is 3 of 5.
    Partition: n1, n2 cut off from the others
    n1 became a follower in term 1."
  `);
  healAll(cluster);
  pass(cluster, SECOND);
  expect(screen(cluster)).toMatchInlineSnapshot(`
    "Why was x = 2 discarded?
    It never reached a majority, so a member without it could be elected. A follower gives up entries that conflict with its leader’s.
    Partition: n1, n2 cut off from the others
    n1 appended it at index 2; only n1 and n2 stored it.
    n3 won term 2 without it, and committed its own entry 2.
    Healed all links
    n1 and n2 deleted entry 2 to match n3’s log."
  `);
  expect(screen(cluster, undefined, 'zh')).toMatchInlineSnapshot(`
    "x = 2 为什么被丢弃？
    这个条目从未复制到多数派，所以缺少该条目的节点也能当选。Follower 会删除与 Leader 冲突的条目。
    n1、n2 与其他节点之间出现网络分区
    n1 已把这个条目追加到日志（索引 2），但只有 n1、n2 完成落盘。
    n3 没有这个条目，却在任期 2 当选，并提交了自己的条目 2。
    已修复所有链路
    为了与 n3 的日志保持一致，n1、n2 删除了条目 2。"
  `);
});

it('says why a read waits at a leader that is cut off', () => {
  const cluster = ledByN1();
  isolate(cluster, [1]);
  pass(cluster, 100 * MILLISECOND);
  ask(cluster, get('a'), [1]);
  pass(cluster, 300 * MILLISECOND);
  expect(screen(cluster)).toMatchInlineSnapshot(`
    "Why is “get a” waiting?
    n1 reaches no other voter, but a quorum is 3 of 5. A linearizable read waits until a majority confirms the leader, because a newer leader may have newer writes.
    Partition: n1 cut off from the others"
  `);
});

it('says why a linearizable read at a follower is up to date', () => {
  const cluster = ledByN1();
  ask(cluster, get('a'), [2]);
  pass(cluster, SECOND);
  expect(screen(cluster)).toMatchInlineSnapshot(`
    "Why did “get a” get this result?
    A majority first confirmed that the leader still led, so its commit index covered every finished write. The member got that index as its read index, and read its own store once it had applied it.
    The request arrived at n2.
    n2 requested a read index.
    n2 got read index 1.
    n2 served the read."
  `);
});

it('says what became of requests without a majority, and lists every fault that took it away', () => {
  const cluster = ledByN1();
  for (const member of [3, 4, 5]) {
    act(cluster, { type: 'crash', member });
    pass(cluster, 10 * MILLISECOND);
  }
  pass(cluster, 3 * SECOND);
  const forwarded = ask(cluster, put('b', '2'), [2]);
  pass(cluster, 3 * SECOND);
  expect(screen(cluster, { type: 'call', call: forwarded })).toContain('n1 dropped the request: it knew no leader.');
  const call = ask(cluster, put('a', '1'), [2]);
  pass(cluster, SECOND);
  const crashes = 'n3 crashed\nn4 crashed\nn5 crashed';
  expect(screen(cluster, { type: 'call', call })).toContain(crashes);
  expect(screen(cluster, { type: 'roleChange', member: 1, change: 'steppedDown' })).toContain(crashes);
});

it('does not suggest that the cluster has no leader while a read waits at an isolated follower', () => {
  const cluster = ledByN1();
  isolate(cluster, [2]);
  pass(cluster, 4 * SECOND);
  const call = ask(cluster, get('a'), [2]);
  pass(cluster, SECOND);
  expect(screen(cluster, { type: 'call', call })).toContain('The cluster has a leader, but this member does not hear from it.');
});

it('follows an election from the timers to the old leader’s return', () => {
  const cluster = ledByN1();
  act(cluster, { type: 'crash', member: 1 });
  pass(cluster, 300 * MILLISECOND);
  expect(screen(cluster)).toMatchInlineSnapshot(`
    "Why has no leader been elected yet?
    Nothing tells a member that there is no leader, so each waits for its own election timeout. The timeouts normally differ, so that one can win before the next starts.
    n3 | 1.2 s | 755 ms
    n2 | 1.4 s | 973 ms
    n4 | 1.7 s | 1.33 s
    n5 | 1.9 s | 1.51 s"
  `);
  passUntil(cluster, () => stateOf(cluster.run, 3)?.role === 'StateCandidate');
  expect(screen(cluster)).toMatchInlineSnapshot(`
    "Why has no leader been elected yet?
    n3 has received no votes, and a quorum is 3 of 5. Voters have cast 1 vote (n3) for it, but a vote counts only once it is on disk and has arrived.
    n3 | timed out | 1, term 1 | for itself
    n1 |  |  | down
    n2 | 218 ms after n3 | 1, term 1 | no request received
    n4 | 573 ms after n3 | 1, term 1 | no request received
    n5 | 760 ms after n3 | 1, term 1 | no request received"
  `);
  pass(cluster, SECOND);
  expect(screen(cluster)).toMatchInlineSnapshot(`
    "Why did n3 win term 2?
    n3 timed out first, and a majority found its log at least as up to date as theirs.
    n3 | timed out | 1, term 1 | for itself
    n5 | 760 ms after n3 | 1, term 1 | for n3
    n2 | 218 ms after n3 | 1, term 1 | for n3: made the majority
    n1 |  |  | down
    n4 | 573 ms after n3 | 1, term 1 | for n3: not needed"
  `);
  act(cluster, { type: 'restart', member: 1 });
  passUntil(cluster, () => stateOf(cluster.run, 1)?.lead === 3);
  expect(screen(cluster)).toMatchInlineSnapshot(`
    "Why does n1 follow n3?
    A leader keeps sending heartbeats, even to a member that does not respond. A member follows any leader that it hears, unless it knows a later term.
    Starting n1
    n1 started as a follower in term 1.
    n1 received n3’s heartbeat."
  `);
});

it.each([true, false])('does not say that the winner timed out first if the first candidate lost, with PreVote %s', (preVote) => {
  const cluster = ledByN1({ preVote, checkQuorum: false, electionTimeouts: { 1: [10], 2: [14], 3: [30], 4: [17], 5: [19] } });
  isolate(cluster, [3]);
  ask(cluster, put('a', '1'), [1]);
  pass(cluster, 200 * MILLISECOND);
  act(cluster, { type: 'crash', member: 1 });
  healAll(cluster);
  act(cluster, { type: 'electionTimeout', members: [3] });
  pass(cluster, 200 * MILLISECOND);
  expect(screen(cluster)).toMatch(
    /^Why was n3 not elected\?\n.*\nn3 \| triggered \| 1, term 1 .*\nn1 .* down\nn2 .* 2, term 1 \| no: has a newer log/,
  );
  pass(cluster, 2 * SECOND);
  expect(screen(cluster)).toMatch(/^Why did n2 win term \d\?\nn3 timed out earlier, but n2, n4 and n5 found its log too old\./);
  expect(screen(cluster)).toMatch(/\nn3 \| [\d.]+ s before n2 \| 1, term 1 \| for n2/);
});

it('Figure 8: says that a discarded entry was on a majority', () => {
  const logs = { 1: logOf('12', 2, 1), 2: logOf('12', 2, 1), 3: logOf('1', 3, 5), 4: logOf('1', 3, 5), 5: logOf('13', 3, 5) };
  const electionTimeouts = { 1: [10], 2: [90], 3: [90], 4: [90], 5: [12] };
  const cluster = createCluster(5, { scenario: { oneEntry: true, logs, electionTimeouts } });
  pass(cluster, MILLISECOND);
  for (const member of [4, 5]) act(cluster, { type: 'crash', member });
  passUntil(cluster, () => leaderOf(cluster) === 1 && stateOf(cluster.run, 1)?.holders(2).length === 3);
  const entry = { type: 'entry', term: 2, index: 2 } as const;
  expect(screen(cluster, entry)).toMatchInlineSnapshot(`
    "Why is i2 = t2 not committed?
    Entry 2 is of term 2, and n1 leads term 4. A leader never commits an older term’s entry by counting replicas, even on a majority; it commits with the leader’s own entry 3.
    n1 | on disk |
    n2 | on disk |
    n3 | on disk |
    n4 | missing | down
    n5 | missing | down"
  `);
  isolate(cluster, [1]);
  for (const member of [4, 5]) act(cluster, { type: 'restart', member });
  pass(cluster, 5 * SECOND);
  expect(screen(cluster, entry)).toMatchInlineSnapshot(`
    "Why was i2 = t2 discarded?
    A majority stored it, but counting replicas commits only an entry of the leader’s own term. So a member without it could still be elected.
    n1, n2 and n3 had it on disk; a quorum is 3 of 5.
    n5 won term 5 without it.
    n2 and n3 deleted entry 2 to match n5’s log."
  `);
});

it('names every voter that ignored a candidate', () => {
  const cluster = ledByN1();
  act(cluster, { type: 'electionTimeout', members: [4] });
  pass(cluster, 200 * MILLISECOND);
  const subject = { type: 'campaign', member: 4 } as const;
  expect(screen(cluster, subject)).toMatch(/\nn\d ignored n4’s request: .*\. n\d, n\d and n\d ignored the request too\.\n/);
  expect(screen(cluster, subject, 'zh')).toContain('也忽略了这个请求。');
});

it('names the shutdown behind a handover', () => {
  const cluster = ledByN1();
  act(cluster, { type: 'shutdown', member: 1 });
  pass(cluster, SECOND);
  expect(screen(cluster)).toContain('\nLeader n1 was shutting down. It made sure that');
  expect(screen(cluster, undefined, 'zh')).toContain('正在关闭的原 Leader n1 确认');
});

it('follows a lease to its expiry, without a row on applying', () => {
  const cluster = ledByN1();
  ask(cluster, { type: 'leaseGrant', id: toId64(7n), ttl: 3 }, [1]);
  pass(cluster, 5 * SECOND);
  const rows = screen(cluster, { type: 'lease', term: 1, index: 3 }).split('\n').slice(2);
  expect(rows).toEqual(['lease grant', 'The lease’s TTL ran out.', 'n1 proposed to revoke the lease.']);
});

it('looks for no cause while a leader has a quorum without one voter', () => {
  const cluster = ledByN1();
  act(cluster, { type: 'crash', member: 2 });
  pass(cluster, SECOND);
  const state = clusterStateAt(sourceOf(cluster), cluster.run.kernel.now);
  const leader = state.members.get(1);
  // The faults are looked up in the run's journal.
  const readRun = vi.spyOn(state, 'run', 'get');
  expect(leader && missingQuorum(state, leader)).toBeUndefined();
  expect(readRun).not.toHaveBeenCalled();
});
