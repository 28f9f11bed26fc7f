/** Connects the causal event log (`causality/`) to a history. */
import { createEventLog, type EventLog } from './causality/index.ts';
import { advanceInline, cloneInlineRun } from './driver/inlineDriver.ts';
import type { History } from './replayHistory.ts';

/** A branch has a new history, so its predecessor's log is freed with the old one. */
const logs = new WeakMap<History, EventLog>();

/** The log of a history. It is created on first use, and follows the history as that grows. */
export function eventLogOf(history: History): EventLog {
  const { run, checkpoints } = history;
  const log = logs.get(history) ?? createEventLog({ run, checkpoints, clone: cloneInlineRun, advance: advanceInline });
  logs.set(history, log);
  return log;
}
