/**
 * Draws one operation of the client history. Its outline tells how it ended, and its label says the same in a word. A bar is
 * opaque, so that the lines behind it never cross its label.
 */
import type { HistoryBar, OperationState } from '../../../view/index.ts';
import type { DiagramBox, DiagramInput, DiagramPoint, Primitive } from '../sequence/layout/primitives.ts';
import type { BarTexts, HistoryTexts } from './historyTexts.ts';

export interface BarInput extends Pick<DiagramInput, 'fontSize' | 'palette' | 'measure'> {
  /** The call of the selected operation. */
  readonly selected: number | undefined;
  /** The calls that have no valid order. */
  readonly conflicting: readonly number[];
  readonly texts: HistoryTexts;
}

export interface PlacedBar {
  readonly bar: HistoryBar;
  readonly box: DiagramBox;
  /** Where the arrow of an unknown outcome ends, px. */
  readonly tailX: number;
}

interface BarLook {
  readonly isFilled?: boolean;
  readonly isDashed?: boolean;
  /** The outline ends in an arrow instead of an edge, because the client has no result. */
  readonly isOpen?: boolean;
  /** The operation left nothing in the store. It is red, and ends in a cross. */
  readonly isCrossed?: boolean;
}

const LOOKS: Readonly<Record<OperationState, BarLook>> = {
  ok: { isFilled: true },
  failed: { isCrossed: true },
  waiting: { isOpen: true },
  unknown: { isOpen: true, isDashed: true },
  tookEffect: { isOpen: true, isDashed: true },
  lost: { isOpen: true, isDashed: true, isCrossed: true },
  okButLost: { isDashed: true, isCrossed: true },
};

/** In ems: the room on either side of a label, the distance between its lines, and the size of a cross. */
const LABEL_PADDING = 0.6;
const LINE_HEIGHT = 1.2;
const CROSS_SIZE = 0.6;

/** The width of a bar that holds its whole label, in ems. */
export function barWidth(bar: BarTexts, lineCount: 1 | 2, { measure, fontSize }: Pick<BarInput, 'measure' | 'fontSize'>): number {
  const lines = lineCount === 1 ? [oneLineLabels(bar)] : [bar.commands, bar.outcomes];
  return Math.max(...lines.map(([longest = '']) => measure(longest, 'plain'))) / fontSize + 2 * LABEL_PADDING;
}

/** From longest to shortest. Each has the outcome, so that a lost write never reads like a success. */
function oneLineLabels({ commands, outcomes }: BarTexts): readonly string[] {
  const word = outcomes.at(-1) ?? '';
  return [`${commands[0]} → ${outcomes[0]}`, ...commands.map((command) => `${command} → ${word}`), word];
}

export function barShapes(
  { palette, selected, conflicting, fontSize, texts }: BarInput,
  { bar, box, tailX }: PlacedBar,
): Primitive[] {
  const { call } = bar.operation;
  const { isFilled, isDashed, isOpen, isCrossed } = LOOKS[texts.bar(bar.operation).state];
  const isSelected = call === selected;
  const isConflicting = conflicting.includes(call);
  const plainColour = isSelected ? palette.foreground : palette.muted;
  const colour = isConflicting || isCrossed ? palette.fault : plainColour;
  const scale = Math.min(fontSize / 12, box.height / 8);
  const width = isSelected ? 3 : (isConflicting ? 2 : 1) * scale;
  const dash = isDashed ? [4 * scale, 3 * scale] : undefined;
  const edge = (from: DiagramPoint, to: DiagramPoint) => ({ type: 'line', colour, width, dash, from, to }) as const;
  const topLeft = { x: box.x, y: box.y };
  const topRight = { x: box.x + box.width, y: box.y };
  const bottomLeft = { x: box.x, y: box.y + box.height };
  const bottomRight = { x: topRight.x, y: bottomLeft.y };
  const middleRight = { x: topRight.x, y: box.y + box.height / 2 };
  const end = { x: tailX, y: middleRight.y };

  const shapes: Primitive[] = [{ type: 'box', ...box, colour: palette.background }];
  if (isFilled) shapes.push({ type: 'box', ...box, colour, alpha: 0.14 });
  shapes.push(edge(topLeft, topRight), edge(bottomLeft, bottomRight), edge(topLeft, bottomLeft));
  if (!isOpen) shapes.push(edge(topRight, bottomRight));
  if (bar.tailTo > bar.to) shapes.push({ ...edge(middleRight, end), head: isCrossed ? 0 : 7 * scale });
  else if (isOpen) shapes.push({ ...edge(middleRight, { ...middleRight, x: middleRight.x + 9 * scale }), head: 8 * scale });
  if (isCrossed) shapes.push({ type: 'mark', shape: 'cross', ...end, size: CROSS_SIZE * 12 * scale, colour });
  if (isConflicting) shapes.push({ type: 'mark', shape: 'ring', ...topLeft, size: 8 * scale, colour });
  return shapes;
}

/** The longest texts that fit into the visible part of the bar: the command above the outcome, or both on one line. */
export function barLabel({ texts, measure, fontSize, palette }: BarInput, plot: DiagramBox, { bar, box }: PlacedBar): Primitive[] {
  if (box.height < fontSize) return [];
  const barTexts = texts.bar(bar.operation);
  const padding = LABEL_PADDING * fontSize;
  const x = Math.max(box.x, plot.x) + padding;
  const available = Math.min(box.x + box.width, plot.x + plot.width) - x - 0.9 * padding;
  const fitting = (labels: readonly string[]) => labels.find((each) => measure(each, 'plain') <= available);
  const hasTwoLines = box.height >= 2 * LINE_HEIGHT * fontSize;
  const outcome = fitting(hasTwoLines ? barTexts.outcomes : oneLineLabels(barTexts));
  if (outcome === undefined) return [];
  const command = hasTwoLines ? fitting(barTexts.commands) : undefined;
  const middle = box.y + box.height / 2;
  const label = { type: 'text', x, font: 'plain', colour: palette.foreground } as const;
  const outcomeLabel = { ...label, text: outcome, colour: LOOKS[barTexts.state].isCrossed ? palette.fault : palette.foreground };
  if (command === undefined) return [{ ...outcomeLabel, y: middle }];
  const offset = (LINE_HEIGHT * fontSize) / 2;
  return [
    { ...label, text: command, y: middle - offset },
    { ...outcomeLabel, y: middle + offset },
  ];
}
