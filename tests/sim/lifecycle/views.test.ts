/**
 * The frames, the event log and the checkers stay true after a shutdown, a wipe and a forced new cluster.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { createPrng, pick } from '../../../src/base/index.ts';
import { raftLastIndex } from '../../../src/engine/raft/index.ts';
import { type Action, eventLogOf, memberAt, packRows, replayHistory, SECOND } from '../../../src/sim/index.ts';
import {
  appliedValue,
  createFrameBuilder,
  createRecording,
  explain,
  type Frame,
  logEnd,
  nowOf,
  project,
  record,
  recoveryOf,
} from '../../../src/view/index.ts';
import { seedsOf } from '../../scale.ts';
import { CASES, type PlayedCase, playCase } from './playCase.ts';

function framesOf({ history, released }: PlayedCase): (time?: number) => Frame {
  const recording = createRecording(3);
  const { now } = history.run.kernel;
  for (const output of released) record(recording, { ...output, rows: packRows(output.rows) }, now);
  const builder = createFrameBuilder(recording);
  return (time = now - 1) => project(builder, time);
}

/** Compares the last frame with the members themselves. */
function expectTrueFrame(played: PlayedCase): void {
  const { history, released } = played;
  const frameAt = framesOf(played);
  for (let time = 0; time < history.run.kernel.now; time += SECOND / 2) {
    explain(frameAt(time));
    nowOf(frameAt(time));
  }
  const frame = frameAt();
  for (const member of frame.members) {
    const raft = history.run.hosts.get(member.ordinal)?.member.raft;
    expect(member.health).toBe(raft === undefined ? 'stopped' : 'up');
    expect(member.isWiped).toBe(history.run.kernel.members[member.ordinal - 1]?.dataDir === 'wiped');
    if (raft === undefined) continue;
    expect([member.term, logEnd(member.log), member.commitIndex]).toEqual([raft.term, raftLastIndex(raft), raft.log.committed]);
    const keys = ['a', 'b', 'c', 'lost', 'uncommitted'].filter((key) => appliedValue(frame, member, key).value !== undefined);
    expect(keys).toEqual(memberAt(history, member.ordinal, history.run.kernel.now).pairs.map(({ key }) => key));
  }
  expect(released.flatMap(({ thrown }) => thrown)).toEqual([]);
}

test.each(Object.entries(CASES).filter(([name]) => /^forced|^wiped, (old flags|existing|removed, added)/.test(name)))(
  '%s',
  (_, steps) => {
    const played = playCase(steps);
    expectTrueFrame(played);
    expect(played.monitor.findings.violations).toEqual([]);
  },
);

test('a forced new cluster counts the entries that it lost, and earlier frames keep them', () => {
  const played = playCase([
    'stop 3',
    'put lost 1',
    'stop 1',
    'stop 2',
    'wait 1',
    'start 3 --force-new-cluster',
    'wait 2',
    'put b 3',
  ]);
  const frameAt = framesOf(played);
  expect(recoveryOf(frameAt())).toMatchObject({ member: 1, problem: 'former', step: 'add', forced: { name: 'n3', lost: 1 } });
  expect(explain(frameAt()).leaderStatus).toMatchObject({ type: 'leads', leader: 'n3' });
  expect([...frameAt().changes.keys()]).toEqual(['a', 'b']);
  expect([...frameAt(5 * SECOND).changes.keys()]).toEqual(['a', 'lost']);
});

test('a forced member behind a partition is a split brain', () => {
  const played = playCase(['isolate 3', 'stop 3', 'start 3 --force-new-cluster', 'wait 2', 'put b 1', 'put c 3', 'wait 1']);
  expectTrueFrame(played);
  expect(explain(framesOf(played)()).why).toEqual({ type: 'splitBrain', old: 'n1', forced: 'n3' });
});

const FORCED_N1 = ['stop 1,2,3', 'start 1 --force-new-cluster', 'wait 6'];

test('a second forced member that is rejected leaves the first one’s cluster on the page', () => {
  const played = playCase([...FORCED_N1, 'start 2 --force-new-cluster', 'wait 3']);
  const frame = framesOf(played)();
  expect(explain(frame).leaderStatus).toMatchObject({ type: 'leads', leader: 'n1' });
  expect(frame.newCluster).toMatchObject({ generation: 1, member: 1 });
  expect(frame.changeList.at(-1)).toMatchObject({ type: 'exitedRemoved', members: ['n2'] });
  expect(recoveryOf(frame)).toMatchObject({ member: 2, problem: 'rejected', step: 'add', forced: { name: 'n1' } });
});

test('a rejected member can be started again in the same instant', () => {
  const played = playCase(FORCED_N1);
  const { now, journal } = played.history.run.kernel;
  const actions: Action[] = [
    { type: 'forceNewCluster', member: 2 },
    { type: 'crash', member: 1 },
    { type: 'restart', member: 2 },
  ];
  const entries = actions.map((action, i) => ({ at: now, order: journal.length + i, action }));
  replayHistory(played.history, entries, now + SECOND);
  expectTrueFrame(played);
  expect(framesOf(played)().members[1]).toMatchObject({ health: 'up', ending: undefined });
});

test('members that were all wiped form a new cluster', () => {
  const played = playCase(['stop 1,2,3', 'wipe 1,2,3', 'start 1,2,3', 'wait 3', 'put b 1', 'wait 1']);
  expectTrueFrame(played);
  expect(played.monitor.findings.violations).toEqual([]);
  expect(recoveryOf(framesOf(played)())).toBeUndefined();
});

test('a wiped member is recovered by removing it and adding it again', () => {
  const steps = ['stop 2', 'wipe 2', 'start 2', 'wait 6', 'remove 2', 'add 2', 'start 2', 'wait 1'];
  const recoveries = [2, 3, 5, 8].map((count) => recoveryOf(framesOf(playCase(steps.slice(0, count)))()));
  expect(recoveries.map((recovery) => recovery && `${recovery.problem} ${recovery.step}`)).toEqual([
    'wiped remove',
    'alreadyBootstrapped remove',
    'alreadyBootstrapped add',
    undefined,
  ]);
});

test('a member that panics is to be replaced only if data was discarded', () => {
  const frame = framesOf(playCase(['stop 2', 'wipe 2', 'start 2 --initial-cluster-state existing', 'wait 1']))();
  expect(recoveryOf(frame)).toMatchObject({ member: 2, problem: 'panic', step: 'remove' });
  const members = frame.members.map((member) => ({ ...member, wasWiped: false }));
  expect(recoveryOf({ ...frame, members })).toMatchObject({ member: 2, problem: 'unsafePanic', step: undefined });
});

test('the event log gives the cause of each exit', () => {
  const { history } = playCase(['shutdown 2', 'wait 1', 'wipe 2', 'start 2', 'start 2 --initial-cluster-state existing', 'wait 1']);
  const log = eventLogOf(history);
  const stops = [...log.between(5 * SECOND, history.run.kernel.now)].flatMap((event) => {
    const cause = event.kind === 'stop' && event.cause !== null ? log.get(event.cause) : undefined;
    return event.kind === 'stop' ? `${event.reason} ${cause?.kind === 'action' ? cause.action.type : cause?.kind}` : [];
  });
  expect(stops).toEqual(['shutdown shutdown', 'alreadyBootstrapped restart', 'panic receive']);
});

test.each(seedsOf(2))('random steps of seed %i throw no exception', (seed) => {
  const prng = createPrng(seed, 'lifecycle');
  const lines = [
    'stop N',
    'stop N;wipe N',
    'start N',
    'start N',
    'stop N;start N --force-new-cluster',
    'stop N;start N --initial-cluster-state existing',
    'put b N',
  ];
  const steps = Array.from(
    { length: 10 },
    () => `${pick(prng, lines).replaceAll('N', pick(prng, ['1', '2', '3']))};wait ${pick(prng, [0.05, 2])}`,
  );
  const played = playCase(['shutdown leader', ...steps.join(';').split(';')], seed);
  played.monitor.findings.violations;
  const frameAt = framesOf(played);
  for (let time = 0; time < played.history.run.kernel.now; time += SECOND / 4)
    [explain, nowOf, recoveryOf].map((view) => view(frameAt(time)));
  expect(played.released.flatMap(({ thrown }) => thrown)).toEqual([]);
});
