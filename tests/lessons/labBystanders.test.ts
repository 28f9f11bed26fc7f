/**
 * A fault on a member that takes no part in a violation does not excuse it.
 *
 * @module-tag long
 */
import { beforeAll, describe, expect, test } from 'vitest';
import { loadLabRun } from '../../src/lessons/index.ts';
import type { SavedRun } from '../../src/runs/index.ts';
import {
  type Action,
  advanceInline,
  checkReleased,
  createInlineRun,
  createMonitor,
  isSupportingRule,
  MESSAGE_CODE,
  MILLISECOND,
  ROW_KIND,
  SendRow,
  switchVerdictOf,
  UNSAFE_SWITCHES,
} from '../../src/sim/index.ts';

const FAULTS: Readonly<Record<string, (member: number) => Action[]>> = {
  'a wipe': (member) => (['crash', 'wipe', 'startExisting'] as const).map((type) => ({ type, member })),
  'a fast clock': (member) => [{ type: 'clock', member, rate: 10 }],
  'a slow disk': (member) => [{ type: 'disk', member, syncTime: 500 * MILLISECOND }],
};

const DECISIONS: readonly number[] = [ROW_KIND.role, ROW_KIND.commit, ROW_KIND.apply, ROW_KIND.answer];

function play({ scenario, journal }: SavedRun, until: number, at = 0, faults: readonly Action[] = []) {
  const entries = [...journal, ...faults.map((action) => ({ at, action }))].sort((a, b) => a.at - b.at);
  const run = createInlineRun(scenario, { journal: entries.map((entry, order) => ({ ...entry, order })) });
  const monitor = createMonitor(run);
  const released = advanceInline(run, until);
  checkReleased(monitor, released);
  const wiped = faults.find((action) => action.type === 'wipe')?.member;
  const decisions = released.rows.filter(({ kind }) => DECISIONS.includes(kind));
  return {
    damage: monitor.findings.violations.find(({ rule }) => !isSupportingRule(rule)),
    hasWipedVoter: released.rows.some(
      (row) => row.kind === ROW_KIND.send && SendRow.code(row) === MESSAGE_CODE.voteGranted && row.a === wiped && row.time >= at,
    ),
    /** The other members' decisions and all responses, in any order and at any time. */
    without: (member: number) =>
      decisions
        .flatMap(({ a, kind, term, index }) => (a === member && kind !== ROW_KIND.answer ? [] : `${a} ${kind} ${term} ${index}`))
        .sort()
        .join(),
  };
}

/** Plays a lab's run, without further faults, up to its first violation. */
async function playToDamage(name: (typeof UNSAFE_SWITCHES)[number]) {
  const { run } = await loadLabRun(name);
  const { rule, time = 0, members = [] } = play(run, run.end).damage ?? {};
  return { run, rule, time, members, original: play(run, time + 1) };
}

describe.each(UNSAFE_SWITCHES.filter((name) => switchVerdictOf(name) === 'unsafe'))('%s is still flagged', (name) => {
  let unchanged: Awaited<ReturnType<typeof playToDamage>>;
  beforeAll(async () => {
    unchanged = await playToDamage(name);
  });

  test.each(Object.entries(FAULTS))('with %s', (_, faultsOn) => {
    const { run, rule, time, members, original } = unchanged;
    const flagged = [];
    for (let member = 1; member <= run.scenario.members; member++) {
      if (members.includes(member)) continue;
      // The member takes no part from the earliest of these times at which its fault changes nothing for the others. A vote
      // after a wipe is a part: the wipe alone can then cause the damage.
      for (const at of [0.25, 0.5, 0.75, 0.95].map((share) => Math.floor(share * time)).concat(time - 1)) {
        const variant = play(run, time + 1, at, faultsOn(member));
        if (variant.hasWipedVoter || variant.without(member) !== original.without(member)) continue;
        flagged.push(variant.damage?.rule);
        break;
      }
    }
    expect(new Set(flagged)).toEqual(new Set([rule]));
  });
});
