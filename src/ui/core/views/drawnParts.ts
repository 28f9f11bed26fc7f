/** The parts of the picture that are drawn: those of a stop, or else of the Simple or the Detailed view. Pure. */
import { DEFAULT_PARTS, expandControls, HANDS_ON_PARTS, type PicturePart, SIMPLE_PARTS } from '../../../workers/index.ts';

/** Plain data, so that it can be posted to the painter worker. */
export type Drawn = Readonly<Partial<Record<Exclude<PicturePart, 'controls'>, true>>>;

export const VIEW_MODES = ['simple', 'detailed'] as const;
export type ViewMode = (typeof VIEW_MODES)[number];

type Parts = readonly PicturePart[];

export interface Picture {
  readonly viewMode: ViewMode;
  /** The parts of the stop that is being shown or approached. They override the view. */
  readonly stopParts?: Parts | undefined;
  /** The parts of a challenge, or of the stop at which the student took over. They replace those of Simple. */
  readonly simpleParts?: Parts | undefined;
}

export function drawnOf(parts?: Parts): Drawn {
  return Object.fromEntries(expandControls(parts).map((part) => [part, true]));
}

export function drawnIn({ viewMode, stopParts, simpleParts = SIMPLE_PARTS }: Picture): Drawn {
  return drawnOf(stopParts ?? [...simpleParts, ...(viewMode === 'simple' ? HANDS_ON_PARTS : DEFAULT_PARTS)]);
}

/** Without `messageLabels`, a lesson's own picture labels messages in plain words, but the Simple view has no labels. */
export function labelsMessages({ viewMode, stopParts, simpleParts }: Picture): boolean {
  return viewMode === 'detailed' || (stopParts ?? simpleParts) !== undefined;
}

export const DEFAULT_DRAWN = drawnOf();

/** A lesson's stop never has the quick actions, so they do not count. */
const DETAILED_PARTS = expandControls().filter((part) => part !== 'quickActions');

/** Whether anything is left out. */
export function isSimplified(drawn: Drawn): boolean {
  return DETAILED_PARTS.some((part) => !drawn[part]);
}
