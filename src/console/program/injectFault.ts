/** Performs the `fault` effect. */
import type { FaultResult } from './effects.ts';
import type { ProgramIo } from './programIo.ts';

/** @param hasEnded whether the program was interrupted while the code was loading; it then injects nothing */
export async function injectFault({ loadFaults }: ProgramIo, line: string, hasEnded: () => boolean): Promise<FaultResult> {
  if (loadFaults === undefined) return { output: 'fault: this console cannot inject faults into its cluster\n', exit: 1 };
  const inject = await loadFaults().catch(() => undefined);
  return inject === undefined || hasEnded() ? { output: 'fault: not loaded\n', exit: 126 } : inject(line);
}
