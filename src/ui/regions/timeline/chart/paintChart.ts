/** Paints a layout of the timeline chart. The playhead passes behind the bars and the labels. */
import { unreachable } from '../../../../base/index.ts';
import type { Tokens } from '../../../core/theme/cssTokens.ts';
import { type ChartBox, type ChartLabel, type ChartMark, centredBand, middleOf, type Tone, widthOf } from './figure.ts';
import type { ChartLayout } from './layoutChart.ts';

type Context2D = CanvasRenderingContext2D;

const BACKGROUND_KINDS: ReadonlySet<ChartMark['kind']> = new Set(['gridLine', 'cutOff', 'linkCut', 'follower']);
/** The distance between two lines of hatching, px. */
const HATCH_PITCH = 7;

/** @param playheadX undefined if the playhead is outside the visible span */
export function paintChart(ctx: Context2D, layout: ChartLayout, playheadX: number | undefined, tokens: Tokens): void {
  for (const mark of layout.marks) if (BACKGROUND_KINDS.has(mark.kind)) paintMark(ctx, mark, tokens);
  if (playheadX !== undefined)
    fillBox(ctx, { left: playheadX - 1, right: playheadX + 1, ...layout.playhead }, tokens.text('--text'));
  for (const mark of layout.marks) if (!BACKGROUND_KINDS.has(mark.kind)) paintMark(ctx, mark, tokens);
  ctx.textAlign = 'left';
  ctx.textBaseline = 'alphabetic';
  for (const label of layout.labels) paintLabel(ctx, label, tokens);
  // A zone's upper edge comes last, so that it shows the zone's length wherever labels hide the rest.
  for (const mark of layout.marks)
    if (mark.kind === 'cutOff') fillBox(ctx, { ...mark, top: mark.top - 1, bottom: mark.top + 0.5 }, tokens.text('--fault'));
}

function paintMark(ctx: Context2D, mark: ChartMark, tokens: Tokens): void {
  const { kind, term = 0, tone = 'plain', left, right, top, bottom } = mark;
  const colour = colourOf(tone, term, tokens);
  const fault = tokens.text('--fault');
  switch (kind) {
    case 'gridLine':
      fillBox(ctx, mark, tokens.text('--border'));
      return;
    case 'follower': {
      const middle = Math.round(middleOf(mark));
      const half = tokens.px('--w-lifeline') / 2;
      fillBox(ctx, { left, right, top: middle - half, bottom: middle + half }, tokens.termColour(term));
      return;
    }
    case 'leader':
      paintBar(ctx, mark, tokens.termFill(term), tokens.termColour(term));
      return;
    case 'candidate':
      paintBar(ctx, mark, tokens.text('--panel'), tokens.termColour(term));
      return;
    case 'preCandidate':
      paintBar(ctx, mark, tokens.text('--panel'), tokens.termColour(term), [4, 2]);
      return;
    case 'absent':
      paintBar(ctx, mark, tokens.text('--fault-soft'), fault);
      if (mark.isBlank && widthOf(mark) >= 6) paintCross(ctx, mark, fault, 1);
      return;
    case 'merged':
      fillBox(ctx, { left, right, ...centredBand(middleOf(mark), (bottom - top) / 2) }, tokens.text('--link'));
      return;
    case 'cutOff':
      fillBox(ctx, mark, tokens.text('--fault-soft'));
      paintHatching(ctx, mark, tokens.mix(fault, tokens.text('--panel'), 0.45));
      return;
    case 'linkCut':
      fillBox(ctx, mark, tokens.text('--fault-soft'));
      paintBar(ctx, mark, undefined, fault, [1.5, 2.5]);
      return;
    case 'outage':
      fillBox(ctx, mark, fault);
      return;
    case 'startup':
      fillBox(ctx, mark, tokens.text('--border'));
      return;
    case 'duration':
      fillBox(ctx, mark, colour);
      return;
    case 'dot':
      ctx.fillStyle = colour;
      ctx.beginPath();
      ctx.arc((left + right) / 2, middleOf(mark), widthOf(mark) / 2, 0, 2 * Math.PI);
      ctx.fill();
      return;
    case 'cross':
      paintCross(ctx, mark, colour, 2);
      return;
    case 'action':
      fillTriangle(ctx, mark, colour);
      return;
    case 'warning': {
      const x = (left + right) / 2;
      fillBox(ctx, mark, tokens.text('--panel'));
      fillTriangle(ctx, mark, fault);
      fillBox(ctx, { left: x - 1, right: x + 1, top: top + 5, bottom: bottom - 5 }, tokens.text('--panel'));
      fillBox(ctx, { left: x - 1, right: x + 1, top: bottom - 3.5, bottom: bottom - 1.5 }, tokens.text('--panel'));
      return;
    }
    default:
      unreachable(kind);
  }
}

function colourOf(tone: Tone, term: number, tokens: Tokens): string {
  if (tone === 'term') return tokens.termColour(term);
  const names = { plain: '--text', quiet: '--text-2', fault: '--fault', onFill: '--on-fill', inverse: '--panel' } as const;
  return tokens.text(names[tone]);
}

function fillBox(ctx: Context2D, { left, right, top, bottom }: ChartBox, colour: string): void {
  ctx.fillStyle = colour;
  ctx.fillRect(left, top, right - left, bottom - top);
}

function fillTriangle(ctx: Context2D, { left, right, top, bottom }: ChartBox, colour: string): void {
  ctx.fillStyle = colour;
  ctx.beginPath();
  ctx.moveTo((left + right) / 2, top);
  ctx.lineTo(right, bottom);
  ctx.lineTo(left, bottom);
  ctx.fill();
}

function paintBar(ctx: Context2D, box: ChartBox, fill: string | undefined, stroke: string, dash: readonly number[] = []): void {
  const width = widthOf(box);
  ctx.beginPath();
  ctx.roundRect(box.left + 0.5, box.top + 0.5, width - 1, box.bottom - box.top - 1, width < 8 ? 0 : 3);
  if (fill !== undefined) {
    ctx.fillStyle = fill;
    ctx.fill();
  }
  ctx.strokeStyle = stroke;
  ctx.lineWidth = 1.25;
  ctx.setLineDash(dash);
  ctx.stroke();
  ctx.setLineDash([]);
}

function paintCross(ctx: Context2D, { left, right, top, bottom }: ChartBox, colour: string, lineWidth: number): void {
  ctx.strokeStyle = colour;
  ctx.lineWidth = lineWidth;
  ctx.beginPath();
  ctx.moveTo(left, top);
  ctx.lineTo(right, bottom);
  ctx.moveTo(right, top);
  ctx.lineTo(left, bottom);
  ctx.stroke();
}

/** The lines lie on one grid, so that they continue from lane to lane. Each is cut to the box, which is cheaper than a clip. */
function paintHatching(ctx: Context2D, { left, right, top, bottom }: ChartBox, colour: string): void {
  ctx.strokeStyle = colour;
  ctx.lineWidth = 1;
  ctx.beginPath();
  for (let sum = Math.ceil((left + top) / HATCH_PITCH) * HATCH_PITCH; sum < right + bottom; sum += HATCH_PITCH) {
    const from = Math.max(left, sum - bottom);
    const to = Math.min(right, sum - top);
    ctx.moveTo(from, sum - from);
    ctx.lineTo(to, sum - to);
  }
  ctx.stroke();
}

function paintLabel(ctx: Context2D, label: ChartLabel, tokens: Tokens): void {
  const { text, left, right, tone, term = 0, isBold, hasBackdrop } = label;
  const fontSize = tokens.px('--fs-0');
  if (hasBackdrop) fillBox(ctx, { ...label, left: left - 2, right: right + 2 }, tokens.text('--panel'));
  ctx.font = `${isBold ? 600 : 400} ${fontSize}px ${tokens.text('--font-ui')}`;
  ctx.fillStyle = colourOf(tone, term, tokens);
  ctx.fillText(text, left, middleOf(label) + 0.35 * fontSize);
}
