/** The log, the members, the requests, the inspector and the headline agree on which entries can never be committed. */
import { expect, test } from 'vitest';
import type { Scenario } from '../../../../src/sim/index.ts';
import { writeOutcomeOf } from '../../../../src/view/facts/requestState.ts';
import { entryStatus, type Frame, logGrid, uncommittedPut } from '../../../../src/view/index.ts';
import { openCluster } from './typedCluster.ts';

const BOTH = { write: 'x = 1', index: 2, later: [{ write: 'x = 2' }], owner: undefined };
const OPEN = { struck: [], pending: ['2'], entries: ['uncommitted', 'uncommitted'], requests: ['open', 'open'] };
const DOOMED = { struck: [2, 3], pending: [], entries: ['doomed', 'doomed'], requests: ['lost', 'lost'] };

/** The isolated leader n3 has appended the entries 2 and 3 of term 1. */
async function withTail(settings: Partial<Scenario> = {}) {
  const cluster = openCluster(5, settings);
  await cluster.enter('fault isolate 3');
  await cluster.enter('put x 1 --endpoints=n3:2379 --command-timeout=60s', 0.1, 2);
  await cluster.enter('put x 2 --command-timeout=60s', 0.1, 3);
  return cluster;
}

function verdictsOf(frame: Frame) {
  const rows = logGrid(frame, { columns: 4, last: 4 }).groups.flatMap((group) => group.rows);
  return {
    struck: rows.flatMap(({ cells }) => cells.filter(({ isDoomed }) => isDoomed).map(({ index }) => index)),
    pending: frame.members.flatMap((member) => uncommittedPut(frame, member, 'x') ?? []),
    entries: [2, 3].map((index) => entryStatus(frame, { term: 1, index }).state),
    requests: frame.calls.filter(({ term }) => term === 1).map((call) => writeOutcomeOf(frame, call)),
  };
}

test('the whole tail is doomed once a later term commits, and the heal reports all of it', async () => {
  const { run, enter, largeLine } = await withTail();
  expect(verdictsOf(run.frame())).toEqual(OPEN);
  await enter('', 3);
  expect(verdictsOf(run.frame())).toEqual(DOOMED);
  expect(largeLine()).toMatchObject({ type: 'writeLost', ...BOTH });
  await enter('fault heal', 1);
  expect(largeLine()).toMatchObject({ type: 'writeDiscarded', members: ['n3'], ...BOTH });
});

test('the tail stays doomed when the others compact their logs, and a snapshot discards it', async () => {
  const { run, enter, latest } = await withTail({ snapshotCount: 5, catchUpEntries: 2 });
  await enter('', 2);
  for (let i = 0; i < 8; i++) await enter(`put y ${i}`, 0.1);
  expect(run.frame().members[4]?.firstIndex).toBeGreaterThan(4);
  expect(verdictsOf(run.frame())).toEqual(DOOMED);
  await enter('fault heal', 1);
  expect(latest().find((fact) => fact.type === 'writeDiscarded')).toMatchObject(BOTH);
});

test('as in Figure 8, a later leader that commits nothing dooms nothing', async () => {
  const { run, enter } = await withTail();
  await enter('fault drop MsgApp 5>1,2,4', 2);
  expect(run.frame().members[4]?.role).toBe('leader');
  expect(verdictsOf(run.frame())).toEqual(OPEN);
  for (const line of ['fault stop 5', 'fault heal', 'fault first 3']) await enter(line, 0.01);
  await enter('', 4);
  // Only the entry of n5 is struck out.
  expect(verdictsOf(run.frame())).toMatchObject({ struck: [2], entries: ['committed', 'committed'] });
});

test('a request is not lost before its entry is struck out', async () => {
  const { run, enter } = await withTail();
  await enter('fault drop MsgAppResp 1,2,4>5', 2);
  await enter('fault stop 5');
  expect(verdictsOf(run.frame())).toEqual(OPEN);
});

test('nothing is doomed while a switch breaks the safety of Raft', async () => {
  const { run, enter } = await withTail({ unsafe: ['no-fsync'] });
  await enter('', 3);
  expect(verdictsOf(run.frame())).toEqual(OPEN);
});
