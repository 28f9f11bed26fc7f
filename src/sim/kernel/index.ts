/** Public API of the simulation kernel. */
export { advance, type SchedulingMode } from './advance.ts';
export { nextEvent } from './horizons.ts';
export { act, loadJournal, trimJournal, withdrawCalls } from './journal.ts';
export { isAtRowBudget, MAX_RUN_ROWS, renewRowBudget } from './rowBudget.ts';
export {
  ADDRESS_SOURCE,
  CLIENT_SOURCE,
  type ClientNotification,
  cloneKernel,
  createKernel,
  type EntryRecord,
  type Kernel,
  MESSAGE_IDS_PER_MEMBER,
  type MemberException,
  memberCount,
  type QueuedDelivery,
  type QueuedEvent,
  type ReleasedOutput,
  type RunObserver,
  takeReleased,
} from './state.ts';
export type { Work } from './workItems.ts';
