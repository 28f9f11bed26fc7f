/** Replays a run on a real cluster and on the page's `Run` side by side, and applies all oracles. */
import type { Messages } from '../../../src/i18n/index.ts';
import { advanceInline, createInlineRun, ROW_KIND } from '../../../src/sim/index.ts';
import { openInlineRun } from '../../ui/inlineRun.ts';
import { type Report, watchDisplay } from './displayOracle.ts';
import { checkFields } from './fieldChecks.ts';
import { omissionsOf } from './omissions.ts';
import { CHANGE_CHECKS } from './oracle.ts';
import type { RecordedRun } from './randomRuns.ts';
import { stateOf } from './realCluster.ts';
import { createPast, type Instant, remember } from './realHistory.ts';

export interface Verdict {
  /** These subjects were checked, such as `change elected` or `headline cutOff`. */
  readonly reached: ReadonlySet<string>;
  /** This has the first failure of each check. */
  readonly problems: readonly string[];
}

/** A few runs end in a flood of messages, which would take minutes to check. */
const MAX_ROWS = 6_000;

/** The list does not change at an instant with only such rows, unless something becomes late. */
export const IDLE_ROWS: readonly number[] = [ROW_KIND.send, ROW_KIND.timer, ROW_KIND.lost, ROW_KIND.durable];

/** Without `languages`, only the changes are checked. Most of the time goes into what the page displays. */
export function checkRun({ scenario, journal, ...recorded }: RecordedRun, languages?: readonly Messages[]): Verdict {
  const end = recorded.rows[MAX_ROWS]?.time ?? recorded.end;
  const rows = recorded.rows.filter(({ time }) => time < end);
  const run = createInlineRun(scenario, { journal });
  const page = openInlineRun(scenario, journal, end);
  const { report, verdict } = collectResults(() => page.frame().time);
  const checkDisplay = languages && watchDisplay(page, languages, report);
  const past = createPast();
  let last: Instant | undefined;

  function checkInstant(time: number): void {
    const before = last?.after ?? stateOf(run);
    const released = advanceInline(run, time + 1);
    page.seek(time);
    const frame = page.frame();
    const list = last?.frame.changeList ?? [];
    const added = frame.changeList.filter(({ id }) => id > (list.at(-1)?.id ?? 0));
    const replaced =
      added.length === 0
        ? []
        : list.filter(({ id }) => id > (frame.changeList[0]?.id ?? 0) && !frame.changeList.some((one) => one.id === id));
    last = { time, run, before, after: stateOf(run), released, past, frame, added, replaced };
    remember(last);
    for (const change of added)
      report(`change ${change.type}`, change, { ...checkFields(CHANGE_CHECKS, change, last), at: change.at === time });
    for (const omission of omissionsOf(last)) report('list', omission, { isComplete: false });
    checkDisplay?.(last);
  }

  // A change that says that something is late has no row, so a first pass finds its time.
  const times = new Set(rows.flatMap(({ kind, time }) => (languages || !IDLE_ROWS.includes(kind) ? time : []))).add(end - 1);
  for (const time of [...times]) {
    page.seek(Math.max(0, time - 1));
    for (const { at } of page.frame().changeList.slice(-20)) times.add(at);
  }
  for (const time of [...times].sort((a, b) => a - b)) {
    // A deadline that a selector has read can begin a discrete state between two rows.
    const frame = page.discreteFrame();
    if (languages && last !== undefined && last.time < time - 1) page.seek(time - 1);
    if (page.discreteFrame() !== frame) checkInstant(time - 1);
    checkInstant(time);
  }
  page.dispose();
  return verdict();
}

function collectResults(now: () => number): { readonly report: Report; readonly verdict: () => Verdict } {
  const reached = new Set<string>();
  const problems = new Map<string, string>();
  const deferred: (() => void)[] = [];
  return {
    report(subject, data, results) {
      reached.add(subject);
      for (const field in results) {
        const holds = results[field];
        if (holds === true) continue;
        const check = `${subject}: ${field}`;
        const time = now();
        const fail = () => problems.has(check) || problems.set(check, `${check} fails at ${time} µs: ${JSON.stringify(data)}`);
        if (holds) deferred.push(() => holds() || fail());
        else fail();
      }
    },
    verdict() {
      for (const check of deferred) check();
      return { reached, problems: [...problems.values()] };
    },
  };
}
