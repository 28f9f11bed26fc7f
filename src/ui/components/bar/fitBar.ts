/** Chooses the form of each item of a bar, so that the items fit its width. Pure. */

export type BarForm = 'full' | 'short' | 'hidden';

/** Where the width is short, the step with the lowest priority is taken first. An omitted step is never taken. */
export interface BarPriorities {
  /** The priority of the item's full form over its short form. */
  readonly shortenAt?: number | undefined;
  /** The priority of its place in the bar. */
  readonly hideAt?: number | undefined;
}

export interface MeasuredItem extends BarPriorities {
  /** px. */
  readonly widths: Readonly<Record<'full' | 'short', number>>;
  /** While it is hidden, the bar needs its menu. */
  readonly hasMenuItems: boolean;
}

export interface BarFit {
  readonly forms: readonly BarForm[];
  readonly hasMenu: boolean;
  /** With the menu's button, px. More than was available if all steps were not enough. */
  readonly width: number;
}

/** Rounding of measured widths, px. */
export const WIDTH_TOLERANCE = 0.5;

/** @param isMenuNeeded the menu has items that are never in the bar */
export function fitBar(items: readonly MeasuredItem[], available: number, menuWidth: number, isMenuNeeded = false): BarFit {
  const forms: BarForm[] = items.map(() => 'full');
  const steps = items
    .flatMap(({ shortenAt, hideAt }, index) => [
      ...(shortenAt === undefined ? [] : [{ index, priority: shortenAt, form: 'short' as const }]),
      ...(hideAt === undefined ? [] : [{ index, priority: hideAt, form: 'hidden' as const }]),
    ])
    .sort((a, b) => a.priority - b.priority);

  function current(): BarFit {
    const hasMenu = isMenuNeeded || items.some((item, i) => forms[i] === 'hidden' && item.hasMenuItems);
    const widths = items.map(({ widths }, i) => (forms[i] === 'hidden' ? 0 : widths[forms[i] ?? 'full']));
    return { forms, hasMenu, width: widths.reduce((sum, width) => sum + width, hasMenu ? menuWidth : 0) };
  }

  for (const { index, form } of steps) {
    if (current().width <= available + WIDTH_TOLERANCE) break;
    if (forms[index] !== 'hidden') forms[index] = form;
  }
  return current();
}
