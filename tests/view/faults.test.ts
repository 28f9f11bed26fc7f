/** `Frame.faults` agrees with the simulation, undo restores it, and every action has its texts. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ENGLISH, formatAction, formatHeadline } from '../../src/i18n/index.ts';
import { advanceInline, createInlineRun, type Fault, freshScenario, MILLISECOND, packRows } from '../../src/sim/index.ts';
import {
  activeFaultsOf,
  createFrameBuilder,
  createRecording,
  describeFault,
  explain,
  isPaused,
  linkDelayOf,
  NO_FAULTS,
  project,
  record,
  undoFault,
} from '../../src/view/index.ts';
import { scaled } from '../scale.ts';
import { quietFrame, withChangeList } from './buildFrame.ts';

const BOTH_WAYS = [
  [1, 2],
  [2, 1],
] as const;

/** Plays faults at their times in ms. */
function play(faults: readonly (readonly [number, Fault])[]) {
  const journal = faults.map(([ms, action], order) => ({ at: ms * MILLISECOND, order, action }));
  const run = createInlineRun({ ...freshScenario(3, 1), boot: 'lean' }, { journal });
  const end = (journal.at(-1)?.at ?? 0) + MILLISECOND;
  const released = advanceInline(run, end);
  const recording = createRecording(3);
  record(recording, { ...released, rows: packRows(released.rows) }, end);
  const frameBuilder = createFrameBuilder(recording);
  return { kernel: run.kernel, frameAt: (ms = end / MILLISECOND) => project(frameBuilder, ms * MILLISECOND) };
}

const oneAfterAnother = (...faults: readonly Fault[]) => play(faults.map((fault, i) => [i + 1, fault]));

test('the headline reports a paused member, whether it is the leader or not', () => {
  const headline = (member: number) =>
    formatHeadline(
      ENGLISH,
      explain(withChangeList(quietFrame(3, 1, { time: 1_000_000, faults: { ...NO_FAULTS, paused: [member] } }))),
    ).statement;
  expect(headline(1)).toContain('Leader n1 is paused:');
  expect(headline(2)).toBe('n2 is paused.');
});

test('a member is paused until it resumes or crashes, also after seeking back', () => {
  const { frameAt } = oneAfterAnother(
    { type: 'pause', member: 2 },
    { type: 'pause', member: 3 },
    { type: 'resume', member: 2 },
    { type: 'crash', member: 3 },
    { type: 'restart', member: 3 },
  );
  expect([5, 0.9, 1, 2, 3, 4].map((ms) => frameAt(ms).faults.paused)).toEqual([[], [], [2], [2, 3], [3], []]);
});

test('pauses agree with the kernel, also for several actions in one instant', { tags: 'long' }, async () => {
  const step = fc.tuple(fc.nat(2), fc.constantFrom('crash', 'restart', 'pause', 'resume'));
  const property = fc.property(fc.array(step, { maxLength: 6, size: 'max' }), (steps) => {
    const { kernel, frameAt } = play(steps.toSorted(([a], [b]) => a - b).map(([ms, type]) => [ms, { type, member: 2 }]));
    expect(isPaused(frameAt(), 2)).toBe(kernel.members[1]?.isPaused);
  });
  await fc.assert(property, { numRuns: scaled(150) });
});

test('a link has the latency of its slower direction', () => {
  const { frameAt } = oneAfterAnother(
    { type: 'slow', links: [[1, 2]], latency: 50_000 },
    { type: 'slow', links: [[2, 1]], latency: 200_000 },
    { type: 'slow', links: [[2, 1]] },
  );
  expect([3, 0, 1, 2].map((ms) => linkDelayOf(frameAt(ms), 1, 2))).toEqual([50_000, undefined, 50_000, 200_000]);
});

const WALL: Fault = { type: 'cut', cause: 'wall:4', links: [[1, 3]], wall: { x1: 0, y1: 0, x2: 1, y2: 1 } };

test.each<Fault>([
  { type: 'crash', member: 1 },
  { type: 'pause', member: 1 },
  { type: 'resume', member: 3 },
  { type: 'cut', cause: 'hand', links: BOTH_WAYS },
  { type: 'cut', cause: 'isolate:2', links: BOTH_WAYS },
  { type: 'heal', cause: 'all', links: [...BOTH_WAYS, [1, 3]] },
  { type: 'heal', cause: 'wall:4', links: [[1, 3]] },
  { type: 'slow', links: BOTH_WAYS, latency: 200_000 },
  { type: 'slow', links: BOTH_WAYS },
])('undo reverses %j', (fault) => {
  const earlier: readonly Fault[] = [
    { type: 'pause', member: 3 },
    { type: 'cut', cause: 'hand', links: [[1, 2]] },
    { type: 'slow', links: [[1, 2]], latency: 50_000 },
    WALL,
  ];
  const stateAfter = (...more: readonly Fault[]) => {
    const { members, cut, walls, faults } = oneAfterAnother(...earlier, ...more).frameAt();
    return [members.map(({ health }) => health), cut, walls.map(({ id, line }) => [id, line]), faults];
  };
  expect(stateAfter(fault)).not.toEqual(stateAfter());
  expect(stateAfter(fault, ...undoFault(fault, oneAfterAnother(...earlier).frameAt()))).toEqual(stateAfter());
});

test.each<[Fault, string, string, string]>([
  [{ type: 'crash', member: 2 }, 'crash n2', 'n2 crashed', 'n2 crashed'],
  [{ type: 'electionTimeout', members: [1, 2] }, 'timeouts', '2 members timed out together', 'n1, n2 timed out'],
  [{ type: 'cut', cause: 'hand', links: BOTH_WAYS }, 'cut n1–n2', 'Cut the link between n1 and n2', 'n1–n2 cut'],
  [{ type: 'cut', cause: 'hand', links: [[2, 1]] }, 'cut n2 → n1', 'Cut n2 → n1', 'n1–n2 cut'],
  [{ type: 'cut', cause: 'isolate:2', links: BOTH_WAYS }, 'isolate n2', 'n2 isolated', 'n2 isolated'],
  [WALL, 'partition', 'Network partitioned', 'partitioned'],
  [{ type: 'heal', cause: 'wall:4', links: [...BOTH_WAYS, [1, 3]] }, 'heal partition', 'Partition healed', 'healed'],
  [{ type: 'slow', links: BOTH_WAYS }, 'new latency', 'Latency reset on the link between n1 and n2', 'new latency n1–n2'],
])('%j has a timeline label, a toast and a branch name', (fault, ...texts) => {
  const { label, done, branch } = formatAction(ENGLISH, describeFault(fault));
  expect([label[0], done, branch]).toEqual(texts);
});

test('the active faults are listed at the playhead, and each undo ends its own fault only', () => {
  const linksOf = (member: number) =>
    [1, 2, 3].flatMap((other) =>
      other === member
        ? []
        : ([
            [member, other],
            [other, member],
          ] as const),
    );
  const faults: readonly Fault[] = [
    { type: 'crash', member: 3 },
    { type: 'pause', member: 2 },
    { type: 'cut', cause: 'wall:1', links: linksOf(1), wall: { x1: 0, y1: 0, x2: 1, y2: 1 } },
    { type: 'cut', cause: 'isolate:2', links: linksOf(2) },
    { type: 'cut', cause: 'hand', links: [[2, 1]] },
    { type: 'slow', links: BOTH_WAYS, latency: 200 * MILLISECOND },
    { type: 'isolateClient', client: 4 },
  ];
  const listAfter = (...more: readonly Fault[]) => activeFaultsOf(oneAfterAnother(...faults, ...more).frameAt());
  const all = listAfter();
  expect(all.map(({ description }) => formatAction(ENGLISH, description).active)).toEqual([
    'n3 is down',
    'n2 is paused',
    'Partition: n1 cut off from the others',
    'n2 is isolated',
    'The link n2 → n1 is cut',
    '200 ms latency on the link between n1 and n2',
    'Client 4 is cut off',
  ]);
  expect(activeFaultsOf(oneAfterAnother(...faults).frameAt(2.5))).toEqual(all.slice(0, 2));
  for (const fault of all) expect(listAfter(...fault.undo)).toEqual(all.filter((other) => other !== fault));
});
