/** The client history's drawing and sentences, without a browser. */

import { describe, expect, it } from 'vitest';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { freshScenario, SECOND } from '../../../../src/sim/index.ts';
import { historyTexts } from '../../../../src/ui/regions/history/historyTexts.ts';
import { barAtPoint, fitChart, layoutHistory } from '../../../../src/ui/regions/history/layoutHistory.ts';
import { PRINT_PALETTE } from '../../../../src/ui/regions/sequence/paint.ts';
import type { HistoryOperation } from '../../../../src/view/index.ts';
import { getX, putX, timedOut } from '../../../view/clientHistoryBuilders.ts';
import { openInlineRun, put } from '../../inlineRun.ts';

const journal = ['old', 'new'].map((value, order) => ({ at: (2 + order) * SECOND, order, action: put(order + 1, 1, 'x', value) }));
const frame = openInlineRun(freshScenario(1, 1), journal, 4 * SECOND).frame();
const texts = historyTexts(ENGLISH, frame);
const write = putX(1, [1_000, 1_030], 'new', 3);
const oldRead = getX(2, [3_530, 3_532], 'old', 2);
const staleRead = { ...oldRead, point: undefined, staleness: { revision: 2, newest: 3, missed: write.call } };

function diagramOf(operations: readonly HistoryOperation[], zoom = 1, conflicting: readonly number[] = [], height = 130) {
  const style = { texts, measure: (text: string) => 6 * text.length, width: 1_030, height, fontSize: 12, live: 1e8 };
  return layoutHistory({
    ...{ ...style, chart: fitChart(operations, style), conflicting, part: { left: -1, width: 80 / zoom } },
    ...{ hasEarlier: false, hasLater: false, palette: PRINT_PALETTE, pointColour: '#0000ff', playhead: 1e8, selected: undefined },
  });
}

describe('the client history', () => {
  const unanswered = timedOut(putX(1, [4_000, 9_000], 'next', 4));
  const operations = [write, staleRead, unanswered];
  const labelsAt = (zoom: number, height: number) =>
    diagramOf(operations, zoom, [], height).clipped.flatMap((each) => (each.type === 'text' ? each.text : []));

  it('labels each bar with its command above its outcome, or on one line if the rows are low', () => {
    expect(labelsAt(1, 130)).toEqual([
      'put x new',
      'OK: rev 3',
      'get x (serializable)',
      'OK: old (stale)',
      'put x next',
      'timed out, outcome unknown',
    ]);
    expect(labelsAt(1, 80)).toEqual([
      'put x new → OK: rev 3',
      'get x (serializable) → OK: old (stale)',
      'put x next → timed out, outcome unknown',
    ]);
  });

  it('keeps the outcome in a label that it shortens', () => {
    expect(labelsAt(0.7, 80)).toEqual(['put x new → OK', 'get x → stale', 'put x next → unknown']);
  });

  it('gives success, failure, an unknown outcome and a waiting request each its own word and shape, without colour', () => {
    const failed = { ...timedOut(getX(1, [1_000, 1_030], '', 0)), status: 'failed' } as const;
    const waiting = { ...unanswered, status: 'open', returned: undefined, outcome: undefined } as const;
    const kinds = [write, failed, unanswered, waiting];
    expect(kinds.map((each) => texts.bar(each).outcomes.at(-1))).toEqual(['OK', 'failed', 'unknown', 'waiting']);
    const shapeOf = (operation: HistoryOperation) =>
      diagramOf([{ ...operation, point: undefined }])
        .clipped.map((each) => (each.type === 'line' && each.dash ? 'dashed' : each.type))
        .join();
    expect(new Set(kinds.map(shapeOf)).size).toBe(kinds.length);
  });

  it('finds the bar at a point', () => {
    const diagram = diagramOf(operations);
    expect(diagram.placed.map(({ box }) => barAtPoint(diagram, { x: box.x + 9, y: box.y - 2 }, 6)?.operation)).toEqual(operations);
    expect(barAtPoint(diagram, { x: 1_000, y: 60 }, 6)).toBeUndefined();
  });

  it('marks the operations of a violation with rings, not by colour alone', () => {
    const { clipped } = diagramOf([write, oldRead], 1, [write.call, oldRead.call]);
    expect(clipped.filter((each) => each.type === 'mark' && each.shape === 'ring')).toHaveLength(2);
  });

  it('says how stale a serializable read is, and why that is allowed', () => {
    expect(texts.describe(staleRead)).toMatch(
      /Stale: n1 answered old, but x was already new\. .* at revision 2; x changed at revision 3\. That is allowed/,
    );
    expect(texts.describe(oldRead)).not.toContain('allowed');
  });

  it('argues from real time only if one operation returned before the other was called', () => {
    const sentence = (read: HistoryOperation) => texts.conflict({ rule: 'linearizability', operations: [read, write] });
    expect(sentence(oldRead)).toMatch(/^“put x new → rev 3” returned before “get x → old \(stale\)” was called/);
    expect(sentence(getX(2, [1_030, 1_040], 'old', 2))).toMatch(/^No order of the operations explains/);
  });
});
