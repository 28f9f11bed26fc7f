/** Follows which regions' headings are laid out, so that no skip link leads to a region that is missing or hidden. */
import { createStore } from 'zustand/vanilla';
import type { Messages } from '../../../i18n/index.ts';
import { observeSizes } from '../../core/rendering/observeSizes.ts';

export type OutlineRegion = keyof Messages['outline']['headings'];

export const shownHeadings = createStore<readonly HTMLElement[]>(() => []);

/** A ref callback. A heading has no size while a style sheet or an attribute hides its region. */
export function trackHeading(heading: HTMLElement | null): (() => void) | undefined {
  if (heading === null) return undefined;
  const setShown = (isShown: boolean): void => {
    const others = shownHeadings.getState().filter((other) => other !== heading);
    shownHeadings.setState(isShown ? [...others, heading] : others, true);
  };
  const stop = observeSizes([heading], () => setShown(heading.offsetWidth > 0));
  return () => {
    stop();
    setShown(false);
  };
}

export function headingOf(region: OutlineRegion, headings = shownHeadings.getState()): HTMLElement | undefined {
  return headings.find(({ dataset }) => dataset.heading === region);
}
