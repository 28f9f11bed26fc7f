/** The causal event log of a history. */
import type { History } from '../replayHistory.ts';
import type { EventLog } from './eventLogInterface.ts';

/** The log of a history. It is created on first use, and follows the history as that grows. */
export function eventLogOf(history: History): EventLog {
  throw new Error(`the event log is not implemented yet (${history.run.kernel.now})`);
}
