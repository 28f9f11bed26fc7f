/** Recognizes a drill, which is a challenge with an incident report, however its run was opened. */
import type { Run } from '../../../workers/index.ts';

/** The key of the example puts. */
export const DEFAULT_KEY = 'color';

export function isDrill(run: Run): boolean {
  return run.state().annotations.challenge?.story !== undefined;
}

/** The key that the page's example puts write. In a drill, the followed key may be data that the goal protects. */
export function exampleKeyOf(run: Run, followedKey: string): string {
  return isDrill(run) ? '/status' : followedKey || DEFAULT_KEY;
}

/** Whether the user wipes, restores and starts members without the page's help. */
export function isManual(run: Run): boolean {
  return run.state().annotations.challenge?.manual === true;
}
