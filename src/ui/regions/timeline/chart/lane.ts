/**
 * Lays out one member's lane: a line while it follows, a bar for any other state, and a zone while its links are cut. A lane that
 * is high enough has a second line of text, for the zones and for labels that do not fit into their bars.
 */
import type { LaneState, LaneSummary, LinkSpan, StateSpan } from '../../../../view/index.ts';
import { xOf } from '../geometry.ts';
import type { Extent } from '../markerLayout.ts';
import {
  addLabel,
  atLeast,
  type Band,
  beside,
  type ChartFigure,
  type ChartLabel,
  centredBand,
  extentOf,
  inset,
  isInSpan,
  type KeyedKind,
  type LabelStyle,
  MIN_BAR_WIDTH,
  middleOf,
  overlaps,
  PADDING,
  type Position,
  widthOf,
  within,
} from './figure.ts';
import { linkForms, stateForms } from './wording.ts';

/** A state as it is drawn. A `merged` piece stands for several that are too brief to draw. */
interface Piece extends Extent {
  readonly kind: KeyedKind;
  readonly span: StateSpan;
  /** The first of the terms of several campaigns in a row. */
  readonly firstTerm: number;
}

const KINDS: Readonly<Record<LaneState, KeyedKind>> = {
  follower: 'follower',
  learner: 'follower',
  preCandidate: 'preCandidate',
  candidate: 'candidate',
  leader: 'leader',
  stopped: 'absent',
  removed: 'absent',
  paused: 'absent',
  blocked: 'absent',
};

/** Of brief states in a row, the first of these is drawn. */
const BY_IMPORTANCE: readonly KeyedKind[] = ['absent', 'leader', 'candidate', 'preCandidate', 'follower'];
/** A follower that enters a term within this distance of the term's leader needs no label for it. */
const MAX_TERM_OFFSET = 8;
const MAX_BRIEF_WIDTH = 16;
const MIN_ROOM_PER_MARK = 30;
const MAX_BAR_PADDING = 4;

export interface LaneBands {
  readonly row: Band;
  readonly bar: Band;
  /** The middle of the second line of text, if the lane has one. */
  readonly upperLine: number | undefined;
}

export function laneBandsOf(row: Band, lineHeight: number): LaneBands {
  const height = row.bottom - row.top;
  const hasUpperLine = height >= 2 * lineHeight + 3;
  const room = hasUpperLine ? height - lineHeight - 1 : height;
  const barHeight = Math.min(room - 2, lineHeight + 2 * MAX_BAR_PADDING);
  const bar = centredBand(row.bottom - room / 2, barHeight);
  return { row, bar, upperLine: hasUpperLine ? bar.top - lineHeight / 2 - 0.5 : undefined };
}

/** A lane while its labels are placed. */
interface Lane {
  readonly figure: ChartFigure;
  readonly bands: LaneBands;
  readonly bars: readonly Piece[];
  /** The labels on the line of the bars, and those above it. They are one list if the lane has one line. */
  readonly labels: ChartLabel[];
  readonly upperLabels: ChartLabel[];
  /** With so many marks, a reader could not tell which one a label outside it belongs to. */
  readonly isCrowded: boolean;
}

/** @param electedAt the time at which each term's leader was elected */
export function layoutLane(
  figure: ChartFigure,
  summary: LaneSummary,
  bands: LaneBands,
  electedAt: ReadonlyMap<number, number>,
): void {
  const { plot } = figure;
  const pieces = mergeBrief(figure, joinCampaigns(figure, piecesOf(figure, summary.states)));
  const bars = pieces.filter(({ kind }) => kind !== 'follower');
  const links = summary.links.filter((span) => isInSpan(plot, span));
  const labels: ChartLabel[] = [];
  const upperLabels = bands.upperLine === undefined ? labels : [];
  const isCrowded = (bars.length + links.length) * MIN_ROOM_PER_MARK > widthOf(plot);
  const lane: Lane = { figure, bands, bars, labels, upperLabels, isCrowded };

  // On a shared line, a leader's label comes before a zone's, and that before a campaign's.
  const named = bars.filter((bar, i) => !isWonAtOnce(bar, bars[i + 1]));
  const early = named.filter((bar) => bands.upperLine === undefined && !isCampaign(bar));
  for (const bar of early) labelBar(lane, bar);
  layoutZones(lane, links);
  for (const bar of named) if (!early.includes(bar)) labelBar(lane, bar);
  pieces.forEach((piece, i) => {
    if (piece.kind !== 'follower') return;
    figure.unlabelled.add('follower');
    if (needsLabel(figure, piece, pieces[i - 1], electedAt)) labelFollower(lane, piece);
  });

  for (const { kind, left, right, span } of pieces) {
    if (span.state === 'removed' && kind !== 'merged') continue;
    const isBlank = ![...labels, ...upperLabels].some((label) => overlaps(label, { left, right }));
    figure.marks.push({ kind, left, right, ...bands.bar, term: span.term, isBlank });
  }
}

/** Such a campaign reads as the start of the leader's bar. */
function isWonAtOnce(bar: Piece, next: Piece | undefined): boolean {
  return isCampaign(bar) && widthOf(bar) <= MAX_BRIEF_WIDTH && next?.kind === 'leader' && next.span.from === bar.span.to;
}

function labelBar({ figure, bands, bars, labels, upperLabels, isCrowded }: Lane, bar: Piece): void {
  const { plot, messages } = figure;
  if (bar.kind === 'merged') {
    figure.unlabelled.add(bar.kind);
    return;
  }
  const forms = stateForms(messages.timeline, bar.span, figure.end, bar.firstTerm);
  const full = forms.slice(0, 1);
  const middle = middleOf(bands.bar);
  const inside = styleOf(bar);
  const outside = { ...inside, tone: bar.kind === 'absent' ? 'fault' : 'term', hasBackdrop: true } as const;
  const mayStandOutside = !isCrowded && !isBriefPreVote(bar);
  const addInside = (texts: readonly string[], padding: number) =>
    keep(labels, addLabel(figure, texts, within(inset(bar, padding), labels), middle, inside));
  const addAbove = () =>
    bands.upperLine !== undefined &&
    keep(upperLabels, addLabel(figure, full, over(plot, bar, upperLabels), bands.upperLine, outside));
  const addBeside = () => keep(labels, addLabel(figure, forms, beside(plot, bar, [...bars, ...labels]), middle, outside));
  const isLabelled =
    addInside(full, PADDING + 2) ||
    addInside(bar.kind === 'absent' ? forms : full, PADDING - 1) ||
    (mayStandOutside && addAbove()) ||
    addInside(forms, PADDING - 1) ||
    (mayStandOutside && bar.kind !== 'preCandidate' && addBeside());
  if (isLabelled) return;
  figure.unlabelled.add(bar.kind);
  if (bar.kind === 'leader' || bar.kind === 'candidate') addInside([messages.timeline.shortTerms(bar.firstTerm, bar.span.term)], 2);
}

/** Records a label on its line, and returns whether there is one. */
function keep(line: ChartLabel[], label: ChartLabel | undefined): boolean {
  if (label !== undefined) line.push(label);
  return label !== undefined;
}

/** Above a bar, in line with its left or its right end. */
function over(plot: Extent, bar: Extent, obstacles: readonly Extent[]): Position {
  return (width) =>
    [bar.left, bar.right - width].find((left) => {
      const label = { left, right: left + width };
      return (
        left >= plot.left && label.right <= plot.right && !obstacles.some((each) => overlaps(each, inset(label, -2 * PADDING)))
      );
    });
}

function labelFollower({ figure, bands, labels }: Lane, piece: Piece): void {
  const style = { tone: 'term', term: piece.span.term, hasBackdrop: true } as const;
  const room = inset(piece, 2 * PADDING);
  // Further on, it would read as a part of the label before it.
  const atStart = (width: number) => (within(room, labels)(width) === room.left ? room.left : undefined);
  const label = addLabel(figure, stateForms(figure.messages.timeline, piece.span, figure.end), atStart, middleOf(bands.bar), style);
  if (label !== undefined) labels.push(label);
}

function isCampaign({ kind }: Piece): boolean {
  return kind === 'candidate' || kind === 'preCandidate';
}

/** It changes no term, so a label beside it would make it look more important than it is. */
function isBriefPreVote(piece: Piece): boolean {
  return piece.kind === 'preCandidate' && widthOf(piece) <= MAX_BRIEF_WIDTH;
}

function styleOf({ kind, span: { term, state } }: Piece): LabelStyle {
  if (state === 'removed') return { tone: 'quiet' };
  if (kind === 'leader') return { tone: 'onFill', term, isBold: true };
  return { tone: kind === 'absent' ? 'fault' : 'plain', term };
}

function piecesOf({ plot }: ChartFigure, states: readonly StateSpan[]): readonly Piece[] {
  return states
    .filter((span) => isInSpan(plot, span))
    .map((span) => ({ ...extentOf(plot, span), kind: KINDS[span.state], span, firstTerm: span.term }));
}

/** Draws a candidate's campaigns in a row as one bar, unless each has room for its own label. */
function joinCampaigns({ measure, messages, end }: ChartFigure, pieces: readonly Piece[]): readonly Piece[] {
  const hasRoom = (piece: Piece) =>
    piece.firstTerm === piece.span.term &&
    widthOf(piece) >= measure(stateForms(messages.timeline, piece.span, end)[0] ?? '', false) + 2 * (PADDING + 2);
  const joined: Piece[] = [];
  for (const piece of pieces) {
    const last = joined.at(-1);
    if (last?.kind !== 'candidate' || piece.kind !== 'candidate' || (hasRoom(last) && hasRoom(piece))) joined.push(piece);
    else joined[joined.length - 1] = { ...last, right: piece.right, span: { ...piece.span, from: last.span.from } };
  }
  return joined;
}

/** Replaces each series of pieces that are too narrow with one piece. */
function mergeBrief(figure: ChartFigure, pieces: readonly Piece[]): readonly Piece[] {
  const merged: Piece[] = [];
  let brief: Piece[] = [];
  for (const piece of pieces) {
    if (widthOf(piece) < MIN_BAR_WIDTH) {
      brief.push(piece);
      continue;
    }
    merged.push(...standIn(figure, brief), piece);
    brief = [];
  }
  return [...merged, ...standIn(figure, brief)];
}

/** The most important of the brief pieces stands for them all, unless that would hide another bar than a campaign. */
function standIn({ plot }: ChartFigure, brief: readonly Piece[]): readonly Piece[] {
  const bars = brief.filter(({ kind }) => kind !== 'follower');
  const [main] = bars.toSorted((a, b) => BY_IMPORTANCE.indexOf(a.kind) - BY_IMPORTANCE.indexOf(b.kind));
  if (main === undefined) return brief;
  const extent = { left: brief[0]?.left ?? main.left, right: brief.at(-1)?.right ?? main.right };
  const isMerged = bars.filter((bar) => !isCampaign(bar)).length > 1 || widthOf(extent) > 3 * MIN_BAR_WIDTH;
  if (isMerged) return [{ ...main, ...atLeast(plot, extent, MIN_BAR_WIDTH), kind: 'merged' }];
  return [{ ...main, ...atLeast(plot, extent, MIN_BAR_WIDTH) }];
}

/** A follower's term is named where the leader's bar does not explain it: after a campaign, or if it enters the term apart. */
function needsLabel(
  { plot }: ChartFigure,
  { span }: Piece,
  before: Piece | undefined,
  electedAt: ReadonlyMap<number, number>,
): boolean {
  if (span.state === 'learner') return true;
  if (before === undefined || span.term === 0) return false;
  if (isBriefPreVote(before)) return false;
  if (isCampaign(before) || before.kind === 'leader') return true;
  const elected = electedAt.get(span.term);
  if (before.kind !== 'follower') return false;
  return elected === undefined || Math.abs(xOf(plot, elected) - xOf(plot, span.from)) > MAX_TERM_OFFSET;
}

/** On a shared line, the zones' labels avoid the bars if they can. */
function layoutZones({ figure, bands, bars, upperLabels, isCrowded }: Lane, links: readonly LinkSpan[]): void {
  const { plot, messages, lineHeight } = figure;
  const { row, bar, upperLine } = bands;
  const zones = links.map((span) => ({ span, ...atLeast(plot, extentOf(plot, span), MIN_BAR_WIDTH) }));
  const top = upperLine === undefined ? row.top : upperLine - lineHeight / 2;
  const middle = upperLine ?? middleOf(bar);
  const style = { tone: 'fault', isBold: true, hasBackdrop: true } as const;
  for (const zone of zones.toSorted((a, b) => widthOf(b) - widthOf(a))) {
    const kind = zone.span.condition.type === 'cutOff' ? 'cutOff' : 'linkCut';
    figure.marks.push({ kind, left: zone.left, right: zone.right, top, bottom: Math.min(row.bottom, bar.bottom + 3) });
    const obstacles = upperLine === undefined ? [...bars, ...upperLabels] : upperLabels;
    const room = inset(zone, PADDING - 1);
    const outside: Position = isCrowded ? () => undefined : beside(plot, zone, [...obstacles, ...zones]);
    const forms = linkForms(messages.timeline, zone.span, figure.end);
    const label =
      addLabel(figure, forms.slice(0, 1), within(room, obstacles), middle, style) ??
      addLabel(figure, forms.slice(0, 1), outside, middle, style) ??
      addLabel(figure, forms, within(room, obstacles), middle, style) ??
      addLabel(figure, forms, outside, middle, style) ??
      addLabel(figure, forms, within(room, upperLabels), middle, style);
    if (label === undefined) figure.unlabelled.add(kind);
    else upperLabels.push(label);
  }
}
