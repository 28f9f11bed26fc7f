/** The single-threaded driver of the kernel, used in Node, in tests and by the historian. */
import { assert } from '../../base/index.ts';
import { bootHost, cloneHost, type Host, type HostProbe, type HostResult, hostDigest, runHost } from '../host/index.ts';
import {
  act,
  advance,
  cloneKernel,
  createKernel,
  type Kernel,
  loadJournal,
  memberCount,
  type ReleasedOutput,
  type SchedulingMode,
  takeReleased,
  type Work,
} from '../kernel/index.ts';
import type { Action, JournalEntry } from '../run/action.ts';
import type { Scenario, SimTime } from '../run/scenario.ts';
import type { StopAt } from '../run/trace.ts';
import type { KernelRules } from '../unsafe/brokenRules.ts';

export interface InlineRun {
  readonly kernel: Kernel;
  readonly hosts: Map<number, Host>;
  readonly pacing: SchedulingMode;
  /** Set by the invariant monitor. A clone does not inherit it. */
  probe?: HostProbe;
}

interface InlineRunOptions {
  /** Scheduled actions; more can be added as the run proceeds. */
  readonly journal?: readonly JournalEntry[];
  readonly rules?: KernelRules;
  readonly pacing?: SchedulingMode;
  /** The row budget; none by default. An advance ends early at it, and `isAtRowBudget` is then true. */
  readonly maxRows?: number;
}

/** A run at time 0. */
export function createInlineRun(scenario: Scenario, options: InlineRunOptions = {}): InlineRun {
  const kernel = createKernel(scenario, options.rules);
  kernel.maxRows = options.maxRows ?? kernel.maxRows;
  loadJournal(kernel, options.journal ?? []);
  return { kernel, hosts: new Map(), pacing: options.pacing ?? 'horizons' };
}

/** Simulates every event before `until`, or ends just after the first row that matches `stop`. Returns the released output. */
export function advanceInline(run: InlineRun, until: SimTime, stop?: StopAt): ReleasedOutput {
  const steps = advance(run.kernel, until, run.pacing, stop);
  let step = steps.next();
  while (step.done !== true) step = steps.next(step.value.map((work) => execute(run, work)));
  return takeReleased(run.kernel);
}

/** Submits an action at the current time. */
export function actInline(run: InlineRun, action: Action): JournalEntry {
  return act(run.kernel, action);
}

/** The digest of each running member, by ordinal - 1; '' for a stopped one. */
export function digestsInline(run: InlineRun): string[] {
  return run.kernel.members.slice(0, memberCount(run.kernel)).map((member) => {
    const host = run.hosts.get(member.ordinal);
    return host === undefined ? '' : hostDigest(host);
  });
}

/** The ordinal of the leader with the highest term; 0 = no leader. */
export function leaderInline(run: InlineRun): number {
  let leader = 0;
  let term = 0;
  for (const [ordinal, { member }] of run.hosts) {
    if (member.raft.role !== 'StateLeader' || member.raft.term <= term) continue;
    leader = ordinal;
    term = member.raft.term;
  }
  return leader;
}

/** A copy that behaves exactly as the original would, with structural sharing. */
export function cloneInlineRun(run: InlineRun): InlineRun {
  return {
    kernel: cloneKernel(run.kernel),
    hosts: new Map([...run.hosts].map(([ordinal, host]) => [ordinal, cloneHost(host)])),
    pacing: run.pacing,
  };
}

function execute(run: InlineRun, work: Work): HostResult | undefined {
  const { observer } = run.kernel;
  switch (work.type) {
    case 'boot': {
      const { host, result } = bootHost(work.config, work.records, work.at, run.probe);
      if (result.thrown !== undefined) run.probe?.onThrown(work.config.ordinal, result.thrown.message);
      if (host === undefined) return result;
      run.hosts.set(work.config.ordinal, host);
      observer?.onBoot(host, work.at);
      observer?.onResult(work.config.ordinal, result);
      return result;
    }
    case 'run': {
      const host = run.hosts.get(work.member);
      assert(host !== undefined, 'the member is running', { member: work.member });
      const result = runHost(host, work.until, work.deliveries, observer, run.probe);
      if (result.thrown !== undefined) run.probe?.onThrown(work.member, result.thrown.message);
      observer?.onResult(work.member, result);
      return result;
    }
    case 'stop':
      run.hosts.delete(work.member);
      return undefined;
  }
}
