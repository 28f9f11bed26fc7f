/** Public API of the quorum status. */
export type { BallotState } from '../frame/election.ts';
export { countedDisks } from './nextCommit.ts';
export type {
  Claim,
  DiskState,
  EntryName,
  Half,
  Needed,
  ReachState,
  SpreadState,
  StuckCall,
  Voter,
} from './types.ts';
export { neededNow } from './selectStatus.ts';
export { replacedBy } from './blocked.ts';
