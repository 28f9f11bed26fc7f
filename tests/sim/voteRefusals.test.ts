/**
 * A refused vote is explained with the names and numbers that decided it, from the voter's rule through the trace to the headline.
 * The trace digest is unaffected.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { ENGLISH, formatHeadline } from '../../src/i18n/index.ts';
import { MESSAGE_CODE, MILLISECOND, packRows, REFUSAL_CODE, ROW_KIND, SECOND } from '../../src/sim/index.ts';
import {
  createFrameBuilder,
  createRecording,
  explain,
  type Frame,
  mainVoteRejection,
  project,
  record,
  roleLabelOf,
  speedModeOf,
} from '../../src/view/index.ts';
import { act, ask, type Cluster, createLedCluster, followersOf, healAll, isolate, leaderOf, pass, put } from './support.ts';

/** The current frame. */
function frameOf({ run, rows, entries }: Cluster): Frame {
  const count = run.kernel.members.length;
  const recording = createRecording(count);
  record(
    recording,
    { rows: packRows(rows), actions: run.kernel.journal, entries, changes: [], stores: [], statuses: [] },
    run.kernel.now,
  );
  return project(createFrameBuilder(recording), run.kernel.now - 1);
}

/** The line below the headline. */
function why(cluster: Cluster): string {
  return formatHeadline(ENGLISH, explain(frameOf(cluster))).reason;
}

test('a member that cannot hear its leader campaigns forever, and those that can hear it ignore the requests', () => {
  const cluster = createLedCluster(3);
  const leader = leaderOf(cluster);
  const [disconnected = 0, other = 0] = followersOf(cluster);
  act(cluster, { type: 'cut', cause: 'hand', links: [[leader, disconnected]] });
  pass(cluster, 5 * SECOND);
  expect(why(cluster)).toBe(`n${other} ignored n${disconnected}: it had heard from leader n${leader} within the last 0.1 s.`);
  const rejections = cluster.rows.filter((row) => row.kind === ROW_KIND.refusal && row.b === disconnected);
  expect(new Set(rejections.map((row) => row.a))).toEqual(new Set([leader, other]));
  for (const { a, q, r, ref } of rejections) expect([q, ref, a === leader || r <= 110 * MILLISECOND]).toEqual([leader, 0, true]);
});

test('a member that is blocked in fsync ignores a request long after it last heard its leader', () => {
  const cluster = createLedCluster(3);
  const leader = leaderOf(cluster);
  const [blocked = 0, other = 0] = followersOf(cluster);
  act(cluster, { type: 'disk', member: blocked, syncTime: 'stall' });
  ask(cluster, put('k', 'v'), [leader]);
  pass(cluster, 100 * MILLISECOND);
  act(cluster, { type: 'crash', member: leader });
  pass(cluster, 6 * SECOND);
  const shown = () => {
    const frame = frameOf(cluster);
    const refused = mainVoteRejection(frame, frame.members[other - 1] as Frame['members'][number]);
    return refused && ENGLISH.headline.why({ type: 'refused', refused });
  };
  const reason = `n${blocked} ignored n${other}: it still followed n${leader}, because an fsync had held up the ticks.`;
  expect(shown()).toBe(reason);
  // The refusal keeps its cause after the repair.
  act(cluster, { type: 'disk', member: blocked });
  pass(cluster, 10 * MILLISECOND);
  expect(shown()).toBe(reason);
});

test('a log that is behind is refused by its last entry', () => {
  const cluster = createLedCluster(3);
  const leader = leaderOf(cluster);
  const [behind = 0, other = 0] = followersOf(cluster);
  isolate(cluster, [behind]);
  ask(cluster, put('k', 'v'), [leader]);
  pass(cluster, 100 * MILLISECOND);
  const last = cluster.rows.findLast((row) => row.kind === ROW_KIND.commit && row.a === leader)?.index ?? 0;
  act(cluster, { type: 'crash', member: leader });
  healAll(cluster);
  pass(cluster, 50 * MILLISECOND);
  act(cluster, { type: 'electionTimeout', members: [behind] });
  // Until the other member also times out on its leader, and is free to respond.
  for (let step = 0; step < 400 && !/rejected/.test(why(cluster)); step++) {
    pass(cluster, 10 * MILLISECOND);
    if (step % 20 === 19) act(cluster, { type: 'electionTimeout', members: [behind] });
  }
  expect(why(cluster)).toBe(`n${other} rejected n${behind}: its last log index was ${last}, n${behind}’s only ${last - 1}.`);
});

test('one vote per term: a rival candidate has voted for itself', () => {
  const cluster = createLedCluster(3);
  const candidates = followersOf(cluster);
  act(cluster, { type: 'crash', member: leaderOf(cluster) });
  pass(cluster, 20 * MILLISECOND);
  act(cluster, { type: 'electionTimeout', members: candidates });
  pass(cluster, 100 * MILLISECOND);
  expect(why(cluster)).toMatch(/^n\d and n\d voted for themselves, but a leader needs 2\./);
  const refusals = cluster.rows.filter((row) => row.kind === ROW_KIND.refusal && row.p === REFUSAL_CODE.voted);
  expect(refusals.map(({ a, b, q, ref }) => [a, b, q, ref]).sort()).toEqual(
    [candidates, [...candidates].reverse()].map(([a, b]) => [a, b, a, 1]),
  );
});

test('a failed vote request stays visible, even if the leader is heard again immediately', () => {
  const cluster = createLedCluster(3);
  const [candidate = 0, other = 0] = followersOf(cluster);
  // Shortly before the next heartbeat.
  const heartbeats = () => cluster.rows.filter((row) => row.kind === ROW_KIND.send && row.p === MESSAGE_CODE.heartbeat).length;
  for (const before = heartbeats(); heartbeats() === before;) pass(cluster, MILLISECOND);
  pass(cluster, 80 * MILLISECOND);
  act(cluster, { type: 'electionTimeout', members: [candidate] });
  const hasLeader = () => frameOf(cluster).members[candidate - 1]?.leader !== 0;
  const wasRejected = () => cluster.rows.some((row) => row.kind === ROW_KIND.refusal && row.b === candidate);
  while (!wasRejected() || !hasLeader()) pass(cluster, MILLISECOND);
  const frame = frameOf(cluster);
  expect(mainVoteRejection(frame, frame.members[candidate - 1] as Frame['members'][number])).toMatchObject({ type: 'hearsLeader' });
  expect(roleLabelOf(frame, frame.members[other - 1] as Frame['members'][number])).toEqual({
    type: 'ignored',
    name: `n${candidate}`,
  });
  expect(speedModeOf(frame)).toBe('decide');
  pass(cluster, 100 * MILLISECOND);
  // The label goes, but the outcome of a staged campaign stays in the headline.
  const later = frameOf(cluster);
  expect(later.members.map((member) => roleLabelOf(later, member)?.type)).not.toContain('ignored');
  expect(why(cluster)).toMatch(/ignored n/);
});
