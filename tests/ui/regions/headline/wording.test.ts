/**
 * The English sentences of the headline, the list and Now, each from explicit facts. episodes.test.ts and causes.test.ts check when
 * those facts are stated. tests/view/results.test.ts has further results.
 */
import { expect, test } from 'vitest';
import { ENGLISH, formatChangeRow, formatHeadline, formatNow } from '../../../../src/i18n/index.ts';
import type { ResultContext, ResultFacts } from '../../../../src/view/frame/commandResult.ts';
import type { ClusterActivity, Explanation, LeaderStatus, Now, Rationale } from '../../../../src/view/index.ts';

type Sentence = [text: string, activity: ClusterActivity, owner?: number];

const LEADS = { type: 'leads', leader: 'n3', term: 1 } as const;
const CONTEXT: ResultContext = {
  call: 1,
  client: 1,
  member: 1,
  request: 'put',
  begunAt: 0,
  at: 0,
  range: undefined,
  revision: 2,
  entry: undefined,
};
const READ = { type: 'get', request: 'range', count: 1, returned: 1, pair: { key: 'k', value: 'old', version: 1 } } as const;
const TIMEOUT = { type: 'failed', cause: 'timeout', effect: 'none' } as const;
const LOCK = { kind: 'lock', name: 'job', client: 1 } as const;
const HOLDING = { ...LOCK, state: 'holding', waiters: [], previous: undefined, isUnaware: false } as const;

const headline = (facts: Partial<Explanation>) => formatHeadline(ENGLISH, { leaderStatus: LEADS, why: { type: 'none' }, ...facts });
const result = (facts: ResultFacts & Partial<ResultContext>) => ({ type: 'result' as const, result: { ...CONTEXT, ...facts } });

function lostLock(isUnaware: boolean): ClusterActivity {
  const departure = { client: 1, key: 'job/abc', cause: 'expired', index: 6, revision: 4, isUnaware } as const;
  return { type: 'lock', status: { ...LOCK, state: 'left', departure, wasHolder: true, successor: undefined } };
}

test.each<[string, LeaderStatus]>([
  ['n3 leads term 1.', LEADS],
  ['No leader yet.', { type: 'noLeaderYet' }],
  [
    'No one can win an election: the logs are too old.',
    { type: 'noElection', obstacle: { type: 'oldLogs', names: ['n1'], claims: [] }, claims: [] },
  ],
  ['Leader n3 is down: the others must elect a new one.', { type: 'noLeader', stopped: 'n3', isPaused: false }],
  ['Two leaders, but only n5 can commit.', { type: 'twoLeaders', leaders: 2, current: 'n5', canCommit: true, claims: [] }],
  ['Two leaders; n5 has the newest term.', { type: 'twoLeaders', leaders: 2, current: 'n5', canCommit: undefined, claims: [] }],
])('leadership: %s', (text, leaderStatus) => {
  expect(headline({ leaderStatus }).statement).toBe(text);
});

test.each<Sentence>([
  ['n3 caught up: 1 entry.', { type: 'caughtUp', members: ['n3'], entries: 1 }],
  ['n2 learned that entry 5 is committed.', { type: 'caughtUp', members: ['n2'], entries: 0, committedIndex: 5 }],
  ['n2 caught up, by a snapshot.', { type: 'caughtUp', members: ['n2'], entries: undefined }],
  [
    'Client 3’s put is in progress.',
    { type: 'command', command: 'put', call: 11, phase: 'replicating', completes: 'yes', claims: [] },
    3,
  ],
  ['The put is waiting.', { type: 'command', command: 'put', call: 10, phase: 'asked', completes: 'uncertain', claims: [] }],
  [
    'The put cannot be committed for now.',
    { type: 'command', command: 'put', call: 10, phase: 'replicating', completes: 'no', claims: [] },
  ],
  ['“lock” is in progress.', { type: 'command', command: 'lock', call: 10, phase: 'asked', completes: 'yes', claims: [] }],
  ['n1 and n2 cannot reach the leader.', { type: 'cutOff', members: ['n1', 'n2'], lost: 'to' }],
  ['n2 cannot reach the leader.', { type: 'cutOff', members: ['n2'], lost: 'to' }],
  ['n1’s disk is slow.', { type: 'disk', member: 'n1', isStalled: false, delaysWrites: false }],
  [
    'n2’s disk is slow, so every write now waits for a slow disk.',
    { type: 'disk', member: 'n2', isStalled: false, delaysWrites: true },
  ],
  [
    'n5 is the new leader, in term 2.',
    { type: 'elected', leader: 'n5', term: 2, voters: ['n1', 'n2', 'n4', 'n5'], electorate: 5, isFirst: false, from: undefined },
  ],
  [
    'n3 handed over to n1, so no timer had to run out.',
    { type: 'elected', leader: 'n1', term: 2, voters: ['n1', 'n3', 'n4', 'n5'], electorate: 5, from: 'n3', isFirst: false },
  ],
  ['n2 exited with an error.', { type: 'exited', members: ['n2'] }],
  ['n1 is behind.', { type: 'fallsBehind', members: ['n1'] }],
  ['n3 resumed.', { type: 'fault', fault: { text: '', is: 'resume', members: [3] }, isActive: false }],
  ['The link between n1 and n3 is cut.', { type: 'fault', fault: { text: '', is: 'cut', members: [1, 3] }, isActive: true }],
  [
    '600 ms latency on all links.',
    { type: 'fault', fault: { text: '600 ms', is: 'slow', members: [], links: 'all' }, isActive: true },
  ],
  ['n2 is back, as a follower of n3.', { type: 'follows', members: ['n2'], leader: 'n3', arrival: 'back', isLearner: false }],
  [
    'A lease expired, which deleted key a.',
    {
      type: 'leaseExpired',
      count: 1,
      lease: 'abc',
      index: 4,
      changes: { put: { names: [], more: 0 }, deleted: { names: ['a'], more: 0 } },
    },
  ],
  [
    'A committed write was lost: k = new.',
    { type: 'lostWrite', write: { index: 3, since: 0, count: 1, key: 'k', wholeKey: 'k', value: 'new', wiped: ['n1'] } },
  ],
  [
    'No majority: 2 of 5 are running.',
    { type: 'majorityLost', have: 2, needed: 3, voters: 5, cause: 'processes', names: [], hasLearner: false, side: undefined },
  ],
  ['n3 forced a new cluster, which lost 1 committed entry.', { type: 'newCluster', member: 'n3', lost: 1 }],
  ['n1 was not elected: others had not given up on their leader.', { type: 'notElected', candidate: 'n1', cause: 'hearsLeader' }],
  ['n2 is running, and knows no leader yet.', { type: 'starting', members: ['n2'] }],
  ['n3 stepped down: it saw a later term.', { type: 'steppedDown', member: 'n3', term: 4, cause: 'laterTerm' }],
  ['n4 gave up handing over to n2.', { type: 'transferFailed', from: 'n4', to: 'n2', isTimedOut: true }],
  ['n4’s handover to n2 did not complete.', { type: 'transferFailed', from: 'n4', to: 'n2', isTimedOut: false }],
  ['The leader began to hand over to n2.', { type: 'transfer', to: 'n2' }],
  ['Client 2’s watch was cancelled: n2 had no leader.', { type: 'watchCanceled', client: 2, member: 'n2' }],
  ['Client 2’s watch noticed that its connection to n1 had broken.', { type: 'watchBroken', client: 2, member: 'n1' }],
  ['Client 2’s watch got 2 events, 1 of them from before it began.', { type: 'watchReplayed', clients: [2], count: 2, older: 1 }],
  ['Client 2’s watch got 1 event from before it began.', { type: 'watchReplayed', clients: [2], count: 1, older: 1 }],
  ['Client 2’s watch got 2 late events.', { type: 'watchEvents', clients: [2], count: 2, isLate: true }],
  ['Client 2’s watch got 1 late event.', { type: 'watchEvents', clients: [2], count: 1, isLate: true }],
  [
    'The uncommitted write x = 1 was discarded on n3.',
    { type: 'writeDiscarded', members: ['n3'], index: 2, term: 2, call: 10, write: 'x = 1' },
  ],
  [
    'Two uncommitted writes were discarded on n3: x = 1 and y = 2.',
    { type: 'writeDiscarded', members: ['n3'], index: 2, term: 2, call: 10, write: 'x = 1', later: [{ call: 11, write: 'y = 2' }] },
  ],
  [
    'Three writes can never be committed: x = 1 and 2 more.',
    {
      type: 'writeLost',
      call: 10,
      write: 'x = 1',
      term: 1,
      index: 2,
      isHeld: true,
      later: [11, 12].map((call) => ({ call, write: 'y = 2' })),
    },
  ],
  ['n4 learned that it had been removed, and exited.', { type: 'exitedRemoved', members: ['n4'] }],
  ['n4 got no heartbeat from n3 in time, and asked to be elected.', { type: 'missedHeartbeats', members: ['n4'], leader: 'n3' }],
  ['The uncommitted write x = 1 was lost.', { type: 'writeLost', call: 10, write: 'x = 1', term: 1, index: 2, isHeld: false }],
  ['n1 forced a new cluster, which kept every committed entry.', { type: 'newCluster', member: 'n1', lost: 0 }],
  ['n5 is down.', { type: 'stopped', members: ['n5'] }],
  ['n3 stepped down: it heard from no majority.', { type: 'steppedDown', member: 'n3', term: 2, cause: 'noQuorum' }],
  ['Client 1 holds lock job.', result({ type: 'lock', status: HOLDING })],
  ['Client 1 lost lock job.', lostLock(false)],
  ['Client 1 stored k = v.', result({ type: 'put', key: 'k', value: 'v' }), 1],
  ['Client 1 deleted 1 key.', result({ type: 'delete', request: 'deleteRange', count: 1 }), 1],
  ['n1 answered: k = old at revision 2.', result({ ...READ, isPast: true })],
  ['Stale: client 1 read old, but k was already new.', result({ ...READ, stale: { key: 'k', value: 'new', revision: 3 } }), 1],
  ['The put timed out.', result(TIMEOUT)],
  ['Client 1’s “put a old” timed out.', result({ ...TIMEOUT, typed: 'put a old' }), 1],
  [
    'Client 1’s move-leader: n2 became the leader.',
    result({ type: 'leaderMoved', request: 'moveLeader', typed: 'move-leader', leader: 2 }),
    1,
  ],
  [
    'n4 was promoted, which made the majority 3 of 4.',
    result({ type: 'members', request: 'memberPromote', voters: 4, learners: 0, isLearner: false, changed: 4, awaitsStart: false }),
  ],
])('large line: %s', (text, activity, owner?) => {
  expect(headline({ activity, owner }).statement).toBe(text);
});

test.each<[string, Rationale]>([
  ['Client 2’s watch is 1 event behind.', { type: 'condition', condition: { type: 'watchBehind', client: 2, count: 1 } }],
  ['Active fault: n2 is down.', { type: 'faults', faults: [{ is: 'stop', members: [2], text: '' }], isBlocking: false }],
  ['Term 2’s leader had a different entry 2, and followers take their leader’s log.', { type: 'gaveUp', index: 2, term: 2 }],
  [
    'Only n1 reaches a majority, and its log is too old.',
    { type: 'noElection', obstacle: { type: 'oldLogs', names: ['n1'], claims: [] } },
  ],
  ['n1 is down, so it cannot respond.', { type: 'request', state: { type: 'notRunning', member: 'n1', isPaused: false } }],
  ['n3 still led an older term, and became a follower when it saw term 4.', { type: 'sawLaterTerm', old: 'n3', term: 4 }],
  ['n5 won 3 of 5 votes: n2, n4 and n5.', { type: 'wonVotes', leader: 'n5', voters: ['n2', 'n4', 'n5'], members: 5 }],
  ['The leader sends a heartbeat every 100\u00a0ms.', { type: 'heartbeats', heartbeat: 100_000 }],
  ['A follower that gets no heartbeat starts an election. n2 times out first.', { type: 'firstTimer', member: 'n2' }],
  [
    'The write was lost; its client cannot know. n1 knew no leader, so the request waited.',
    { ...result({ ...TIMEOUT, effect: 'lost' }), request: { type: 'noLeader', member: 'n1' } },
  ],
  [
    'We can see: No majority had confirmed that n3 was still the leader.',
    { ...result({ ...TIMEOUT, request: 'range' }), request: { type: 'readIndex', member: 'n3', leader: 'n3' } },
  ],
])('small line: %s', (text, why) => {
  expect(headline({ why }).reason).toBe(text);
});

test('the small line says how long a slow request took', () => {
  expect(headline({ activity: { ...result(READ), duration: 404_000 } }).reason).toBe('It took 0.40 s.');
});

test('the small line says why a change of members was refused', () => {
  const refused = result({ type: 'failed', request: 'memberAdd', cause: 'error', error: 'unhealthy cluster', effect: 'none' });
  expect(headline({ why: { ...refused, request: undefined } }).reason).toMatch(/^etcd adds a member only if/);
});

test.each<Sentence>([
  ['n1 was blocked by its disk.', { type: 'blocked', members: ['n1'] }],
  ['n1 and n2 started an election, for term 2.', { type: 'campaigned', members: ['n1', 'n2'], term: 2 }],
  ['Dropped: MsgApp from n3 to n1.', { type: 'dropped', message: 'MsgApp', from: 'n3', members: ['n1'], others: 0 }],
  [
    'n1 was elected in term 3.',
    { type: 'elected', leader: 'n1', term: 3, voters: ['n1', 'n3'], electorate: 3, isFirst: false, from: undefined },
  ],
  ['n2 failed to start: its data was gone.', { type: 'exited', members: ['n2'], cause: 'alreadyBootstrapped' }],
  ['n2 came back, as a follower of n3.', { type: 'follows', members: ['n2'], leader: 'n3', arrival: 'back', isLearner: false }],
  [
    'n1 and n2 came back, as followers of n3.',
    { type: 'follows', members: ['n1', 'n2'], leader: 'n3', arrival: 'back', isLearner: false },
  ],
  ['n4 joined, as a follower of n3.', { type: 'follows', members: ['n4'], leader: 'n3', arrival: 'joined', isLearner: false }],
  ['n1 began to follow n2.', { type: 'follows', members: ['n1'], leader: 'n2', arrival: 'otherLeader', isLearner: false }],
  [
    'A lease expired by n3’s fast clock, which changed no key.',
    {
      type: 'leaseExpired',
      count: 1,
      lease: 'abc',
      index: 3,
      changes: { put: { names: [], more: 0 }, deleted: { names: [], more: 0 } },
      fastClock: 'n3',
    },
  ],
  ['The lease started again, from 6\u00a0s.', { type: 'leasesRestarted', leader: 'n1', count: 1, seconds: 6 }],
  [
    'No majority was left: 2 of 5 were running.',
    { type: 'majorityLost', have: 2, needed: 3, voters: 5, cause: 'processes', names: [], hasLearner: false, side: undefined },
  ],
  ['n3 lost the election: its log was too old.', { type: 'oldLog', members: ['n3'] }],
  ['The votes of term 2 were split: no one won.', { type: 'splitVote', term: 2 }],
  [
    'Client 2’s write a = new was stored on 3 of 5, without n1 and n3.',
    { type: 'storedOn', call: 11, write: 'a = new', count: 3, members: ['n1', 'n3'] },
    2,
  ],
  [
    'The get had to wait. n1 was down.',
    { type: 'waits', call: 10, command: 'get', state: { type: 'notRunning', member: 'n1', isPaused: false } },
  ],
  ['Client 1’s watch got the change.', { type: 'watchEvents', clients: [1], count: 1, isLate: false }],
  ['Client 2’s watch resumed at n2, from revision 2.', { type: 'watchResumed', client: 2, member: 'n2', revision: 2 }],
  ['Client 1 got lock job.', { type: 'lock', status: HOLDING }],
  ['Client 1 lost lock job, unaware.', lostLock(true)],
  ['Client 1’s watch ended: its revisions were compacted.', result({ type: 'watchCompacted', request: 'watch', compactedTo: 3 })],
  [
    'Client 1’s keep-alive: lease abc has been revoked.',
    result({ type: 'leaseMissing', request: 'leaseKeepAlive', lease: 'abc', cause: 'revoked' }),
    1,
  ],
])('row: %s', (text, activity, owner?) => {
  expect(formatChangeRow(ENGLISH, { type: 'change', id: 1, at: 0, delay: 0, activity, owner })).toBe(text);
});

const QUIET: Now = {
  leaderStatus: LEADS,
  stillLeads: false,
  isRemoved: false,
  commitStuck: undefined,
  shortage: undefined,
  network: undefined,
  tolerance: undefined,
  unplaced: { voters: 0, learners: 0 },
  conflict: undefined,
  oldData: [],
  clients: [],
  writes: undefined,
  areLeasesStopped: false,
  lock: undefined,
  alarm: undefined,
};
const WAITING = { type: 'command', command: 'put', call: 1, phase: 'asked', completes: 'uncertain', claims: [] } as const;

test.each<[string, Partial<Now>]>([
  ['n3 leads term 1', {}],
  ['n3 still leads term 1', { stillLeads: true }],
  [
    'No majority: 1 of 3 is running',
    {
      leaderStatus: { type: 'noElection', obstacle: undefined, claims: [] },
      shortage: { cause: 'processes', have: 1, needed: 2, voters: 3, names: [], hasLearner: false, side: undefined },
    },
  ],
])('Now begins: %s', (text, facts) => {
  expect(formatNow(ENGLISH, { ...QUIET, ...facts })).toEqual([text]);
});

test.each<[string, Partial<Now>]>([
  ['any 2 may fail', { tolerance: { count: 2, isMore: false, claims: [] } }],
  ['any 1 more may fail', { tolerance: { count: 1, isMore: true, claims: [] } }],
  ['n2 has old data', { oldData: ['n2'] }],
  ['it is removed, and accepts no writes', { isRemoved: true }],
  ['no lease expires without a leader', { areLeasesStopped: true }],
  ['client 1 holds lock job', { lock: { client: 1, name: 'job' } }],
  ['no acknowledged write is lost', { writes: 'kept' }],
  ['a committed write is lost', { writes: 'lost' }],
  ['the put is waiting', { clients: [{ activity: WAITING, owner: undefined }] }],
  ['client 3’s put is lost, and will time out', { clients: [{ activity: { ...WAITING, isLost: true }, owner: 3 }] }],
])('Now continues: %s', (text, facts) => {
  expect(formatNow(ENGLISH, { ...QUIET, ...facts }).slice(1)).toEqual([text]);
});

test('in Now, a client’s condition takes the place of what is only reassuring', () => {
  const waiting = { ...QUIET, clients: [{ activity: WAITING, owner: undefined }] };
  const reassuring: Now = { ...waiting, tolerance: { count: 1, isMore: true, claims: [] }, writes: 'kept' };
  expect(formatNow(ENGLISH, reassuring)).toEqual(formatNow(ENGLISH, waiting));
});
