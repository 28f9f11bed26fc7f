/** The quorum status, one case at a time, from hand-built frames. */

import { describe, expect, it } from 'vitest';
import { withMachineFault } from '../../src/sim/index.ts';
import { explain, type Flight, type MemberFrame, NO_FAULTS, quorumStatusOf } from '../../src/view/index.ts';
import { callOf as call, cutBetween, cutLinks, frameOf, islandOf, memberOf, quietFrame, withChangeList } from './buildFrame.ts';

const follower = (match: number) => ({ match, next: match + 1, state: 'replicate' as const });

function leaderOf(
  count: number,
  terms: string,
  commit: number,
  matches: readonly number[],
  more: Partial<MemberFrame> = {},
): MemberFrame {
  const progress = [undefined, ...matches.map(follower)].slice(0, count);
  return memberOf(1, terms, commit, { role: 'leader', progress, ...more });
}

function flight(
  kind: Flight['kind'],
  from: number,
  to: number,
  index: number,
  arrivesAt: number,
  more: Partial<Flight> = {},
): Flight {
  return {
    id: from * 100 + to,
    kind,
    from,
    to,
    term: 2,
    index,
    count: kind === 'append' ? 1 : 0,
    sentAt: 0,
    arrivesAt,
    lostAt: undefined,
    carriesRead: false,
    ...more,
  };
}

describe('the next commit', () => {
  const terms = '1 1 2 2';

  it('counts the own disk and landed acks, and orders the others by how soon they may count', () => {
    const frame = frameOf(
      [
        leaderOf(5, terms, 3, [3, 3, 3, 4]),
        memberOf(2, terms, 3),
        memberOf(3, terms, 3, { durableIndex: 3 }),
        memberOf(4, terms, 3),
        memberOf(5, terms, 3),
      ],
      { flights: [flight('ack', 2, 1, 4, 900), flight('ack', 4, 1, 4, 700)] },
    );
    const fact = quorumStatusOf(frame);
    expect(fact).toMatchObject({
      type: 'commit',
      tally: { limiting: { needed: 3, have: 2 } },
      obstacle: undefined,
      entry: { index: 4, term: 2 },
    });
    if (fact.type !== 'commit') throw new Error('unreachable');
    expect(fact.voterLists.flat().map((voter) => `${voter.name} ${voter.state}`)).toEqual([
      'n1 ownDisk',
      'n5 counted',
      'n4 ackNext',
      'n2 ackSent',
      'n3 inMemory',
    ]);
  });

  it('recognizes appends in flight, lost acks, cut links and stopped members', () => {
    const frame = frameOf(
      [
        leaderOf(5, terms, 3, [3, 3, 3, 3], { durableIndex: 3 }),
        memberOf(2, '1 1 2', 3),
        memberOf(3, terms, 3),
        memberOf(4, '1 1 2', 3),
        memberOf(5, '1 1 2', 3, { health: 'stopped' }),
      ],
      { cut: cutBetween([1], [4]), flights: [flight('append', 1, 2, 4, 500), flight('ack', 3, 1, 4, 500, { lostAt: 300 })] },
    );
    const fact = quorumStatusOf(frame);
    if (fact.type !== 'commit') throw new Error(`a commit is needed, not ${fact.type}`);
    expect(fact.tally.limiting.have).toBe(0);
    expect(fact.voterLists.flat().map((voter) => `${voter.name} ${voter.state}`)).toEqual([
      'n3 ackLost',
      'n1 inMemory',
      'n2 appendSent',
      'n4 unreachable',
      'n5 stopped',
    ]);
  });

  it('is the first entry of the own term: older ones go with it (Raft §5.4.2)', () => {
    const old = '1 1 1 1 2';
    const frame = frameOf([leaderOf(3, old, 2, [4, 4]), memberOf(2, '1 1 1 1', 2), memberOf(3, '1 1 1 1', 2)]);
    expect(quorumStatusOf(frame)).toMatchObject({
      type: 'commit',
      entry: { index: 5, term: 2 },
      olderEntries: 2,
      tally: { members: [1] },
    });
  });
});

describe('votes', () => {
  const split = (more: Partial<MemberFrame>) => [
    memberOf(1, '1 1', 2, { health: 'stopped' }),
    memberOf(2, '1 1', 2, { role: 'candidate', term: 2, votes: ['waiting', 'granted', 'waiting', 'refused', 'waiting'], ...more }),
    memberOf(3, '1 1', 2, { term: 2 }),
    memberOf(4, '1 1', 2, { term: 2 }),
    memberOf(5, '1 1', 2),
  ];

  it('show each voter’s response, sent or about to be sent', () => {
    const frame = frameOf(split({}), { flights: [flight('voteGranted', 3, 2, 0, 800), flight('vote', 2, 5, 0, 900)] });
    const fact = quorumStatusOf(frame);
    if (fact.type !== 'votes') throw new Error(`votes are needed, not ${fact.type}`);
    expect([
      fact.candidate,
      fact.term,
      fact.isPreVote,
      fact.tally.limiting.have,
      fact.tally.limiting.needed,
      fact.completes !== 'no',
    ]).toEqual(['n2', 2, false, 1, 3, true]);
    expect(fact.voterLists.flat().map((voter) => `${voter.name} ${voter.state}`)).toEqual([
      'n2 itself',
      'n3 grantSent',
      'n5 asked',
      'n4 refused',
      'n1 stopped',
    ]);
  });

  it('are persisted before they are sent, including the candidate’s own', () => {
    const members = split({ votes: ['waiting', 'waiting', 'waiting', 'waiting', 'waiting'] }).map((member) =>
      member.ordinal === 3 ? { ...member, vote: 2 } : member,
    );
    const fact = quorumStatusOf(frameOf(members));
    if (fact.type !== 'votes') throw new Error(`votes are needed, not ${fact.type}`);
    expect([fact.tally.limiting.have, ...fact.voterLists.flat().map((voter) => `${voter.name} ${voter.state}`)]).toEqual([
      0,
      'n2 writing',
      'n3 writing',
      'n4 unasked',
      'n5 unasked',
      'n1 stopped',
    ]);
  });

  it('may still come from a voter that waits for its disk, but not from a stopped one', () => {
    const slowDisk = {
      machines: withMachineFault(undefined, { type: 'disk', member: 5, syncTime: 2_000_000 }, 0),
      syncs: { 5: { since: 0, isBlocking: true } },
    };
    const stopped = split({}).map((member) => (member.ordinal === 5 ? { ...member, health: 'stopped' as const } : member));
    expect(quorumStatusOf(frameOf(split({}), { faults: { ...NO_FAULTS, ...slowDisk } }))).toMatchObject({
      type: 'votes',
      completes: 'uncertain',
    });
    expect(quorumStatusOf(frameOf(stopped))).toMatchObject({ type: 'votes', completes: 'no' });
  });

  it('of a PreVote name the next term', () => {
    const frame = frameOf(split({ role: 'preCandidate', term: 1 }));
    expect(quorumStatusOf(frame)).toMatchObject({ type: 'votes', isPreVote: true, term: 2 });
  });

  it('without a quorum beside the candidate decide nothing', () => {
    const members = split({}).map((member) => (member.ordinal > 3 ? { ...member, health: 'stopped' as const } : member));
    const frame = frameOf(members, { islands: [islandOf('A', [2, 3], 5, 0)], calls: [call(2, { phase: { type: 'leader' } })] });
    expect(quorumStatusOf(frame)).toMatchObject({
      type: 'noQuorum',
      obstacle: { type: 'tooFew', have: 2, needed: 3, cause: 'processes' },
      remedies: [{ starts: [{ members: ['n1', 'n4', 'n5'], count: 1, verb: 'start' }], faults: [] }],
      request: { call: { key: 'color' }, member: 'n2' },
    });
  });
});

describe('conflicting entries at one index', () => {
  const frame = frameOf(
    [
      memberOf(1, '1 3', 1, { role: 'leader', term: 3 }),
      memberOf(2, '1 3', 1),
      memberOf(3, '1 4', 2),
      memberOf(4, '1 4', 2, { role: 'leader', term: 4, progress: [follower(1), follower(1), follower(2), undefined, follower(2)] }),
      memberOf(5, '1 4', 2),
    ],
    {
      islands: [islandOf('A', [1, 2], 5, 1), islandOf('B', [3, 4, 5], 5, 4)],
      cut: cutBetween([1, 2], [3, 4, 5]),
      calls: [call(1)],
    },
  );

  it('are distinguished by fate, and take precedence over a waiting call', () => {
    const fact = quorumStatusOf(frame);
    if (fact.type !== 'logConflict') throw new Error(`two entries stand at 2, not ${fact.type}`);
    expect(fact.index).toBe(2);
    expect(fact.entries.map((claim) => [claim.entry.term, claim.onDisk, claim.fate, claim.island, claim.fill])).toEqual([
      [3, 2, 'replaced', 'A', 'disk'],
      [4, 3, 'committed', '', 'applied'],
    ]);
  });

  it('on the disk of a stopped member have the lowest priority', () => {
    const members = frame.members.map((member) => (member.ordinal < 3 ? { ...member, health: 'stopped' as const } : member));
    const later = { ...frame, members, islands: [islandOf('A', [3, 4, 5], 5, 4)], cut: [], calls: [] };
    expect(quorumStatusOf(later)).toMatchObject({ type: 'logConflict', index: 2 });
  });
});

describe('otherwise', () => {
  const leaderOf2 = () => memberOf(2, '1 2', 2, { role: 'leader', progress: [follower(2), undefined, follower(2)] });

  it('a call at a member that does not reach its leader is stuck', () => {
    const frame = frameOf([memberOf(1, '1', 1), memberOf(2, '1', 1, { role: 'leader', progress: [] }), memberOf(3, '1', 1)], {
      islands: [islandOf('A', [1], 3, 0), islandOf('B', [2, 3], 3, 2)],
      cut: cutBetween([1], [2, 3]),
      calls: [call(1, { phase: { type: 'leader' } })],
    });
    expect(quorumStatusOf(frame)).toMatchObject({
      type: 'request',
      isStuck: true,
      diagnosis: {
        member: 'n1',
        request: { type: 'noLeader' },
        advice: expect.arrayContaining([expect.objectContaining({ retryAt: 'n3' })]),
      },
    });
  });

  it('a call that is cut off shows its commit, and is no longer stuck once its member knows of it', () => {
    const cutOff = (commit: number) =>
      frameOf([memberOf(1, '1 2', commit), leaderOf2(), memberOf(3, '1 2', 2)], {
        cut: cutBetween([1], [2, 3]),
        calls: [call(1, { index: 2, term: 2 })],
      });
    // A built frame has its election at the instant of the command, which the election would outrank.
    const reasonOfCall = (frame: Parameters<typeof explain>[0]) =>
      explain({ ...frame, changeList: withChangeList(frame).changeList.filter(({ type }) => type === 'action') }).why;
    expect(quorumStatusOf(cutOff(1))).toMatchObject({ type: 'request', diagnosis: { request: { type: 'committed', index: 2 } } });
    expect(reasonOfCall(cutOff(1))).toMatchObject({ type: 'onMajority', endpoint: 'n1', cannotHearLeader: true });
    expect(quorumStatusOf(cutOff(2))).toMatchObject({ type: 'idle' });
    expect(reasonOfCall(cutOff(2))).toMatchObject({ type: 'onMajority', endpoint: 'n1', cannotHearLeader: false });
  });

  it('a call is overwritten once its entry is replaced everywhere, but not while a running member still holds it', () => {
    const staleWrite = call(1, { index: 2, term: 1 });
    const replaced = [memberOf(1, '1 2', 2), leaderOf2(), memberOf(3, '1 2', 2)];
    expect(quorumStatusOf(frameOf(replaced, { calls: [staleWrite] }))).toMatchObject({
      type: 'request',
      isLost: true,
      state: { type: 'lost', index: 2, term: 1 },
    });
    const conflicting = [memberOf(1, '1 1', 1), leaderOf2(), memberOf(3, '1 2', 2)];
    expect(quorumStatusOf(frameOf(conflicting, { calls: [staleWrite] }))).toMatchObject({ type: 'logConflict', index: 2 });
  });

  it('a read waits for its leader to be confirmed', () => {
    const members = [leaderOf(3, '1', 1, [1, 1]), memberOf(2, '1', 1), memberOf(3, '1', 1)];
    const calls = [call(2, { kind: 'get', phase: { type: 'readIndex' } })];
    expect(quorumStatusOf(frameOf(members, { calls }))).toMatchObject({
      type: 'request',
      state: { type: 'readIndex', leader: 'n1', member: 'n2' },
      diagnosis: undefined,
    });
  });

  it('the first timer decides when there is no leader', () => {
    const frame = frameOf([
      memberOf(1, '1', 1, { timerAt: 900 }),
      memberOf(2, '1', 1, { timerAt: 700 }),
      memberOf(3, '1', 1, { timerAt: 800 }),
    ]);
    expect(quorumStatusOf(frame)).toMatchObject({ type: 'condition', why: { type: 'firstTimer', member: 'n2' } });
  });

  it('a leader that is heard but hears no one: no timer expires before it steps down', () => {
    const frame = quietFrame(3, 1, { cut: cutLinks([2, 1], [3, 1]) });
    expect(quorumStatusOf(frame)).toMatchObject({ type: 'condition', why: { type: 'hearsNoQuorum', leader: 'n1', isHeard: true } });
  });

  it('a lagging member catches up, then all learn of the commit, then the cluster is idle', () => {
    const members = [leaderOf(3, '1 1 1', 3, [1, 3]), memberOf(2, '1', 1), memberOf(3, '1 1 1', 3)];
    expect(quorumStatusOf(frameOf(members))).toMatchObject({ type: 'catchUp', member: 'n2', matchIndex: 1, target: 3 });
    // Entries that have arrived count, even if the leader does not know yet.
    members[1] = memberOf(2, '1 1', 1);
    expect(quorumStatusOf(frameOf(members))).toMatchObject({ type: 'catchUp', member: 'n2', matchIndex: 2, target: 3 });
    members[0] = leaderOf(3, '1 1 1', 3, [3, 3]);
    members[1] = memberOf(2, '1 1 1', 2);
    expect(quorumStatusOf(frameOf(members))).toMatchObject({ type: 'commitPropagation', entry: { index: 3 } });
    members[1] = memberOf(2, '1 1 1', 3);
    expect(quorumStatusOf(frameOf(members))).toMatchObject({ type: 'idle', leader: 'n1', tolerated: 1, index: 3 });
  });
});
