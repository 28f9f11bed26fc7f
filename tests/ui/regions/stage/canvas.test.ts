/** The deltas sent to the painter worker, its interpolation of the playhead, and the rings around members. */
import { describe, expect, test } from 'vitest';
import { applyCanvasDelta, canvasDelta } from '../../../../src/ui/regions/stage/canvas/canvasState.ts';
import type { Pen } from '../../../../src/ui/regions/stage/canvas/glyphShapes.ts';
import { createPlayheadInterpolator, MAX_EXTRAPOLATION_MS } from '../../../../src/ui/regions/stage/canvas/playheadInterpolator.ts';
import { paintRings } from '../../../../src/ui/regions/stage/canvas/timerRings.ts';
import { layoutStage } from '../../../../src/ui/regions/stage/geometry/layout.ts';
import { frameAfter, timerLeft } from '../../../../src/view/index.ts';
import { flightOf, quietFrame } from '../../../view/buildFrame.ts';

describe('playhead interpolation', () => {
  /** Sends an update every 33 ms, at a thousandth of real time. */
  const steady = (messages: number) => {
    const interpolator = createPlayheadInterpolator();
    for (let update = 0; update <= messages; update++) interpolator.update(33 * update, 33 * update, true);
    return interpolator;
  };

  test('advances evenly and never passes the last update', () => {
    const interpolator = createPlayheadInterpolator();
    const shown: number[] = [];
    for (let ms = 0; ms < 660; ms++) {
      if (ms % 33 === 0) interpolator.update(ms, ms, true);
      shown.push(interpolator.at(ms));
      expect(interpolator.at(ms)).toBeLessThanOrEqual(ms - (ms % 33) + 0.001);
    }
    for (let ms = 100; ms < 660; ms++) expect((shown[ms] ?? 0) - (shown[ms - 1] ?? 0)).toBeCloseTo(1, 5);
  });

  test('advances in every frame, almost evenly, when updates are irregular', () => {
    const interpolator = createPlayheadInterpolator();
    const messages = Array.from({ length: 200 }, (_, i) => 33 * i + ([0, 7, -5, 12, 3, -8][i % 6] ?? 0));
    const shown: number[] = [];
    for (let frame = 0, update = 0; frame < 300; frame++) {
      const now = frame * 16.7;
      for (; (messages[update] ?? Number.POSITIVE_INFINITY) <= now; update++)
        interpolator.update(messages[update] ?? 0, messages[update] ?? 0, true);
      shown.push(interpolator.at(now));
    }
    const steps = shown.slice(1).map((time, i) => time - (shown[i] ?? 0));
    for (const step of steps.slice(20)) expect(Math.abs(step - 16.7)).toBeLessThan(4);
  });

  test('extrapolates at the last speed while updates are late, up to a limit', () => {
    const interpolator = steady(10);
    expect(interpolator.at(330 + 133)).toBeCloseTo(330 + 100, 5);
    expect(interpolator.at(330 + 5_000)).toBe(interpolator.at(330 + MAX_EXTRAPOLATION_MS));
    expect([interpolator.isMoving(330 + 133), interpolator.isMoving(330 + MAX_EXTRAPOLATION_MS)]).toEqual([true, false]);
  });

  test('shows the exact time after a pause or a seek', () => {
    const interpolator = steady(10);
    interpolator.update(335, 340, false);
    expect([interpolator.at(400), interpolator.isMoving(341)]).toEqual([335, false]);
    interpolator.update(50, 500, true);
    expect(interpolator.at(550)).toBe(50);
  });
});

test('a delta holds only what changed', () => {
  const first = quietFrame(3, 1);
  const all = canvasDelta(undefined, first);
  expect(Object.keys(all ?? {}).sort()).toEqual(['cut', 'flights', 'members', 'rings']);
  expect(canvasDelta(first, { ...first, time: first.time + 1 })).toBeUndefined();
});

test('applying deltas of added, changed and removed messages reproduces the messages in flight', () => {
  const flight = (id: number, more = {}) => flightOf({ id, kind: 'append', from: 1, to: 2, ...more });
  const [a, b, c, d] = [flight(1), flight(2), flight(3), flight(4)] as const;
  const lost = { ...b, lostAt: 5 };
  const frames = [[], [a, b, c], [b, c], [lost, c, d], [d], []].map((flights) => ({ ...quietFrame(3, 1), flights }));
  let state = applyCanvasDelta({ flights: [], cut: [], members: [], rings: [] }, {});
  const sent: unknown[] = [];
  for (const [i, frame] of frames.entries()) {
    const delta = canvasDelta(frames[i - 1], frame) ?? {};
    sent.push(delta.flights);
    state = applyCanvasDelta(state, delta);
    expect(state.flights).toEqual(frame.flights);
  }
  expect(sent[3]).toEqual({ changed: [lost, d], removed: [] });
  expect(sent[4]).toEqual({ changed: [], removed: [2, 3] });
});

describe('rings around members', () => {
  const layout = layoutStage(3, { width: 832, height: 424 });
  const colors = { hue: (term: number) => `hue${term}`, rule: 'rule', rule2: 'rule2' };
  const drawn = (time: number, at: { readonly isLeader: boolean; readonly heardAt: readonly number[] }) => {
    const strokes: string[] = [];
    const arcs: number[] = [];
    const context: Record<string, unknown> = {};
    for (const name of ['save', 'restore', 'translate', 'beginPath', 'fill', 'setLineDash']) context[name] = () => undefined;
    context.arc = (_x: number, _y: number, _r: number, from: number, to: number) => arcs.push(((to - from) * 180) / Math.PI);
    context.stroke = () => strokes.push(String(context.strokeStyle));
    const ring = { ordinal: 1, term: 4, health: 'up' as const, timerFrom: 0, timerAt: 1_000_000, voters: [1, 2, 3], ...at };
    paintRings(context as unknown as Pen, [{ ...ring, electionTimeout: 1_000_000 }], time, layout, colors);
    return { strokes, arcs };
  };

  test('the election timer runs down', () => {
    const { strokes, arcs } = drawn(750_000, { isLeader: false, heardAt: [] });
    expect(strokes).toEqual(['rule', 'hue4']);
    expect(arcs[1]).toBeCloseTo(90, 0);
  });

  test('the ring of the member that times out first gets shorter, and the others longer', () => {
    const quiet = quietFrame(3, 0);
    const timer = { timerFrom: quiet.time - 300_000, timerAt: quiet.time + 900_000, timeoutTicks: 12 };
    const before = { ...quiet, members: quiet.members.map((member) => ({ ...member, ...timer })) };
    const percents = [before, frameAfter(before, [{ type: 'timeoutFirst', member: 2 }])].map((frame) =>
      canvasDelta(undefined, frame)?.rings?.map((ring) => Math.round(100 * (timerLeft(ring, frame.time) ?? 0))),
    );
    expect(percents).toEqual([
      [75, 75, 75],
      [84, 50, 84],
    ]);
  });

  test('a leader has an arc for each other voter, coloured if it has recently heard from it', () => {
    expect(drawn(2_000_000, { isLeader: true, heardAt: [0, 1_900_000, 100_000] }).strokes).toEqual(['hue4', 'rule2']);
  });
});
