/** What the hint, the headline and Now say about a request that gets no response, in real runs. */
import { beforeAll, expect, it } from 'vitest';
import { rangeRequest } from '../../../src/console/program/defaultRequests.ts';
import { loadMessages, type Messages } from '../../../src/i18n/index.ts';
import { leaderInline } from '../../../src/sim/index.ts';
import { claimsOf } from '../../../src/view/index.ts';
import { cluster } from './cluster.ts';

let chinese: Messages;
beforeAll(async () => {
  chinese = await loadMessages('zh');
});

it('a put at the old leader of a partition was appended there, and had no quorum', () => {
  const { fault, failedPut, hintOf, deadline, frame } = cluster();
  fault('split 1,2 | 3');
  expect(failedPut(3)).toMatch(
    /^The write is lost and will never commit\. n3 appended the write, but got too few acknowledgements\. n3 reached 1 of 3 voters, including itself; quorum is 2\. To retry, heal the partition, or connect to n\d\.$/,
  );
  expect(hintOf(deadline(3), chinese)).toMatch(
    /^这次写入没有生效，以后也不会提交。n3 已把写入追加到日志，但当时没有得到多数派的确认。.*可以修复分区，或者改连 n\d，然后重试。/,
  );
  expect(claimsOf(frame())).toContainEqual(
    expect.objectContaining({ member: 3, repairs: [expect.objectContaining({ type: 'heal' })] }),
  );
});

it('the record is still read when an advance has run far past the deadline', () => {
  const { fault, put, wait, hintOf, deadline } = cluster();
  fault('split 1,2 | 3');
  put(3);
  wait(8);
  expect(hintOf(deadline(3))).toMatch(/^The write is lost and will never commit\. n3 appended the write/);
});

it('a later put there waited for a leader, which it could not reach', () => {
  const { fault, wait, failedPut } = cluster();
  fault('split 1,2 | 3');
  wait(3);
  expect(failedPut(3)).toMatch(
    /^The write is lost.* n3 knew no leader, so the request waited\. n3 could not reach the leader, n\d\./,
  );
});

it('a put that was forwarded to a paused leader is not sent to the next one', () => {
  const { fault, put, wait, page, hintOf, deadline } = cluster();
  fault('pause 3');
  put(1);
  wait(2.5);
  expect(page()).not.toContain('forwards');
  wait(2.5);
  expect(hintOf(deadline(1))).toMatch(/^n1 forwarded the request to n3, which was paused\..* Retry\. The outcome .* unknown/);
});

it('a read whose ReadIndex is done waits for an entry', () => {
  const { fault, put, ask, wait, page, hintOf, deadline } = cluster();
  fault('drop MsgApp 3>1');
  put(2);
  wait(1);
  ask(1, rangeRequest('a', ''));
  wait(1);
  expect(page()).toMatch(/ReadIndex is done\. The read waits for entry \d+; n1 has applied/);
  expect(page()).not.toMatch(/waits for ReadIndex|catching up/);
  wait(4);
  expect(hintOf(deadline(1, 'range'))).toMatch(/^ReadIndex was done\..*MsgApp.* connect to n2\. .*--consistency=s/);
  expect(hintOf(deadline(1, 'range', { isOwnStore: true }))).not.toContain('consistency');
});

it.each([
  ['slow 1>3 6s', /6000 ms latency on n1 → n3/],
  ['slow all 1500ms', /1500 ms latency on all links/],
  ['loss all 70%', /70/],
])('under “%s” it names the fault and advises no retry', (line, named) => {
  const { fault, wait, hintOf, deadline } = cluster();
  fault(line);
  wait(5);
  expect(hintOf(deadline(1))).toMatch(named);
  expect(hintOf(deadline(1))).not.toContain('Retry');
});

it('advises no retry while the snapshots that the quorum needs are dropped', () => {
  const { fault, put, wait, failedPut } = cluster(3, { snapshotCount: 5, catchUpEntries: 1 });
  fault('stop 2');
  for (let i = 0; i < 20; i++) put(3);
  wait(1);
  fault('drop MsgSnap 3>2', 'start 2', 'stop 1');
  const hint = failedPut(3);
  expect(hint).toContain('MsgSnap');
  expect(hint).not.toContain('Retry');
});

it('names a link that is cut in one direction or both, also for localhost and for a watch', () => {
  const oneWay = cluster();
  oneWay.fault('cut 3>2');
  expect(oneWay.hintOf(oneWay.deadline(2))).toMatch(/^n2 received no messages from the leader, n3\. .*connect to n1\./);
  const { fault, hintOf } = cluster();
  fault('cut 2-3');
  expect(hintOf({ code: 'watchWithoutLeader', endpoints: [':2379'] })).toBe(
    'n2 could not reach the leader, n3. To retry, heal the link n2–n3, or connect to n1.',
  );
});

it('advises healing several cut links together', () => {
  const { fault, failedPut } = cluster();
  fault('cut 1-3', 'cut 2-3');
  expect(failedPut(3)).toContain('To retry, heal the cut links, or connect to');
});

it('advises starting only members that can start, and all that are needed', () => {
  const { fault, wait, failedPut, hintOf, deadline } = cluster();
  fault('stop 1', 'stop 2');
  expect(failedPut(3)).toContain('To retry, start n1 or n2.');
  fault('wipe 2', 'start 2');
  wait(1);
  expect(failedPut(3)).toContain('To retry, start n1.');
  fault('stop 3');
  expect(hintOf(deadline(3))).toMatch(
    /^The write is lost and will never commit\. n3 was not running\. To retry, start n1 and n3\./,
  );
});

it('a learner refuses a put, and is not counted as a voter', () => {
  const { ask, fault, wait, put, hintOf } = cluster();
  wait(5);
  ask(3, { type: 'memberAdd', peerUrls: ['http://n4:2380'], isLearner: true });
  wait(1);
  fault('start 4');
  wait(2);
  fault('stop 1', 'stop 2');
  put(4);
  wait(0.01);
  expect(hintOf({ code: 'refused', error: 'learnerNotSupported', endpoints: ['n4:2379'] })).toBe(
    'n4 was a learner, which refuses nearly all requests except serializable reads and endpoint status. To retry, start n1 or n2 and connect to n3.',
  );
});

it('joint consensus needs both majorities', () => {
  const { run, ask, fault, wait, frame, failedPut } = cluster();
  wait(5);
  const [{ id } = { id: '' as never }] = run.kernel.members;
  ask(leaderInline(run), { type: 'memberReplace', id, peerUrls: ['http://n4:2380'] });
  for (let ms = 0; ms < 100 && frame().config.votersOutgoing.length === 0; ms++) wait(0.001);
  fault('stop 2');
  const hint = failedPut(3);
  expect(hint).toContain('The new members need a majority too, 2 of 3, but only 1 was running.');
  expect(hint).not.toMatch(/heal|link/);
});

it('advises a retry when the fault is over, and a longer timeout when it was too short', () => {
  const { hintOf, deadline } = cluster();
  expect(hintOf(deadline(2))).toContain('By the time the command ended, n2 had a leader and a quorum. Retry.');
  expect(hintOf(deadline(2, 'moveLeader'))).toBe('n2 did not respond within 5 s.');
  expect(hintOf(deadline(2, 'put', { timeout: 1_000 }))).toContain('0.001 s is too short: try --command-timeout=5s');
});

it('a get at an isolated follower does not say that the member knew no leader all along', () => {
  const { fault, ask, wait, hintOf, deadline } = cluster();
  fault('isolate 1');
  ask(1, rangeRequest('a', ''));
  wait(5);
  expect(hintOf(deadline(1, 'range'))).toMatch(/^No leader had confirmed the read, and by then n1 knew of none\./);
  expect(hintOf(deadline(1, 'range'), chinese)).toContain('到最后 n1 也不知道谁是 Leader');
});
