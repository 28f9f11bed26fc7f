/**
 * Tracks when the user last used the pointer or a key, so that a slow page can answer that before it renders the next publish tick.
 */

/** A click or a key press is over, and a slow machine has painted its result, within this time; ms. */
const RECENT_MS = 400;

let lastInputMs = Number.NEGATIVE_INFINITY;

function onInput({ timeStamp }: Event): void {
  lastInputMs = timeStamp;
}

/** Entering or focusing an element counts too, because it precedes a click or a key. Calling this again has no effect. */
export function trackInput(): void {
  for (const type of ['pointerover', 'pointerdown', 'pointerup', 'focusin', 'keydown', 'input'])
    window.addEventListener(type, onInput, true);
}

export function hasRecentInput(nowMs: number): boolean {
  return nowMs - lastInputMs < RECENT_MS;
}
