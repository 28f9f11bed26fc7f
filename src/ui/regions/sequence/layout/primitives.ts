/** The input of the diagram's layout, and its output: drawing primitives in px, which the canvas and the exports both paint. */
import type {
  ActionDescription,
  ArrivalOutcome,
  CausalCone,
  ExchangePhase,
  FlightKind,
  Lane,
  LaneSegment,
  Repair,
  SequenceEvent,
  SequenceExchange,
  SequenceFilter,
  SequenceIndex,
  TimeRange,
} from '../../../../view/index.ts';
import type { Rect as DiagramBox, Point as DiagramPoint } from '../../stage/geometry/primitives.ts';

export type { DiagramBox, DiagramPoint };

export type GlyphKind = FlightKind | 'readHeartbeat' | 'request' | 'answer' | 'error' | 'watch';

export interface Palette {
  readonly background: string;
  readonly foreground: string;
  /** Secondary text, and client lanes. */
  readonly muted: string;
  readonly rule: string;
  readonly fault: string;
  term(term: number): string;
}

export interface DiagramLabels {
  /** From longest to shortest, like all lists here. */
  lane(lane: Lane): readonly string[];
  moreClients(count: number): string;
  term(term: number): string;
  role(segment: LaneSegment): string;
  action(description: ActionDescription): readonly string[];
  event(event: SequenceEvent): readonly string[];
  /** @param name of a message; may be empty */
  lost(name: string): string;
  readonly playhead: string;
  readonly causalPast: string;
  readonly causalFuture: string;
  readonly plain: PlainLabels;
}

export interface PlainLabels {
  phase(phase: ExchangePhase['phase']): readonly string[];
  repair(repair: Repair): readonly string[];
  role(segment: LaneSegment): readonly string[];
  event(event: SequenceEvent, exchange: SequenceExchange): readonly string[];
  arrival(outcome: ArrivalOutcome): readonly string[];
  earlier(subject: NonNullable<SequenceExchange['earlier']>, time: number): readonly string[];
  later(duration: string): string;
  readonly noResponse: string;
  readonly removed: string;
  /** @param command a request that a stopped member has refused */
  refused(command: string): string;
  readonly key: Readonly<Record<'fsync' | 'commit' | 'lost' | 'path', string>>;
}

export interface DiagramHighlight {
  /** The selected events. */
  isSelected(event: SequenceEvent): boolean;
  /** Everything outside it is faded. */
  readonly cone: CausalCone | undefined;
  /** The selected member, or the lane of a selected instant that is no event of the diagram. */
  readonly lane?: Lane;
  /** When the selected event happened, or the message was sent. */
  readonly at?: number;
}

export interface DiagramInput {
  readonly index: SequenceIndex;
  readonly segments: readonly LaneSegment[];
  readonly members: number;
  /** The exchange of the plain diagram. With Details it is undefined, and the range and the filter choose the events. */
  readonly exchange?: SequenceExchange | undefined;
  readonly range: TimeRange;
  readonly filter: SequenceFilter;
  /** Nothing is known after this time. */
  readonly live: number;
  /** Undefined in an export. */
  readonly playhead: number | undefined;
  readonly highlight: DiagramHighlight | undefined;
  readonly width: number;
  readonly height: number;
  readonly fontSize: number;
  readonly palette: Palette;
  readonly labels: DiagramLabels;
  /** The width of a text, px. */
  measure(text: string, font: FontStyle): number;
}

export type FontStyle = 'plain' | 'bold' | 'mono';

/** The first four are filled like an entry in the log: in memory, on disk, committed, applied. */
export type MarkShape = 'append' | 'fsync' | 'commit' | 'apply' | 'truncate' | 'snapshot' | 'refusal' | 'cross' | 'dot' | 'ring';

export type Primitive = { readonly colour: string; readonly alpha?: number } & (
  | (DiagramBox & { readonly type: 'box' })
  | {
      readonly type: 'line';
      readonly from: DiagramPoint;
      readonly to: DiagramPoint;
      readonly width: number;
      readonly dash?: readonly number[] | undefined;
      /** The length of an arrowhead at `to`. */
      readonly head?: number | undefined;
    }
  /** Short strokes that hang from `y`, and lean by `slant` px. */
  | { readonly type: 'ticks'; readonly xs: readonly number[]; readonly y: number; readonly height: number; readonly slant: number }
  | (DiagramPoint & { readonly type: 'glyph'; readonly kind: GlyphKind; readonly size: number; readonly count: number })
  | (DiagramPoint & { readonly type: 'slash'; readonly size: number })
  | (DiagramPoint & { readonly type: 'mark'; readonly shape: MarkShape; readonly size: number })
  /** `x` is its left end and `y` its middle. A halo in the paper's colour separates it from lines. */
  | (DiagramPoint & { readonly type: 'text'; readonly text: string; readonly font: FontStyle; readonly hasHalo?: boolean })
);

/** The clickable extent of an event: a line, or a point if both ends are equal. */
export interface HitTarget {
  readonly id: number;
  readonly from: DiagramPoint;
  readonly to: DiagramPoint;
}

/** The content of one painted canvas. */
export interface DiagramScene {
  /** The area of the lanes, between the names and below the axis. */
  readonly plot: DiagramBox;
  /** Back to front, clipped to the plot. */
  readonly clipped: readonly Primitive[];
  /** The names, the axis and the playhead. */
  readonly frame: readonly Primitive[];
}

export interface Diagram extends DiagramScene {
  readonly targets: readonly HitTarget[];
  /** Some shown kinds have too many events, and are drawn as ticks. */
  readonly isFolded: boolean;
}
