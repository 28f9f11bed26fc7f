/** Public API of the simulation kernel. */
export { advance, type Pacing } from './advance.ts';
export { nextEvent } from './horizons.ts';
export { act, loadJournal, trimJournal, withdrawCalls } from './journal.ts';
export {
  type ClientNotification,
  cloneKernel,
  createKernel,
  type EntryRecord,
  ETCD_RULES,
  type Kernel,
  type KernelRules,
  type MemberException,
  memberCount,
  type ReleasedOutput,
  takeReleased,
} from './state.ts';
export type { Work } from './workItems.ts';
