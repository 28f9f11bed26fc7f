/** Runs an engine benchmark from a bundle, so that tsx's helpers and source maps do not distort the result. */
import { fileURLToPath } from 'node:url';
import { isInstalled } from '../shared/program.ts';
import type { Figure } from './figure.ts';
import { ROOMY, runNode, runTool } from './subprocess.ts';

/** @param module a file in `measured/`. A checkout bundles it on demand; an installed package has it prebuilt. */
export function measureBuilt(module: string): (log: (line: string) => void) => Promise<readonly Figure[]> {
  if (isInstalled) return (log) => runNode([...ROOMY, fileURLToPath(new URL(`../${module}.js`, import.meta.url))], log);
  return (log) => runTool(['scripts/bench/buildAndRun.ts', `src/cli/bench/measured/${module}.ts`], log);
}
