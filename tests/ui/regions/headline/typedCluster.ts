/** A cluster with real consoles, for tests of its sentences. Client N is connected to member N, and n3 leads. */
import { ENGLISH, formatChangeRow, formatHeadline, formatNow } from '../../../../src/i18n/index.ts';
import { freshScenario, type Scenario, SECOND } from '../../../../src/sim/index.ts';
import { changeRowsOf, explain, type HeadlineOptions, nowOf } from '../../../../src/view/index.ts';
import { consolesOf } from '../../inlineConsoles.ts';
import { openInlineRun } from '../../inlineRun.ts';

export function openCluster(members: number, settings: Partial<Scenario> = {}) {
  const electionTimeouts = { 1: [19], 2: [18], 3: [10], 4: [17], 5: [16] };
  const run = openInlineRun({ ...freshScenario(members, 7), electionTimeouts, ...settings }, [], 8 * SECOND);
  const consoles = consolesOf(run, members);
  const headline = (options: HeadlineOptions = {}) => formatHeadline(ENGLISH, explain(run.frame(), options));
  /** Returns the large lines of the following seconds, in order. */
  async function type(line: string, seconds = 0.2, client = 1): Promise<readonly string[]> {
    // A `fault` line must not wait for its grammar while virtual time passes.
    await consoles.faultsLoaded;
    void consoles.getState().shell(client)?.enter(line);
    const lines: string[] = [];
    for (const end = run.live() + seconds * SECOND; run.live() < end; ) {
      await run.advanceTo(run.live() + SECOND / 100);
      if (headline().statement !== lines.at(-1)) lines.push(headline().statement);
    }
    return lines;
  }
  /** After a `member list`. */
  const idOf = (name: string) =>
    new RegExp(`(\\w+), \\w+, \\w*, http://${name}:`).exec(JSON.stringify(consoles.getState().tabs[0]?.session.lines))?.[1];
  /** The list of changes from the latest action on, and Now. */
  function latest(): readonly string[] {
    const { rows } = changeRowsOf(run.frame());
    const texts = rows.slice(rows.findLastIndex((row) => row.type === 'action')).map((row) => formatChangeRow(ENGLISH, row));
    return [...texts, formatNow(ENGLISH, nowOf(run.frame())).join(' · ')];
  }
  return { run, type, headline, idOf, latest };
}
