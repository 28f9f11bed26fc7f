/** Clips display list items to a box without cutting through a line of text. */
import { boxPath, type DisplayItem, IDENTITY, type TextItem } from '../../components/image/displayList.ts';
import type { Rect } from '../../regions/stage/geometry/primitives.ts';
import { GRAPHEME, type TextMeasurer } from './captureText.ts';

/** The height of a capital letter, em. */
const CAP_HEIGHT = 0.7;

export function clipTo(box: Rect, items: readonly DisplayItem[], measure: TextMeasurer): DisplayItem {
  function fit(item: DisplayItem): readonly DisplayItem[] {
    if (item.type === 'clipped') return [{ ...item, parts: item.parts.flatMap(fit) }];
    // Only the lines of HTML text have this matrix. Diagrams fit their own labels.
    return item.type === 'text' && item.matrix === IDENTITY ? fitLine(item, box, measure) : [item];
  }
  return { type: 'clipped', d: boxPath(box.x, box.y, box.width, box.height), matrix: IDENTITY, parts: items.flatMap(fit) };
}

/** Leaves out a line that is above or below the box, and ends one that is too long with an ellipsis, as the page does. */
function fitLine(line: TextItem, box: Rect, measure: TextMeasurer): readonly TextItem[] {
  const { font, x, y } = line;
  if (y - CAP_HEIGHT * font.size < box.y || y > box.y + box.height) return [];
  measure.font = `${font.weight} ${font.size}px ${font.family}`;
  const fits = (text: string) => x + measure.measureText(text).width <= box.x + box.width + 1;
  if (fits(line.text)) return [line];
  const shortened = [...line.text.matchAll(GRAPHEME)].map(({ index }) => `${line.text.slice(0, index)}…`).findLast(fits);
  return shortened === undefined ? [] : [{ ...line, text: shortened }];
}
