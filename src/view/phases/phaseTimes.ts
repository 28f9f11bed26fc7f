/** Divides a request's time up to the playhead among the phases of its row. */
import { type RequestStory, storyOf } from '../facts/requestStory.ts';
import type { Frame } from '../frame/frame.ts';
import { type CommandPhase, type OperationPhase, type RequestOperation, requestOperationOf } from '../frame/operations.ts';
import { currentOf, type RowPhase, requestPhasesOf } from './phaseRow.ts';

export interface PhaseTimes {
  /** The member that the client has asked in its latest attempt. */
  readonly member: number;
  /** The time before that attempt, in virtual µs. */
  readonly retryDuration: number;
  readonly status: RequestStory['status'];
  /** The phase that it is in, or in which it ended for its client. */
  readonly current: OperationPhase;
  /** The duration is undefined if the phase had not begun at the playhead, or when the client stopped waiting. */
  readonly phases: readonly {
    readonly phase: CommandPhase;
    readonly name: RowPhase['name'];
    readonly duration: number | undefined;
  }[];
}

/**
 * Undefined for a request without a row, such as a watch or a serializable read.
 *
 * @param end when the request ended, or the playhead while it waits
 */
export function phaseTimesOf(frame: Frame, call: number, end: number): PhaseTimes | undefined {
  const request = requestOperationOf(frame.operations, call) ?? endedRequestOf(frame, call);
  if (request === undefined || request.type === 'local') return undefined;
  const story = storyOf(frame, request);
  const row = requestPhasesOf(frame, request, story);
  const phases = row.map(({ phase, name, from, until = end }, i) => {
    // As in the row, the way to a leader that the client has asked directly counts towards the first phase.
    const start = i === 0 ? request.begunAt : from;
    const duration = start === undefined || start > end ? undefined : Math.min(until, end) - start;
    // A request has no phase of an election.
    return { phase: phase as CommandPhase, name, duration };
  });
  const retryDuration = request.begunAt - request.call.begunAt;
  return { member: request.member, retryDuration, phases, status: story.status, current: currentOf(story, row) };
}

/** The frame keeps only the latest ended requests. */
function endedRequestOf({ phaseTable, time }: Frame, call: number): RequestOperation | undefined {
  const begun = [...phaseTable.values()].filter(({ begunAt }) => begunAt < time);
  return requestOperationOf(begun.toReversed(), call);
}
