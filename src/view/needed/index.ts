/** Public API of the quorum status. */
export type { BallotState } from '../frame/election.ts';
export { countedDisks } from './commit.ts';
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
} from './fact.ts';
export { neededNow } from './now.ts';
export { replacedBy } from './stuck.ts';
