/** A cluster with real consoles, for tests of the facts that it states. Client N is connected to member N, and n3 leads. */
import { ENGLISH, formatHeadline } from '../../../../src/i18n/index.ts';
import { freshScenario, type Scenario, SECOND } from '../../../../src/sim/index.ts';
import {
  type ChangeRow,
  type ClusterActivity,
  type CommandResult,
  changeRowsOf,
  explain,
  type Frame,
  type HeadlineOptions,
  type LeaderStatus,
  nowOf,
} from '../../../../src/view/index.ts';
import { consolesOf } from '../../inlineConsoles.ts';
import { openInlineRun } from '../../inlineRun.ts';

/** The data of a large line or a row. A command's result is unwrapped, so that its type is `put` or `failed`, for example. */
export type Fact = (ClusterActivity | CommandResult | LeaderStatus | ChangeRow) & {
  readonly owner?: number | undefined;
  readonly duration?: number | undefined;
};

function factOf(activity: ClusterActivity, owner: number | undefined): Fact {
  return activity.type === 'result' ? { ...activity.result, duration: activity.duration, owner } : { ...activity, owner };
}

export const typesOf = (facts: readonly Fact[]) => facts.map(({ type }) => type);

export function openCluster(members: number, settings: Partial<Scenario> = {}, { actsAtOnce = true } = {}) {
  const electionTimeouts = { 1: [19], 2: [18], 3: [10], 4: [17], 5: [16] };
  const run = openInlineRun({ ...freshScenario(members, 7), electionTimeouts, ...settings }, [], 8 * SECOND, { actsAtOnce });
  const consoles = consolesOf(run, members);
  function largeLine(options: HeadlineOptions = {}): Fact {
    const { activity, owner, leaderStatus } = explain(run.frame(), options);
    return activity ? factOf(activity, owner) : leaderStatus;
  }
  const smallLine = (options: HeadlineOptions = {}) => explain(run.frame(), options).why;
  /** Returns the large lines of the following seconds, in order: one fact for each change of the text. */
  async function type(line: string, seconds = 0.2, client = 1): Promise<readonly Fact[]> {
    // A `fault` line must not wait for its grammar while virtual time passes.
    await consoles.faultsLoaded;
    void consoles.getState().shell(client)?.enter(line);
    const lines: Fact[] = [];
    let shown = '';
    let explained: Frame | undefined;
    for (const end = run.live() + seconds * SECOND; run.live() < end;) {
      await run.advanceTo(run.live() + SECOND / 100);
      // As on the page, the headline is derived once for each discrete state.
      if (run.discreteFrame() === explained) continue;
      explained = run.discreteFrame();
      const { statement } = formatHeadline(ENGLISH, explain(explained));
      if (statement !== shown) lines.push(largeLine());
      shown = statement;
    }
    return lines;
  }
  /** Like `type`, but quicker, because it does not follow the headline. */
  async function enter(line: string, seconds = 0.2, client = 1): Promise<void> {
    // Small steps are needed only until the console has sent the line.
    const end = run.live() + Math.round(seconds * SECOND);
    await type(line, Math.min(seconds, 0.05), client);
    await run.advanceTo(end);
  }
  /** After a `member list`. */
  const idOf = (name: string) =>
    new RegExp(`(\\w+), \\w+, \\w*, http://${name}:`).exec(JSON.stringify(consoles.getState().tabs[0]?.session.lines))?.[1];
  /** The list of changes from the latest action on. */
  function latest(): readonly Fact[] {
    const { rows } = changeRowsOf(run.frame());
    const start = rows.findLastIndex((row) => row.type === 'action');
    return rows.slice(start).map((row) => (row.type === 'action' ? row : factOf(row.activity, row.owner)));
  }
  const now = () => nowOf(run.frame());
  /** After a `lease grant`. */
  function grantedLease(): string {
    const fact = largeLine();
    if (fact.type !== 'leaseGranted') throw new Error('no lease was granted');
    return fact.lease;
  }
  return { run, consoles, type, enter, largeLine, smallLine, latest, now, idOf, grantedLease };
}
