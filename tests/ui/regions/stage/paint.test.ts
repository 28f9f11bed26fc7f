/** Paints the stage's canvas into a recording context and checks glyphs, positions, bundling and lost messages. */
import { describe, expect, test } from 'vitest';
import { drawGlyph } from '../../../../src/ui/regions/sequence/messageGlyphs.ts';
import {
  MAX_GLYPHS,
  MAX_GLYPHS_PER_LANE,
  paintStage,
  type StagePen,
  type StageScene,
} from '../../../../src/ui/regions/stage/canvas/paint.ts';
import { layoutStage, linkSegment } from '../../../../src/ui/regions/stage/geometry/layout.ts';
import type { FlightKind, Frame } from '../../../../src/view/index.ts';
import { cutLinks, flightOf, quietFrame } from '../../../view/buildFrame.ts';

const layout = layoutStage(5, { width: 832, height: 424 });

/** Records calls with the colours current at the time, and tracks `translate`. */
function recordingContext() {
  const calls: {
    readonly name: string;
    readonly args: readonly unknown[];
    readonly x: number;
    readonly y: number;
    readonly stroke: string;
  }[] = [];
  const state = { x: 0, y: 0 };
  const stack: { x: number; y: number }[] = [];
  const fields: Record<string, unknown> = {};
  const context = new Proxy(fields, {
    get(target, name: string) {
      if (name in target) return target[name];
      return (...args: unknown[]) => {
        if (name === 'save') stack.push({ ...state });
        if (name === 'restore') Object.assign(state, stack.pop());
        if (name === 'translate') {
          state.x += args[0] as number;
          state.y += args[1] as number;
        }
        calls.push({ name, args, ...state, stroke: String(target.strokeStyle) });
      };
    },
    set(target, name: string, value) {
      target[name] = value;
      return true;
    },
  });
  return { pen: context as unknown as StagePen, calls };
}

function sceneOf({ frame, ...change }: Partial<StageScene> & Pick<StageScene, 'time'> & { readonly frame: Frame }): StageScene {
  const palette = {
    hue: (term: number) => `hue${term}`,
    foreground: 'ink',
    foreground2: 'ink2',
    fill: (term: number) => `fill${term}`,
    onFill: 'on',
    background: 'paper',
    stage: 'stage',
    fault: 'fault',
    rule: 'rule',
    rule2: 'rule2',
    ui: 'ui',
    mono: 'mono',
  };
  return {
    state: { ...frame, rings: [] },
    layout,
    barriers: [],
    palette,
    labels: [],
    highlighted: 0,
    backgroundAt: () => 'stage',
    ...change,
  };
}

describe('messages', () => {
  test('point where they go, in the hue of their entry, at the position of their time', () => {
    const { pen, calls } = recordingContext();
    const scene = sceneOf({
      frame: quietFrame(5, 1, { flights: [flightOf({ term: 3, entryTerm: 2 })] }),
      time: 6_000,
    });
    paintStage(pen, scene);
    expect(calls.filter((call) => call.name === 'stroke').map((call) => call.stroke)).toEqual(['hue2']);
    const { from, to } = linkSegment(layout, 1, 3);
    const [x = 0, y = 0] = (calls.find((call) => call.name === 'moveTo')?.args ?? []).map(Number);
    expect(Math.atan2(y, x)).toBeCloseTo(Math.atan2(to.y - from.y, to.x - from.x));
    const moved = calls.find((call) => call.name === 'translate');
    expect(moved?.x).toBeCloseTo((from.x + to.x) / 2);
    expect(moved?.y).toBeCloseTo((from.y + to.y) / 2);
    expect(calls.some((call) => call.stroke === 'fault')).toBe(false);
  });

  test('have another outline as a snapshot than as entries', () => {
    const outlineOf = (kind: FlightKind) => {
      const { pen, calls } = recordingContext();
      paintStage(pen, sceneOf({ frame: quietFrame(5, 1, { flights: [flightOf({ kind })] }), time: 6_000 }));
      return calls.filter((call) => call.name === 'lineTo').map((call) => call.args);
    };
    expect(outlineOf('snapshot')).not.toEqual(outlineOf('append'));
  });

  test('that will be lost have a red halo, unless the cause is visible', () => {
    const flight = flightOf({ lostAt: 9_000 });
    const lost = (cut: readonly boolean[]) => {
      const { pen, calls } = recordingContext();
      paintStage(pen, sceneOf({ frame: quietFrame(5, 1, { flights: [flight], cut }), time: 6_000 }));
      return calls.some((call) => call.name === 'stroke' && call.stroke === 'fault');
    };
    expect(lost(cutLinks())).toBe(true);
    expect(lost(cutLinks([1, 3]))).toBe(false);
  });

  test('that were lost get a red slash and disappear after fading', () => {
    const flights = [flightOf({ lostAt: 6_000 })];
    const painted = (time: number) => {
      const { pen, calls } = recordingContext();
      paintStage(pen, sceneOf({ frame: quietFrame(5, 1, { flights }), time }));
      return calls.filter((call) => call.name === 'stroke' && call.stroke === 'fault').length;
    };
    expect(painted(12_000)).toBe(1);
    expect(painted(17_000)).toBe(0);
  });

  test('more than six in a lane become dots with one pill that counts them', () => {
    const many = (count: number) =>
      Array.from({ length: count }, (_, i) => flightOf({ id: i, sentAt: i * 100, arrivesAt: 10_000 + i * 100 }));
    const painted = (count: number) => {
      const { pen, calls } = recordingContext();
      const scene = sceneOf({ frame: quietFrame(5, 1, { flights: many(count) }), time: 5_000 });
      paintStage(pen, scene);
      return {
        stamped: calls.filter((call) => call.name === 'fill' && call.x !== 0).length,
        texts: calls.filter((call) => call.name === 'fillText').map((call) => call.args[0]),
      };
    };
    expect(painted(MAX_GLYPHS_PER_LANE).stamped).toBe(MAX_GLYPHS_PER_LANE);
    expect(painted(MAX_GLYPHS_PER_LANE + 3)).toEqual({ stamped: 2, texts: [`×${MAX_GLYPHS_PER_LANE + 3}`] });
  });

  test('more than three hundred in all are dots only', () => {
    const flights = Array.from({ length: MAX_GLYPHS + 1 }, (_, i) => flightOf({ id: i, to: 2 + (i % 4) }));
    const { pen, calls } = recordingContext();
    const scene = sceneOf({ frame: quietFrame(5, 1, { flights }), time: 6_000 });
    paintStage(pen, scene);
    expect(calls.filter((call) => call.name === 'stroke')).toEqual([]);
    expect(calls.filter((call) => call.name === 'arc')).toHaveLength(MAX_GLYPHS + 1);
  });
});

test('no two kinds of message are drawn alike in the sequence diagram', () => {
  const kinds: readonly FlightKind[] = [
    'append',
    'commit',
    'ack',
    'reject',
    'heartbeat',
    'heartbeatAck',
    'preVote',
    'vote',
    'preVoteGranted',
    'preVoteRefused',
    'voteGranted',
    'voteRefused',
    'snapshot',
    'timeoutNow',
    'forward',
    'readIndex',
    'readIndexAnswer',
    'other',
  ];
  const drawings = [...kinds, 'readHeartbeat', 'request', 'answer', 'error', 'watch'].map((kind) => {
    const { pen, calls } = recordingContext();
    drawGlyph(pen, kind as FlightKind, 32, 1, { colour: 'c', onColour: 'o', background: 'g' });
    return JSON.stringify(calls);
  });
  expect(new Set(drawings).size).toBe(drawings.length);
});
