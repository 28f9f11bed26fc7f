/** The sequence diagram's layout, range arithmetic and export, without a browser. */
import { describe, expect, it } from 'vitest';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { toSvg } from '../../../../src/ui/components/image/svg.ts';
import { diagramLabels } from '../../../../src/ui/regions/sequence/labels.ts';
import { eventAtPoint, layoutDiagram } from '../../../../src/ui/regions/sequence/layout/layoutDiagram.ts';
import type { DiagramInput } from '../../../../src/ui/regions/sequence/layout/primitives.ts';
import { PRINT_PALETTE } from '../../../../src/ui/regions/sequence/paint.ts';
import { highlightOf, idOfSelectable, selectableOf } from '../../../../src/ui/regions/sequence/selection.ts';
import { toDisplayList } from '../../../../src/ui/regions/sequence/toDisplayList.ts';
import { followPlayhead, panRange, spanOf, zoomRange } from '../../../../src/ui/regions/sequence/viewport.ts';
import { sequenceEventAt, sequenceOf } from '../../../../src/view/index.ts';
import { sequenceEvents } from '../../../view/sequence/sequenceEvents.ts';
import { createSceneRun } from '../../inlineRun.ts';

const WRITE = { from: 1_497_000, to: 1_550_000 };
/** n1's put after the partition: three of its four AppendEntries are lost. */
const LOSSES = { from: 2_298_000, to: 2_330_000 };
let scene: ReturnType<typeof createSceneRun> | undefined;

function inputOf(overrides: Partial<DiagramInput>): DiagramInput {
  scene ??= createSceneRun('healed');
  return {
    index: sequenceOf(scene.recording()),
    segments: scene.timeline().segments,
    members: 5,
    range: WRITE,
    filter: { hidden: ['heartbeat'] },
    live: scene.live(),
    playhead: scene.live(),
    highlight: undefined,
    width: 1200,
    height: 175,
    fontSize: 12,
    palette: { ...PRINT_PALETTE, term: (term) => `#00000${term}` },
    labels: diagramLabels(ENGLISH),
    measure: (text) => 6.5 * text.length,
    ...overrides,
  };
}

const textsOf = (input: DiagramInput) => layoutDiagram(input).clipped.filter((each) => each.type === 'text');

describe('the sequence diagram', { tags: 'long' }, () => {
  it('names a write’s request, messages and marks', () => {
    const texts = textsOf(inputOf({ height: 500 })).map(({ text }) => text.replace(/\d+/, 'N'));
    expect(texts).toEqual(expect.arrayContaining(['put name etcd', 'AppendEntries [N]', 'accepted N', 'commit N', 'OK']));
  });

  it('keeps labels apart and coordinates near the plot, from a microsecond to an hour', () => {
    for (const size of [{}, { width: 390, height: 480 }]) {
      for (let span = 1; span < 4e9; span *= 7) {
        const from = Math.max(0, 2_304_000 - span / 2);
        const input = inputOf({ ...size, range: { from, to: from + span } });
        const texts = textsOf(input);
        const overlaps = texts.filter((a) =>
          texts.some((b) => a !== b && Math.abs(a.y - b.y) < 10 && a.x <= b.x && b.x < a.x + 6.5 * a.text.length),
        );
        expect(overlaps).toEqual([]);
        const xs = layoutDiagram(input).clipped.flatMap((each) =>
          each.type === 'line' ? [each.from.x, each.to.x] : 'x' in each ? each.x : each.xs,
        );
        expect(xs.filter((x) => !(x >= 0 && x <= input.width + 50))).toEqual([]);
      }
    }
  });

  it('ends a lost message between two lanes, with a slash', () => {
    const { clipped, frame } = layoutDiagram(inputOf({ range: LOSSES, height: 500 }));
    const laneYs = frame.flatMap((each) => (each.type === 'text' && /^n\d$/.test(each.text) ? each.y : []));
    const slashes = clipped.filter((each) => each.type === 'slash');
    expect(slashes).toHaveLength(3);
    for (const { y } of slashes) expect(Math.min(...laneYs.map((laneY) => Math.abs(laneY - y)))).toBeGreaterThan(30);
  });

  it('does not dash a message before it is lost', () => {
    const dashedAt = (live: number) =>
      layoutDiagram(inputOf({ range: LOSSES, live })).clipped.filter(
        (each) => each.type === 'line' && each.dash && each.from.x !== each.to.x && each.from.y !== each.to.y,
      );
    const losses = sequenceEvents(inputOf({}).index, LOSSES, { hidden: ['heartbeat'] }).flatMap((each) =>
      'loss' in each && each.loss ? each.loss.at : [],
    );
    expect(dashedAt(LOSSES.to)).not.toEqual([]);
    expect(dashedAt(Math.min(...losses) - 1)).toEqual([]);
  });

  it('writes a new term and role on the member’s own lane, also in a low view', () => {
    const { clipped, frame } = layoutDiagram(inputOf({ range: { from: 2_900_000, to: 3_500_000 } }));
    const laneAt = (y: number) => frame.flatMap((each) => (each.type === 'text' && each.y === y ? each.text : []))[0];
    const terms = clipped.flatMap((each) =>
      each.type === 'text' && /term 3/.test(each.text) ? `${laneAt(each.y)} ${each.text}` : [],
    );
    expect(terms.sort()).toEqual(['n3 term 3', 'n4 leader · term 3', 'n5 term 3']);
  });

  it('finds the event under each glyph and mark, and finds it again from the selection', () => {
    const input = inputOf({ height: 500 });
    const diagram = layoutDiagram(input);
    const drawn = diagram.clipped.filter((each) => each.type === 'glyph' || each.type === 'mark');
    expect(drawn.length).toBeGreaterThan(30);
    for (const each of drawn) {
      const event = sequenceEventAt(input.index, eventAtPoint(diagram, each, 6) ?? -1);
      if (each.type === 'mark') expect(event.type).toBe(each.shape);
      else if (event.type === 'message') expect(event.message).toBe(each.kind);
      expect(idOfSelectable(input.index, selectableOf(event) ?? { type: 'wall', wall: 0 })).toBe(event.id);
    }
  });

  it('fades what is concurrent with the selected event', () => {
    const { index, filter } = inputOf({});
    const fsync = sequenceEvents(index, WRITE, filter).find((event) => event.type === 'fsync' && event.member === 2);
    const item = fsync && selectableOf(fsync);
    const { clipped, frame } = layoutDiagram(inputOf({ highlight: item && highlightOf(index, item, fsync?.id) }));
    expect(frame.flatMap((each) => (each.type === 'text' && /causal/.test(each.text) ? each.text : []))).toHaveLength(2);
    const opaque = clipped.flatMap((each) => (each.type === 'mark' && each.alpha === 1 ? each.shape : []));
    // The leader's append precedes it and every commit follows it; the other followers' writes are concurrent.
    expect(opaque.filter((shape) => shape === 'append')).toHaveLength(2);
    expect(opaque.filter((shape) => shape === 'commit')).toHaveLength(5);
  });

  it('exports black on white with the terms as text, and without the playhead', () => {
    const fonts = { plain: '500 14px Inter', bold: '600 14px Inter', mono: '400 14px monospace' };
    const svg = toSvg(toDisplayList(inputOf({ range: LOSSES, palette: PRINT_PALETTE }), fonts, 'title'), [], 1280);
    for (const text of ['term 2', 'partition', 'put color red']) expect(svg).toContain(`>${text}<`);
    expect(svg).not.toContain('playhead');
    const halo = /<text[^>]* stroke-width="([\d.]+)"/.exec(svg)?.[1];
    expect(Number(halo), 'a label’s halo is wider than a space, px').toBeGreaterThan(4);
    expect(svg.match(/#\w{6}/g)?.filter((colour) => !/^#(..)\1\1$/.test(colour))).toEqual([]);
  });
});

describe('the diagram’s range', () => {
  const range = { from: 1_000, to: 2_000 };

  it('zooms around a pivot, between a microsecond and an hour', () => {
    expect(zoomRange(range, 0.5, 1_200, 5_000)).toEqual({ from: 1_100, to: 1_600 });
    expect(spanOf(zoomRange(range, 1e-9, 1_200, 5_000))).toBeCloseTo(1);
    expect(zoomRange(range, 1e12, 1_200, 5_000)).toEqual({ from: 0, to: 3_600_000_000 });
  });

  it('pans no further than the run', () => {
    expect(panRange(range, -9, 5_000).from).toBe(0);
    expect(panRange(range, 9, 5_000).from).toBeLessThan(5_000);
  });

  it('scrolls only when the playhead nears an edge', () => {
    expect(followPlayhead(range, 1_500)).toBe(range);
    expect(followPlayhead(range, 2_900)).toEqual({ from: 2_000, to: 3_000 });
  });
});
