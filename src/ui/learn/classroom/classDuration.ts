/** Parses the duration of a class and computes the time left. */

const MINUTE = 60_000;

/** Whole minutes elapsed and left. `left` is negative in overtime. */
export function minutesOf({ begunAt, minutes }: { readonly begunAt: number; readonly minutes: number }, now: number) {
  const elapsed = Math.max(0, Math.floor((now - begunAt) / MINUTE));
  return { gone: elapsed, left: minutes - elapsed };
}

export const MAX_MINUTES = 600;
/** One school period. */
export const DEFAULT_MINUTES = 45;

/** @returns undefined if the text is not a valid duration */
export function parseMinutes(text: string): number | undefined {
  const minutes = /^\s*\d{1,3}\s*$/.test(text) ? Number(text) : 0;
  return minutes >= 1 && minutes <= MAX_MINUTES ? minutes : undefined;
}
