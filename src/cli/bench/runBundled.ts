/** Runs an engine benchmark from a bundle, so that tsx's helpers and source maps do not distort the result. */
import { fileURLToPath } from 'node:url';
import { isInstalled } from '../shared/installation.ts';
import type { BenchFigure } from './figure.ts';
import { BENCH_NODE_FLAGS, runNode, runScript } from './subprocess.ts';

/** @param module a file in `measured/`. A checkout bundles it on demand; an installed package has it prebuilt. */
export function measureBuilt(module: string): (log: (line: string) => void) => Promise<readonly BenchFigure[]> {
  if (isInstalled) return (log) => runNode([...BENCH_NODE_FLAGS, fileURLToPath(new URL(`../${module}.js`, import.meta.url))], log);
  return (log) => runScript(['scripts/bench/buildAndRun.ts', `src/cli/bench/measured/${module}.ts`], log);
}
