/** Drives members input by input to test when they write, send, apply and respond. */
import { describe, expect, test } from 'vitest';
import { raftLastIndex } from '../../../src/engine/raft/index.ts';
import {
  bootMember,
  cloneMember,
  handleInput,
  type MemberOutput,
  memberDigest,
  takeOutputs,
} from '../../../src/engine/server/index.ts';
import {
  answersTo,
  ask,
  createManualCluster,
  createManualClusterWithLeader,
  feed,
  get,
  manualMemberOf,
  put,
  sent,
  settle,
  sync,
  tick,
} from './manualHarness.ts';

/** The kinds of the outputs in order, without those that only feed the trace. */
const kinds = (outputs: readonly MemberOutput[]) =>
  outputs
    .filter(({ type }) => type === 'send' || type === 'write' || type === 'answer' || type === 'refuse')
    .map((output) => (output.type === 'send' ? output.message.type : output.type));

describe('one Ready at a time', () => {
  test('a leader sends while it writes, and answers when a quorum has it', () => {
    const cluster = createManualClusterWithLeader(3);
    const outputs = ask(cluster, 1, 1, put('k', 'v'));
    expect(kinds(outputs)).toEqual(['MsgApp', 'MsgApp', 'write']);
    const [toSecond] = sent(outputs);
    if (toSecond === undefined) throw new Error('an append was sent');
    // Only its own disk has the entry, so there is no response yet.
    expect(kinds(sync(cluster, 1))).toEqual([]);
    const second = cluster.manualMembers.findIndex((manualMember) => manualMember.config.id === toSecond.to) + 1;
    feed(cluster, second, { type: 'message', message: toSecond });
    const [ack] = sent(sync(cluster, second));
    if (ack === undefined) throw new Error('the append was acknowledged');
    expect(kinds(feed(cluster, 1, { type: 'message', message: ack }))).toContain('answer');
    expect(answersTo(manualMemberOf(cluster, 1), 1)).toMatchObject([
      { type: 'answer', response: { type: 'put', header: { revision: 2 } } },
    ]);
  });

  test('a single-member leader does not respond before the entry is durable', () => {
    const cluster = createManualClusterWithLeader(1);
    expect(kinds(ask(cluster, 1, 1, put('k', 'v')))).toEqual(['write']);
    expect(answersTo(manualMemberOf(cluster, 1), 1)).toEqual([]);
    expect(kinds(sync(cluster, 1))).toContain('answer');
  });

  test('proposals that arrive during a write wait for the next Ready', () => {
    const cluster = createManualClusterWithLeader(1);
    ask(cluster, 1, 1, put('a', '1'));
    for (const call of [2, 3, 4]) expect(kinds(ask(cluster, 1, call, put('b', `${call}`)))).toEqual([]);
    const outputs = sync(cluster, 1);
    // One write for all three.
    expect(kinds(outputs).filter((kind) => kind === 'write')).toHaveLength(1);
    settle(cluster);
    expect([1, 2, 3, 4].map((call) => answersTo(manualMemberOf(cluster, 1), call).length)).toEqual([1, 1, 1, 1]);
    expect(answersTo(manualMemberOf(cluster, 1), 4)).toMatchObject([{ response: { header: { revision: 5 } } }]);
  });

  test('a follower acknowledges after its sync, and sends only the last of several acknowledgements', () => {
    const cluster = createManualClusterWithLeader(3);
    const appends = [1, 2, 3].flatMap((call) => sent(ask(cluster, 1, call, put('k', `${call}`))));
    appends.push(...sent(sync(cluster, 1))); // the second and third proposal travel when the first is on the leader's disk
    const toSecond = appends.filter((message) => message.to === manualMemberOf(cluster, 2).config.id);
    expect(toSecond.map(({ type }) => type)).toEqual(['MsgApp', 'MsgApp', 'MsgApp']);
    const [first, ...rest] = toSecond;
    if (first === undefined) throw new Error('something was sent');
    expect(kinds(feed(cluster, 2, { type: 'message', message: first }))).toEqual(['write']);
    for (const message of rest) expect(kinds(feed(cluster, 2, { type: 'message', message }))).toEqual([]);
    const last = raftLastIndex(manualMemberOf(cluster, 1).member.raft);
    expect(sent(sync(cluster, 2)).map(({ type }) => type)).toEqual(['MsgAppResp']);
    expect(sent(sync(cluster, 2))).toMatchObject([{ type: 'MsgAppResp', index: last }]);
    expect(manualMemberOf(cluster, 2).unsynced).toEqual([]);
  });

  test('a vote is not sent before it is on disk', () => {
    const cluster = createManualCluster(3);
    let votes = [] as ReturnType<typeof sent>;
    for (let ticks = 0; ticks < 25 && votes.length === 0; ticks++) votes = sent(tick(cluster, 1));
    const preVote = votes.find((message) => message.to === manualMemberOf(cluster, 2).config.id);
    if (preVote?.type !== 'MsgPreVote') throw new Error('it asks for a pre-vote first');
    const [granted] = sent(feed(cluster, 2, { type: 'message', message: preVote }));
    if (granted === undefined) throw new Error('a pre-vote promises nothing, so it needs no disk');
    const campaign = feed(cluster, 1, { type: 'message', message: granted });
    expect(kinds(campaign)).toEqual(['write']); // it persists its own vote before requesting others
    const vote = sent(sync(cluster, 1)).find((message) => message.to === manualMemberOf(cluster, 2).config.id);
    if (vote?.type !== 'MsgVote') throw new Error('now it asks for votes');
    expect(kinds(feed(cluster, 2, { type: 'message', message: vote }))).toEqual(['write']);
    expect(kinds(sync(cluster, 2))).toEqual(['MsgVoteResp']);
  });
});

describe('a write', () => {
  test('waits for a leader to be known, and is forwarded then', () => {
    const cluster = createManualCluster(3);
    const manualMember = manualMemberOf(cluster, 2);
    expect(kinds(ask(cluster, 2, 7, put('k', 'v')))).toEqual([]);
    expect(manualMember.outputs.some((output) => output.type === 'proposed')).toBe(false);
    for (let ticks = 0; ticks < 25 && manualMemberOf(cluster, 1).member.raft.role !== 'StateLeader'; ticks++)
      settle(cluster, sent(tick(cluster, 1)));
    settle(cluster, sent(tick(cluster, 1)));
    settle(cluster, sent(tick(cluster, 1)));
    expect(manualMember.outputs.filter((output) => output.type === 'proposed')).toMatchObject([{ call: 7 }]);
    expect(sent(manualMember.outputs).filter((message) => message.type === 'MsgProp')).toHaveLength(1);
    expect(answersTo(manualMember, 7)).toMatchObject([{ type: 'answer', response: { type: 'put', header: { revision: 2 } } }]);
    expect(manualMemberOf(cluster, 1).outputs.some((output) => output.type === 'answer')).toBe(false);
  });

  test('trap, a proposal without an answer: with no leader for seven seconds, it fails with a plain deadline error', () => {
    const cluster = createManualCluster(3);
    ask(cluster, 2, 7, put('k', 'v'));
    const startedAt = cluster.now;
    while (cluster.now < startedAt + 6_900_000) tick(cluster, 2);
    expect(answersTo(manualMemberOf(cluster, 2), 7)).toEqual([]);
    tick(cluster, 2);
    tick(cluster, 2);
    expect(answersTo(manualMemberOf(cluster, 2), 7)).toMatchObject([{ type: 'refuse', error: { code: 'deadlineExceeded' } }]);
  });

  test('trap, a proposal without an answer: if forwarded and lost, it is not resent and times out after seven seconds', () => {
    const cluster = createManualClusterWithLeader(3);
    for (let i = 0; i < 50; i++) settle(cluster, sent(tick(cluster, 1))); // long after the election
    feed(cluster, 2, { type: 'peer', peer: manualMemberOf(cluster, 1).config.id, isConnected: true, roundTrip: 0 });
    expect(kinds(ask(cluster, 2, 7, put('k', 'v')))).toEqual(['MsgProp']); // never delivered
    const startedAt = cluster.now;
    const advance = () => {
      expect(sent(tick(cluster, 2))).toEqual([]);
      settle(cluster, sent(tick(cluster, 1)));
    };
    while (cluster.now < startedAt + 6_800_000) advance();
    expect(answersTo(manualMemberOf(cluster, 2), 7)).toEqual([]);
    for (let i = 0; i < 3; i++) advance();
    expect(answersTo(manualMemberOf(cluster, 2), 7)).toMatchObject([{ type: 'refuse', error: { code: 'timeout' } }]);
  });

  test('trap, a proposal without an answer: if the leader gets no acknowledgements, it times out after seven seconds', () => {
    const cluster = createManualClusterWithLeader(3);
    for (let i = 0; i < 50; i++) settle(cluster, sent(tick(cluster, 1))); // long after the election
    ask(cluster, 1, 7, put('k', 'v'));
    sync(cluster, 1);
    const startedAt = cluster.now;
    while (cluster.now < startedAt + 6_900_000) tick(cluster, 1);
    expect(answersTo(manualMemberOf(cluster, 1), 7)).toEqual([]);
    for (let i = 0; i < 3; i++) tick(cluster, 1);
    expect(answersTo(manualMemberOf(cluster, 1), 7)).toMatchObject([{ type: 'refuse', error: { code: 'timeout' } }]);
  });

  test('is never proposed if it is canceled before a leader is known', () => {
    const cluster = createManualCluster(3);
    ask(cluster, 2, 7, put('k', 'v'));
    feed(cluster, 2, { type: 'cancel', call: 7 });
    for (let ticks = 0; ticks < 25 && manualMemberOf(cluster, 1).member.raft.role !== 'StateLeader'; ticks++)
      settle(cluster, sent(tick(cluster, 1)));
    settle(cluster, sent(tick(cluster, 1)));
    expect(manualMemberOf(cluster, 1).member.raft.role).toBe('StateLeader');
    expect(manualMemberOf(cluster, 2).outputs.some((output) => output.type === 'proposed' || output.type === 'answer')).toBe(false);
  });

  test('still takes effect if it is canceled later, but gets no response', () => {
    const cluster = createManualClusterWithLeader(3);
    const appends = sent(ask(cluster, 1, 7, put('k', 'v')));
    feed(cluster, 1, { type: 'cancel', call: 7 });
    settle(cluster, appends);
    expect(answersTo(manualMemberOf(cluster, 1), 7)).toEqual([]);
    ask(cluster, 1, 8, get('k', true));
    expect(answersTo(manualMemberOf(cluster, 1), 8)).toMatchObject([{ response: { kvs: [{ value: 'v' }] } }]);
  });

  test.each<[string, ReturnType<typeof put>, string]>([
    ['no key', put('', 'v'), 'emptyKey'],
    ['a value that is to be ignored', put('k', 'v', { ignoreValue: true }), 'valueProvided'],
    ['a lease that is to be ignored', put('k', 'v', { ignoreLease: true, lease: '0000000000000001' as never }), 'leaseProvided'],
    ['more than a megabyte and a half', put('k', 'v'.repeat(1_572_864)), 'requestTooLarge'],
    ['a delete without a key', { type: 'deleteRange', key: '', rangeEnd: '', prevKv: false }, 'emptyKey'],
  ])('with %s is rejected immediately', (_, request, code) => {
    const cluster = createManualClusterWithLeader(3);
    expect(kinds(ask(cluster, 1, 1, request))).toEqual(['refuse']);
    expect(answersTo(manualMemberOf(cluster, 1), 1)).toMatchObject([{ error: { code } }]);
  });

  test.each<[string, ReturnType<typeof put>, string]>([
    ['an unknown lease', put('k', 'v', { lease: '0000000000000001' as never }), 'leaseNotFound'],
    ['the value of a key that is not there', put('k', '', { ignoreValue: true }), 'keyNotFound'],
  ])('with %s is rejected when it is applied, and does not advance the revision', (_, request, code) => {
    const cluster = createManualClusterWithLeader(3);
    settle(cluster, sent(ask(cluster, 1, 1, request)));
    expect(answersTo(manualMemberOf(cluster, 1), 1)).toMatchObject([{ type: 'refuse', error: { code } }]);
    settle(cluster, sent(ask(cluster, 1, 2, put('other', 'v'))));
    expect(answersTo(manualMemberOf(cluster, 1), 2)).toMatchObject([{ response: { header: { revision: 2 } } }]);
  });
});

describe('a read', () => {
  test('is served immediately and locally if it is serializable', () => {
    const cluster = createManualCluster(3);
    expect(kinds(ask(cluster, 2, 1, get('k', true)))).toEqual(['answer']);
  });

  test('waits for a quorum to confirm the leader, and reads that arrive meanwhile share the next round', () => {
    const cluster = createManualClusterWithLeader(3);
    const first = sent(ask(cluster, 1, 1, get('k')));
    expect(first.map(({ type }) => type)).toEqual(['MsgHeartbeat', 'MsgHeartbeat']);
    expect(sent(ask(cluster, 1, 2, get('k')))).toEqual([]);
    expect(sent(ask(cluster, 1, 3, get('k')))).toEqual([]);
    expect(answersTo(manualMemberOf(cluster, 1), 1)).toEqual([]);
    const [heartbeat] = first;
    if (heartbeat === undefined) throw new Error('a heartbeat was sent');
    const peer = cluster.manualMembers.findIndex((manualMember) => manualMember.config.id === heartbeat.to) + 1;
    const [heartbeatResponse] = sent(feed(cluster, peer, { type: 'message', message: heartbeat }));
    if (heartbeatResponse === undefined) throw new Error('it was answered');
    const outputs = feed(cluster, 1, { type: 'message', message: heartbeatResponse });
    expect(answersTo(manualMemberOf(cluster, 1), 1)).toHaveLength(1);
    expect(answersTo(manualMemberOf(cluster, 1), 2)).toEqual([]);
    settle(cluster, sent(outputs));
    expect([2, 3].map((call) => answersTo(manualMemberOf(cluster, 1), call).length)).toEqual([1, 1]);
  });

  test('is retried every 500 ms with a new context while unconfirmed', () => {
    const cluster = createManualClusterWithLeader(3);
    const contexts = new Set<string>();
    const collect = (outputs: readonly MemberOutput[]) => {
      for (const message of sent(outputs)) if (message.type === 'MsgHeartbeat' && message.context) contexts.add(message.context);
    };
    collect(ask(cluster, 1, 1, get('k')));
    expect(contexts.size).toBe(1);
    for (let i = 0; i < 4; i++) collect(tick(cluster, 1));
    expect(contexts.size).toBe(1);
    for (let i = 0; i < 3; i++) collect(tick(cluster, 1));
    expect(contexts.size).toBe(2);
  });

  test('fails when the leader changes', () => {
    const cluster = createManualClusterWithLeader(3);
    ask(cluster, 2, 1, get('k')); // its request to member 1 is lost
    for (let ticks = 0; ticks < 45 && manualMemberOf(cluster, 3).member.raft.role !== 'StateLeader'; ticks++) {
      tick(cluster, 2); // both election timers expire
      const out = sent(tick(cluster, 3)).filter((message) => message.to !== manualMemberOf(cluster, 1).config.id);
      settle(cluster, out);
    }
    expect(manualMemberOf(cluster, 3).member.raft.role).toBe('StateLeader');
    settle(cluster, sent(tick(cluster, 3)));
    expect(answersTo(manualMemberOf(cluster, 2), 1)).toMatchObject([{ type: 'refuse', error: { code: 'leaderChanged' } }]);
  });
});

describe('a process', () => {
  test('recovers its state from disk, with the same digest each time', () => {
    const cluster = createManualClusterWithLeader(1);
    for (let call = 1; call <= 5; call++) {
      ask(cluster, 1, call, put(`k${call % 2}`, `${call}`));
      settle(cluster);
    }
    const { config, disk } = manualMemberOf(cluster, 1);
    const restart = () => {
      const member = bootMember(config, disk, cluster.now);
      takeOutputs(member);
      return member;
    };
    const one = restart();
    const two = restart();
    expect(memberDigest(one)).toBe(memberDigest(two));
    expect(one.raft.log.committed).toBeGreaterThanOrEqual(5);
    let now = cluster.now;
    for (let ticks = 0; ticks < 25; ticks++) {
      now += 100_000;
      for (const output of handleInput(one, { type: 'tick' }, now)) {
        if (output.type === 'write' && output.sync) handleInput(one, { type: 'synced', position: output.position }, now);
      }
    }
    const answer = handleInput(one, { type: 'request', call: 9, request: get('k1', true), requireLeader: false }, now);
    expect(answer).toMatchObject([{ type: 'answer', response: { header: { revision: 6 }, kvs: [{ value: '5', version: 3 }] } }]);
    expect(memberDigest(one)).not.toBe(memberDigest(two));
  });

  test('can be cloned: both behave identically and independently', () => {
    const cluster = createManualClusterWithLeader(3);
    ask(cluster, 1, 1, put('k', 'v'));
    ask(cluster, 1, 2, get('k'));
    const { member } = manualMemberOf(cluster, 1);
    const before = memberDigest(member);
    const copy = cloneMember(member);
    expect(memberDigest(copy)).toBe(before);
    const [position = 0] = manualMemberOf(cluster, 1).unsynced;
    const now = cluster.now + 1;
    const first = handleInput(copy, { type: 'synced', position }, now);
    expect(memberDigest(member)).toBe(before);
    expect(memberDigest(copy)).not.toBe(before);
    expect(handleInput(member, { type: 'synced', position }, now)).toEqual(first);
    expect(memberDigest(member)).toBe(memberDigest(copy));
  });

  test('rejects time that runs backwards', () => {
    const cluster = createManualClusterWithLeader(1);
    expect(() => handleInput(manualMemberOf(cluster, 1).member, { type: 'tick' }, cluster.now - 1)).toThrow(
      'time does not run backwards',
    );
  });
});
