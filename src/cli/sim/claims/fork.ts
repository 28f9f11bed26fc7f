/** The parts of an experiment: a copy of a run that keeps its faults, requests to it, and waiting for a condition. */
import { electionTicks, type Member, tickIntervalOf, type UnaryRequest } from '../../../engine/server/index.ts';
import {
  actInline,
  advanceInline,
  type CallAction,
  cloneInlineRun,
  type Fault,
  type InlineRun,
  isAtRowBudget,
  renewRowBudget,
  type Scenario,
  type SimTime,
} from '../../../sim/index.ts';
import { HORIZON } from '../../../view/index.ts';

/** Ends a run or a fork whose messages multiply. An ordinary one has less than a tenth of this. */
export const MAX_ROWS = 200_000;
/** The disturbances use other clients, so this one is never isolated. */
const CLIENT = 3;
/** A fork ends at most this fraction of an election timeout after it is decided. */
const STEPS_PER_TIMEOUT = 5;

export interface Trial {
  /** Applied first. */
  readonly faults?: readonly Fault[];
  /** In election timeouts. Omitted: `HORIZON`. */
  readonly horizon?: number;
  /** The fork ends at this time, if that is earlier. */
  readonly until?: SimTime;
  /** The request is sent to each of the members at the start of each of the first `rounds` election timeouts; omitted: of all. */
  readonly attempts?: {
    readonly request: UnaryRequest;
    readonly members: readonly number[];
    readonly timeout: SimTime;
    readonly rounds?: number;
  };
  /** The event to wait for: an attempt that returns OK, or a state of a member, which is tested after each of its inputs. */
  readonly event: 'ok' | ((member: Member, ordinal: number) => boolean);
}

/** Whether the event happens in a fork within its horizon; undefined if the row budget ends the fork before that. */
export function runTrial(
  original: InlineRun,
  { faults = [], attempts, event, horizon = HORIZON, until = Number.POSITIVE_INFINITY }: Trial,
): boolean | undefined {
  const run = cloneInlineRun(original);
  const { kernel } = run;
  renewRowBudget(kernel, MAX_ROWS);
  let hasHappened = false;
  if (event !== 'ok') {
    const afterInput = ({ member, config }: { member: Member; config: { ordinal: number } }) => {
      hasHappened ||= event(member, config.ordinal);
    };
    kernel.observer = { ...NO_OBSERVER, afterInput };
    for (const host of run.hosts.values()) afterInput(host);
  }
  for (const fault of faults) actInline(run, fault);
  const start = kernel.now;
  const interval = electionTimeoutOf(kernel.scenario) / STEPS_PER_TIMEOUT;
  for (let step = 0; step < horizon * STEPS_PER_TIMEOUT && kernel.now < until && !hasHappened; step++) {
    if (isAtRowBudget(kernel)) return undefined;
    if (attempts !== undefined && step % STEPS_PER_TIMEOUT === 0 && step / STEPS_PER_TIMEOUT < (attempts.rounds ?? horizon))
      for (const member of attempts.members) actInline(run, callAt(run, member, attempts.request, attempts.timeout, CLIENT));
    const { notifications } = advanceInline(run, Math.min(until, start + Math.round((step + 1) * interval)));
    if (event === 'ok')
      hasHappened = notifications.some((each) => each.type === 'end' && each.client === CLIENT && each.outcome.type === 'ok');
  }
  return hasHappened;
}

const ignore = () => {};
const NO_OBSERVER = {
  beforeInput: ignore,
  onBoot: ignore,
  onResult: ignore,
  onRow: ignore,
  onClientEvent: ignore,
  onClientEffects: ignore,
};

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
