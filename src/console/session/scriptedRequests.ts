/** Marks the requests of a script or a paste after its first, so that the page can play them faster. */
import type { ConsoleTarget } from '../program/consoleTarget.ts';

/** Shared by the commands of one Enter or paste, and by their background jobs. */
export interface SubmittedInput {
  hasSentRequest: boolean;
}

/**
 * The target for one of the submission's commands.
 *
 * @param isScript the shell runs it. Otherwise all of its requests count as one, like those of `lock`.
 */
export function withScriptedRequests(target: ConsoleTarget, submission: SubmittedInput, isScript: boolean): ConsoleTarget {
  const followsRequest = submission.hasSentRequest;
  const mark = <Call>(call: Call): Call =>
    followsRequest || (isScript && submission.hasSentRequest) ? { ...call, isScripted: true } : call;
  return {
    ...target,
    request(call, onReply, onFailed) {
      const marked = mark(call);
      submission.hasSentRequest = true;
      return target.request(marked, onReply, onFailed);
    },
    openStream: (stream, onEvent, onFailed) => target.openStream(mark(stream), onEvent, onFailed),
  };
}
