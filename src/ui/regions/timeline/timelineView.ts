/** The input of one paint of the timeline. */
import type { Timeline, TimelineEvent } from '../../../view/index.ts';
import type { RunState } from '../../../workers/index.ts';
import type { Plot } from './geometry.ts';

/** Translated labels. Lists hold alternatives, from longest to shortest. */
export interface TimelineLabels {
  readonly band: (term: number, leader: number | undefined) => readonly string[];
  readonly event: (event: TimelineEvent) => readonly string[];
  /** Progress text for the part of the past that is still being replayed. */
  readonly missing?: (percent: number) => string;
}

/**
 * `full`: labels, lanes and axis. `tall`: the same with a list of events, for a phone. `scrubber`: the labels over a strip of term
 * bands. `lanes`: the axis and the lanes, to stand above a scrubber.
 */
export type TimelineForm = 'full' | 'tall' | 'scrubber' | 'lanes';

export interface ViolationMarker {
  readonly time: number;
  /** From longest to shortest. */
  readonly labels: readonly string[];
}

export interface TimelineView {
  readonly form: TimelineForm;
  /** The times of annotation pins, which cover part of the label row. */
  readonly pins: readonly number[];
  readonly timeline: Timeline;
  readonly violations: readonly ViolationMarker[];
  readonly names: readonly string[];
  readonly playhead: number;
  /** The playhead's label. */
  readonly timeText: string;
  readonly missing?: RunState['missing'];
  /** This event is labelled in preference to other requests. */
  readonly request?: TimelineEvent | undefined;
  readonly plot: Plot;
  readonly width: number;
  readonly height: number;
  readonly messages: TimelineLabels;
  /** Cache of measured text widths by font and text, which the caller retains between frames. */
  readonly widths: Map<string, number>;
}

export interface Lanes {
  readonly top: number;
  readonly bottom: number;
  readonly pitch: number;
}

export type Context2D = CanvasRenderingContext2D;
