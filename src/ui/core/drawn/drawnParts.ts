/** The parts of the picture that are drawn at the current stop of a lesson or an annotated run. Pure. */
import { DEFAULT_PARTS, type PicturePart } from '../../../workers/index.ts';

/** Plain data, so that it can be posted to the painter worker. */
export type Drawn = Readonly<Partial<Record<PicturePart, true>>>;

export function drawnOf(parts: readonly PicturePart[] = DEFAULT_PARTS): Drawn {
  return Object.fromEntries(parts.map((part) => [part, true]));
}

export const DEFAULT_DRAWN = drawnOf();

/** Whether anything is left out. */
export function isSimplified(drawn: Drawn): boolean {
  return DEFAULT_PARTS.some((part) => !drawn[part]);
}
