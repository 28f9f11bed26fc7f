/**
 * Why? names the fault that a request got past, and the action that has lost a write.
 *
 * @module-tag long
 */
import { expect, it } from 'vitest';
import { type Action, type Links, MILLISECOND, SECOND } from '../../../src/sim/index.ts';
import { answerWhy, type WhySubject } from '../../../src/view/index.ts';
import { act, ask, type Cluster, createLedCluster, get, isolate, pass, put } from '../../sim/support.ts';
import { firstScreen, sourceOf } from './answerLines.ts';
import { ledByN1 } from './clusters.ts';

const ALL = [1, 2, 3];
const from1 = (...members: number[]): Links => members.map((member) => [1, member]);
const to1 = (...members: number[]): Links => members.map((member) => [member, 1]);
const dropNext = (message: Extract<Action, { type: 'dropNext' }>['message'], links: Links): Action => ({
  type: 'dropNext',
  message,
  links,
});
const threeLedByN1 = () => createLedCluster(3, { scenario: { electionTimeouts: { 1: [10], 2: [19], 3: [17] } } });

function screen(cluster: Cluster, subject: WhySubject, language: 'en' | 'zh' = 'en'): string[] {
  const answer = answerWhy(sourceOf(cluster), cluster.run.kernel.now, subject, false);
  return answer ? firstScreen(answer, language).slice(1) : [];
}

/** The faults before the request, the member that is asked, and the actions 300 ms later. */
type Case = readonly [faults: readonly Action[], member?: number, later?: readonly Action[]];

/** The second sentence of each case's answer, in both languages. */
function sentences(request: Parameters<typeof ask>[1], cases: Readonly<Record<string, Case>>): string {
  const lines = Object.entries(cases).map(([name, [faults, member = 1, later = []]]) => {
    const cluster = threeLedByN1();
    for (const action of faults) act(cluster, action);
    pass(cluster, MILLISECOND);
    const call = ask(cluster, request, [member]);
    pass(cluster, 300 * MILLISECOND);
    for (const action of later) act(cluster, action);
    pass(cluster, SECOND);
    const [english, chinese] = (['en', 'zh'] as const).map((language) => screen(cluster, { type: 'call', call }, language)[0]);
    return `${name}: ${english?.replace(/^.*?\. /, '')}\n  ${chinese?.replace(/^.*?。/, '')}`;
  });
  return lines.join('\n');
}

it('names what a write got past, and nothing that did not touch it', () => {
  expect(
    sentences(put('a', '1'), {
      undisturbed: [[]],
      'cut between followers': [[{ type: 'cut', cause: 'hand', links: [[2, 3]] }]],
      'lost heartbeats': [[{ type: 'drop', message: 'MsgHeartbeat', links: from1(2) }]],
      'one append': [[dropNext('MsgApp', from1(2))]],
      'both appends': [[dropNext('MsgApp', from1(2, 3))]],
      'append to the asked member': [[dropNext('MsgApp', from1(2))], 2],
      'drop rule': [[{ type: 'drop', message: 'MsgApp', links: from1(2, 3) }], 1, [{ type: 'release', links: from1(2, 3) }]],
      'random loss': [[{ type: 'loss', percent: 100, links: from1(3) }]],
      'one ack': [[dropNext('MsgAppResp', to1(3))]],
      'both acks': [[dropNext('MsgAppResp', to1(2, 3))]],
      'duplicate append': [[{ type: 'duplicate', percent: 100, links: from1(2) }]],
      'duplicate ack': [[{ type: 'duplicate', percent: 100, links: to1(2, 3) }]],
      held: [[{ type: 'hold', message: 'MsgApp', links: from1(2, 3) }], 1, [{ type: 'release', links: from1(2, 3) }]],
      'held proposal': [[{ type: 'hold', message: 'MsgProp', links: to1(2) }], 2, [{ type: 'release', links: to1(2) }]],
      reordered: [[{ type: 'reorder', delay: 50 * MILLISECOND, links: from1(2, 3) }]],
      'one slow link': [[{ type: 'slow', latency: 200 * MILLISECOND, links: from1(2) }]],
      'slow links': [[{ type: 'slow', latency: 200 * MILLISECOND, links: from1(2, 3) }]],
      'slow follower disk': [[{ type: 'disk', member: 2, syncTime: 200 * MILLISECOND }]],
      'slow follower disks': [[2, 3].map((member) => ({ type: 'disk', member, syncTime: 200 * MILLISECOND }))],
      'stalled leader disk': [[{ type: 'disk', member: 1, syncTime: 'stall' }], 1, [{ type: 'disk', member: 1 }]],
      crash: [[{ type: 'crash', member: 3 }]],
      cut: [[{ type: 'cut', cause: 'hand', links: to1(3) }]],
      pauses: [[2, 3].map((member) => ({ type: 'pause', member })), 1, [{ type: 'resume', member: 2 }]],
    }),
  ).toMatchInlineSnapshot(`
    "undisturbed: Any two majorities share a member, so no one without this entry can be elected.
      任意两个多数派必有交集，所以没有这个条目的节点无法当选。
    cut between followers: Any two majorities share a member, so no one without this entry can be elected.
      任意两个多数派必有交集，所以没有这个条目的节点无法当选。
    lost heartbeats: Any two majorities share a member, so no one without this entry can be elected.
      任意两个多数派必有交集，所以没有这个条目的节点无法当选。
    one append: n1’s AppendEntries to n2 was lost, but the others were enough to commit the entry.
      n1 发给 n2 的 AppendEntries 请求丢失了，但其余节点足以构成多数派，条目照常提交。
    both appends: n1’s AppendEntries to n2 and n3 were lost, so n1 sent the entry again after a heartbeat.
      n1 发给 n2、n3 的 AppendEntries 请求丢失了，于是 n1 在心跳之后重发了这个条目。
    append to the asked member: n1’s AppendEntries to n2 was lost, so n1 sent the entry again.
      n1 发给 n2 的 AppendEntries 请求丢失了，于是 n1 重发了这个条目。
    drop rule: n1’s AppendEntries to n2 and n3 were lost, so n1 sent the entry again after a heartbeat.
      n1 发给 n2、n3 的 AppendEntries 请求丢失了，于是 n1 在心跳之后重发了这个条目。
    random loss: n1’s AppendEntries to n3 was lost, but the others were enough to commit the entry.
      n1 发给 n3 的 AppendEntries 请求丢失了，但其余节点足以构成多数派，条目照常提交。
    one ack: The acknowledgement from n3 was lost, but the others were enough to commit the entry.
      n3 发给 n1 的确认丢失了，但其余节点足以构成多数派，条目照常提交。
    both acks: The acknowledgements from n2 and n3 were lost, but a later acknowledgement covered the entry.
      n2、n3 发给 n1 的确认丢失了，但 n1 从后续的确认得知条目已经落盘。
    duplicate append: n1’s AppendEntries to n2 was duplicated, but a follower appends an entry only once.
      n1 发给 n2 的 AppendEntries 请求被网络重复投递，但同一个条目 Follower 只会追加一次。
    duplicate ack: The acknowledgements from n2 and n3 were duplicated, but a repetition changes nothing.
      n2、n3 发给 n1 的确认被网络重复投递，但重复的消息不影响结果。
    held: n1’s AppendEntries to n2 and n3 were held back, so the write took longer.
      n1 发给 n2、n3 的 AppendEntries 请求被拦截，这次写入只好多等了一会儿。
    held proposal: The forwarded proposal from n2 was held back, so the write took longer.
      n2 发给 n1 的提案被拦截，这次写入只好多等了一会儿。
    reordered: n1’s AppendEntries to n2 and n3 were delayed, so the write took longer.
      n1 发给 n2、n3 的 AppendEntries 请求被延迟，这次写入只好多等了一会儿。
    one slow link: n1’s AppendEntries to n2 took a slow link, but the others were enough to commit the entry.
      n1 发给 n2 的 AppendEntries 请求因链路慢而迟到，但其余节点足以构成多数派，条目照常提交。
    slow links: n1’s AppendEntries to n2 and n3 took slow links, so the write took longer.
      n1 发给 n2、n3 的 AppendEntries 请求因链路慢而迟到，这次写入只好多等了一会儿。
    slow follower disk: n2’s disk was slow, but the others were enough to commit the entry.
      n2 的磁盘很慢，但其余节点足以构成多数派，条目照常提交。
    slow follower disks: n2’s disk was slow, so the write waited for the fsync.
      n2 的磁盘很慢，这次写入等到 fsync 结束才完成。
    stalled leader disk: n1’s disk had stalled, so the write waited for the fsync.
      n1 的磁盘卡住了，这次写入等到 fsync 结束才完成。
    crash: n3 was down, but the others were enough to commit the entry.
      n3 当时处于宕机状态，但其余节点足以构成多数派，条目照常提交。
    cut: n3 was cut off from n1, but the others were enough to commit the entry.
      n3 当时与 n1 网络不通，但其余节点足以构成多数派，条目照常提交。
    pauses: n2 was paused, so the write waited until n2 could respond.
      n2 当时被挂起，这次写入等到 n2 恢复后才完成。"
  `);
});

it('names what a linearizable read got past, and nothing that did not touch it', () => {
  expect(
    sentences(get('a'), {
      undisturbed: [[]],
      'lost appends': [[{ type: 'drop', message: 'MsgApp', links: from1(2, 3) }]],
      'idle slow disk': [[{ type: 'disk', member: 2, syncTime: 200 * MILLISECOND }]],
      'one heartbeat': [[{ type: 'drop', message: 'MsgHeartbeat', links: from1(2) }]],
      'all responses': [
        [{ type: 'drop', message: 'MsgHeartbeatResp', links: to1(2, 3) }],
        1,
        [{ type: 'release', links: to1(2, 3) }],
      ],
      request: [[dropNext('MsgReadIndex', to1(2))], 2],
      response: [[dropNext('MsgReadIndexResp', from1(2))], 2],
      duplicate: [[{ type: 'duplicate', percent: 100, links: from1(2) }]],
      'slow links': [[{ type: 'slow', latency: 200 * MILLISECOND, links: from1(2, 3) }]],
      crash: [[{ type: 'crash', member: 3 }]],
    }),
  ).toMatchInlineSnapshot(`
    "undisturbed: The member got that index as its read index, and read its own store once it had applied it.
      节点以这个索引作为 read index，应用到这个位置后才读取本地存储。
    lost appends: The member got that index as its read index, and read its own store once it had applied it.
      节点以这个索引作为 read index，应用到这个位置后才读取本地存储。
    idle slow disk: The member got that index as its read index, and read its own store once it had applied it.
      节点以这个索引作为 read index，应用到这个位置后才读取本地存储。
    one heartbeat: n1’s heartbeat to n2 was lost, but the others were enough to confirm the leader.
      n1 发给 n2 的心跳丢失了，但其余节点足以构成多数派，读取照常完成。
    all responses: The heartbeat responses from n2 and n3 were lost, but a later heartbeat got the confirmation.
      n2、n3 发给 n1 的心跳响应丢失了，但 n1 靠后续的心跳得到了确认。
    request: The ReadIndex request from n2 was lost, so n2 asked for the read index again.
      n2 发给 n1 的 ReadIndex 请求丢失了，于是 n2 重新请求了 read index。
    response: n1’s ReadIndex response to n2 was lost, so n2 asked for the read index again.
      n1 发给 n2 的 ReadIndex 响应丢失了，于是 n2 重新请求了 read index。
    duplicate: n1’s heartbeat to n2 was duplicated, but a repetition changes nothing.
      n1 发给 n2 的心跳被网络重复投递，但重复的消息不影响结果。
    slow links: n1’s heartbeats to n2 and n3 took slow links, so the read took longer.
      n1 发给 n2、n3 的心跳因链路慢而迟到，这次读取只好多等了一会儿。
    crash: n3 was down, but the others were enough to confirm the leader.
      n3 当时处于宕机状态，但其余节点足以构成多数派，读取照常完成。"
  `);
});

it('says that the asked member learned of the commit late', () => {
  const cluster = threeLedByN1();
  const call = ask(cluster, put('a', '1'), [2]);
  pass(cluster, 26 * MILLISECOND);
  act(cluster, dropNext('MsgApp', from1(2)));
  pass(cluster, SECOND);
  expect(screen(cluster, { type: 'call', call })[0]).toMatchInlineSnapshot(
    `"A majority had stored it on disk: n1 and n3. n1’s AppendEntries to n2 was lost, so n2 responded only after a later message had brought it up to date."`,
  );
});

function settle(cluster: Cluster, request: Parameters<typeof ask>[1], member = 1): WhySubject {
  const call = ask(cluster, request, [member]);
  pass(cluster, SECOND);
  return { type: 'call', call };
}

it('names the restore that has lost a write, only to a read that misses it', () => {
  const cluster = threeLedByN1();
  settle(cluster, put('a', '1'));
  settle(cluster, put('kept', '1'));
  const download = ask(cluster, { type: 'snapshot' }, [1]);
  pass(cluster, SECOND);
  const parts = cluster.notifications.flatMap((each) =>
    each.call === download && 'response' in each && each.response && 'blob' in each.response ? each.response.blob : [],
  );
  settle(cluster, put('a', '2'));
  settle(cluster, put('b', '2'));
  for (const type of ['crash', 'wipe'] as const) for (const member of ALL) act(cluster, { type, member });
  act(cluster, { type: 'restore', size: 3, bumpRevision: 0, snapshot: parts.join('') });
  pass(cluster, 5 * SECOND);
  expect(screen(cluster, settle(cluster, get('a')))).toMatchInlineSnapshot(`
    [
      "A write to a had succeeded, but the cluster was then restored from a snapshot that lacks it. Raft keeps a committed write only as long as the members keep their data.",
      "put a 2",
      "Starting the cluster from the backup",
      "n1 served the read.",
    ]
  `);
  expect(screen(cluster, settle(cluster, get('b', { serializable: true })), 'zh')).toMatchInlineSnapshot(`
    [
      "对 b 的写入本已成功，但集群后来从快照恢复，而快照里没有这次写入。Raft 保证已提交的写入不丢失，前提是节点上的数据还在。",
      "put b 2",
      "正在从备份启动集群",
      "n1 返回响应。",
    ]
  `);
  expect(screen(cluster, settle(cluster, get('kept')))[0]).toMatch(/^A majority first confirmed that the leader still led\. /);
  settle(cluster, put('a', '3'));
  expect(screen(cluster, settle(cluster, get('a')))[0]).not.toContain('restored');
});

it.each(['forceNewCluster', 'wipe'] as const)('names the %s that has lost a write', (how) => {
  const cluster = threeLedByN1();
  act(cluster, { type: 'crash', member: 3 });
  settle(cluster, put('a', '1'));
  for (const member of [1, 2]) act(cluster, { type: 'crash', member });
  if (how === 'wipe') {
    act(cluster, { type: 'wipe', member: 2 });
    act(cluster, { type: 'restart', member: 2 });
    pass(cluster, 100 * MILLISECOND);
  }
  act(cluster, { type: how === 'wipe' ? 'restart' : how, member: 3 });
  pass(cluster, 8 * SECOND);
  const cause = how === 'wipe' ? 'wiped' : '--force-new-cluster';
  expect(screen(cluster, settle(cluster, get('a'), 3))[0]).toMatch(new RegExp(`^A write to a had succeeded, but .*${cause}`));
});

it('lists an election before the deletion that it led to', () => {
  const cluster = ledByN1();
  isolate(cluster, [1, 2]);
  ask(cluster, put('a', '1'), [1]);
  pass(cluster, 100 * MILLISECOND);
  act(cluster, { type: 'crash', member: 1 });
  act(cluster, {
    type: 'heal',
    cause: 'all',
    links: [3, 4, 5].flatMap(
      (member): Links => [
        [2, member],
        [member, 2],
      ],
    ),
  });
  pass(cluster, 4 * SECOND);
  expect(screen(cluster, { type: 'entry', term: 1, index: 2 }).slice(-2)).toEqual([
    'n3 won term 2 without it.',
    'n2 deleted entry 2 to match n3’s log.',
  ]);
});
