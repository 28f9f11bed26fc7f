/** Runs the worked examples in the engine's comments. Update the comments and these tests together. */
import { describe, expect, test } from 'vitest';
import { campaign, etcdRules, type Message, proposeConfChange, type RaftRules, tick } from '../../../src/engine/raft/index.ts';
import { id, ids, logOf, member, upTo, v1, v2 } from './harness.ts';
import { act, at, cut, deliver, heal, isolate, type Network, network } from './network.ts';

test('a rejected append is retried at the index that both sides’ hints give (log.ts, findConflictByTerm)', () => {
  const net = network(
    member(1, { terms: [1, 3, 3, 3, 3, 3], term: 4 }),
    member(2, { terms: [1], term: 4 }),
    member(3, { terms: [1, 2, 2, 4, 4, 4], term: 4 }),
  );
  act(net, 1, campaign);
  expect(appendsBetween(net, 1, 3).slice(0, 4)).toEqual([
    'after 6, of term 3',
    'not after 6: try 3, of term 2',
    'after 1, of term 1',
    'up to 7',
  ]);
  expect(logOf(at(net, 3))).toBe('1/1 3/2 3/3 3/4 3/5 3/6 5/7');
});

describe('an entry of an older term (rules.ts, mayCommit)', () => {
  /** Member 1 leads term 4, and member 2 has just acknowledged entry 2; what follows is held back. */
  function countedEntry(rules: RaftRules): Network {
    const options = { term: 3, commit: 1, config: { maxSizePerMsg: 1 }, rules };
    const net = network(
      member(1, { ...options, terms: [1, 2] }),
      member(2, { ...options, terms: [1] }),
      member(3, { ...options, terms: [1, 3] }),
    );
    cut(net, 1, 3);
    net.holding.add('MsgApp');
    act(net, 1, campaign);
    while (logOf(at(net, 2)) !== '1/1 2/2') next(net);
    expect([1, 2, 3].map((number) => logOf(at(net, number)))).toEqual(['1/1 2/2 4/3', '1/1 2/2', '1/1 3/2']);
    return net;
  }

  /** Member 3 campaigns until it wins or has lost in two terms. */
  function member3Campaigns(net: Network): void {
    heal(net);
    isolate(net, 1);
    for (let i = 0; i < 2; i++) act(net, 3, campaign);
  }

  test.each([
    ['is not committed by counting', etcdRules, 1],
    [
      'would be committed and then replaced if it were',
      { ...etcdRules, mayCommit: (index: number, committed: number) => index > committed },
      2,
    ],
  ])('%s', (_name, rules, committed) => {
    const net = countedEntry(rules);
    expect(at(net, 1).log.committed).toBe(committed);
    member3Campaigns(net);
    expect(at(net, 3).role).toBe('StateLeader');
    expect(logOf(at(net, 2))).toBe('1/1 3/2 5/3');
  });

  test('is committed with the leader’s first own entry, and is then safe', () => {
    const net = countedEntry(etcdRules);
    next(net);
    expect(at(net, 1).log.committed).toBe(3);
    member3Campaigns(net);
    expect(at(net, 3).role).not.toBe('StateLeader');
    expect(logOf(at(net, 2))).toBe('1/1 2/2 4/3');
  });
});

describe('from {1 2 3} to {1 4 5} (confChange.ts, enterJoint)', () => {
  /** The change is applied on members 1, 2 and 3. Members 4 and 5 have not received it. */
  function jointCluster(): Network {
    const net = network(...upTo(5).map((number) => member(number, { terms: [1], term: 1, commit: 1 })));
    act(net, 1, campaign);
    isolate(net, 4);
    isolate(net, 5);
    const change = v2('Auto', v1('Remove', 2), v1('Remove', 3), v1('Add', 4), v1('Add', 5));
    act(net, 1, (raft) => proposeConfChange(raft, change));
    return net;
  }

  test('leaving the joint configuration is committed by both halves, then only the new half counts', () => {
    const net = jointCluster();
    expect(at(net, 1).tracker.progress.map((peer) => peer.matchIndex)).toEqual([4, 4, 4, 0, 0]);
    expect(at(net, 1).log.committed).toBe(3);
    expect(at(net, 1).tracker.config).toMatchObject({ voters: ids([1, 4, 5]), votersOutgoing: ids([1, 2, 3]) });
    heal(net);
    isolate(net, 5);
    act(net, 1, tick);
    expect(at(net, 1).log.committed).toBe(4);
    expect(at(net, 1).tracker.config).toMatchObject({ voters: ids([1, 4, 5]), votersOutgoing: [] });
  });

  test('while joint, the old majority cannot elect a leader without the new one', () => {
    const net = jointCluster();
    isolate(net, 1);
    act(net, 2, campaign);
    expect(at(net, 2).tracker.votes.get(id(3))).toBe(true);
    expect(at(net, 2).role).toBe('StateCandidate');
  });
});

/** Delivers the append that has been held back for longest, and all answers to it. */
function next(net: Network): void {
  deliver(net, net.held.shift() as Message);
}

/** The appends and responses exchanged between a leader and a peer. */
function appendsBetween(net: Network, leader: number, peer: number): string[] {
  return net.trace.flatMap(({ type, from, to, index, logTerm, reject, rejectHint }) => {
    if (type === 'MsgApp' && from === id(leader) && to === id(peer)) return [`after ${index}, of term ${logTerm}`];
    if (type !== 'MsgAppResp' || from !== id(peer)) return [];
    return [reject ? `not after ${index}: try ${rejectHint}, of term ${logTerm}` : `up to ${index}`];
  });
}
