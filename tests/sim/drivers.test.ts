/**
 * One run, driven in different ways: with horizons, one instant at a time, in steps of odd sizes, with actions submitted live, and
 * replayed from its journal. Rows, client notifications and members are bit-identical, even when a member throws.
 *
 * @module-tag long
 */
import { describe, expect, test } from 'vitest';
import { type FaultKind, planRun } from '../../src/cli/sim/randomPlan.ts';
import { etcdRules } from '../../src/engine/raft/index.ts';
import { etcdServerRules } from '../../src/engine/server/index.ts';
import {
  actInline,
  act as actKernel,
  advanceInline,
  cloneInlineRun,
  createInlineRun,
  digestsInline,
  type InlineRun,
  type JournalEntry,
  type KernelRules,
  ROW_KIND,
  type SchedulingMode,
  SECOND,
  type SimTime,
  traceDigest,
} from '../../src/sim/index.ts';
import { scaled } from '../scale.ts';

const DURATION = scaled(24) * SECOND;
const END = DURATION + 2 * SECOND;

/** Cuts, crashes, pauses, uneven links and commands. */
const plan = planRun({
  seed: 7,
  members: 5,
  duration: DURATION,
  faults: new Set<FaultKind>(['crash', 'cut', 'partition', 'uneven', 'pause']),
  clients: 5,
  rate: 20,
});

/** Everything observable about a run, in two values. */
function resultOf(run: InlineRun): { readonly trace: string; readonly rows: number; readonly members: readonly string[] } {
  return { trace: traceDigest(run.kernel.hash), rows: run.kernel.hash.rows, members: digestsInline(run) };
}

function play(pacing: SchedulingMode, journal: readonly JournalEntry[], until: SimTime, rules?: KernelRules): InlineRun {
  const run = createInlineRun(plan.scenario, { journal, pacing, ...(rules && { rules }) });
  advanceInline(run, until);
  return run;
}

const reference = resultOf(play('horizons', plan.journal, END));

describe('the run is bit-identical', () => {
  test('and is not trivial', () => {
    expect(reference.rows).toBeGreaterThan(scaled(8_000));
    const kinds = new Set(plan.journal.map(({ action }) => action.type));
    expect([...kinds].sort()).toEqual(['call', 'crash', 'cut', 'heal', 'pause', 'restart', 'resume']);
  });

  test('one instant at a time', () => {
    expect(resultOf(play('oneByOne', plan.journal, END))).toEqual(reference);
  });

  test.each<[string, SimTime]>([
    ['a sixtieth of a second', 16_667],
    ['a prime number of microseconds', 104_729],
    ['seconds', SECOND],
  ])('in steps of %s', (_, size) => {
    const run = createInlineRun(plan.scenario, { journal: plan.journal });
    while (run.kernel.now < END) advanceInline(run, Math.min(END, run.kernel.now + size));
    expect(resultOf(run)).toEqual(reference);
  });

  test('ending at each decision, or at each row', () => {
    const until = 12 * SECOND;
    const whole = resultOf(play('horizons', plan.journal, until));
    for (const stop of ['decision', 'row'] as const) {
      const run = createInlineRun(plan.scenario, { journal: plan.journal });
      let stops = 0;
      for (; run.kernel.now < until; stops++) advanceInline(run, until, stop);
      expect(stops).toBeGreaterThan(200);
      expect(resultOf(run)).toEqual(whole);
    }
  });

  test('with actions submitted at odd boundaries, and replayed from the resulting journal', () => {
    const manualRun = createInlineRun(plan.scenario);
    let next = 0;
    for (let step = 0; manualRun.kernel.now < END; step++) {
      advanceInline(manualRun, Math.min(END, manualRun.kernel.now + 1 + ((step * 7_919) % 33_333)));
      for (let entry = plan.journal[next]; entry !== undefined && entry.at <= manualRun.kernel.now; entry = plan.journal[++next]) {
        actInline(manualRun, entry.action);
      }
    }
    expect(next).toBe(plan.journal.length);
    const { journal } = manualRun.kernel;
    expect(journal.some(({ at }, i) => at !== plan.journal[i]?.at)).toBe(true);
    const live = resultOf(manualRun);
    for (const pacing of ['horizons', 'oneByOne'] as const) expect(resultOf(play(pacing, journal, END))).toEqual(live);
  });

  test('another seed is another run', () => {
    const run = createInlineRun({ ...plan.scenario, seed: plan.scenario.seed + 1 }, { journal: plan.journal });
    advanceInline(run, 3 * SECOND);
    expect(resultOf(run).trace).not.toBe(resultOf(play('horizons', plan.journal, 3 * SECOND)).trace);
  });
});

describe('a member that throws', () => {
  /** The sixth log match check throws, so one follower throws once. */
  const throwingOnce = (): KernelRules => {
    let appends = 0;
    return {
      raft: {
        ...etcdRules,
        matchesPrevious: (termAtIndex, logTerm) => {
          if (++appends === 6) throw new Error('planted');
          return etcdRules.matchesPrevious(termAtIndex, logTerm);
        },
      },
      server: etcdServerRules,
    };
  };

  test('stops alone, and the others continue', () => {
    const run = createInlineRun({ ...plan.scenario, uneven: {} }, { rules: throwingOnce() });
    actKernel(run.kernel, callAt(1, 1));
    const released = advanceInline(run, 12 * SECOND);
    expect(released.thrown.map(({ message }) => message)).toEqual(['planted']);
    const [exception] = released.thrown;
    expect(exception?.stack).toContain('planted');
    const stops = released.rows.filter((row) => row.kind === ROW_KIND.stop);
    expect(stops.map(({ a, p, time }) => ({ a, p, time }))).toEqual([{ a: exception?.member, p: 1, time: exception?.time }]);
    expect(digestsInline(run).filter((digest) => digest === '')).toHaveLength(1);
    actInline(run, callAt(2, 1 + ((exception?.member ?? 0) % 5)));
    const after = advanceInline(run, 20 * SECOND);
    expect(after.notifications.map((notifications) => notifications.type === 'end' && notifications.outcome.type)).toEqual(['ok']);
    actInline(run, { type: 'restart', member: exception?.member ?? 0 });
    advanceInline(run, 22 * SECOND);
    expect(digestsInline(run).filter((digest) => digest === '')).toHaveLength(0);
  });

  test('does so in the same instant with every pacing', () => {
    // A pure rule, so that the order in which members are run does not matter: a commit at index 30 of term 1 throws.
    const rules: KernelRules = {
      raft: {
        ...etcdRules,
        mayCommit: (quorumIndex, committed, termAtIndex, term) => {
          if (quorumIndex >= 30 && quorumIndex < 40) throw new Error('planted');
          return etcdRules.mayCommit(quorumIndex, committed, termAtIndex, term);
        },
      },
      server: etcdServerRules,
    };
    const withHorizons = createInlineRun(plan.scenario, { journal: plan.journal, pacing: 'horizons', rules });
    expect(advanceInline(withHorizons, END).thrown.length).toBeGreaterThan(0);
    const oneByOne = play('oneByOne', plan.journal, END, rules);
    expect(oneByOne.hosts.size).toBe(withHorizons.hosts.size);
    expect(resultOf(oneByOne)).toEqual(resultOf(withHorizons));
  });
});

describe('a copy of a run', () => {
  test('continues exactly like the original, and neither affects the other', () => {
    for (const at of [5 * SECOND + 12_345, DURATION / 2 + 3 * SECOND + 1]) {
      const original = createInlineRun(plan.scenario, { journal: plan.journal });
      advanceInline(original, at);
      const before = resultOf(original);
      const copy = cloneInlineRun(original);
      actInline(createInlineRun(plan.scenario), { type: 'crash', member: 1 }); // an unrelated run must not affect these
      advanceInline(copy, END);
      expect(resultOf(original)).toEqual(before);
      const afterCopy = resultOf(copy);
      advanceInline(original, END);
      expect(resultOf(original)).toEqual(afterCopy);
      expect(afterCopy).toEqual(reference);
    }
  });

  test('can diverge', () => {
    const original = createInlineRun({ ...plan.scenario, uneven: {} });
    advanceInline(original, 5 * SECOND);
    const left = cloneInlineRun(original);
    const right = cloneInlineRun(original);
    for (const member of [1, 2, 3]) actInline(left, { type: 'crash', member });
    advanceInline(left, 9 * SECOND);
    advanceInline(right, 9 * SECOND);
    advanceInline(original, 9 * SECOND);
    expect(digestsInline(left).filter((digest) => digest === '')).toHaveLength(3);
    expect(resultOf(right)).toEqual(resultOf(original));
  });
});

function callAt(call: number, member: number): Extract<JournalEntry['action'], { type: 'call' }> {
  const request = {
    type: 'put' as const,
    key: 'k',
    value: `v${call}`,
    lease: '0000000000000000' as never, // no lease
    prevKv: false,
    ignoreValue: false,
    ignoreLease: false,
  };
  return { type: 'call', client: 1, call, endpoints: [member], request, timeout: 5 * SECOND, requireLeader: false, text: '' };
}
