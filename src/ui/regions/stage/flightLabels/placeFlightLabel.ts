/**
 * Places the label of a group of messages for the rest of their flight. It keeps one offset from one copy, and waits where that
 * would take it onto a member, a cut or another label. Candidates are compared at a few sample times.
 */
import { type Flight, memoize } from '../../../../view/index.ts';
import { isReply } from '../canvas/messageMarks.ts';
import { type FlightLabel, labelRectAt, leaderLine } from '../canvas/paintLabels.ts';
import { isClear, WALL_CLEARANCE } from '../geometry/labelPlacer.ts';
import { linkSegment, memberPairs, placedOrdinals, type StageLayout } from '../geometry/layout.ts';
import { crownAndTextRect } from '../geometry/memberBounds.ts';
import {
  type Box,
  centreOf,
  crossing,
  distanceTo,
  distanceToSegment,
  grow,
  meanOf,
  offsetOf,
  type Point,
  polar,
  type Rect,
  rectAround,
  rectCrossesSegment,
  rectsOverlap,
  type Segment,
} from '../geometry/primitives.ts';
import type { FlightGroup } from './groupFlights.ts';
import { formsOf } from './labelForms.ts';

export interface FlightLabelScene {
  readonly layout: StageLayout;
  readonly walls: readonly Segment[];
  /** The centres of the bars on cut links. */
  readonly cutMarks: readonly Point[];
  /** The labels of walls, islands and faults. */
  readonly occupied: readonly Rect[];
  /** Returns the marks of all messages, which a label should not hide. */
  marksAt(time: number): readonly Point[];
  readonly time: number;
  readonly isPlaying: boolean;
  positionAt(flight: Flight, time: number): Point | undefined;
}

export interface PlacedFlightLabel extends FlightLabel {
  /** Identifies its message, form and offset, which it keeps if it can when it is placed again. */
  readonly choice: string;
}

const SAMPLES = 8;
const MAX_COPIES = 4;
const DIRECTIONS = [0, 180, 90, 270, 45, 135, 225, 315, 20, 160, 200, 340].map((degrees) => polar(1, degrees));
/** The cost of each flaw, as a distance from the mark, in marks. */
const COST = { hiddenMark: 4, onOtherLink: 4, lostCopy: 2, change: 1 } as const;
/**
 * `distances` are from the centre of a mark to its label, in marks. A label keeps `margin` px from other labels, and `slack` px
 * from the rest, which allows for the movement between two samples. `behindWall` is a cost. During playback there is no time to
 * follow the label's line, so the message would seem to have crossed the wall.
 */
const PLAYING = { distances: [0.55, 1.1], margin: 6, slack: 2, behindWall: Number.POSITIVE_INFINITY };
const PAUSED = { distances: [0.55, 1.1, 1.8, 2.8, 4.2], margin: 2, slack: 0, behindWall: 3 };
/** How far the bars of a cut link reach from their centre, px. */
const CUT_MARK_RADIUS = 12;

/** This is the scene for the label of one group. `occupied` includes the members' crowns and texts. */
interface Surroundings extends FlightLabelScene {
  readonly mode: typeof PLAYING;
  /** On another link of the same member, the label would be read as a message on that link. */
  readonly otherLinks: readonly Segment[];
}

type Sample = ReturnType<typeof samplesOf>[number];

/** Undefined if there is no room. */
export function placeFlightLabel(
  group: FlightGroup,
  scene: FlightLabelScene,
  others: readonly FlightLabel[],
  previous: PlacedFlightLabel | undefined,
): PlacedFlightLabel | undefined {
  const { layout } = scene;
  const occupied = [...scene.occupied, ...layout.members.map((member) => crownAndTextRect(layout, member))];
  const mode = scene.isPlaying ? PLAYING : PAUSED;
  const candidateAt = (offset: Point, size: Box) => ({
    offset,
    distance: distanceTo(rectAround(offset, size), { x: 0, y: 0 }) / layout.glyph,
  });
  const forms = formsOf(group, layout).map(({ cost, ...form }) => ({ form, formCost: cost }));
  const candidatesNear = memoize((form: Box) =>
    mode.distances.flatMap((distance) =>
      DIRECTIONS.map((each) => candidateAt(offsetOf(form, each, distance * layout.glyph), form)),
    ),
  );
  const middle = meanOf(layout.members);
  const otherLinks = memberPairs(placedOrdinals(layout))
    .filter((pair) => group.flights.some(({ kind, from, to }) => pair.includes(isReply(kind) ? to : from)))
    .filter((pair) => !group.flights.some(({ from, to }) => pair.includes(from) && pair.includes(to)))
    .map(([a, b]) => linkSegment(layout, a, b));
  const around: Surroundings = { ...scene, occupied, mode, otherLinks };
  let best: PlacedFlightLabel | undefined;
  let bestCost = Number.POSITIVE_INFINITY;
  for (const { flight, entryTerm, copyCost } of copiesOf(group, previous)) {
    const samples = samplesOf(flight, scene, others);
    const halfway = samples[Math.floor(samples.length / 2)]?.mark ?? middle;
    for (const [formIndex, { form, formCost }] of forms.entries()) {
      if (formCost >= bestCost) continue;
      // The middle of the ring is the last resort on a small stage.
      const inMiddle = candidateAt({ x: middle.x - halfway.x, y: middle.y - halfway.y }, form);
      for (const [offsetIndex, { offset, distance }] of [...candidatesNear(form), inMiddle].entries()) {
        const choice = `${flight.id} ${formIndex} ${offsetIndex}`;
        const choiceCost = formCost + copyCost + (choice === previous?.choice ? 0 : COST.change);
        const path = choiceCost + distance < bestCost && freePath(form, offset, samples, around);
        if (!path) continue;
        const label = { ...form, flight: flight.id, entryTerm, ...path, choice };
        const add = (sum: number, at: Sample) => (sum < bestCost ? sum + costAt(label, at, around) / samples.length : sum);
        const cost = samples.reduce(add, choiceCost);
        if (cost >= bestCost) continue;
        best = label;
        bestCost = cost;
      }
    }
  }
  return best;
}

/** The longest part of the flight along which a label at this offset covers nothing; undefined if it is nowhere free. */
function freePath(form: Box, offset: Point, samples: readonly Sample[], around: Surroundings) {
  const { layout, occupied, mode } = around;
  const stops = samples.map(({ time, mark, labels }) => {
    const rect = rectAround({ x: mark.x + offset.x, y: mark.y + offset.y }, form);
    const spaced = grow(rect, mode.margin);
    const isFree =
      isClear(layout, occupied, grow(rect, mode.slack)) &&
      !coversCut(rect, around) &&
      !crossesMember(leaderLine(rect, mark), layout);
    return isFree && !labels.some((other) => rectsOverlap(spaced, other)) ? { time, x: rect.x, y: rect.y } : undefined;
  });
  const [start, end] = longestRun(stops);
  return start && end && { start, end };
}

/** The label's distance from its mark at one time, with the cost of its flaws; in marks. */
function costAt(
  label: FlightLabel,
  { time, mark, marks, labels }: Sample,
  { layout, walls, otherLinks, mode }: Surroundings,
): number {
  const rect = labelRectAt(label, time);
  if (labels.some((other) => rectsOverlap(grow(rect, mode.margin), other))) return Number.POSITIVE_INFINITY;
  const line = { from: mark, to: centreOf(rect) };
  const flaws =
    COST.hiddenMark * marks.filter((each) => distanceTo(rect, each) < layout.glyph * 0.4).length +
    COST.onOtherLink * Math.sqrt(otherLinks.filter((link) => rectCrossesSegment(rect, link) || crossing(line, link)).length) +
    (walls.some((wall) => crossing(line, wall) !== undefined) ? mode.behindWall : 0);
  return distanceTo(rect, mark) / layout.glyph + flaws;
}

function coversCut(rect: Rect, { layout, walls, cutMarks }: FlightLabelScene): boolean {
  const spaced = grow(rect, WALL_CLEARANCE * layout.scale);
  return (
    walls.some((wall) => rectCrossesSegment(spaced, wall)) || cutMarks.some((mark) => distanceTo(rect, mark) < CUT_MARK_RADIUS)
  );
}

/** Whether a label's line crosses a member, or the crown or term above it. Those two are ignored if the mark lies on them. */
function crossesMember(line: Segment, layout: StageLayout): boolean {
  return layout.members.some((member) => {
    const above = crownAndTextRect(layout, member);
    const touchesRing = distanceToSegment(line, member) < layout.outer + 2;
    return touchesRing || (distanceTo(above, line.from) > 0 && rectCrossesSegment(above, line));
  });
}

/** The copies that may carry the label, starting with the one that has it. */
function copiesOf({ flights }: FlightGroup, previous: FlightLabel | undefined) {
  const rank = (flight: Flight) => (flight.id === previous?.flight ? 0 : flight.lostAt === undefined ? 1 : 2);
  const copies = flights.toSorted((a, b) => rank(a) - rank(b)).slice(0, MAX_COPIES);
  return copies.map((flight) => ({
    flight,
    entryTerm: flight.kind === 'append' ? flight.entryTerm : undefined,
    copyCost: flight.lostAt === undefined ? 0 : COST.lostCopy,
  }));
}

/** Where a message, all marks and the other labels are, from now until it stops or arrives. */
function samplesOf(
  flight: Flight,
  { marksAt, time: now, isPlaying, positionAt }: FlightLabelScene,
  others: readonly FlightLabel[],
) {
  const remaining = Math.min(flight.course?.until ?? flight.arrivesAt, flight.lostAt ?? flight.arrivesAt) - now;
  const count = isPlaying && remaining > 0 ? SAMPLES : 1;
  return Array.from({ length: count }, (_, i) => (i === 0 ? now : now + Math.floor((remaining * i) / (SAMPLES - 1)))).flatMap(
    (time) => {
      const mark = positionAt(flight, time);
      if (mark === undefined) return [];
      return { time, mark, marks: marksAt(time), labels: others.map((other) => labelRectAt(other, time)) };
    },
  );
}

/** The first and last item of the longest run without a gap. */
function longestRun<Item>(items: readonly (Item | undefined)[]): readonly [Item | undefined, Item | undefined] {
  let first = 0;
  let length = 0;
  let run = 0;
  for (const [i, item] of items.entries()) {
    run = item === undefined ? 0 : run + 1;
    if (run > length) {
      first = i - run + 1;
      length = run;
    }
  }
  return [items[first], items[first + length - 1]];
}
