/**
 * The state of the stage's canvas as plain data, and the deltas that are posted to the painter worker.
 */
import {
  type Flight,
  type Frame,
  type MemberFrame,
  membershipStatusOf,
  timingOf,
  unplacedMembersOf,
  voteMarks,
  votersOf,
} from '../../../../view/index.ts';
import type { Drawn } from '../../../core/views/drawnParts.ts';
import type { Barrier } from '../geometry/divideStage.ts';
import type { StageLayout } from '../geometry/layout.ts';
import type { Point } from '../geometry/primitives.ts';

/** The ring around a member. A leader's shows which voters it has recently heard from; any other shows the election timer. */
export interface Ring extends Pick<MemberFrame, 'ordinal' | 'term' | 'health' | 'timerFrom' | 'timerAt' | 'heardAt'> {
  readonly isLeader: boolean;
  /** µs */
  readonly electionTimeout: number;
  /** Ordinals of all voters. */
  readonly voters: readonly number[];
}

/** The cluster state that the canvas draws. */
export interface CanvasState extends Pick<Frame, 'flights' | 'cut'> {
  /** By ordinal - 1. */
  readonly members: readonly Pick<MemberFrame, 'health'>[];
  readonly rings: readonly Ring[];
}

/** Paint options, which change with the window, the theme and the pointer. */
export interface PaintOptions {
  readonly layout: StageLayout;
  readonly barriers: readonly Barrier[];
  readonly colours: StageColours;
  readonly drawn: Drawn;
  /** Areas of the islands without a quorum, which are shaded. */
  readonly shaded: readonly (readonly Point[])[];
  /** Id of the highlighted message; 0 = none. */
  readonly highlighted: number;
  /** Ordinals of paused members, which get no ring. */
  readonly paused: readonly number[];
  /** Device pixels per px. */
  readonly scale: number;
}

export interface StageColours {
  /** Indexed by a term's hue (src/ui/core/theme/termHue.ts). */
  readonly hues: readonly string[];
  readonly fills: readonly string[];
  readonly foreground: string;
  readonly foreground2: string;
  readonly onFill: string;
  readonly background: string;
  readonly stage: string;
  readonly shaded: string;
  readonly fault: string;
  readonly rule: string;
  readonly rule2: string;
  readonly ui: string;
  readonly mono: string;
}

/** The changed parts of a `CanvasState`. Messages are diffed individually, since only a few of hundreds change at a time. */
export interface CanvasDelta extends Partial<Omit<CanvasState, 'flights'>> {
  readonly flights?: {
    /** Added or changed messages; each replaces the one with the same id. */
    readonly changed: readonly Flight[];
    readonly removed: readonly number[];
  };
}

/** The delta from `before` to `frame`; undefined if nothing that is drawn has changed. */
export function canvasDelta(before: Frame | undefined, frame: Frame): CanvasDelta | undefined {
  const delta: { -readonly [K in keyof CanvasDelta]?: CanvasDelta[K] } = {};
  if (frame.flights !== before?.flights) delta.flights = diffFlights(before?.flights ?? [], frame.flights);
  if (frame.cut !== before?.cut) delta.cut = frame.cut;
  if (frame.members !== before?.members) {
    delta.members = frame.members.map(({ health }) => ({ health }));
    delta.rings = ringsOf(frame);
  }
  return Object.keys(delta).length === 0 ? undefined : delta;
}

function diffFlights(before: readonly Flight[], flights: readonly Flight[]): NonNullable<CanvasDelta['flights']> {
  const known = new Set(before);
  const ids = new Set(flights.map((flight) => flight.id));
  return {
    changed: flights.filter((flight) => !known.has(flight)),
    removed: before.filter((flight) => !ids.has(flight.id)).map((flight) => flight.id),
  };
}

export function applyCanvasDelta(state: CanvasState, { flights: delta, ...rest }: CanvasDelta): CanvasState {
  if (delta === undefined) return { ...state, ...rest };
  const flights = new Map(state.flights.map((flight) => [flight.id, flight]));
  for (const id of delta.removed) flights.delete(id);
  for (const flight of delta.changed) flights.set(flight.id, flight);
  return { ...state, ...rest, flights: [...flights.values()] };
}

/** Rings of the running voters. Candidates get none, because they show their votes instead. */
export function ringsOf(frame: Frame): readonly Ring[] {
  // A voter without a machine has the ordinal 0, and is never heard.
  const voters = [...votersOf(frame).map((voter) => voter.ordinal), ...new Array<number>(unplacedMembersOf(frame).voters).fill(0)];
  return frame.members
    .filter((member) => member.health === 'up' && membershipStatusOf(member) === 'voter' && voteMarks(frame, member).length < 2)
    .map(({ ordinal, term, health, timerFrom, timerAt, isTimeoutChosen, heardAt, role }) => {
      const { electionTimeout, heartbeat } = timingOf(frame, ordinal);
      // A full ring is the member's own timeout. Chosen timeouts share the longest as their scale, so that the first is visibly
      // shorter. The longest may last almost a tick less than its count, because its first tick comes early.
      const fullAt = isTimeoutChosen && timerAt > 0 ? Math.min(timerFrom, timerAt - 2 * (electionTimeout - heartbeat)) : timerFrom;
      return { ordinal, term, health, timerFrom: fullAt, timerAt, heardAt, isLeader: role === 'leader', electionTimeout, voters };
    });
}
