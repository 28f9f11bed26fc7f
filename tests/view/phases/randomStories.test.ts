/**
 * In random runs with faults and a small quota, a row marks only the phases that have happened to its request. Each put has its own
 * key, by which the test finds it in the members' logs.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { below, chance, createPrng, type Prng, pick } from '../../../src/base/index.ts';
import { followRun } from '../../../src/cli/sim/claims/moments.ts';
import { raftEntryAt } from '../../../src/engine/raft/index.ts';
import { noteOf } from '../../../src/sim/host/displayNotes.ts';
import { type Action, linksAmong, MILLISECOND, ordinalsUpTo, SECOND } from '../../../src/sim/index.ts';
import { canServe, modelOf } from '../../../src/view/availability/index.ts';
import { hasPassed } from '../../../src/view/frame/discreteState.ts';
import type { RequestOperation } from '../../../src/view/frame/operations.ts';
import { type Frame, isPhaseDone } from '../../../src/view/index.ts';
import { rowOf } from '../../../src/view/phases/phaseRow.ts';
import { seedsOf } from '../../scale.ts';
import { act, ask, type Cluster, createCluster, endOf, get, put } from '../../sim/support.ts';

const STRIDE = 20 * MILLISECOND;

/** The keys of the puts that a leader has appended, that are committed, and that each member has applied. */
interface Logs {
  readonly appended: Set<string>;
  readonly committed: Set<string>;
  readonly applied: Set<string>;
}

/** By process, because a restarted member applies its log again. */
const readUpTo = new WeakMap<object, number>();

function readLogs({ run }: Cluster, { committed, applied }: Logs): void {
  for (const [ordinal, { member }] of run.hosts) {
    for (let index = (readUpTo.get(member) ?? 0) + 1; index <= member.raft.log.committed; index++) {
      const entry = raftEntryAt(member.raft, index);
      const note = entry && noteOf(entry);
      if (note?.kind !== 'put') continue;
      committed.add(note.key);
      if (index <= member.appliedIndex) applied.add(`${ordinal} ${note.key}`);
    }
    readUpTo.set(member, member.appliedIndex);
  }
}

function drawFault(prng: Prng, members: readonly number[]): readonly Action[] {
  const member = pick(prng, members);
  const links = linksAmong(members);
  const own = links.filter((link) => link.includes(member));
  const repairs: Action[] = [
    { type: 'heal', cause: 'all', links },
    { type: 'release', links },
    ...members.map((each) => ({ type: 'restart', member: each }) as const),
  ];
  return pick<readonly Action[]>(prng, [
    [{ type: 'crash', member }],
    [{ type: 'cut', cause: 'hand', links: own }],
    [{ type: 'hold', message: pick(prng, ['MsgProp', 'MsgAppResp'] as const), links }],
    [{ type: 'drop', message: 'MsgApp', links: own }],
    [{ type: 'duplicate', percent: 30, links: own }],
    repairs,
    repairs,
    repairs,
  ]);
}

function drawRequest(prng: Prng, cluster: Cluster, members: readonly number[]): void {
  const key = `k${cluster.calls + 1}`;
  const write = put(key, 'x'.repeat(pick(prng, [1, 1, 6_000])));
  const request = pick(prng, [write, write, write, get(key), { type: 'memberList', linearizable: true } as const]);
  const endpoints = chance(prng, 1, 2) ? [pick(prng, members)] : [pick(prng, members), pick(prng, members)];
  ask(cluster, request, endpoints, { client: 1 + below(prng, 3), timeout: pick(prng, [30, 500, 3_000]) * MILLISECOND });
}

/** Returns a summary of the row, by which the test knows what it has covered. */
function checkRow(cluster: Cluster, logs: Logs, frame: Frame, request: RequestOperation): string {
  const { call, member } = request;
  const row = rowOf(frame, request);
  const names = row.phases.map(({ name, phase }) => name ?? phase);
  const done = names.filter((_, i) => isPhaseDone(row, i));
  const outcome = endOf(cluster, call.id)?.outcome.type;
  const isCommitted = logs.committed.has(call.key);
  const endpoint = frame.members[member - 1];
  const hasHappened: Record<string, boolean> = {
    asked: call.kind !== 'put' || logs.appended.has(call.key),
    replicating: isCommitted,
    committed: isCommitted,
    applied: logs.applied.has(`${member} ${call.key}`) && outcome !== 'ok',
    answered: outcome === 'ok',
    confirmingRead: call.kind !== 'put',
    reading: outcome === 'ok',
  };
  const about = `seed ${cluster.run.kernel.scenario.seed}, ${request.id} at ${frame.time}`;
  expect(
    done.filter((name) => !hasHappened[name]),
    about,
  ).toEqual([]);
  expect(row.status === 'done', about).toBe(outcome === 'ok');
  if (outcome === 'ok') expect(done, about).toEqual(names);
  if (outcome !== undefined && isCommitted) expect(done, about).toContain('committed');
  if (names.includes('refused')) expect(logs.appended, about).not.toContain(call.key);
  const open = frame.calls.find(({ id, state, answer }) => id === call.id && state === 'open' && answer === undefined);
  const isAsked = open !== undefined && hasPassed(frame, open.arrivesAt + 5 * frame.timing.slowestStep);
  const isSettled = isAsked && hasPassed(frame, (frame.lastFault?.at ?? 0) + 5 * frame.timing.slowestStep);
  if (isSettled && request.type === 'read' && endpoint !== undefined && canServe(modelOf(frame), endpoint, 'read') === 'no')
    expect(row.status, about).toBe('stuck');
  return `${row.status} at ${names[row.phases.findIndex(({ phase }) => phase === row.current)]}, ${done.at(-1) ?? 'nothing'} done`;
}

test('no phase is marked done that did not happen to that request', () => {
  const seen = new Set<string>();
  for (const seed of seedsOf(3)) {
    const prng = createPrng(seed, 'stories');
    const members = ordinalsUpTo(pick(prng, [3, 3, 5]));
    const cluster = createCluster(members.length, { seed, scenario: { quotaBytes: 40_000 + below(prng, 40_000) } });
    const logs: Logs = { appended: new Set(), committed: new Set(), applied: new Set() };
    const frameAt = followRun(cluster.run, ({ notifications, entries }) => {
      cluster.notifications.push(...notifications);
      for (const { kind, key } of entries) if (kind === 'put') logs.appended.add(key);
    });
    for (let time = 2 * SECOND; time < 14 * SECOND; time += STRIDE) {
      const frame = frameAt(time);
      readLogs(cluster, logs);
      for (const request of frame.operations)
        if ('call' in request && request.type !== 'local') seen.add(checkRow(cluster, logs, frame, request));
      if (chance(prng, 1, 30)) for (const action of drawFault(prng, members)) act(cluster, action);
      if (chance(prng, 1, 8)) drawRequest(prng, cluster, members);
    }
  }
  expect([...seen]).toEqual(
    expect.arrayContaining([
      'done at answered, answered done',
      'done at reading, reading done',
      'failed at refused, nothing done',
      'failed at answered, committed done',
      'abandoned at replicating, applied done',
      'abandoned at answered, committed done',
    ]),
  );
});
