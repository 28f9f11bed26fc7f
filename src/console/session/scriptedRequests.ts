/**
 * Marks the requests of an input after its first. The page plays those of a script or a paste faster, and Again goes back to the
 * first.
 */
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
  function mark<Call>(call: Call): Call {
    if (!submission.hasSentRequest) return call;
    return { ...call, isFollowUp: true, ...((followsRequest || isScript) && { isScripted: true }) };
  }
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
