/** Public API of the simulation kernel. */
export { advance, type Pacing } from './advance.ts';
export { nextEvent } from './horizons.ts';
export { act, forgetJournal, loadJournal, withdrawCalls } from './journal.ts';
export {
  type ClientNews,
  cloneKernel,
  createKernel,
  type EntryRecord,
  ETCD_RULES,
  type Kernel,
  type KernelRules,
  memberCount,
  type Released,
  type Thrown,
  takeReleased,
} from './state.ts';
export type { Work } from './work.ts';
