/** The state of one layout pass: the lanes' positions, the time scale, and the primitives and labels collected so far. */
import type { Lane, SequenceEvent } from '../../../../view/index.ts';
import { createOccupancy, type Occupancy } from './occupancy.ts';
import type { Diagram, DiagramBox, DiagramInput, DiagramPoint, FontStyle, HitTarget, Primitive } from './primitives.ts';

/** A row of the diagram. It has several lanes only if there is no room for a row per client. */
export interface LaneRow {
  readonly lanes: readonly Lane[];
  readonly name: string;
  readonly y: number;
}

/** A text stands to the left or the right of this point, or is centred on it as far as the plot allows. */
export interface LabelAnchor extends DiagramPoint {
  readonly side: 'left' | 'right' | 'centre';
  /** The text stands in a gap of its lane's line, and ends before this x. */
  readonly onLaneUntil?: number;
}

export interface LabelRequest {
  /** From longest to shortest. */
  readonly texts: readonly string[];
  readonly anchors: readonly LabelAnchor[];
  readonly colour: string;
  readonly font: FontStyle;
  readonly rank: number;
  /** Only one label of a group is shown, such as one for all messages of a broadcast. */
  readonly group?: string | undefined;
  /** The text's middle stays between these two x, so that it is not read as the label of a neighbour. */
  readonly within?: readonly [left: number, right: number] | undefined;
  /** The event that a click on it selects. */
  readonly id?: number;
}

/** Labels are placed in this order. */
export const RANK = { selected: 6, fault: 5, term: 4, major: 3, message: 2, commit: 1, detail: 0 } as const;
/** By rank: the share of a label's box that lines may cross. */
const MAX_COSTS = [0, 0.04, 0.22, 0.3, 0.5, 1, 1];
/** The cost of each step down a label's list of anchors. */
const ANCHOR_COST = 0.004;

export interface LayoutContext extends DiagramInput {
  readonly plot: DiagramBox;
  readonly rows: readonly LaneRow[];
  /** The distance between two rows. */
  readonly pitch: number;
  /** 1 at the usual font size; more in presentation mode. */
  readonly scale: number;
  readonly isNarrow: boolean;
  readonly occupancy: Occupancy;
  /** Back to front. */
  readonly layers: Readonly<Record<'lanes' | 'bands' | 'arrows' | 'marks' | 'labels', Primitive[]>>;
  readonly frame: Primitive[];
  readonly labelRequests: LabelRequest[];
  readonly targets: HitTarget[];
  xOf(time: number): number;
  yOf(lane: Lane): number | undefined;
}

/** Where the lanes stand, and how time maps to x. */
export type DiagramGeometry = Pick<LayoutContext, 'plot' | 'rows' | 'pitch' | 'xOf'>;

/** A diagram below this width has shorter names, px. */
export const NARROW = 600;
/** The opacity of what is outside the selected event's causal cone. */
export const FADED = 0.2;

export function createLayoutContext(input: DiagramInput, geometry: DiagramGeometry): LayoutContext {
  const ys = new Map(geometry.rows.flatMap(({ lanes, y }) => lanes.map((lane) => [lane, y] as const)));
  return {
    ...input,
    ...geometry,
    scale: input.fontSize / 12,
    isNarrow: input.width < NARROW,
    occupancy: createOccupancy(geometry.plot),
    layers: { lanes: [], bands: [], arrows: [], marks: [], labels: [] },
    frame: [],
    labelRequests: [],
    targets: [],
    yOf: (lane) => ys.get(lane),
  };
}

export function diagramOf({ plot, layers, frame, targets }: LayoutContext, isFolded: boolean): Diagram {
  const clipped = [...layers.lanes, ...layers.bands, ...layers.arrows, ...layers.marks, ...layers.labels];
  return { plot, clipped, frame, targets, isFolded };
}

export type Emphasis = 'selected' | 'normal' | 'faded';

export function emphasisOf({ highlight }: LayoutContext, event: SequenceEvent): Emphasis {
  if (highlight === undefined) return 'normal';
  if (highlight.isSelected(event)) return 'selected';
  return highlight.cone === undefined || highlight.cone.includes(event.id) ? 'normal' : 'faded';
}

/** The x of a time, kept just outside the plot. At a high zoom the true value is millions of px away. */
export function clampedX({ xOf, plot }: Pick<LayoutContext, 'xOf' | 'plot'>, time: number): number {
  return Math.max(plot.x - 2, Math.min(plot.x + plot.width + 2, xOf(time)));
}

/**
 * Whether a lane's label may stand above (-1) or below (1) it. Where the lanes are close it stands above only, because a text
 * between two lanes could belong to either.
 */
export function sidesOf({ pitch, fontSize, rows }: LayoutContext, y: number): readonly (1 | -1)[] {
  return pitch > 3.2 * fontSize || y === rows.at(-1)?.y ? [-1, 1] : [-1];
}

/** Positions on a lane between two x, from left to right. A label there cannot be mistaken for another lane's. */
export function anchorsOnLane({ fontSize }: LayoutContext, y: number, from: number, to: number): LabelAnchor[] {
  const count = Math.min(40, Math.floor((to - from) / fontSize));
  return Array.from({ length: count }, (_, i) => ({ x: from + (i + 0.8) * fontSize, y, side: 'right', onLaneUntil: to }));
}

/**
 * Places the labels by rank, and within a rank the long texts first, each where it crosses the fewest lines. Omits what does not
 * fit.
 */
export function placeLabels(context: LayoutContext): void {
  const groups = new Map<LabelRequest | string, LabelRequest[]>();
  for (const request of context.labelRequests) {
    const key = request.group ?? request;
    groups.set(key, [...(groups.get(key) ?? []), request]);
  }
  const attempts = [...groups.values()].flatMap((group) =>
    group.flatMap(({ rank, texts }, i) =>
      group.findIndex((other) => other.rank === rank) === i ? texts.map((text, choice) => ({ group, rank, text, choice })) : [],
    ),
  );
  const placed = new Set<readonly LabelRequest[]>();
  for (const { group, rank, text } of attempts.sort((a, b) => b.rank - a.rank || a.choice - b.choice)) {
    const requests = group.filter((request) => request.rank === rank);
    if (!placed.has(group) && placeLabel(context, requests, text)) placed.add(group);
  }
}

/** Places the text at the best anchor of any of the requests. */
function placeLabel(context: LayoutContext, requests: readonly LabelRequest[], text: string): boolean {
  const { occupancy, layers, targets, measure, fontSize, palette, plot } = context;
  const height = 0.7 * fontSize;
  const options = requests.flatMap((request) => {
    const width = measure(text, request.font);
    return request.anchors.flatMap(({ x, y, side, onLaneUntil }, i) => {
      const centred = Math.max(plot.x, Math.min(plot.x + plot.width - width - 1, x - width / 2));
      const box = { x: { left: x - width, right: x, centre: centred }[side], y: y - height / 2, width, height };
      const middle = box.x + width / 2;
      if (request.within !== undefined && (middle < request.within[0] || middle > request.within[1])) return [];
      const isOnLane = onLaneUntil !== undefined;
      if (isOnLane && box.x + width + 3 > onLaneUntil) return [];
      const cost = occupancy.costOf(box, isOnLane);
      if (cost > (MAX_COSTS[request.rank] ?? 0)) return [];
      // The gap in the lane should not take in the end of an arrow.
      const marginCost = isOnLane ? Math.min(0.1, occupancy.costOf({ ...box, x: box.x - 6, width: width + 12 }, true)) : 0;
      return { request, box, y, isOnLane, cost: cost + marginCost + i * ANCHOR_COST };
    });
  });
  const [best] = options.sort((a, b) => a.cost - b.cost);
  if (best === undefined) return false;
  const { request, box, y, isOnLane } = best;
  const { colour, font, id } = request;
  const { width } = box;
  if (isOnLane) layers.lanes.push({ type: 'box', ...box, x: box.x - 3, width: width + 6, colour: palette.background });
  // The next label keeps a whole line's distance.
  occupancy.addBox({ x: box.x - 3, y: y - fontSize + height / 2, width: width + 6, height: 2 * fontSize - height });
  layers.labels.push({ type: 'text', x: box.x, y, text, colour, font, hasHalo: true });
  if (id !== undefined) targets.push({ id, from: { x: box.x, y }, to: { x: box.x + width, y } });
  return true;
}
