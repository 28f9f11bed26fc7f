/** The result of each command, which every view renders. */
export { explainWithResult } from './headlineResult.ts';
export { asSeenByClient, isStale, latestResult, operationResult, resultOf, settledFateOf } from './selectResult.ts';
export type { CommandResult, KeyChanges, MissedChange, ResultContext, ResultFacts } from './types.ts';
