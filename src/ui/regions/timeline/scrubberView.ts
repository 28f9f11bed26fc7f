/** The input of one paint of the scrubber. */

import type { Messages } from '../../../i18n/index.ts';
import type { Timeline } from '../../../view/index.ts';
import type { RunState } from '../../../workers/index.ts';
import type { Plot } from './geometry.ts';
import type { Extent, MarkerLayout } from './markerLayout.ts';
import type { Marker } from './markers.ts';

/** The markers as they are painted with the playhead. */
export interface MarkerRow extends MarkerLayout {
  /** The place of the playhead's time. */
  readonly time: Extent;
}

export interface ScrubberView {
  /** The times of annotation pins, which cover part of the label row. */
  readonly pins: readonly number[];
  readonly wholeTimeline: Timeline;
  /** The part of it that is disclosed. */
  readonly timeline: Timeline;
  readonly violations: readonly Marker[];
  readonly playhead: number;
  /** The playhead's label. */
  readonly timeText: string;
  readonly missing?: RunState['missing'];
  readonly plot: Plot;
  /** The label that says how much of the run lies before the plot. */
  readonly before?: { readonly text: string; readonly x: number } | undefined;
  readonly width: number;
  readonly height: number;
  readonly messages: Messages;
}

/** The strip of term bands below the labels. */
export interface Strip {
  readonly top: number;
  readonly bottom: number;
}

export type Context2D = CanvasRenderingContext2D;
