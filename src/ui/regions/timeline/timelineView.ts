/** The input of one paint of the timeline. */

import type { Messages } from '../../../i18n/index.ts';
import type { Timeline } from '../../../view/index.ts';
import type { RunState } from '../../../workers/index.ts';
import type { Plot } from './geometry.ts';
import type { Extent, MarkerLayout } from './markerLayout.ts';
import type { Marker } from './markers.ts';

/**
 * `full`: labels, lanes and axis. `tall`: the same with a list of events, for a phone. `scrubber`: the labels over a strip of term
 * bands. `lanes`: the axis and the lanes, to stand above a scrubber.
 */
export type TimelineForm = 'full' | 'tall' | 'scrubber' | 'lanes';

/** The markers as they are painted with the playhead. */
export interface MarkerRow extends MarkerLayout {
  /** The place of the playhead's time. */
  readonly time: Extent;
}

export interface TimelineView {
  readonly form: TimelineForm;
  /** The times of annotation pins, which cover part of the label row. */
  readonly pins: readonly number[];
  readonly wholeTimeline: Timeline;
  /** The part of it that is disclosed. */
  readonly timeline: Timeline;
  readonly violations: readonly Marker[];
  readonly names: readonly string[];
  readonly playhead: number;
  /** The playhead's label. */
  readonly timeText: string;
  readonly missing?: RunState['missing'];
  readonly plot: Plot;
  readonly width: number;
  readonly height: number;
  readonly messages: Messages;
}

export interface Lanes {
  readonly top: number;
  readonly bottom: number;
  readonly pitch: number;
}

export type Context2D = CanvasRenderingContext2D;
