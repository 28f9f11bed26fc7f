/** Maps revisions to px on the ruler and back. Each revision occupies a slot rather than a point. */

/** The least width of the key column left of the plot, px, and its largest share of the chart. */
const MIN_KEY_COLUMN = 72;
const MAX_KEY_SHARE = 0.55;
/** Width of a character, and the space after a key, px. */
export const CHAR_WIDTH = 7.3;
export const KEY_GAP = 8;
/** Limits of a slot's width, px. The ruler shows as many revisions as fit at the minimum. */
const MIN_SLOT = 16;
const MAX_SLOT = 96;

export interface RevisionScale {
  readonly first: number;
  readonly last: number;
  /** px from the left edge of the chart to the slot of `first`: the width of the key column. */
  readonly left: number;
  readonly slot: number;
}

/**
 * The window of revisions that is shown.
 *
 * @param chart the chart's width in px, and that of its longest key in characters
 * @param oldest the first revision of interest
 * @param first the revision that the user has scrolled to; undefined = the window ends at the newest
 * @param handle the selected revision, which stays inside the window
 */
export function revisionScale(
  chart: { readonly width: number; readonly keyChars: number },
  oldest: number,
  newest: number,
  first: number | undefined,
  handle: number,
): RevisionScale {
  const left = Math.max(MIN_KEY_COLUMN, Math.min(chart.width * MAX_KEY_SHARE, Math.ceil(chart.keyChars * CHAR_WIDTH) + KEY_GAP));
  const width = chart.width - left;
  const all = newest - oldest + 1;
  const span = Math.max(1, Math.min(all, Math.floor(width / MIN_SLOT)));
  const slot = Math.min(MAX_SLOT, width / span);
  const clamp = (at: number) => Math.max(oldest, Math.min(newest - span + 1, at));
  let from = clamp(first ?? newest - span + 1);
  if (handle < from) from = clamp(handle);
  else if (handle > from + span - 1) from = clamp(handle - span + 1);
  return { first: from, last: from + span - 1, left, slot };
}

/** px of the left edge of a revision's slot. */
export function slotAt(scale: RevisionScale, revision: number): number {
  return scale.left + (revision - scale.first) * scale.slot;
}

/** The revision at `x`, at most one beyond either end of the window, so that dragging past an edge scrolls. */
export function revisionAt(scale: RevisionScale, x: number): number {
  const revision = scale.first + Math.floor((x - scale.left) / scale.slot);
  return Math.max(scale.first - 1, Math.min(scale.last + 1, revision));
}

/** The revisions to label: round numbers, as dense as possible without touching. */
export function rulerTicks({ first, last, slot }: RevisionScale): readonly number[] {
  const labelWidth = String(last).length * CHAR_WIDTH + 10;
  const every = [1, 2, 5, 10, 20, 50, 100].find((step) => step * slot >= labelWidth) ?? 200;
  const ticks: number[] = [];
  for (let revision = Math.ceil(first / every) * every; revision <= last; revision += every) ticks.push(revision);
  return ticks;
}
