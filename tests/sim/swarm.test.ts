/**
 * Runs of 20 virtual seconds with cuts, partitions and crashes, under all checkers. Then everything is healed, every
 * acknowledged write is read back linearizably on every member, and all members must agree. Events are counted, printed and
 * asserted, so that the runs cannot be trivial. A failing seed is printed as a command to rerun.
 *
 * @module-tag long
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Counts, Report } from '../../src/cli/sim/checkedRun.ts';
import { runExperiment } from '../../src/cli/sim/executePlan.ts';
import { type FaultKind, type PlanOptions, planRun } from '../../src/cli/sim/randomPlan.ts';
import { describeViolation, SECOND } from '../../src/sim/index.ts';
import { seedsOf } from '../scale.ts';

const SEEDS = seedsOf(8);

function optionsOf(seed: number): PlanOptions {
  const faults = new Set<FaultKind>(['crash', 'cut', 'partition']);
  const storage = seed % 4 < 2 ? 'sync' : 'async';
  return { seed, members: seed % 2 === 0 ? 5 : 3, duration: 20 * SECOND, faults, clients: 4, rate: 10, storage };
}

/** Describes a failure and how to reproduce it. */
function failuresOf(report: Report, command: string): string[] {
  return report.violations.map((violation) => `${describeViolation(violation)}\n  again: ${command}`);
}

test(`${SEEDS.length} seeds`, () => {
  const totals: Record<string, number> = {};
  const failures: string[] = [];
  for (const seed of SEEDS) {
    const options = optionsOf(seed);
    const report = runExperiment(planRun(options));
    for (const [name, count] of Object.entries(report.counts)) totals[name] = (totals[name] ?? 0) + count;
    failures.push(...failuresOf(report, `npm run sim -- --seed ${seed} --members ${options.members} --storage ${options.storage}`));
  }
  console.log(`over ${SEEDS.length} seeds:`, JSON.stringify(totals));
  expect(failures).toEqual([]);
  const total = (name: keyof Counts) => totals[name] ?? 0;
  expect(total('writesAnswered')).toBeGreaterThanOrEqual(43 * SEEDS.length);
  expect(total('readsAnswered')).toBeGreaterThanOrEqual(21 * SEEDS.length);
  expect(total('leaderChanges')).toBeGreaterThanOrEqual(2.1 * SEEDS.length);
  expect(total('crashes')).toBeGreaterThanOrEqual(1.3 * SEEDS.length);
  expect(total('overwritten')).toBeGreaterThanOrEqual(0.43 * SEEDS.length);
  expect(total('readBack')).toBeGreaterThanOrEqual(129 * SEEDS.length);
  expect(total('undecidedKeys')).toBe(0);
});

test('pauses and uneven links as well, 1 to 7 members', () => {
  const failures: string[] = [];
  for (const seed of seedsOf(7)) {
    const faults = new Set<FaultKind>(['crash', 'cut', 'partition', 'pause', 'uneven']);
    const members = 1 + (seed % 7);
    const report = runExperiment(planRun({ ...optionsOf(seed), members, faults }));
    const command = `npm run sim -- --seed ${seed} --members ${members} --faults crash,cut,partition,pause,uneven`;
    failures.push(...failuresOf(report, command));
    expect(report.counts.writesAnswered).toBeGreaterThan(10);
  }
  expect(failures).toEqual([]);
});

// Each line holds the options of a run that once failed, and the bug that it found.
const regressions = readFileSync(new URL('regressions.txt', import.meta.url), 'utf8')
  .split('\n')
  .filter((line) => line !== '' && !line.startsWith('#'));

test.each(regressions)('regression: %s', (line) => {
  const [seed, members, duration, faults = '', clients, rate] = (line.split('  ')[0] ?? '').split(' ');
  const options = {
    seed: Number(seed),
    members: Number(members),
    duration: Number(duration) * SECOND,
    faults: new Set(faults.split(',') as FaultKind[]), // our own file
    clients: Number(clients),
    rate: Number(rate),
  };
  expect(failuresOf(runExperiment(planRun(options)), line)).toEqual([]);
});
