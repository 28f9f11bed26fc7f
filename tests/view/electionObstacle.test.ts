/**
 * Clusters that elect no leader: the reason, that it lasts through every campaign, and that the card, the hint and Why? agree.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { createPrng } from '../../src/base/index.ts';
import { testClaim } from '../../src/cli/sim/claims/experiments.ts';
import { diagnoseHint } from '../../src/console/index.ts';
import { electionObstacle } from '../../src/i18n/en/diagnoses.ts';
import { ENGLISH, formatHint } from '../../src/i18n/index.ts';
import { electionObstacle as inChinese, noMajority } from '../../src/i18n/zh/diagnoses.ts';
import {
  type Action,
  actInline,
  createInlineRun,
  type Fault,
  freshScenario,
  linksAmong,
  type Scenario,
  SECOND,
} from '../../src/sim/index.ts';
import { memberOf } from '../../src/sim/kernel/state.ts';
import { claimsOf, electionObstacleOf, expiringTimers, type Frame } from '../../src/view/index.ts';
import { askAt, observe, putAt } from './observedRun.ts';
import { pageSentences } from './pageSentences.tsx';
import { why } from './why/answerLines.ts';

/** n1 leads. */
function scene(members: number, settings: Partial<Scenario> = {}) {
  const run = createInlineRun({ ...freshScenario(members, 1), ...settings });
  const advance = observe(run);
  actInline(run, { type: 'timeoutFirst', member: 1 });
  let { frame } = advance(7 * SECOND);
  expect(frame.lastLeader).toBe(1);
  const play = (ms: number, ...actions: Action[]) => {
    for (const action of actions) actInline(run, action);
    ({ frame } = advance(run.kernel.now + ms * 1000));
    return frame;
  };
  /** The distinct values over the next 15 s. */
  const during = <T>(read: (frame: Frame) => T) => [...new Set(Array.from({ length: 400 }, () => read(play(37))))];
  return { run, play, during };
}

function cut(...pairs: (readonly [number, number])[]): Fault {
  return { type: 'cut', cause: 'hand', links: pairs.flatMap((pair) => linksAmong(pair)) };
}

function slow(ms: number): Fault {
  return { type: 'slow', links: linksAmong([1, 2, 3]), latency: ms * 1000 };
}

const CRASH: Fault = { type: 'crash', member: 1 };

function verdict(frame: Frame): string | undefined {
  const obstacle = electionObstacleOf(frame);
  const sentence = obstacle && electionObstacle(obstacle, false).replaceAll('\u00a0', ' ');
  return obstacle && `${obstacle.claims.length > 0 ? 'certain' : 'fact'}: ${sentence}`;
}

/** Only n2 reaches a majority, and it has missed a write. */
function oldLog(settings?: Partial<Scenario>) {
  const cluster = scene(5, settings);
  cluster.play(100, cut([1, 2]));
  cluster.play(100, putAt(1, 1, 'a', '1'));
  cluster.play(100, CRASH, cut([3, 4], [3, 5], [4, 5]));
  return cluster;
}

function slowLinks(ms: number, settings?: Partial<Scenario>) {
  const cluster = scene(3, settings);
  for (const step of [0.5, 1]) cluster.play(3000, slow(ms * step));
  cluster.play(1500, CRASH);
  return cluster;
}

/** The voters n1 and n2, and the learner n3. */
function withLearner() {
  const cluster = scene(2);
  cluster.play(500, askAt(1, 1, { type: 'memberAdd', peerUrls: ['http://n3:2380'], isLearner: true }));
  cluster.play(6000, { type: 'restart', member: 3 });
  return { ...cluster, promote: askAt(1, 2, { type: 'memberPromote', id: memberOf(cluster.run.kernel, 3).id }) };
}

/** Only n1 has applied n3's promotion when it crashes. */
function unheardPromotion() {
  const cluster = withLearner();
  let frame = cluster.play(1, cluster.promote);
  while (frame.config.voters.length < 3) frame = cluster.play(0.1);
  cluster.play(100, CRASH, cut([1, 2], [1, 3]));
  return cluster;
}

test.each([true, false])('an old log is the reason through every campaign, with PreVote %s', (preVote) => {
  expect(oldLog({ preVote }).during(verdict)).toEqual(['certain: Only n2 reaches a majority, and its log is too old.']);
});

test.each([true, false])('a round trip above every timeout is the reason through every campaign, with PreVote %s', (preVote) => {
  expect(slowLinks(1200, { preVote }).during(verdict)).toEqual([
    'certain: A vote’s round trip takes 2.4 s, and an election timer runs out after 1 s to 1.9 s.',
  ]);
});

test('a round trip within the range of the timeouts is only a fact', () => {
  expect(slowLinks(700).during(verdict)[0]).toMatch(/^fact: A vote’s round trip takes 1.4 s/);
});

test('an ordinary election has no obstacle', () => {
  const { play, during } = scene(5);
  play(1, CRASH);
  expect(during(verdict)).toEqual([undefined]);
});

test('too few members run, or are connected', () => {
  const { play } = scene(3);
  expect(verdict(play(3000, CRASH, cut([2, 3])))).toBe('certain: A majority is 2 of 3, but no member reaches another.');
  const frame = play(10, { type: 'crash', member: 2 });
  expect(verdict(frame)).toBe('certain: A majority is 2 of 3, but only 1 is running.');
  const obstacle = electionObstacleOf(frame);
  expect(obstacle && inChinese(obstacle, false)).toBe('3 个节点中要有 2 个才能凑齐多数派，但只有 1 个在运行。');
});

test('a learner does not make up for a stopped voter', () => {
  const { play, during, promote } = withLearner();
  play(100, { type: 'crash', member: 2 });
  play(3000, promote);
  expect(during(verdict)).toEqual([
    'certain: A majority is 2 of the 2 that can vote, but only 1 of them is running. A learner has no vote.',
  ]);
});

test('a learner that has missed its promotion never times out first, but its vote counts', () => {
  const { play, during, promote } = withLearner();
  play(10, cut([1, 3], [2, 3]));
  play(500, promote);
  const frame = play(10, CRASH, { type: 'heal', cause: 'hand', links: linksAmong([1, 2, 3]) });
  expect(expiringTimers(frame).map(({ name }) => name)).toEqual(['n2']);
  expect(during(verdict)).toEqual([undefined]);
  expect(play(1).lastLeader).toBe(2);
});

test('a new member that has no log yet does not time out first', () => {
  const { play } = scene(3);
  play(500, askAt(1, 1, { type: 'memberAdd', peerUrls: ['http://n4:2380'], isLearner: false }));
  const frame = play(500, { type: 'drop', message: 'MsgApp', links: [[1, 4]] }, { type: 'restart', member: 4 });
  expect(frame.members[3]).toMatchObject({ health: 'up', isVoter: true });
  expect(expiringTimers(play(10, CRASH)).map(({ name }) => name)).not.toContain('n4');
});

test('no leader is elected if only the old leader knew of the promotion', () => {
  const cluster = unheardPromotion();
  const sentence = 'n3 has not heard that it can vote, so it cannot start an election.';
  expect(cluster.during(verdict)).toEqual([`certain: ${sentence}`]);
  expect(why(cluster, { type: 'role', member: 3 })[1]).toContain(sentence);
});

test.each([
  ['an old log', oldLog, 'Start n1, or heal the cut links.', 'heal the cut links'],
  ['slow links', () => slowLinks(1200), 'Undo “1200 ms latency on all links”.', 'undo “1200'],
])('Why? and the hint agree on %s, and name a repair that works', (_, build, repair, repairInHint) => {
  const cluster = build();
  const frame = cluster.play(5100, putAt(2, 9, 'b', '1'));
  const plain = (text: unknown) => String(text).replaceAll('\u00a0', ' ');
  const advice = `${verdict(frame)?.replace('certain: ', '')} ${repair}`;
  for (const type of ['noElection', 'noLeader', 'quorum', 'role', 'call'] as const)
    expect(why(cluster, { type, member: 2, call: 9 }).join(' ')).toContain(advice);
  expect(plain(hintAt(frame, 'put'))).toMatch(new RegExp(`No leader could be elected\\..*To retry, ${repairInHint}`));
  for (const claim of new Map(claimsOf(frame).map((each) => [JSON.stringify(each), each])).values())
    if (claim.type !== 'fails')
      expect([claim, testClaim(cluster.run, claim, createPrng(1, 'claims')).type]).toEqual([claim, 'true']);
});

test('a promotion without a majority is explained as a write', () => {
  const { run, play } = withLearner();
  play(3000, CRASH);
  const frame = play(5100, askAt(2, 2, { type: 'memberPromote', id: memberOf(run.kernel, 3).id }));
  expect(hintAt(frame, 'memberPromote')).toMatch(/A learner has no vote\. Promoting.* is a write.* start n1\.$/);
});

test('an old log rules out nobody while a leader may bring it up to date', () => {
  const { play } = scene(5);
  play(100, cut([1, 2]));
  play(100, putAt(1, 1, 'a', '1'));
  const heal: Fault = { type: 'heal', cause: 'hand', links: linksAmong([1, 2]) };
  expect(verdict(play(0.1, heal, cut([1, 3], [1, 4], [1, 5], [3, 4], [3, 5], [4, 5])))).toMatch(/^fact: Only n2 /);
  expect(play(10_000).lastLeader).toBe(2);
});

test('a vote that was asked for before the links became slow may still elect a leader', () => {
  const { play } = scene(3);
  let frame = play(1, CRASH);
  while (!frame.flights.some(({ kind }) => kind === 'voteGranted')) frame = play(1);
  expect(verdict(play(0.01, slow(1200)))).toMatch(/^fact: /);
  expect(play(100).lastLedTerm).toBe(2);
});

function hintAt(frame: Frame, request: 'put' | 'memberPromote') {
  return formatHint(
    ENGLISH,
    diagnoseHint(frame, { code: 'deadline', request, endpoints: ['n2:2379'], timeout: 5 * SECOND }, undefined, 1),
  );
}

const disk = (member: number, syncTime: number | 'stall'): Fault => ({ type: 'disk', member, syncTime });

test.each<[string, string, string, readonly Fault[]]>([
  ['n2’s disk is stalled', 'n2’s disk is stalled', 'n2 的磁盘卡住', [disk(2, 'stall')]],
  ['n2 waits for a slow disk', 'n2 waits for a slow disk', 'n2 的磁盘太慢', [disk(2, 9 * SECOND)]],
  ['1 of 3 is running, and 1 is paused', 'only 1 is running, and 1 is paused', 'n2 已挂起', [{ type: 'pause', member: 2 }]],
])('the list, the headline and Why? agree that %s', (short, long, chinese, faults) => {
  const cluster = scene(3);
  cluster.play(100, { type: 'crash', member: 3 }, ...faults);
  const frame = cluster.play(4000, putAt(1, 9, 'b', '1'));
  const { shortage } = frame.clusterFacts;
  expect(pageSentences(frame).join(' ')).toContain(`No majority: ${short}.`);
  expect(why(cluster, { type: 'role', member: 1 }).join(' ')).toContain(`A majority is 2 of 3, but ${long}.`);
  expect(frame.changeList.findLast(({ type }) => type === 'majorityLost')).toMatchObject({ ...shortage });
  expect(shortage && noMajority(shortage, false, false)).toContain(chinese);
});

test('a lost majority counts voters while a learner runs, and has a form for the past', () => {
  const { shortage } = withLearner().play(100, CRASH).clusterFacts;
  const say = (isPast: boolean, isSimple: boolean) => shortage && ENGLISH.diagnoses.noMajority(shortage, isPast, isSimple);
  expect(say(false, false)).toBe('No majority: 1 of 2 voters is running.');
  expect(say(true, true)).toBe('No majority was left: 1 of 2 voting members was running.');
});

test('a lost majority is listed again when its cause changes', () => {
  const { play } = scene(3);
  play(3000, { type: 'crash', member: 3 }, disk(2, 'stall'), putAt(1, 9, 'b', '1'));
  const losses = play(3000, cut([1, 2])).changeList.filter(({ type }) => type === 'majorityLost');
  expect(losses).toMatchObject([{ cause: 'stalledDisk' }, { cause: 'links' }]);
});
