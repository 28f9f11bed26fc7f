/** The cases and figures of the comparison with RaftScope. */
import type { BenchFigure } from '../../src/cli/bench/figure.ts';
import { median } from './median.ts';

/** A load case that both pages are measured under. */
export interface Case {
  readonly name: string;
  readonly requestsPerSecond: number;
  /** CPU throttling factor of the main thread. */
  readonly slower: number;
  /** Pins the browser to one core. */
  readonly oneCore?: true;
  /** RaftScope is fixed at five members and skips such a case. */
  readonly members?: 9;
}

export const CASES: readonly Case[] = [
  { name: 'idle', requestsPerSecond: 0, slower: 1 },
  { name: 'requests=10', requestsPerSecond: 10, slower: 1 },
  { name: 'requests=10/cpu=quarter', requestsPerSecond: 10, slower: 4 },
  { name: 'requests=10/cores=1', requestsPerSecond: 10, slower: 1, oneCore: true },
  { name: 'requests=10/members=9', requestsPerSecond: 10, slower: 1, members: 9 },
];

export interface FrameStats {
  /** Frames per second. */
  readonly frames: number;
  /** 99th percentile of the interval between frames, ms. */
  readonly p99: number;
  /** Main-thread CPU time per frame, ms. */
  readonly work: number;
}

/** @param rounds the measurements of one page in one case */
export function frameFigures({ name }: Case, page: string, rounds: readonly FrameStats[]): readonly BenchFigure[] {
  const id = `ui/beside/${name}/${page}`;
  return [
    { id: `${id}/frames`, value: median(rounds.map(({ frames }) => frames)), unit: '/s' },
    { id: `${id}/interval-p99`, value: median(rounds.map(({ p99 }) => p99)), unit: 'ms' },
    { id: `${id}/work`, value: median(rounds.map(({ work }) => work)), unit: 'ms' },
  ];
}

export function startupFigures(page: string, times: { readonly content: number; readonly alive: number }): readonly BenchFigure[] {
  return [
    { id: `ui/beside/first-content/${page}`, value: times.content, unit: 'ms' },
    { id: `ui/beside/alive/${page}`, value: times.alive, unit: 'ms' },
  ];
}
