/** Formats durations for the page, the same in both languages. */

/** `200 ms` or `1.5 s`. @param time µs */
export function durationText(time: number): string {
  return time < 1_000_000 ? `${time / 1000}\u00a0ms` : `${Math.round(time / 1000) / 1000}\u00a0s`;
}

/**
 * `0.3 ms`, `12 ms` or `1.25 s`.
 * @param time µs
 * @param decimals the most that seconds have
 */
export function roundedDurationText(time: number, decimals = 2): string {
  if (time >= 999_500) return `${Number((time / 1_000_000).toFixed(decimals))}\u00a0s`;
  return `${time >= 10_000 ? Math.round(time / 1000) : Number((time / 1000).toPrecision(2))}\u00a0ms`;
}

/** `+5 s` or `−200 ms`. @param offset µs */
export function offsetText(offset: number): string {
  return `${offset < 0 ? '−' : '+'}${durationText(Math.abs(offset))}`;
}
