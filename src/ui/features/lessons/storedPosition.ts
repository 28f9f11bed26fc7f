/** Persists the tab's position in a lesson in sessionStorage, so that a reload resumes there. */
import { KEY } from './isInLesson.ts';

export interface TabPlace {
  readonly id: string;
  /** Index of the step, or 'challenge'. */
  readonly step: number | 'challenge';
  /** Pairs of step index and answer index. */
  readonly chosen: readonly (readonly [number, number])[];
  /** Whether the current run was not the lesson's. */
  readonly isAway: boolean;
}

/** With the query string: a different one means that the page has a different run. */
interface StoredPosition extends TabPlace {
  readonly search: string;
}

/** Undefined: the tab is not in a lesson. */
export function placeOfTab(): TabPlace | undefined {
  try {
    // Written by `saveLessonPosition`. A record with another shape is ignored.
    const position = JSON.parse(window.sessionStorage.getItem(KEY) ?? 'null') as Partial<StoredPosition> | null;
    if (typeof position?.id !== 'string' || position.step === undefined || !Array.isArray(position.chosen)) return undefined;
    const { search } = window.location;
    const isAway = position.isAway === true || (position.search ?? search) !== search;
    return { id: position.id, step: position.step, chosen: position.chosen, isAway };
  } catch {
    return undefined; // forbidden, or not JSON
  }
}

export function notePlaceOfTab(position: TabPlace | undefined): void {
  try {
    if (position === undefined) window.sessionStorage.removeItem(KEY);
    else
      window.sessionStorage.setItem(KEY, JSON.stringify({ ...position, search: window.location.search } satisfies StoredPosition));
  } catch {
    // Forbidden or full: after a reload the user reopens the lesson from the list.
  }
}
