/** Diagnoses a request without a response: its recorded state, the obstacle in the frame, and the advice that the model confirms. */
import { modelOf, type RequestKind } from '../availability/index.ts';
import { activeFaultsOf } from '../fold/faults/table.ts';
import type { ActionDescription } from '../frame/faultTypes.ts';
import type { CallFrame, Frame, MemberFrame } from '../frame/frame.ts';
import { requestStateOf } from '../selectors/requestState.ts';
import { adviceFor } from './advice.ts';
import { obstacleOf } from './obstacles.ts';
import type { Diagnosis } from './types.ts';

/** These do not affect what a member can do. */
const CLIENT_FAULTS: readonly ActionDescription['is'][] = ['workload', 'pauseClient', 'isolateClient'];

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
  const isServing = options.some(({ advice }) => advice.repairs.length === 0 && (advice.retryAt ?? member.name) === member.name);
  const obstacle = isServing ? undefined : obstacleOf(model, member, state);
  const isExplained = isServing || (obstacle !== undefined && options.length > 0);
  const faults = isExplained ? [] : activeFaultsOf(frame).map(({ description }) => description);
  return {
    member: member.name,
    request: state?.type === 'notRunning' ? undefined : state,
    obstacle,
    advice: options.map(({ advice }) => advice),
    faults: faults.filter(({ is }) => !CLIENT_FAULTS.includes(is)),
    claims: options.map(({ claim }) => claim),
  };
}
