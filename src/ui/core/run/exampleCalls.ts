/**
 * Finds the calls that the companion's earlier topics made in the same run. They count as example calls, like the page's own, so
 * the headline leaves their results out.
 */
import { isWorkloadCall } from '../../../view/index.ts';
import type { Run } from '../../../workers/index.ts';

/** The id of the last such call. Weak, so that it keeps no replaced run alive. */
export type ExampleCallsByRun = WeakMap<Run, number>;

export function exampleCallsOf(run: Run): ExampleCallsByRun {
  const calls = run.journal().flatMap(({ action }) => (action.type === 'call' && !isWorkloadCall(action.call) ? action.call : []));
  return new WeakMap([[run, calls.at(-1) ?? 0]]);
}
