/** The table of benchmark suites. */
import { isInstalled } from '../shared/installation.ts';
import type { BenchFigure } from './figure.ts';
import { measureBuilt } from './runBundled.ts';
import { measureServe, measureServeMemory } from './serveSuite.ts';
import { measurePage } from './uiSuite.ts';

export interface Suite {
  readonly name: string;
  /** One line for `--help`. */
  readonly description: string;
  /** @param log receives progress lines */
  readonly run: (log: (line: string) => void) => Promise<readonly BenchFigure[]>;
}

/** In running order. `ui` needs the scripts of a checkout. */
const ALL: readonly Suite[] = [
  { name: 'raft', description: 'the Raft engine: entries per second, quorum index, catch-up (2 min)', run: measureBuilt('raft') },
  {
    name: 'kv',
    description: 'the store at four sizes: writes, reads, watches, compaction, memory (5 min)',
    run: measureBuilt('kv'),
  },
  { name: 'sim', description: 'the simulator: virtual seconds per second, idle and under load (1 min)', run: measureBuilt('sim') },
  { name: 'serve', description: 'a served cluster: puts and gets per second, watch latency (1 min)', run: measureServe(undefined) },
  { name: 'serve-memory', description: 'memory of a served cluster after 900,000 requests (5 min)', run: measureServeMemory },
  { name: 'ui', description: 'the built page in a headless Chromium: frames, seeks, memory, startup (5 min)', run: measurePage },
];

export const SUITES = ALL.filter(({ name }) => name !== 'ui' || !isInstalled);
