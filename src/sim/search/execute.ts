/**
 * Executes a schedule or a journal under the monitor, up to the first violation or the row budget, and tests whether it ends stuck.
 */

import { createPrng, type Prng, pick } from '../../base/index.ts';
import { checkReleased, createMonitor, type Monitor } from '../checkers/monitor.ts';
import { isSupportingRule, makeViolation, type Violation } from '../checkers/violation.ts';
import { actInline, advanceInline, createInlineRun, type InlineRun, leaderInline } from '../driver/inlineDriver.ts';
import { isLinkCut, linkOf } from '../environment/network.ts';
import { isAtRowBudget } from '../kernel/index.ts';
import type { Action, JournalEntry } from '../run/action.ts';
import { clusterKindOf } from '../run/clusterKind.ts';
import { RoleRow, SendRow } from '../run/rowFields.ts';
import { MILLISECOND, type Scenario, SECOND, type SimTime, TICK } from '../run/scenario.ts';
import { MESSAGE_CODE, ROW_KIND, type Row, type StopAt } from '../run/trace.ts';
import { hasUnsafeSwitch } from '../run/unsafeSwitches.ts';
import { OPERATIONS } from './operations.ts';
import type { Schedule, ScheduleStep, Target, Trigger } from './schedule.ts';
import { connectedMajority, currentLeader, type Stall, stallCauseOf } from './stall.ts';

export interface Execution {
  readonly scenario: Scenario;
  /** The actions that were executed. */
  readonly journal: readonly JournalEntry[];
  /** Virtual time simulated, µs. */
  readonly duration: SimTime;
  /** The earliest one. */
  readonly violation: Violation | undefined;
  readonly stall: Stall | undefined;
  readonly succeededCalls: ReadonlySet<number>;
  /** The row budget ended the run, so a later violation is not ruled out. */
  readonly isCutShort: boolean;
}

interface MonitoredRun {
  readonly run: InlineRun;
  readonly monitor: Monitor;
  readonly succeededCalls: Set<number>;
  lastCommitAt: SimTime;
}

/** The members that the targets of steps refer to; 0 = none yet. */
interface Roles {
  trigger: number;
  same: number;
  leader: number;
  formerLeader: number;
}

/**
 * The budget of one execution. Messages can multiply without end (docs/dev/simulation.md), so virtual time alone bounds nothing.
 */
const MAX_EXECUTION_ROWS = 30_000;
/** How long a step waits for its event: an election, or a few round trips. */
const MAX_WAIT: Readonly<Record<Trigger, SimTime>> = {
  elected: 2_500 * MILLISECOND,
  voted: 2_500 * MILLISECOND,
  committed: 2_500 * MILLISECOND,
  answered: 250 * MILLISECOND,
  reconfigured: 250 * MILLISECOND,
};
/** Time after the last step. */
const TAIL = 300 * MILLISECOND;
/** 30 election timeouts. */
const STALL_DURATION = 30 * SECOND;
/** How long the first put after the repair waits for a leader: time for two elections. */
const LEADER_WAIT = 4 * SECOND;

/** The member at which the event happened, if the row is one; otherwise 0. Each of these rows is a decision (`StopAt`). */
const TRIGGER_MEMBER: Readonly<Record<Trigger, (row: Row) => number>> = {
  elected: (row) => (row.kind === ROW_KIND.role && RoleRow.isLeader(row) && !RoleRow.isRepeated(row) ? row.a : 0),
  voted: (row) => (row.kind === ROW_KIND.send && SendRow.code(row) === MESSAGE_CODE.voteGranted ? row.a : 0),
  committed: ({ kind, a }) => (kind === ROW_KIND.commit ? a : 0),
  answered: ({ kind, b }) => (kind === ROW_KIND.answer ? b : 0),
  reconfigured: ({ kind, index, a }) => (kind === ROW_KIND.config && index > 0 ? a : 0),
};

/** Resolves each step against the state of the run, and records it as plain actions. */
export function executeSchedule({ scenario, steps }: Schedule): Execution {
  const monitored = start(scenario, []);
  const { run } = monitored;
  const roles: Roles = { trigger: 0, same: 0, leader: 0, formerLeader: 0 };
  for (const step of steps) {
    waitFor(monitored, step.wait, roles);
    if (hasEnded(monitored)) break;
    for (const action of actionsOf(run, step, roles)) actInline(run, action);
  }
  if (clusterKindOf(scenario) === 'paper') return testProgress(monitored);
  advanceTo(monitored, run.kernel.now + TAIL);
  return executionOf(monitored);
}

/** Executes the journal, and then sends puts until one succeeds or the run is stuck. */
export function executeUntilCommit(scenario: Scenario, journal: readonly JournalEntry[]): Execution {
  return testProgress(start(scenario, journal));
}

/** Sends a put to each new leader. If there is none, one is sent all the same, so that it can succeed with the rules restored. */
function testProgress(monitored: MonitoredRun): Execution {
  const { run, succeededCalls } = monitored;
  const { kernel } = run;
  const repairedAt = kernel.journal.at(-1)?.at ?? 0;
  advanceTo(monitored, repairedAt + TAIL);
  const members = connectedMajority(run);
  if (members === undefined) return executionOf(monitored);
  const prng = createPrng(kernel.scenario.seed, 'progress');
  const puts: Action[] = [];
  let putTerm: number | undefined;
  const isStuckUntil = (until: SimTime): boolean => {
    while (kernel.now < until && !hasEnded(monitored)) {
      const leader = currentLeader(run);
      if (leader === undefined ? puts.length === 0 && kernel.now >= repairedAt + LEADER_WAIT : leader.raft.term !== putTerm) {
        putTerm = leader?.raft.term;
        for (const put of OPERATIONS.put({ run, prng, members, member: leader?.member ?? Math.min(...members) }))
          puts.push(actInline(run, put).action);
      }
      advanceTo(monitored, Math.min(until, kernel.now + 2 * TICK));
      if (puts.some((put) => put.type === 'call' && succeededCalls.has(put.call))) return false;
    }
    return !hasEnded(monitored);
  };
  // To call an unsafe switch stuck would understate it, so the search goes on to a violation.
  if (!isStuckUntil(repairedAt + LEADER_WAIT) || hasUnsafeSwitch(kernel.scenario.unsafe)) return executionOf(monitored);
  const since = Math.max(repairedAt, monitored.lastCommitAt);
  if (!isStuckUntil(since + STALL_DURATION)) return executionOf(monitored);
  const stuck = { ...executionOf(monitored), stall: { since, time: kernel.now, members, cause: stallCauseOf(run) } };
  // Among thousands of runs, correct members may lose that many elections by chance, but not twice as many.
  return isStuckUntil(since + 2 * STALL_DURATION) && monitored.lastCommitAt <= since ? stuck : executionOf(monitored);
}

export function executeJournal(scenario: Scenario, journal: readonly JournalEntry[], until: SimTime): Execution {
  const monitored = start(scenario, journal);
  advanceTo(monitored, until);
  return executionOf(monitored);
}

function start(scenario: Scenario, journal: readonly JournalEntry[]): MonitoredRun {
  const run = createInlineRun(scenario, { journal, maxRows: MAX_EXECUTION_ROWS });
  return { run, monitor: createMonitor(run), succeededCalls: new Set(), lastCommitAt: 0 };
}

function executionOf({ run: { kernel }, monitor, succeededCalls }: MonitoredRun): Execution {
  const violation = firstViolation(monitor);
  const journal = kernel.journal.filter(({ at }) => at <= (violation?.time ?? kernel.now));
  return {
    scenario: kernel.scenario,
    journal,
    duration: kernel.now,
    violation,
    stall: undefined,
    succeededCalls,
    isCutShort: isAtRowBudget(kernel),
  };
}

function hasEnded({ run, monitor }: MonitoredRun): boolean {
  return isAtRowBudget(run.kernel) || firstViolation(monitor) !== undefined;
}

/** With an unsafe switch on, only damage counts: the breach of a supporting rule would merely restate what the switch does. */
function firstViolation({ scenario, findings: { violations }, panics }: Monitor): Violation | undefined {
  if (violations.length === 0 && panics.length === 0) return undefined;
  if (hasUnsafeSwitch(scenario.unsafe)) return violations.find(({ rule }) => !isSupportingRule(rule));
  const bug = panics.find(({ isBug }) => isBug);
  return violations[0] ?? (bug && makeViolation('threw', bug.time, { members: [bug.member] }));
}

function advanceOnce(monitored: MonitoredRun, until: SimTime, stop?: StopAt): readonly Row[] {
  const released = advanceInline(monitored.run, until, stop);
  checkReleased(monitored.monitor, released);
  for (const item of released.notifications)
    if (item.type === 'end' && item.outcome.type === 'ok') monitored.succeededCalls.add(item.call);
  monitored.lastCommitAt = released.rows.findLast(({ kind }) => kind === ROW_KIND.commit)?.time ?? monitored.lastCommitAt;
  return released.rows;
}

function advanceTo(monitored: MonitoredRun, until: SimTime): void {
  const { kernel } = monitored.run;
  while (kernel.now < until && !hasEnded(monitored)) advanceOnce(monitored, Math.min(until, kernel.now + SECOND));
}

function waitFor(monitored: MonitoredRun, wait: ScheduleStep['wait'], roles: Roles): void {
  const { kernel } = monitored.run;
  if (typeof wait === 'number') {
    // At least a microsecond, so that the previous step has been executed.
    advanceTo(monitored, kernel.now + Math.max(1, wait));
    return;
  }
  for (const until = kernel.now + MAX_WAIT[wait]; kernel.now < until && !hasEnded(monitored);) {
    const member = advanceOnce(monitored, until, 'decision').map(TRIGGER_MEMBER[wait]).find(Boolean);
    if (member === undefined) continue;
    roles.trigger = member;
    return;
  }
}

function actionsOf(run: InlineRun, { operation, target, seed }: ScheduleStep, roles: Roles): Action[] {
  const leader = leaderInline(run);
  if (leader !== 0 && leader !== roles.leader) {
    roles.formerLeader = roles.leader;
    roles.leader = leader;
  }
  const prng = createPrng(seed, 'step');
  const members = [...run.kernel.places.values()].filter((ordinal) => ordinal > 0);
  roles.same = target === 'successor' ? successorOf(run, roles, members, prng) : memberFor(target, roles, members, prng);
  const actions = OPERATIONS[operation]({ run, prng, members, member: roles.same });
  // A member that has been added is started at the next step.
  const added = members.filter(
    (member) => (run.kernel.members[member - 1]?.incarnation ?? 0) === 0 && member > run.kernel.scenario.members,
  );
  return [...added.map((member): Action => ({ type: 'restart', member })), ...actions];
}

function successorOf({ kernel }: InlineRun, roles: Roles, members: readonly number[], prng: Prng): number {
  const reachedBy = (from: number): number[] => members.filter((to) => to === from || !isLinkCut(linkOf(kernel.network, from, to)));
  const candidates = members.filter((member) => member !== roles.leader && 2 * reachedBy(member).length > members.length);
  return candidates.includes(roles.formerLeader) ? roles.formerLeader : pick(prng, candidates.length > 0 ? candidates : members);
}

function memberFor(target: Exclude<Target, 'successor'>, roles: Roles, members: readonly number[], prng: Prng): number {
  const follower = pick(
    prng,
    members.filter((member) => member !== roles.leader),
  );
  return target === 'follower' ? follower : roles[target] || roles.leader || follower;
}
