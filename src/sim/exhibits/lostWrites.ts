/**
 * Simulates the same writes and the same crash on three kinds of store, and reads back what is left. The crash destroys n1's
 * machine: its process, its disk and the messages that it is still sending.
 */

import { assert, prefixEnd } from '../../base/index.ts';
import { actInline, advanceInline, type InlineRun } from '../driver/inlineDriver.ts';
import type { ClientNotification } from '../kernel/index.ts';
import { plainPut } from '../run/plainPut.ts';
import { MILLISECOND, type Scenario, SECOND, type SimTime } from '../run/scenario.ts';
import { switchesOf, type UnsafeSwitch, withSwitches } from '../run/unsafeSwitches.ts';
import { rangeOf, scenarioOf, send, sendAndWait, startRun } from './shortRun.ts';
import { WRITE_PLAN } from './writePlan.ts';

export type StoreKind = 'single' | 'async' | 'etcd';

export type WriteDurability =
  /** Acknowledged, and readable after the crash. */
  | 'kept'
  /** Acknowledged, and gone. */
  | 'lost'
  /** No response, and readable after the crash. */
  | 'unansweredKept'
  /** No response, and gone. */
  | 'unansweredGone'
  /** The client stopped at the crash. */
  | 'notSent';

export interface CrashOutcome {
  readonly kind: StoreKind;
  readonly members: number;
  readonly unsafe: readonly UnsafeSwitch[];
  /** Of each write, in order. */
  readonly fates: readonly WriteDurability[];
  /** The mean time from request to OK, µs. Undefined: no write was acknowledged. */
  readonly meanLatency: number | undefined;
}

const PREFIX = 'w';
/** Enough for an election, or for the start of a single server. */
const RECOVERY_TIME: SimTime = 2 * SECOND;

/** @param crashAt µs after the first write is due */
export function simulateLostWrites(crashAt: SimTime): readonly CrashOutcome[] {
  return [
    simulate('single', scenarioOf(1), crashAt),
    simulate('async', withSwitches(scenarioOf(3), ['answer-before-commit']), crashAt),
    simulate('etcd', scenarioOf(3), crashAt),
  ];
}

function simulate(kind: StoreKind, scenario: Scenario, crashAt: SimTime): CrashOutcome {
  const run = startRun(scenario);
  const start = run.kernel.now;
  const notifications: ClientNotification[] = [];
  const advanceTo = (time: SimTime) => notifications.push(...advanceInline(run, time).notifications);
  const writes = Array.from({ length: WRITE_PLAN.count }, (_, i) => {
    const key = `${PREFIX}${i + 1}`;
    const sentAt = start + i * WRITE_PLAN.interval;
    if (sentAt >= start + crashAt) return undefined;
    advanceTo(sentAt);
    return { key, sentAt, call: send(run, 1, plainPut(key, 'x')) };
  });
  advanceTo(start + crashAt);
  destroyFirstMember(run);
  advanceTo(run.kernel.now + MILLISECOND);
  // A single server can only be replaced by an empty one.
  if (scenario.members === 1) actInline(run, { type: 'restart', member: 1 });
  advanceTo(run.kernel.now + RECOVERY_TIME);

  const read = sendAndWait(run, Math.min(2, scenario.members), rangeOf(PREFIX, prefixEnd(PREFIX)));
  assert(read.type === 'ok' && read.response.type === 'range', 'the store is readable after the crash', { kind, crashAt });
  const survivingKeys = new Set(read.response.kvs.map(({ key }) => key));
  const acknowledged = notifications.filter((each) => each.type === 'end').filter(({ outcome }) => outcome.type === 'ok');
  const latencies: number[] = [];
  const fates = writes.map((write): WriteDurability => {
    if (write === undefined) return 'notSent';
    const ok = acknowledged.find(({ call }) => call === write.call);
    if (ok === undefined) return survivingKeys.has(write.key) ? 'unansweredKept' : 'unansweredGone';
    latencies.push(ok.time - write.sentAt);
    return survivingKeys.has(write.key) ? 'kept' : 'lost';
  });
  const meanLatency = latencies.length === 0 ? undefined : latencies.reduce((sum, each) => sum + each) / latencies.length;
  return { kind, members: scenario.members, unsafe: switchesOf(scenario), fates, meanLatency };
}

function destroyFirstMember(run: InlineRun): void {
  const links = Array.from({ length: run.kernel.scenario.members - 1 }, (_, i) => [1, i + 2] as const);
  actInline(run, { type: 'cut', cause: 'hand', links });
  actInline(run, { type: 'crash', member: 1 });
  actInline(run, { type: 'wipe', member: 1 });
}
