/** The table of benchmark suites. */
import { isInstalled } from '../shared/installation.ts';
import type { Figure } from './figure.ts';
import { measureBuilt } from './runBundled.ts';
import { measureServe, measureServeMemory } from './serveSuite.ts';
import { measurePage } from './uiSuite.ts';

export interface Suite {
  readonly name: string;
  /** One line for `--help`. */
  readonly about: string;
  /** @param log receives progress lines */
  readonly run: (log: (line: string) => void) => Promise<readonly Figure[]>;
}

/** In running order. `ui` needs the scripts of a checkout. */
const ALL: readonly Suite[] = [
  { name: 'raft', about: 'the Raft engine: entries per second, quorum index, catch-up (2 min)', run: measureBuilt('raft') },
  { name: 'kv', about: 'the store at four sizes: writes, reads, watches, compaction, memory (5 min)', run: measureBuilt('kv') },
  { name: 'sim', about: 'the simulator: virtual seconds per second, idle and under load (1 min)', run: measureBuilt('sim') },
  { name: 'serve', about: 'a served cluster: puts and gets per second, watch latency (1 min)', run: measureServe(undefined) },
  { name: 'serve-memory', about: 'memory of a served cluster after 900,000 requests (5 min)', run: measureServeMemory },
  { name: 'ui', about: 'the built page in a headless Chromium: frames, seeks, memory, startup (5 min)', run: measurePage },
];

export const SUITES = ALL.filter(({ name }) => name !== 'ui' || !isInstalled);
