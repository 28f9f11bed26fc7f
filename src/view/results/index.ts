/** The result of each command, which every view renders. */

export type { CommandResult, EndpointReport, KeyChanges, RequestedRange } from '../frame/commandResult.ts';
export { endOfCommand } from './endOfCommand.ts';
export { requestedRangeOf } from './requestedRange.ts';
export { asSeenByClient, isStale, latestResult, operationResult, resultOf } from './selectResult.ts';
