/** Image export: canvas calls are recorded as a display list, any text gives a well-formed SVG, and the timeline is cropped. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createCanvasRecorder } from '../../../../src/ui/components/image/canvasRecorder.ts';
import {
  arcPath,
  boxPath,
  type DisplayItem,
  type DisplayList,
  IDENTITY,
  parseColour,
} from '../../../../src/ui/components/image/displayList.ts';
import { toSvg } from '../../../../src/ui/components/image/svg.ts';
import { DEFAULT_DRAWN } from '../../../../src/ui/core/views/drawnParts.ts';
import { timelineExcerpt } from '../../../../src/ui/features/imageExport/timelineExcerpt.ts';
import { createPainter, type Paintable } from '../../../../src/ui/regions/stage/canvas/painter.ts';
import { layoutStage, linkSegment } from '../../../../src/ui/regions/stage/geometry/layout.ts';
import type { FlightKind, Timeline, TimelineEvent } from '../../../../src/view/index.ts';
import { timelineUntil } from '../../../../src/view/index.ts';
import { scaled } from '../../../scale.ts';
import { flightOf, quietFrame } from '../../../view/buildFrame.ts';

const COLOR = { hex: '#1b2126', alpha: 1 };
const FONT = { family: '"Inter Variable", Inter, "Noto Sans CJK SC"', size: 12, weight: '600', spacing: 0 };
const textItem = (text: string): DisplayItem => ({
  type: 'text',
  text,
  x: 1,
  y: 2,
  anchor: 'start',
  matrix: IDENTITY,
  font: FONT,
  fill: COLOR,
  stroke: undefined,
});
const displayListOf = (parts: readonly DisplayItem[], title = ''): DisplayList => ({
  width: 1280,
  height: 720,
  background: COLOR,
  parts,
  title,
});

describe('the recording canvas', () => {
  const layout = layoutStage(5, { width: 1000, height: 700 });
  const colours = {
    hues: Array.from({ length: 9 }, (_, hue) => `#00000${hue}`),
    fills: Array.from({ length: 9 }, (_, hue) => `#ffff0${hue}`),
    ...{
      foreground: '#111111',
      foreground2: '#222222',
      onFill: '#ffffff',
      background: '#fafafa',
      stage: '#fbfbfb',
      shaded: '#eeeeee',
    },
    ...{ fault: '#ff0000', rule: '#333333', rule2: '#444444', ui: 'Inter', mono: 'JetBrains Mono' },
  };
  /** Records the stage painter's output at a device pixel ratio of 2. */
  const drawn = (kinds: readonly FlightKind[], lostAt?: number): readonly DisplayItem[] => {
    const recorder = createCanvasRecorder({ font: '', measureText: () => ({ width: 1 }) as TextMetrics });
    // In Firefox, a transferred canvas gives its context only once.
    const contexts = [recorder.context];
    const getContext = () => contexts.pop() ?? expect.unreachable('a second getContext');
    const painter = createPainter({ width: 0, height: 0, getContext } satisfies Paintable);
    painter.setOptions({ layout, colours, barriers: [], shaded: [], highlighted: 0, paused: [], drawn: DEFAULT_DRAWN, scale: 2 });
    const flights = kinds.map((kind, id) => flightOf({ id: id + 1, kind, term: 3, count: 7, lostAt }));
    painter.update({ flights: { changed: flights, removed: [] }, members: quietFrame(5, 1).members });
    const stop = { time: 0, x: 400, y: 300 };
    const parts = [{ text: 'AppendEntries 4', x: 0, y: 0, width: 120 }];
    painter.setLabels([{ flight: 1, parts, entryTerm: 3, start: stop, end: stop, width: 120, height: 20 }]);
    painter.paint(1_000);
    painter.paint(6_000);
    return recorder.parts();
  };

  it('records each message at its position, in the colour of its term, with its label as text', () => {
    const parts = drawn(['append']);
    const { from, to } = linkSegment(layout, 1, 3);
    const textItems = parts.filter((part) => part.type === 'text');
    expect(textItems.map(({ text, fill }) => [text, fill?.hex])).toEqual([['AppendEntries 4', '#111111']]);
    const [, , , , x, y] = parts.find((part) => part.type === 'shape' && part.fill?.hex === '#ffff03')?.matrix ?? IDENTITY;
    expect(x / 2).toBeCloseTo((from.x + to.x) / 2);
    expect(y / 2).toBeCloseTo((from.y + to.y) / 2);
  });

  it('records a shape for every kind of message', () => {
    const kinds: readonly FlightKind[] = [
      ...(['append', 'commit', 'ack', 'reject', 'heartbeat', 'heartbeatAck', 'preVote', 'vote', 'preVoteGranted'] as const),
      ...(['preVoteRefused', 'voteGranted', 'voteRefused', 'snapshot', 'timeoutNow', 'forward', 'readIndex'] as const),
      ...(['readIndexAnswer', 'other'] as const),
    ];
    for (const kind of kinds) {
      const parts = drawn([kind], 9_000);
      expect(parts.length, kind).toBeGreaterThan(1);
      for (const part of parts) if (part.type !== 'text') expect(part.d, kind).toMatch(/^M-?[\d.]+ -?[\d.]+([MLHVQCAZ]|[-\d. ])+$/);
    }
  });
});

describe('paths and colours', () => {
  it('a full circle ends where it starts', () => {
    expect(arcPath(0, 0, 5, 0, 2 * Math.PI)).toBe('A5 5 0 0 1 -5 0A5 5 0 0 1 5 0');
    expect(arcPath(0, 0, 5, 0, Math.PI, true)).toBe('A5 5 0 0 0 0 -5A5 5 0 0 0 -5 0');
    expect(boxPath(0, 0, 4, 2, [9, 9, 9, 9])).toBe('M1 0H3A1 1 0 0 1 4 1V1A1 1 0 0 1 3 2H1A1 1 0 0 1 0 1V1A1 1 0 0 1 1 0Z');
  });

  it('parses the colour notations that browsers return', () => {
    const blue = { hex: '#3355c4', alpha: 1 };
    for (const value of ['#3355c4', 'rgb(51, 85, 196)', 'color(srgb 0.2 0.33333 0.76863)'])
      expect(parseColour(value)).toEqual(blue);
    expect(parseColour('rgba(51, 85, 196, 0.5)', 0.5)).toEqual({ ...blue, alpha: 0.25 });
    expect(parseColour('#fff')).toEqual({ hex: '#ffffff', alpha: 1 });
    for (const value of ['none', 'transparent', '', 'rgba(0, 0, 0, 0)']) expect(parseColour(value)).toBeUndefined();
  });
});

describe('the SVG file', () => {
  it('is well-formed for any text', { tags: 'long' }, async () => {
    const anyText = fc.oneof(
      fc.string({ unit: 'binary', maxLength: 40 }),
      fc.constantFrom('</text><script>', '&amp;', '"\'<!--', ']]>'),
    );
    await fc.assert(
      fc.property(anyText, anyText, (text, title) => {
        const svg = toSvg(displayListOf([textItem(text)], title), [], 1920);
        const outside = svg.replace(/<\/?[a-zA-Z][^<>]*>/g, '');
        expect(outside).not.toMatch(/[<>]|&(?!(amp|lt|gt|quot);)|\p{Cs}/u);
        const value = /<text[^>]*>([^<]*)<\/text>/.exec(svg)?.[1] ?? '';
        const read = value.replaceAll('&lt;', '<').replaceAll('&gt;', '>').replaceAll('&quot;', '"').replaceAll('&amp;', '&');
        expect(read).toBe(
          [...text].filter((letter) => !/[^\t\n\r -\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/u.test(letter)).join(''),
        );
      }),
      { numRuns: scaled(100) },
    );
  });

  it('embeds the fonts that it uses, under their installed names', () => {
    const letters = [
      { family: 'Inter Variable', weight: '100 900', data: 'AAAA' },
      { family: 'JetBrains Mono Variable', weight: '100 800', data: 'BBBB' },
    ];
    const svg = toSvg(displayListOf([textItem('n1')]), letters, 2560);
    expect(svg).toContain('width="2560" height="1440" viewBox="0 0 1280 720"');
    expect(svg).toContain('@font-face{font-family:"Inter";font-weight:100 900;src:url(data:font/woff2;base64,AAAA)');
    expect(svg).toContain(`font-family="Inter, 'Noto Sans CJK SC'"`);
    expect(svg).not.toContain('BBBB');
  });
});

describe('the timeline excerpt', () => {
  const event = (seconds: number, kind: TimelineEvent['kind'], text = ''): TimelineEvent => ({
    time: seconds * 1_000_000,
    kind,
    fault: kind === 'cut' || kind === 'crash',
    members: [1, 3],
    text,
  });
  const run: Timeline = {
    live: 100_000_000,
    segments: [{ member: 1, from: 0, to: 100_000_000, term: 2, role: 'leader' }],
    bands: [
      { from: 0, to: 60_000_000, term: 2, leader: 1 },
      { from: 60_000_000, to: 100_000_000, term: 3, leader: 2 },
    ],
    events: [event(1, 'crash'), event(2, 'restart'), event(18, 'call', 'put a 1'), event(18.02, 'cut'), event(30, 'heal')],
  };

  it('ends at the playhead and starts before the latest action and request', () => {
    const truncated = timelineUntil(run, 23_000_000);
    expect([truncated.live, truncated.segments[0]?.to, truncated.bands.map(({ to }) => to)]).toEqual([
      23_000_000,
      23_000_000,
      [23_000_000],
    ]);
    expect(truncated.events.map(({ kind }) => kind)).toEqual(['crash', 'restart', 'call', 'cut']);
    const span = timelineExcerpt(truncated);
    expect(span.from).toBeLessThan(18_000_000);
    // Only a small margin follows the playhead.
    expect((23_000_000 - span.from) / (span.to - span.from)).toBeCloseTo(0.92);
  });

  it('includes recent events but not much older ones', () => {
    const from = (seconds: number) => timelineExcerpt(timelineUntil(run, seconds * 1_000_000)).from / 1_000_000;
    expect(from(95)).toBeLessThan(18);
    expect(from(19)).toBeGreaterThan(10);
    expect(from(19)).toBeLessThan(18);
    expect(timelineExcerpt({ live: 0, segments: [], bands: [], events: [] }).to).toBeGreaterThan(0);
  });
});
