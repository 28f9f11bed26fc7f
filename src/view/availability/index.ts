/** Public API of the availability model. */
export * from './claim.ts';
export { groupOf } from './groups.ts';
export {
  canAnyCommit,
  canBeElected,
  canCommit,
  catchesUp,
  mayCommitInTerm,
  membersIgnoring,
  replicates,
  sourceOfNewerTerm,
  stepsDown,
} from './leadership.ts';
export { canPersist, canRun, configOf, hasCut, statusOf } from './members.ts';
export { carries, delivers, exchanges, isInFlight, type RaftRequest } from './messages.ts';
export { type Answer, HORIZON, HORIZON_WITHOUT_PRE_VOTE, type Model, modelAfter, modelOf } from './model.ts';
export { memberFaultsOf, obstaclesTo } from './obstacles.ts';
export { campaignTerm, commitsEntry, isCounted, lostVoteOf, winsCampaign } from './progress.ts';
export * from './reach.ts';
export { type Remedy, remediesOf, type Starts } from './remedy.ts';
export {
  canServe,
  isAvailable,
  type RequestKind,
  servesImmediately,
  toleranceOf,
} from './service.ts';
export { guarantees, isCommitStuck, lacksOwnEntry } from './switches.ts';
