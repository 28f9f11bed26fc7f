/**
 * Limits how many requests external clients may make in one run. Every request stays in memory for rewinding (in the recording, the
 * historian, each member's log and the autosave), so an unlimited client would exhaust the tab's memory.
 */
import type { JournalEntry } from '../../../sim/index.ts';

/**
 * Per run. A five-member tab used 1.1 GB after this many and 1.6 GB after twice as many, which leaves space for the previous run.
 */
export const MAX_EXTERNAL_REQUESTS = 50_000;
/** Total length of put values. Each member, the historian and the page hold a copy, which adds up to about as much memory. */
const MAX_PUT_BYTES = 32_000_000;
/** The page warns once this fraction of the budget is used. */
const WARNING_RATIO = 0.8;

export type BudgetLevel = 'normal' | 'low' | 'none';

/** @param journal returns the same append-only list on every call */
export function trackRequestBudget(journal: () => readonly JournalEntry[]): () => BudgetLevel {
  let read = 0;
  let requests = 0;
  let putBytes = 0;
  return () => {
    const entries = journal();
    for (; read < entries.length; read++) {
      const action = entries[read]?.action;
      if (action?.type !== 'call') continue;
      requests++;
      if (action.request.type === 'put') putBytes += action.request.value.length;
      else if (action.request.type === 'txn')
        for (const each of [...action.request.success, ...action.request.failure])
          if (each.type === 'put') putBytes += each.value.length;
    }
    const used = Math.max(requests / MAX_EXTERNAL_REQUESTS, putBytes / MAX_PUT_BYTES);
    return used >= 1 ? 'none' : used >= WARNING_RATIO ? 'low' : 'normal';
  };
}
