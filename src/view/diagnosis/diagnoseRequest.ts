/**
 * Diagnoses a request without a response: its recorded state, the obstacle in the frame, and the advice that the model confirms.
 */
import { canServe, memberFaultsOf, modelOf, type RequestKind } from '../availability/index.ts';
import { obstacleOf } from '../facts/memberObstacle.ts';
import { requestStateOf } from '../facts/requestState.ts';
import type { CallFrame, Frame, MemberFrame } from '../frame/frame.ts';
import { adviceFor } from './advice.ts';
import type { Diagnosis } from './types.ts';

interface RequestDetails {
  /** Its record, if the frame has it. */
  readonly call?: CallFrame | undefined;
  /** All of the client's endpoints. Omitted: only `member`. */
  readonly tried?: readonly MemberFrame[];
}

export function diagnoseRequest(
  frame: Frame,
  member: MemberFrame,
  kind: RequestKind,
  { call, tried = [member] }: RequestDetails = {},
): Diagnosis {
  const model = modelOf(frame);
  const state = call?.member === member.ordinal ? requestStateOf(frame, call) : undefined;
  const options = adviceFor(model, member, kind, tried);
  const isServing = options.some(({ remedy, retryAt }) => remedy === undefined && (retryAt ?? member.name) === member.name);
  const obstacle = isServing ? undefined : obstacleOf(model, member, state, call?.changes === 'members');
  const isExplained = isServing || (obstacle !== undefined && options.length > 0);
  return {
    member: member.name,
    request: state?.type === 'notRunning' ? undefined : state,
    obstacle,
    hasRejoined: call !== undefined && hasRejoinedSince(frame, member, call.begunAt),
    advice: options,
    faults: isExplained ? [] : memberFaultsOf(model, (repaired) => canServe(repaired, member, kind)),
    claims: options.flatMap(({ claims }) => claims),
  };
}

function hasRejoinedSince({ changeList }: Frame, { name }: MemberFrame, time: number): boolean {
  return changeList.some(
    (change) => change.type === 'follows' && change.arrival === 'back' && change.at > time && change.members.includes(name),
  );
}
