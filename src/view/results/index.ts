/** The result of each command, which every view renders. */

export type { CommandResult, KeyChanges, MissedChange, ResultContext, ResultFacts } from '../frame/commandResult.ts';
export { asSeenByClient, isStale, latestResult, operationResult, resultOf, settledFateOf } from './selectResult.ts';
