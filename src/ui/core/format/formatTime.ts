/** Formats virtual time and playback speed. */
import { offsetText, zeroPad } from '../../../base/index.ts';

/** Formats a virtual time in µs as mm:ss.mmm. Minutes continue past 59. */
export function formatClock(time: number): string {
  const ms = Math.floor(time / 1000);
  const minutes = Math.floor(ms / 60_000);
  return `${zeroPad(minutes, 2)}:${zeroPad(Math.floor(ms / 1000) % 60, 2)}.${zeroPad(ms % 1000, 3)}`;
}

/** Formats a virtual time in µs as mm:ss. */
export function formatClockSeconds(time: number): string {
  return formatClock(time).slice(0, -'.000'.length);
}

/** Formats virtual seconds per real second as 1/50, 1/2, 1 or 10. Large divisors, seen while easing, get two significant digits. */
export function formatSpeed(factor: number): string {
  if (!(factor > 0)) return '0';
  if (factor >= 1) return String(Math.round(factor));
  const slower = 1 / factor;
  return `1/${slower < 100 ? Math.round(slower) : Number(slower.toPrecision(2))}`;
}

/** A delay with its sign and at most three digits. It is empty below 1 ms. */
export function formatDelay(delay: number): string {
  const unit = delay < 1e6 ? 1e3 : delay < 1e8 ? 1e5 : 1e6;
  return delay < 1e3 ? '' : offsetText(Math.round(delay / unit) * unit);
}
