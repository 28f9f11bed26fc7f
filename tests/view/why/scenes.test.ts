/**
 * The answers that a student reads in the classic scenes: each question, its statements, and the root of its chain of causes.
 *
 * @module-tag long
 */
import { expect, it } from 'vitest';
import { toId64 } from '../../../src/base/index.ts';
import { MILLISECOND, SECOND } from '../../../src/sim/index.ts';
import { act, ask, createCluster, createLedCluster, healAll, isolate, leaderOf, pass, put, watch } from '../../sim/support.ts';
import { why } from './answerLines.ts';
import { ledByN1, logOf, passUntil } from './clusters.ts';
import { stateOf } from './memberStates.ts';

it('an election after the leader has crashed', () => {
  const cluster = ledByN1();
  act(cluster, { type: 'crash', member: 1 });
  pass(cluster, 3 * SECOND);
  expect([
    why(cluster, { type: 'role', member: 3 }),
    why(cluster, { type: 'term', member: 2 }),
    why(cluster, { type: 'election', term: 2, other: 2 }),
    why(cluster, { type: 'election', term: 2, other: 2 }, 'zh'),
    why(cluster, { type: 'election', term: 2, other: 1 }),
  ]).toMatchInlineSnapshot(`
    [
      [
        "Why is n3 the leader?",
        "n3 won the election for term 2: it had received 3 votes (n2, n3 and n5), and a quorum is 3 of 5. [Raft §5.2]",
        "← User action: n1 crashed.",
      ],
      [
        "Why is n2 in term 2?",
        "n2 moved from term 1 to term 2: n3’s message carried that higher term. [Raft §5.1]",
        "← User action: n1 crashed.",
      ],
      [
        "Why did n3 win term 2 and not n2?",
        "n3 timed out before n2: its election timer of 1.2 s expired at 00:05.054. n2’s timer of 1.4 s still had 218 ms to run. [Raft §5.2]",
        "← User action: n1 crashed.",
      ],
      [
        "任期 2 为什么是 n3 当选，而不是 n2？",
        "n3 这次的选举超时是 1.2 s，在 00:05.054 到期，比 n2 早。n2 的选举超时是 1.4 s，当时还剩 218 ms。 [Raft 论文 §5.2]",
        "← 用户操作：n1 宕机。",
      ],
      [
        "Why did n3 win term 2 and not n1?",
        "At 00:05.054: n1 is not running.",
        "← User action: n1 crashed.",
      ],
    ]
  `);
});

it('two candidates in one term', () => {
  const cluster = ledByN1();
  act(cluster, { type: 'crash', member: 1 });
  act(cluster, { type: 'electionTimeout', members: [2, 3, 4, 5] });
  pass(cluster, 200 * MILLISECOND);
  const split = why(cluster, { type: 'role', member: 2 });
  pass(cluster, 3 * SECOND);
  expect([split, why(cluster, { type: 'election', term: 3, other: 2 })]).toMatchInlineSnapshot(`
    [
      [
        "Why is n2 a follower?",
        "n2 could no longer win its election, and became a follower again: it had received 1 vote (n2) and 3 rejections (n3, n4 and n5), and a quorum is 3 of 5. [etcd]",
        "n5 rejected n2’s request: a member has one vote, and its votedFor in term 2 was already itself. [Raft §5.2]",
        "← User action: 4 members timed out together.",
      ],
      [
        "Why did n3 win term 3 and not n2?",
        "n3 timed out before n2: its election timer of 1.2 s expired at 00:05.154. n2’s timer of 1.4 s still had 218 ms to run. [Raft §5.2]",
        "← User action: 4 members timed out together.",
      ],
    ]
  `);
});

it('a put in the minority waits, times out and is overwritten', () => {
  const cluster = ledByN1();
  isolate(cluster, [1, 2]);
  const call = ask(cluster, put('color', 'blue'), [1]);
  pass(cluster, 300 * MILLISECOND);
  const waiting = [why(cluster, { type: 'call', call }), why(cluster, { type: 'call', call }, 'zh')];
  pass(cluster, 5 * SECOND);
  const failed = [why(cluster, { type: 'call', call }), why(cluster, { type: 'role', member: 1 })];
  healAll(cluster);
  pass(cluster, SECOND);
  expect([...waiting, ...failed, why(cluster, { type: 'entry', term: 1, index: 2 })]).toMatchInlineSnapshot(`
    [
      [
        "Why is “put color blue” waiting?",
        "Entry 2 is not committed yet: leader n1 has 2 acks (n1 and n2) for it, and a quorum is 3 of 5. [Raft §5.3, §5.4.2]",
        "n1 reaches only 2 voters (n1 and n2), but a quorum is 3 of 5. [Raft §2]",
        "← User action: Cut links.",
      ],
      [
        "“put color blue”在等什么？",
        "条目 2 还没提交，因为 Leader n1 只得到 2 个节点（n1、n2）的确认，还不够多数派。 [Raft 论文 §5.3, §5.4.2]",
        "n1 只能连上 2 个投票节点（n1、n2），凑不够多数派所需的 3 个。 [Raft 论文 §2]",
        "← 用户操作：已切断链路。",
      ],
      [
        "Why did “put color blue” time out?",
        "The client had no response after 5 s and gave up. [etcd]",
        "The write is lost: its entry 2 of term 1 will never be committed, because an entry of term 2 is committed at that index. etcd does not tell the client this. [Raft §5.4]",
        "← User action: Cut links.",
      ],
      [
        "Why is n1 a pre-candidate?",
        "n1 became a pre-candidate: it stays in term 1 until a quorum would vote for it in term 2. [Dissertation §9.6]",
        "n1 reaches only 2 voters (n1 and n2), but a quorum is 3 of 5. [Raft §2]",
        "← User action: Cut links.",
      ],
      [
        "Why was color = blue discarded?",
        "n2 deleted entry 2: at index 2 it had term 1, which conflicts with the leader’s term 2 there. [Raft §5.3]",
        "← User action: Cut links.",
      ],
    ]
  `);
});

it('Figure 7: a longer log does not win', () => {
  const logs = ['1114455666', '111445566', '1114', '11144556666', '111445566677', '1114444', '11122233333'];
  const cluster = createLedCluster(7, {
    scenario: {
      electionTimeouts: Object.fromEntries(logs.map((_, i) => [i + 1, [i === 0 ? 10 : 19]])),
      logs: Object.fromEntries(logs.map((terms, i) => [i + 1, logOf(terms, 7)])),
    },
  });
  expect([
    why(cluster, { type: 'election', term: 8, other: 7 }),
    why(cluster, { type: 'entry', term: 2, index: 5 }),
  ]).toMatchInlineSnapshot(`
    [
      [
        "Why did n1 win term 8 and not n7?",
        "n1 timed out before n7: its election timer of 1 s expired at 00:00.925. n7’s timer of 1.9 s still had 908 ms to run. [Raft §5.2]",
        "At 00:00.925: n7’s log ends at index 11 (term 3), behind n1’s at index 10 (term 6). Voters reject a log that is behind their own, so it can get only 1 vote (n7), and a quorum is 4 of 7. [Raft §5.4.1]",
        "← The cluster started.",
      ],
      [
        "Why was i5 = t2 discarded?",
        "n7 deleted entries 4–11: at index 4 it had term 2, which conflicts with the leader’s term 4 there. [Raft §5.3]",
        "← The cluster started.",
      ],
    ]
  `);
});

it('Figure 8: an entry on a majority is not committed', () => {
  const logs = { 1: logOf('12', 2, 1), 2: logOf('12', 2, 1), 3: logOf('1', 3, 5), 4: logOf('1', 3, 5), 5: logOf('13', 3, 5) };
  const cluster = createCluster(5, { scenario: { oneEntry: true, logs, electionTimeouts: { 1: [10], 2: [30], 3: [30] } } });
  pass(cluster, MILLISECOND);
  for (const member of [4, 5]) act(cluster, { type: 'crash', member });
  passUntil(cluster, () => leaderOf(cluster) === 1 && stateOf(cluster.run, 1)?.holders(2).length === 3);
  const entry = { type: 'entry', term: 2, index: 2 } as const;
  const onMajority = [why(cluster, entry), why(cluster, entry, 'zh')];
  pass(cluster, SECOND);
  expect([...onMajority, why(cluster, entry)]).toMatchInlineSnapshot(`
    [
      [
        "Why is i2 = t2 not committed?",
        "Entry 2 is of term 2, and n1 leads term 4. A leader never commits an older term’s entry by counting replicas, even on a majority; it commits with the leader’s own entry 3. [Raft §5.3, §5.4.2]",
        "Entry 3 is not committed yet: leader n1 has 2 acks (n1 and n2) for it, and a quorum is 3 of 5. [Raft §5.3, §5.4.2]",
        "← The cluster started.",
      ],
      [
        "i2 = t2 为什么没有提交？",
        "条目 2 属于任期 2，而 n1 是任期 4 的 Leader。旧任期的条目即使已复制到多数派，也不能仅凭副本数提交，只能随 Leader 本任期的条目 3 一起提交。 [Raft 论文 §5.3, §5.4.2]",
        "条目 3 还没提交，因为 Leader n1 只得到 2 个节点（n1、n2）的确认，还不够多数派。 [Raft 论文 §5.3, §5.4.2]",
        "← 集群启动。",
      ],
      [
        "Why is i2 = t2 committed?",
        "n1 committed up to entry 3: entry 3 is on a quorum (matchIndex n1:3 n2:3 n3:3 n4:0 n5:0; a quorum is 3 of 5), and is of currentTerm 4. [Raft §5.3, §5.4.2]",
        "Committing entry 3 commits every entry before it, including entry 2. An entry of the older term 2 can be committed only in this way. [Raft §5.3, §5.4.2]",
        "← The cluster started.",
      ],
    ]
  `);
});

it('a lease expires, and a watch reports the deletion', () => {
  const cluster = ledByN1();
  const lease = toId64(7n);
  const call = ask(cluster, watch('job'), [2], { timeout: undefined });
  ask(cluster, { type: 'leaseGrant', id: lease, ttl: 2 }, [1]);
  pass(cluster, 100 * MILLISECOND);
  ask(cluster, { type: 'put', key: 'job', value: 'x', lease, prevKv: false, ignoreValue: false, ignoreLease: false }, [1]);
  pass(cluster, 3 * SECOND);
  expect([
    why(cluster, { type: 'lease', term: 1, index: 4 }),
    why(cluster, { type: 'watchEvent', call, revision: 3 }),
  ]).toMatchInlineSnapshot(`
    [
      [
        "Why did this lease expire?",
        "Lease 7, with a TTL of 2 s, ran out at 00:06.022: it was granted or last renewed at 00:04.022. Leader n1 noticed this at its next scan and proposed to revoke it, which deletes its key. [etcd]",
        "← A client ran “lease grant”.",
      ],
      [
        "Why was this watch event sent?",
        "n2 sent the watcher a DELETE event for job at revision 3. It had just applied entry 4, which changed a key in the watched range. [etcd]",
        "← A client ran “lease grant”.",
      ],
    ]
  `);
});
