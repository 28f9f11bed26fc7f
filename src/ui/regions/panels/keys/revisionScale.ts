/** Maps revisions to px on the ruler and back. Each revision occupies a slot rather than a point. */

/** Width of the key column left of the plot, px. */
export const KEY_COLUMN = 72;
/** Limits of a slot's width, px. The ruler shows as many revisions as fit at the minimum. */
const MIN_SLOT = 16;
const MAX_SLOT = 96;

export interface RevisionScale {
  readonly first: number;
  readonly last: number;
  /** px from the left edge of the plot to the slot of `first`. */
  readonly left: number;
  readonly slot: number;
}

/**
 * The window of revisions that is shown.
 *
 * @param width of the plot, px
 * @param oldest the first revision of interest
 * @param first the revision that the user has scrolled to; undefined = the window ends at the newest
 * @param handle the selected revision, which stays inside the window
 */
export function revisionScale(
  width: number,
  oldest: number,
  newest: number,
  first: number | undefined,
  handle: number,
): RevisionScale {
  const all = newest - oldest + 1;
  const span = Math.max(1, Math.min(all, Math.floor(width / MIN_SLOT)));
  const slot = Math.min(MAX_SLOT, width / span);
  const clamp = (at: number) => Math.max(oldest, Math.min(newest - span + 1, at));
  let from = clamp(first ?? newest - span + 1);
  if (handle < from) from = clamp(handle);
  else if (handle > from + span - 1) from = clamp(handle - span + 1);
  return { first: from, last: from + span - 1, left: 0, slot };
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
  const labelWidth = String(last).length * 7.3 + 10;
  const every = [1, 2, 5, 10, 20, 50, 100].find((step) => step * slot >= labelWidth) ?? 200;
  const ticks: number[] = [];
  for (let revision = Math.ceil(first / every) * every; revision <= last; revision += every) ticks.push(revision);
  return ticks;
}
