/** Plays a short script on three members under the monitor. n1 is elected first, then n2. */
import {
  type Action,
  advanceInline,
  type CallAction,
  checkReleased,
  createInlineRun,
  createMonitor,
  freshScenario,
  invariantReport,
  type JournalEntry,
  type Scenario,
  SECOND,
  type UnsafeSwitch,
  withSwitches,
} from '../../../src/sim/index.ts';
import { put } from '../support.ts';

export type Script = readonly (readonly [seconds: number, ...actions: Action[]])[];

export function scenarioWith(unsafe: readonly UnsafeSwitch[] = [], overrides: Partial<Scenario> = {}): Scenario {
  return withSwitches({ ...freshScenario(3, 1), electionTimeouts: { 1: [10], 2: [14], 3: [19] }, ...overrides }, unsafe);
}

/** Numbers the calls from 1. */
export function journalOf(script: Script): JournalEntry[] {
  let call = 0;
  return script
    .flatMap(([seconds, ...actions]) => actions.map((action) => ({ at: Math.round(seconds * SECOND), action })))
    .map(({ at, action }, order) => ({ at, order, action: action.type === 'call' ? { ...action, call: ++call } : action }));
}

/** @param stride the length of each advance */
export function play(scenario: Scenario, script: Script, seconds: number, stride = SECOND) {
  const run = createInlineRun(scenario, { journal: journalOf(script) });
  const monitor = createMonitor(run);
  const end = seconds * SECOND;
  while (run.kernel.now < end) checkReleased(monitor, advanceInline(run, Math.min(end, run.kernel.now + stride)));
  return { run, monitor, violations: monitor.findings.violations, report: invariantReport(monitor, run) };
}

export function send(member: number, request: CallAction['request']): Action {
  return { type: 'call', client: 1, call: 0, endpoints: [member], request, timeout: 2 * SECOND, requireLeader: false, text: '' };
}

export const write = (member: number, key: string, value: string): Action => send(member, put(key, value));
export const crash = (member: number): Action => ({ type: 'crash', member });
export const restart = (member: number): Action => ({ type: 'restart', member });
export const wipe = (member: number): Action => ({ type: 'wipe', member });

const linksOf = (member: number) =>
  [1, 2, 3].filter((other) => other !== member).flatMap((other) => [[member, other] as const, [other, member] as const]);
export const isolate = (member: number): Action => ({ type: 'cut', cause: `isolate:${member}`, links: linksOf(member) });
export const rejoin = (member: number): Action => ({ type: 'heal', cause: `isolate:${member}`, links: linksOf(member) });

/** A write that only n1 and n2 have is acknowledged. Both crash, and n2 comes back. */
export const POWER_CUT: Script = [
  [3, isolate(3), write(1, 'x', '1')],
  [3.2, crash(1), crash(2), rejoin(3)],
  [3.3, restart(2)],
];
