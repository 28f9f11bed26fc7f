/** The client history's drawing and sentences, without a browser. */

import { describe, expect, it } from 'vitest';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { freshScenario, SECOND } from '../../../../src/sim/index.ts';
import { historyTexts } from '../../../../src/ui/regions/history/historyTexts.ts';
import { barAtPoint, layoutHistory } from '../../../../src/ui/regions/history/layoutHistory.ts';
import { PRINT_PALETTE } from '../../../../src/ui/regions/sequence/paint.ts';
import { chartHistory, type HistoryOperation } from '../../../../src/view/index.ts';
import { getX, putX, timedOut } from '../../../view/clientHistoryBuilders.ts';
import { openInlineRun, put } from '../../inlineRun.ts';

const journal = ['old', 'new'].map((value, order) => ({ at: (2 + order) * SECOND, order, action: put(order + 1, 1, 'x', value) }));
const frame = openInlineRun(freshScenario(1, 1), journal, 4 * SECOND).frame();
const texts = historyTexts(ENGLISH, frame);
const write = putX(1, [1_000, 1_030], 'new', 3);
const oldRead = getX(2, [3_530, 3_532], 'old', 2);
const staleRead = { ...oldRead, point: undefined, staleness: { revision: 2, newest: 3, missed: write.call } };

function diagramOf(operations: readonly HistoryOperation[], zoom = 1, conflicting: readonly number[] = []) {
  const measure = (text: string) => 6 * text.length;
  const chart = chartHistory(operations, 1e8, (operation) => measure(texts.bar(operation)[0] ?? '') / 12 + 1.2);
  return layoutHistory({
    ...{ chart, texts, measure, conflicting, part: { left: -1, width: 80 / zoom }, hasEarlier: false, hasLater: false },
    ...{ width: 1_030, height: 130, fontSize: 12, palette: PRINT_PALETTE, pointColour: '#0000ff' },
    ...{ live: 1e8, playhead: 1e8, selected: undefined },
  });
}

describe('the client history', () => {
  const operations = [write, staleRead, timedOut(putX(1, [4_000, 9_000], 'lost', 4))];
  const labelsAt = (zoom: number) => diagramOf(operations, zoom).clipped.flatMap((each) => (each.type === 'text' ? each.text : []));

  it('labels each bar with its result, and more briefly when zoomed out', () => {
    expect(labelsAt(1)).toEqual(['put x new → rev 3', 'get x → old (stale)', 'put x lost → timed out']);
    expect(labelsAt(0.7)).toEqual(['put x new', 'get x (stale)', 'put x lost']);
  });

  it('finds the bar at a point', () => {
    const diagram = diagramOf(operations);
    expect(diagram.placed.map(({ box }) => barAtPoint(diagram, { x: box.x + 9, y: box.y - 2 }, 6)?.operation)).toEqual(operations);
    expect(barAtPoint(diagram, { x: 1_000, y: 60 }, 6)).toBeUndefined();
  });

  it('marks the operations of a violation with crosses, not by colour alone', () => {
    const { clipped } = diagramOf([write, oldRead], 1, [write.call, oldRead.call]);
    expect(clipped.filter((each) => each.type === 'mark' && each.shape === 'cross')).toHaveLength(2);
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
