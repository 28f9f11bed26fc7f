/** The `ui` suite: delegates to a script of the checkout that drives a browser. */
import type { Figure } from './figure.ts';
import { runTool } from './subprocess.ts';

/** Rejects if the script fails. */
export function measurePage(log: (line: string) => void): Promise<readonly Figure[]> {
  return runTool(['scripts/bench/ui.ts'], log);
}
