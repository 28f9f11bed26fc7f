/** Formats a virtual time as a wall-clock timestamp for log lines. */

/**
 * RFC 3339 with microseconds, as zap writes it.
 * @param epoch wall-clock ms at virtual time 0
 * @param time virtual time in µs
 */
export function formatTimestamp(epoch: number, time: number): string {
  const iso = new Date(epoch + Math.floor(time / 1000)).toISOString();
  return `${iso.slice(0, -1)}${String(Math.floor(time) % 1000).padStart(3, '0')}Z`;
}
