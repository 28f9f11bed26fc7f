/** The `ui` suite: delegates to a script of the checkout that drives a browser. */
import type { BenchFigure } from './figure.ts';
import { runScript } from './subprocess.ts';

/** Rejects if the script fails. */
export function measurePage(log: (line: string) => void): Promise<readonly BenchFigure[]> {
  return runScript(['scripts/bench/ui.ts'], log);
}
