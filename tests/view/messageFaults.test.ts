/**
 * The faults of messages: their effect on a run, and what the frame, the sequence model and the explanations say about it.
 *
 * @module-tag long
 */
import { expect, it } from 'vitest';
import { createPrng, pick } from '../../src/base/index.ts';
import { ENGLISH, formatAction, formatEvent } from '../../src/i18n/index.ts';
import { zh } from '../../src/i18n/zh/index.ts';
import { linksIn } from '../../src/runs/notation/links.ts';
import {
  advanceInline,
  cloneInlineRun,
  createHistory,
  createInlineRun,
  eventLogOf,
  type Fault,
  MAX_HELD_MESSAGES,
  MESSAGE_FAULT_CODE,
  MILLISECOND,
  packRows,
  RAFT_MESSAGE_TYPES,
  ROW_KIND,
  replayHistory,
  SECOND,
  traceDigest,
} from '../../src/sim/index.ts';
import { describeFault, undoFault } from '../../src/view/fold/faults/table.ts';
import {
  activityAt,
  createFrameBuilder,
  createRecording,
  explain,
  islandAbility,
  project,
  record,
  sequenceOf,
} from '../../src/view/index.ts';
import { act, ask, type Cluster, createLedCluster, endOf, pass, put } from '../sim/support.ts';
import { sequenceEvents } from './sequence/sequenceEvents.ts';
import { why } from './why/answerLines.ts';

const TO_N3 = [[1, 3]] as const;
const ALL = [1, 2, 3].flatMap((from) => [1, 2, 3].flatMap((to) => (from === to ? [] : [[from, to] as const])));

function ledByN1(scenario = {}): Cluster {
  return createLedCluster(3, { scenario: { electionTimeouts: { 1: [10], 2: [15], 3: [19] }, ...scenario } });
}

function viewOf({ run: { kernel }, rows, entries }: Cluster) {
  const recording = createRecording(3);
  record(recording, { rows: packRows(rows), actions: kernel.journal, entries, changes: [], stores: [], statuses: [] }, kernel.now);
  const events = sequenceEvents(sequenceOf(recording), { from: 0, to: kernel.now }, { hidden: [] });
  return { events, index: sequenceOf(recording), frame: project(createFrameBuilder(recording), kernel.now) };
}

/** A put whose AppendEntries to n3 is in flight. */
function withAppendInFlight() {
  const cluster = ledByN1();
  ask(cluster, put('a', '1'), [1]);
  pass(cluster, 5 * MILLISECOND);
  const flight = viewOf(cluster).frame.flights.find(({ kind, to }) => kind === 'append' && to === 3);
  if (flight === undefined) throw new Error('no append is in flight');
  const subject = { type: 'flight', flight: flight.id, sentAt: flight.sentAt } as const;
  return { cluster, flight, subject, target: { links: TO_N3, message: 'MsgApp', id: flight.id } as const };
}

const lastIndexOf = (cluster: Cluster, member: number) => viewOf(cluster).frame.members[member - 1]?.log.end;

it.each<[string, Fault[], string]>([
  ['no other fault', [], 'commit'],
  ['held appends', [{ type: 'hold', message: 'MsgApp', links: ALL }], 'none'],
  ['a paused follower', [{ type: 'pause', member: 2 }], 'none'],
  ['a stalled disk', [{ type: 'disk', member: 2, syncTime: 'stall' }], 'none'],
])('the majority of a partition is said to commit only if it does, with %s', (_, faults, ability) => {
  const cluster = ledByN1();
  act(cluster, { type: 'cut', cause: 'hand', links: ALL.filter((link) => link.includes(3)) });
  for (const fault of faults) act(cluster, fault);
  const before = viewOf(cluster).frame.highestCommitIndex;
  ask(cluster, put('a', '1'), [1]);
  pass(cluster, 300 * MILLISECOND);
  const { frame } = viewOf(cluster);
  expect(frame.islands.map((island) => islandAbility(frame, island))).toEqual([ability, 'none']);
  expect(frame.highestCommitIndex > before).toBe(ability === 'commit');
});

it.each([
  ['1,2,3', 'on all links among n1, n2 and n3', ' n1、n2、n3 之间的'],
  ['all', 'on all links', '所有链路上的'],
  ['1-2,3 2>3', 'on the links of n1 to n2 and n3, and n2 → n3', '多条链路上的'],
  ['1>3,4,5', 'on n1 → n3, n4, n5', ' n1 发往 n3、n4、n5 的'],
  ['3,4>1', 'on n3, n4 → n1', ' n3、n4 发往 n1 的'],
  ['1-2,3', 'on the links of n1 to n2 and n3', ' n1 与 n2、n3 之间的'],
  ['1-2 4-5', 'on the links between n1 and n2, and between n4 and n5', '多条链路上的'],
  ['1-2,3,4,5,6,7,8,9', 'on links of n1', ' n1 收发的'],
  ['1-2', 'on n1–n2', ' n1 与 n2 之间的'],
])('a rule on the links "%s" is said to be %s', (links, english, chinese) => {
  const description = describeFault({ type: 'hold', message: 'MsgApp', links: linksIn(links) ?? [] });
  const said = [ENGLISH, zh].map((messages) => formatAction(messages, description).done);
  expect(said).toEqual([`Holding every MsgApp ${english}`, `开始拦截${chinese} MsgApp`]);
});

it('only the console says why a rule that duplicates spares forwarded writes', () => {
  const description = describeFault({ type: 'duplicate', percent: 10, links: linksIn('all') ?? [] });
  expect([ENGLISH, zh].map((messages) => formatAction(messages, description).done)).toEqual([
    'Duplicating 10% of messages on all links, except forwarded writes',
    expect.stringMatching(/（转发的写请求除外）$/),
  ]);
  expect([ENGLISH, zh].map((messages) => formatAction(messages, description).answer)).toEqual([
    'Duplicating 10% of messages on all links, except forwarded writes, which etcd would apply twice',
    expect.stringContaining('（转发的写请求除外，否则 etcd 会执行两次）'),
  ]);
});

it('a dropped AppendEntries is repaired after a rejection, and a second drop finds nothing', () => {
  const { cluster, target, subject } = withAppendInFlight();
  act(cluster, { type: 'dropMessage', ...target });
  act(cluster, { type: 'dropMessage', ...target });
  pass(cluster, SECOND);
  const sentences = viewOf(cluster).events.map((event) => formatEvent(ENGLISH, event));
  expect(sentences.filter((text) => /drop/i.test(text))).toEqual([
    expect.stringContaining('It is dropped by a fault'),
    'User action: Dropped one MsgApp on n1 → n3.',
    'User action: Nothing to drop: that MsgApp on n1 → n3 was not in flight.',
  ]);
  expect(viewOf(cluster).events.some((event) => event.type === 'message' && event.message === 'reject')).toBe(true);
  expect(lastIndexOf(cluster, 3)).toBe(lastIndexOf(cluster, 1));
  expect(why(cluster, subject).at(-1)).toBe('← User action: Dropped one MsgApp on n1 → n3.');
});

it('a delayed message arrives that much later', () => {
  const { cluster, target, subject, flight } = withAppendInFlight();
  act(cluster, { type: 'delayMessage', ...target, delay: 2 * SECOND });
  pass(cluster, SECOND);
  expect(viewOf(cluster).frame.flights.find(({ id }) => id === flight.id)?.arrivesAt).toBe(flight.arrivesAt + 2 * SECOND);
  pass(cluster, 2 * SECOND);
  expect(why(cluster, subject).at(-1)).toBe('← User action: Delayed one MsgApp on n1 → n3.');
});

it('`drop next` drops one message, and then ends', () => {
  const cluster = ledByN1();
  act(cluster, { type: 'dropNext', links: TO_N3, message: 'MsgHeartbeat' });
  pass(cluster, SECOND);
  expect(cluster.rows.filter(({ kind }) => kind === ROW_KIND.messageFault)).toHaveLength(1);
  expect(viewOf(cluster).frame.faults.rules).toEqual([]);
});

it('held appends stall a write until they are released, and the headline and Why name the fault', () => {
  const cluster = ledByN1();
  const hold: Fault = { type: 'hold', links: [...TO_N3, [1, 2]], message: 'MsgApp' };
  const undo = undoFault(hold, viewOf(cluster).frame);
  act(cluster, hold);
  const call = ask(cluster, put('a', '1'), [1]);
  pass(cluster, SECOND);
  expect(endOf(cluster, call)).toBeUndefined();
  expect(explain(viewOf(cluster).frame).why).toMatchObject({ type: 'faults', faults: [{ is: 'hold' }], isBlocking: true });
  expect(why(cluster, { type: 'call', call }).at(-1)).toBe('← User action: Holding every MsgApp on n1 → n2, n3.');
  expect(activityAt(viewOf(cluster).index, cluster.run.kernel.now, { hidden: [] })?.to).toBeLessThan(
    cluster.run.kernel.now + SECOND,
  );
  for (const action of undo) act(cluster, action);
  pass(cluster, 50 * MILLISECOND);
  expect(endOf(cluster, call)?.outcome.type).toBe('ok');
});

it('a link holds a bounded number of messages, and a cut loses them', () => {
  const cluster = ledByN1();
  act(cluster, { type: 'hold', links: [[3, 1]], message: 'MsgHeartbeatResp' });
  pass(cluster, 27 * SECOND);
  expect(viewOf(cluster).frame.flights.filter(({ fault }) => fault === 'held')).toHaveLength(MAX_HELD_MESSAGES);
  act(cluster, { type: 'cut', cause: 'hand', links: [[3, 1]] });
  pass(cluster, SECOND);
  expect(viewOf(cluster).frame.flights.filter(({ fault }) => fault === 'held')).toEqual([]);
});

it('duplication spares proposals', () => {
  const cluster = ledByN1();
  const before = lastIndexOf(cluster, 1) ?? 0;
  act(cluster, { type: 'duplicate', links: ALL, percent: 100 });
  ask(cluster, put('a', '1'), [2]);
  pass(cluster, SECOND);
  expect(cluster.rows.some(({ p, kind }) => kind === ROW_KIND.messageFault && p === MESSAGE_FAULT_CODE.duplicated)).toBe(true);
  expect(lastIndexOf(cluster, 1)).toBe(before + 1);
});

it('a dropped snapshot is reported to the leader, which sends another', () => {
  const cluster = ledByN1({ snapshotCount: 5, catchUpEntries: 1 });
  act(cluster, { type: 'crash', member: 3 });
  for (let i = 0; i < 20; i++) ask(cluster, put('a', `${i}`), [1]);
  pass(cluster, SECOND);
  act(cluster, { type: 'dropNext', links: TO_N3, message: 'MsgSnap' });
  act(cluster, { type: 'restart', member: 3 });
  pass(cluster, 7 * SECOND);
  const snapshots = viewOf(cluster).events.flatMap((event) =>
    event.type === 'message' && event.message === 'snapshot' ? event : [],
  );
  expect(snapshots.map(({ loss }) => loss?.cause)).toEqual(['dropped', undefined]);
});

it.each([1, 2])('random faults give the same run with any pacing, and each message is drawn with its outcome (seed %i)', (seed) => {
  const prng = createPrng(seed, 'message faults');
  const cluster = ledByN1();
  for (let step = 0; step < 60; step++) {
    const links = [pick(prng, ALL), pick(prng, ALL)];
    const message = pick(prng, RAFT_MESSAGE_TYPES.slice(0, 4));
    const member = pick(prng, [1, 2, 3]);
    const faults: Fault[][] = [
      [{ type: pick(prng, ['drop', 'dropNext', 'hold', 'hold', 'release']), links, message } as Fault], // all have these fields
      [{ type: pick(prng, ['loss', 'duplicate'] as const), links, percent: 30 }],
      [{ type: 'reorder', links, delay: 300 * MILLISECOND }],
      [{ type: 'healMessages', links }],
      [
        { type: 'crash', member },
        { type: 'restart', member },
      ],
    ];
    for (const fault of pick(prng, faults)) act(cluster, fault);
    ask(cluster, put('a', `${step}`), [member]);
    pass(cluster, 90 * MILLISECOND);
  }
  const { scenario, journal, now, hash, messageFaults } = cluster.run.kernel;
  const slow = createInlineRun(scenario, { journal, pacing: 'oneByOne' });
  advanceInline(slow, now - 2 * SECOND);
  const copy = cloneInlineRun(slow);
  for (const run of [slow, copy]) {
    advanceInline(run, now);
    expect(traceDigest(run.kernel.hash)).toBe(traceDigest(hash));
  }

  const { events, frame } = viewOf(cluster);
  expect(frame.faults.rules).toEqual(messageFaults.rules.map(({ order: _order, ...rule }) => rule));
  const history = createHistory(scenario);
  replayHistory(history, journal, now);
  const log = eventLogOf(history);
  for (const event of events) {
    if (event.type !== 'message' || (event.effect === undefined && event.loss === undefined)) continue;
    const flight = log.flightOf(event.flight, event.at);
    const isReceived = event.loss === undefined && event.arrivesAt < now;
    expect(flight?.receive?.at).toBe(isReceived ? event.arrivesAt : undefined);
    expect(flight?.loss?.reason).toBe(event.loss?.cause);
    if (event.effect !== undefined && event.effect !== 'duplicated') expect(flight?.faults.at(-1)?.effect).toBe(event.effect);
  }
});

it('late messages for a member that has been restarted give the same run with any pacing', () => {
  const cluster = ledByN1();
  act(cluster, { type: 'reorder', links: TO_N3, delay: 2 * SECOND });
  act(cluster, { type: 'duplicate', links: TO_N3, percent: 100 });
  for (let restarts = 0; restarts < 4; restarts++) {
    pass(cluster, 2 * SECOND);
    act(cluster, { type: 'crash', member: 3 });
    act(cluster, { type: 'restart', member: 3 });
  }
  const { scenario, journal, now, hash } = cluster.run.kernel;
  const slow = createInlineRun(scenario, { journal, pacing: 'oneByOne' });
  advanceInline(slow, now);
  expect(traceDigest(slow.kernel.hash)).toBe(traceDigest(hash));
});

it('Why does not say that a leader reaches nobody when only the responses are lost', () => {
  const cluster = ledByN1();
  act(cluster, {
    type: 'cut',
    cause: 'hand',
    links: [
      [2, 1],
      [3, 1],
    ],
  });
  const call = ask(cluster, put('a', '1'), [1]);
  pass(cluster, 300 * MILLISECOND);
  expect(why(cluster, { type: 'call', call }).join(' ')).toContain('n1 can get responses from no other voter');
});

it('Why names the direction of a slow link', () => {
  const cluster = ledByN1();
  act(cluster, { type: 'slow', links: [[1, 3]], latency: 3 * SECOND });
  const call = ask(cluster, put('a', '1'), [3]);
  pass(cluster, 300 * MILLISECOND);
  expect(why(cluster, { type: 'call', call }).join(' ')).toMatch(/Latency set to \d+ ms on n1 → n3/);
});
