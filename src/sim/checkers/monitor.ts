/**
 * The incremental invariant monitor, which `sim`, the counterexample search and the historian share. It checks each event as the
 * kernel releases it, so a violation is pinned to its event and does not depend on how the run is cut into advances.
 */

import { type EventRef, memberRef } from '../causality/eventRef.ts';
import type { InlineRun } from '../driver/inlineDriver.ts';
import type { ReleasedOutput } from '../kernel/index.ts';
import { BootRow, SendRow, StopRow } from '../run/rowFields.ts';
import type { Scenario, SimTime } from '../run/scenario.ts';
import { MESSAGE_CODE, ROW_KIND, type Row } from '../run/trace.ts';
import { type LeaderlessPeriod, recordLeadership } from './availability.ts';
import { beginRestored, noteRestoredRevision } from './baselines.ts';
import { checkClients } from './clients/checkClients.ts';
import { savedRevisionOfRestore } from './clients/historyQuery.ts';
import { type ClientChecker, createClientChecker } from './clients/state.ts';
import { createVerdictListener } from './clientVerdicts.ts';
import { type ClusterModel, createClusterModel } from './clusterModel.ts';
import { probeOf } from './contents.ts';
import { recordOutcome, recordProposal } from './durability.ts';
import { checkPendingTruncations } from './elections.ts';
import { createFindings, type Findings } from './findings.ts';
import { checkRow } from './raftSafety.ts';
import { makeViolation, type Violation } from './violation.ts';

const MAX_PANICS = 64;

/** An exception that ended a member's process. */
export interface MemberPanic {
  readonly member: number;
  readonly time: SimTime;
  readonly event: EventRef;
  readonly message: string;
  /** False if etcd would panic too, because a rule was switched off or data was discarded. */
  readonly isBug: boolean;
}

export interface Monitor {
  readonly scenario: Scenario;
  /** `findings.violations` holds the first few violations of each rule. */
  readonly findings: Findings;
  readonly cluster: ClusterModel;
  readonly clients: ClientChecker;
  readonly leaderless: LeaderlessPeriod[];
  /** The latest ones, in time order. Replaced when one is added. */
  panics: readonly MemberPanic[];
}

/** A monitor of a run that has not advanced yet. Pass it the output of every advance with {@link checkReleased}. */
export function createMonitor(run: InlineRun): Monitor {
  const { scenario } = run.kernel;
  const findings = createFindings();
  const cluster = createClusterModel(scenario.members, findings);
  const monitor: Monitor = {
    scenario,
    findings,
    cluster,
    clients: createClientChecker(scenario, createVerdictListener(cluster)),
    leaderless: [{ from: 0, to: Number.POSITIVE_INFINITY }],
    panics: [],
  };
  watchRun(monitor, run);
  return monitor;
}

/** Continues with another instance of the same run, which must be at the time up to which the monitor has checked. */
export function watchRun(monitor: Monitor, run: InlineRun): void {
  run.probe = probeOf(monitor.cluster.contents);
}

/** Checks the output of one advance. */
export function checkReleased(monitor: Monitor, released: ReleasedOutput): void {
  const { cluster } = monitor;
  const { notifications } = released;
  for (const record of released.entries) recordProposal(cluster, record);
  let next = 0;
  const recordOutcomesBefore = (time: SimTime) => {
    for (let item = notifications[next]; item !== undefined && item.time < time; item = notifications[++next])
      if (item.type === 'end') recordOutcome(cluster, item);
  };
  checkClients(monitor.clients, released, (row) => {
    if (isIrrelevant(row)) return;
    if (next < notifications.length) recordOutcomesBefore(row.time);
    if (BootRow.isForced(row)) cluster.savedRevision = savedRevisionOfRestore(monitor.clients);
    checkRow(cluster, row);
    observeRow(monitor, row);
  });
  recordOutcomesBefore(Number.POSITIVE_INFINITY);
  checkPendingTruncations(cluster);
}

/** Timers and messages other than granted votes, which are all the rows of an idle cluster. */
function isIrrelevant(row: Row): boolean {
  return row.kind === ROW_KIND.timer || (row.kind === ROW_KIND.send && SendRow.code(row) !== MESSAGE_CODE.voteGranted);
}

function observeRow(monitor: Monitor, row: Row): void {
  const { cluster } = monitor;
  if (row.kind === ROW_KIND.role || row.kind === ROW_KIND.stop) {
    const hasLeader = cluster.members.some(({ elected }) => elected !== undefined);
    recordLeadership(monitor.leaderless, row.time, hasLeader);
    if (row.kind === ROW_KIND.stop) recordPanic(monitor, row);
  } else if (row.kind === ROW_KIND.apply) {
    if (row.time === 0 && monitor.scenario.snapshot !== undefined) beginRestored(cluster, row);
    else noteRestoredRevision(cluster, row);
  }
}

function recordPanic(monitor: Monitor, row: Row): void {
  const reason = StopRow.reason(row);
  if (reason !== 'threw' && reason !== 'panic') return;
  const { a: member, time } = row;
  const message = monitor.cluster.contents.exceptions.get(member)?.shift() ?? '';
  const panic = { member, time, event: memberRef('stop', member, time), message, isBug: reason === 'threw' };
  monitor.panics = [...monitor.panics.slice(1 - MAX_PANICS), panic];
}

/** The monitor's violations, and one for each member that threw because of a bug. */
export function violationsOf({ findings, panics }: Monitor): Violation[] {
  const bugs = panics.filter(({ isBug }) => isBug).map(({ time, member }) => makeViolation('threw', time, { members: [member] }));
  return [...findings.violations, ...bugs].sort((a, b) => a.time - b.time);
}
