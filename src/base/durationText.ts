/** Formats durations for the page, the same in both languages. */

/** `200 ms` or `1.5 s`. @param time µs */
export function durationText(time: number): string {
  return time < 1_000_000 ? `${time / 1000}\u00a0ms` : `${Math.round(time / 1000) / 1000}\u00a0s`;
}

/** `+5 s` or `−200 ms`. @param offset µs */
export function offsetText(offset: number): string {
  return `${offset < 0 ? '−' : '+'}${durationText(Math.abs(offset))}`;
}
