/** The parts of a short run that is simulated at once and never shown: a started cluster, its requests, and their outcomes. */
import { assert, type Bytes } from '../../base/index.ts';
import { DEFAULT_RANGE_OPTIONS } from '../../engine/kv/index.ts';
import type { UnaryRequest } from '../../engine/server/index.ts';
import { actInline, advanceInline, createInlineRun, type InlineRun } from '../driver/inlineDriver.ts';
import type { CallEnd } from '../environment/client/state.ts';
import type { CallAction } from '../run/action.ts';
import { freshScenario, MILLISECOND, type Scenario, SECOND, type SimTime } from '../run/scenario.ts';

/** In ticks: n1 wins the first election and n2 the second, without a split vote. */
const ELECTION_TIMEOUTS = [[10], [12], [19]];
const STARTED_AT: SimTime = 1_500 * MILLISECOND;
const CALL_TIMEOUT: SimTime = SECOND;

/** Up to three members, with n1 as their leader. */
export function scenarioOf(members: number): Scenario {
  const electionTimeouts = Object.fromEntries(ELECTION_TIMEOUTS.slice(0, members).map((ticks, i) => [i + 1, ticks]));
  return { ...freshScenario(members, 1), boot: 'etcd', electionTimeouts };
}

/** A run that has elected its leader and is idle. */
export function startRun(scenario: Scenario): InlineRun {
  const run = createInlineRun(scenario);
  advanceInline(run, STARTED_AT);
  return run;
}

export function rangeOf(key: Bytes, rangeEnd: Bytes): UnaryRequest {
  return { type: 'range', key, rangeEnd, serializable: false, ...DEFAULT_RANGE_OPTIONS };
}

/** Sends a request, which the client does not retry. @returns its call number */
export function send(run: InlineRun, member: number, request: UnaryRequest): number {
  const call = run.kernel.journal.length + 1;
  const options = { timeout: CALL_TIMEOUT, requireLeader: false, once: true, text: '' };
  const action: CallAction = { type: 'call', client: 1, call, endpoints: [member], request, ...options };
  actInline(run, action);
  return call;
}

/** Sends a request, and simulates until it must have ended. */
export function sendAndWait(run: InlineRun, member: number, request: UnaryRequest): CallEnd {
  const call = send(run, member, request);
  const { notifications } = advanceInline(run, run.kernel.now + CALL_TIMEOUT + MILLISECOND);
  const end = notifications.filter((each) => each.type === 'end').find((each) => each.call === call);
  assert(end !== undefined, 'a call ends by its timeout', { call });
  return end.outcome;
}
