/** Public API of the quorum status. */
export { quorumStatusOf } from './selectStatus.ts';
export type { ConflictingEntry, DiskState, Half, QuorumStatusData, StuckCall, VoterTally } from './types.ts';
