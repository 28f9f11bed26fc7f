/** Public API of the quorum status. */
export { quorumStatusOf } from './selectStatus.ts';
export type { ConflictingEntry, DiskState, ListedVoters, QuorumStatusData, RequestStatus } from './types.ts';
