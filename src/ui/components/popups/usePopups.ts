/**
 * Lazy-loads the popups, which keeps Base UI out of the first view. A popup that is opened earlier appears when they have loaded.
 */
import { afterFirstPaint } from '../../core/lazy/afterFirstPaint.ts';
import { useLazyValue } from '../../core/lazy/useLazyValue.ts';

type Popups = typeof import('./popups.ts');

/** Cached, so that a popup renders in the same event that opens it. `React.lazy` would suspend once even after a preload. */
let popups: Popups | undefined;

async function loadPopups(): Promise<Popups | undefined> {
  popups ??= await import('./popups.ts');
  return popups;
}

/** Loads the popups after the first paint. A failure is reported when one is needed. */
export function preloadPopups(): void {
  afterFirstPaint()
    .then(loadPopups)
    .catch(() => undefined);
}

/** Undefined until they have loaded. */
export function usePopups(isNeeded = true): Popups | undefined {
  useLazyValue(isNeeded && popups === undefined ? true : undefined, loadPopups, undefined);
  return popups;
}
