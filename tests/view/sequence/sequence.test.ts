/** The sequence model against the frames of the same run, and happens-before against a search of the message graph. */

import { describe, expect, it } from 'vitest';
import { expandRows } from '../../../src/view/fold/compressedRows.ts';
import {
  activityAt,
  coneOfEvent,
  createRecording,
  detailOf,
  eventRefOfRow,
  faultBandsIn,
  findEventOfRef,
  record,
  type SequenceIndex,
  sampleEvents,
  sequenceEventAt,
  sequenceOf,
} from '../../../src/view/index.ts';
import { addFault } from '../../../src/view/sequence/faultBands.ts';
import { createSceneRun } from '../../ui/inlineRun.ts';
import { askAt } from '../observedRun.ts';
import { sequenceEvents } from './sequenceEvents.ts';

const ALL = { hidden: [] };
const WHOLE = { from: 0, to: 10_000_000 };

/** A partition with two leaders that is healed; then n2 crashes, and the links to n5 are cut while a message is on them. */
async function createEventfulRun() {
  const run = createSceneRun('healed');
  run.act({ type: 'crash', member: 2 });
  await run.advanceTo(4_000_000);
  while (!run.frame().flights.some(({ to, lostAt }) => to === 5 && lostAt === undefined)) await run.advanceTo(run.live() + 5_000);
  run.act({ type: 'cut', cause: 'isolate:5', links: [1, 2, 3, 4].map((from) => [from, 5] as const) });
  await run.advanceTo(run.live() + 300_000);
  return run;
}

describe('the sequence model', { tags: 'long' }, () => {
  let shared: ReturnType<typeof createEventfulRun> | undefined;
  const load = async () => {
    shared ??= createEventfulRun();
    const run = await shared;
    return { run, index: sequenceOf(run.recording()) };
  };

  it('gives each message the fate that the stage shows', async () => {
    const { run, index } = await load();
    const fates = new Set<string>();
    for (const event of sequenceEvents(index, { from: 2_000_000, to: run.live() - 50_000 }, ALL)) {
      if (event.type !== 'message') continue;
      run.seek(event.loss?.at ?? event.arrivesAt - 1);
      const flight = run.frame().flights.find(({ id }) => id === event.flight);
      expect(flight).toMatchObject({ kind: event.message, from: event.from, to: event.to, lostAt: event.loss?.at });
      if (event.loss?.cause === 'stopped') expect(event.to).toBe(2);
      fates.add(event.loss === undefined ? 'delivered' : event.row.r < 0 ? 'cut before' : event.loss.cause);
    }
    expect([...fates].sort()).toEqual(['cut', 'cut before', 'delivered', 'stopped']);
  });

  it('indexes the same events batch by batch as all at once', async () => {
    const { run, index } = await load();
    const { actions, batches, live } = run.recording();
    const growing = { ...createRecording(5), actions };
    for (const rows of batches.map(expandRows)) {
      record(growing, { rows, actions: [], entries: [], changes: [], stores: [], statuses: [] }, live);
      sequenceOf(growing);
    }
    expect(JSON.stringify(sequenceEvents(sequenceOf(growing), WHOLE, ALL))).toBe(JSON.stringify(sequenceEvents(index, WHOLE, ALL)));
  });

  it('orders an instant causally: the role, then the log, then the messages', async () => {
    const { index } = await load();
    const events = sequenceEvents(index, WHOLE, ALL);
    const typesAt = (at: number | undefined) => [...new Set(events.filter((event) => event.at === at).map(({ type }) => type))];
    const elected = events.find((event) => event.type === 'role' && event.role === 'leader');
    expect(typesAt(elected?.at)).toEqual(['role', 'append', 'message']);
    const synced = events.find((event) => event.type === 'fsync' && event.member === 2 && event.at > 1_500_000);
    expect(typesAt(synced?.at)).toEqual(['fsync', 'message']);
  });

  it('has a band for each fault, from its start to its repair', async () => {
    const { index } = await load();
    expect(faultBandsIn(index, WHOLE)).toMatchObject([
      { description: { is: 'split' }, members: [1, 2], from: 2_150_000, to: 3_550_000 },
      { description: { is: 'stop' }, members: [2], to: Number.POSITIVE_INFINITY },
      { description: { is: 'isolate' }, members: [5], to: Number.POSITIVE_INFINITY },
    ]);
    expect(faultBandsIn(index, { from: 0, to: 2_000_000 })).toEqual([]);
  });

  it('has a band on the lane of a paused client', () => {
    const state = { bands: [], active: new Map(), startedAt: new Map() };
    addFault(state, { type: 'pauseClient', client: 2 }, 0, 10);
    addFault(state, { type: 'rejoinClient', client: 2 }, 1, 20);
    addFault(state, { type: 'resumeClient', client: 2 }, 2, 30);
    expect(state.bands).toMatchObject([{ members: [-2], from: 10, to: 30 }]);
  });

  it('finds a write whole, also during the idle time after it', async () => {
    const { index } = await load();
    const write = activityAt(index, 1_500_001, ALL);
    expect(write).toEqual({ from: 1_500_000, to: expect.closeTo(1_543_000, -4), isTruncated: false, isSilent: false });
    expect(activityAt(index, 2_100_000, ALL)).toEqual(write);
    expect(activityAt(index, 2_200_000, ALL)).toMatchObject({ from: 2_150_000, isSilent: true });
  });

  it('lists the messages in flight at an instant, and folds the most numerous kinds', async () => {
    const { index } = await load();
    const { events } = detailOf(index, { from: 1_505_000, to: 1_505_001 }, { hidden: ['heartbeat'] }, 100);
    expect(events.map((event) => event.type === 'message' && event.message)).toEqual(['append', 'append', 'append', 'append']);
    const overview = detailOf(index, WHOLE, ALL, 100);
    expect(overview.events.length).toBeLessThanOrEqual(100);
    expect(overview.folded).toContain('heartbeat');
    expect(overview.folded).not.toContain('client');
  });

  it('samples exactly the slots that have an event', async () => {
    const { index } = await load();
    const kinds = ['heartbeat', 'replication'] as const;
    const sent = sequenceEvents(index, WHOLE, ALL).filter(
      (event) => event.type === 'message' && event.from === 1 && kinds.some((kind) => kind === event.kind),
    );
    const samples = sampleEvents(index, WHOLE, 200, { kinds, lanes: [1], isLost: false });
    const slots = [...samples].flatMap((id, slot) => (id < 0 ? [] : slot));
    expect(slots).toEqual([...new Set(sent.map(({ at }) => Math.floor(at / 50_000)))]);
  });

  it('finds an event by its causal reference, and a message by that of its arrival', async () => {
    const { index } = await load();
    for (const event of sequenceEvents(index, { from: 1_500_000, to: 1_550_000 }, ALL)) {
      expect(findEventOfRef(index, eventRefOfRow(event.row) ?? { id: '', at: 0 })?.id).toBe(event.id);
      if (event.type === 'message')
        expect(findEventOfRef(index, { id: `receive:${event.flight}`, at: event.arrivesAt })?.id).toBe(event.id);
    }
  });

  it('computes happens-before as a search of the messages does', async () => {
    const { index } = await load();
    const { at, from, to } = index.columns;
    const marks = Array.from({ length: index.count }, (_, id) => id).filter((id) => to[id] === 0 && from[id] !== 0);
    const sample = marks.filter((_, i) => i % 5 === 0);
    const reach = new Map(sample.map((id) => [id, earliestReach(index, id)]));
    const precedes = (a: number, b: number) => (reach.get(a)?.get(from[b] ?? 0) ?? Number.POSITIVE_INFINITY) <= (at[b] ?? 0);
    let concurrent = 0;
    for (const id of sample) {
      const expected = sample.filter((other) => precedes(id, other) || precedes(other, id));
      expect(sample.filter(coneOfEvent(index, id).includes)).toEqual(expected);
      concurrent += sample.length - expected.length;
    }
    expect(concurrent).toBeGreaterThan(50);
  });
});

/** The first time on each lane that a chain of delivered messages from an event reaches, by relaxing until nothing changes. */
function earliestReach(index: SequenceIndex, id: number): Map<number, number> {
  const { at, from, to } = index.columns;
  const reach = new Map([[from[id] ?? 0, at[id] ?? 0]]);
  const delivered = sequenceEvents(index, { from: sequenceEventAt(index, id).at, to: WHOLE.to }, ALL).flatMap((event) =>
    'arrivesAt' in event && !('loss' in event && event.loss) ? [event] : [],
  );
  const timeOn = (lane = 0) => reach.get(lane) ?? Number.POSITIVE_INFINITY;
  for (;;) {
    const next = delivered.find((event) => event.at >= timeOn(from[event.id]) && event.arrivesAt < timeOn(to[event.id]));
    if (next === undefined) return reach;
    reach.set(to[next.id] ?? 0, next.arrivesAt);
  }
}

it('marks the download of a snapshot as canceled only if its client has canceled it', async () => {
  const run = createSceneRun('healed');
  run.act({ type: 'pause', member: 2 });
  for (const member of [1, 2]) run.act(askAt(member, 100 + member, { type: 'snapshot' }));
  await run.advanceTo(run.live() + 100_000);
  run.act({ type: 'cancel', call: 102 });
  await run.advanceTo(run.live() + 100_000);
  expect(sequenceEvents(sequenceOf(run.recording()), WHOLE, ALL).filter(({ type }) => type === 'abort')).toMatchObject([
    { call: 102 },
  ]);
});
