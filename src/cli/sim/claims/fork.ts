/** The parts of an experiment: a copy of a run that keeps its faults, requests to it, and waiting for a condition. */
import { electionTicks, tickIntervalOf, type UnaryRequest } from '../../../engine/server/index.ts';
import type { CallAction, InlineRun, Scenario, SimTime } from '../../../sim/index.ts';

/** Ends a run whose messages multiply. An ordinary one has a tenth of this. */
export const MAX_ROWS = 200_000;

export function electionTimeoutOf({ options }: Scenario): SimTime {
  return tickIntervalOf(options) * electionTicks(options);
}

/** A request to one member, as etcdctl sends it. Submit it before making the next one. */
export function callAt({ kernel }: InlineRun, member: number, request: UnaryRequest, timeout: SimTime, client: number): CallAction {
  return {
    type: 'call',
    client,
    call: kernel.journal.length + 1,
    endpoints: [member],
    request,
    timeout,
    requireLeader: false,
    text: '',
  };
}
