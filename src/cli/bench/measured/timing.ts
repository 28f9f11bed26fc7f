/** Timing helpers that tolerate other load on the machine. */
import { loadavg } from 'node:os';
import type { BenchFigure } from '../figure.ts';

/** Prints a progress line on standard error. */
export function logProgress(line: string): void {
  process.stderr.write(`${line}\n`);
}

/** The one-minute load average. */
export function load(): string {
  return (loadavg()[0] ?? Number.NaN).toFixed(1);
}

export function printFigures(figures: readonly BenchFigure[]): void {
  process.stdout.write(`${JSON.stringify({ figures })}\n`);
}

/** One of several benchmarks that run interleaved, so that background load affects them equally. */
export interface Contender {
  readonly id: string;
  /** Runs one slice of work and returns its number of operations. Work before the call to `start` is not timed. */
  readonly slice: (start: () => void) => number;
}

/**
 * Runs the contenders' slices round-robin and returns each one's median rate. A slice's duration is the lesser of wall time and
 * process CPU time: CPU time overstates on an idle machine (the garbage collector has its own threads), wall time on a busy one.
 */
export function measureInterleaved(contenders: readonly Contender[], rounds: number): BenchFigure[] {
  const rates = contenders.map((): number[] => []);
  const wallRates = contenders.map((): number[] => []);
  for (let round = 0; round <= rounds; round++) {
    contenders.forEach(({ slice }, i) => {
      globalThis.gc?.(); // so that no contender pays for another's garbage
      let elapsed = startStopwatch();
      const units = slice(() => {
        elapsed = startStopwatch();
      });
      const { seconds, wallSeconds } = elapsed();
      if (round === 0) return; // JIT warm-up
      rates[i]?.push(units / seconds);
      wallRates[i]?.push(units / wallSeconds);
    });
  }
  return contenders.map(({ id }, i) => {
    const own = rates[i] ?? [];
    const value = median(own);
    logProgress(
      `${id}: ${Math.round(value)}/s (${Math.round(Math.min(...own))} … ${Math.round(Math.max(...own))}), ` +
        `by wall time ${Math.round(median(wallRates[i] ?? []))}/s, load ${load()}`,
    );
    return { id, value, unit: '1/s' };
  });
}

/** Times a call in ms, measured as in {@link measureInterleaved}, and returns its value. */
export function timed<T>(call: () => T): { readonly ms: number; readonly value: T } {
  const elapsed = startStopwatch();
  const value = call();
  return { ms: elapsed().seconds * 1_000, value };
}

/** @returns a function that reads the elapsed time */
function startStopwatch(): () => { readonly seconds: number; readonly wallSeconds: number } {
  const used = process.cpuUsage();
  const startedAt = performance.now();
  return () => {
    const wallSeconds = (performance.now() - startedAt) / 1_000;
    const { user, system } = process.cpuUsage(used);
    return { seconds: Math.min(wallSeconds, (user + system) / 1e6), wallSeconds };
  };
}

/** Heap bytes in use after garbage collection. */
export function heapUsed(): number {
  globalThis.gc?.();
  return process.memoryUsage().heapUsed;
}

export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.floor(sorted.length / 2)] ?? Number.NaN;
}
