/**
 * `trace` and `sim --run` refuse a run that is far above the row budget, and stop one that reaches it.
 *
 * @module-tag long
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { parseCommandLine } from '../../src/cli/shared/parseArguments.ts';
import { readRun } from '../../src/cli/shared/readRunFile.ts';
import { checkRunFile, checkSavedRun } from '../../src/cli/sim/checkRunFile.ts';
import { SIM_OPTIONS } from '../../src/cli/sim/parseSimArguments.ts';
import { TRACE_OPTIONS, traceLines } from '../../src/cli/trace/traceLines.ts';
import { advanceInline, createInlineRun, SECOND } from '../../src/sim/index.ts';
import { multiplyingMessages, STORM_SCENARIO } from '../multiplyingMessages.ts';
import { runCli } from './support.ts';

const folder = mkdtempSync(join(tmpdir(), 'budget-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
let fileCount = 0;

function fileOf(fields: object): string {
  const path = join(folder, `${fileCount++}.etcdscope.json`);
  writeFileSync(path, JSON.stringify({ format: 'etcdscope run 2', ...fields }));
  return path;
}

const sim = (path: string, ...argv: string[]) => checkRunFile(path, parseCommandLine(argv, SIM_OPTIONS));
const trace = (...argv: string[]) => [...traceLines(parseCommandLine(argv, TRACE_OPTIONS), () => {})];

const WORKLOAD = { at: 2, workload: 100 };
const FORMATS = ['json', 'mermaid', 'shiviz'];

test('a day of workload is refused without a replay, but its beginning can be traced', () => {
  const path = fileOf({ journal: [WORKLOAD], end: 86_400 });
  const message =
    'The run is too long: the limit is 10,000,000 trace rows (recorded events), or fewer if messages multiply. Raise the limit with --max-rows.';
  expect(() => sim(path)).toThrow(message);
  expect(() => trace(path)).toThrow(message);
  expect(trace(path, '--to', '2').length).toBeGreaterThan(50);
});

test.each([
  ['a workload', { journal: [WORKLOAD], end: 3 }],
  ['an idle cluster', { scenario: { members: 9 }, end: 7 }],
  ['a workload in the time after the last action', { scenario: { members: 1 }, journal: [WORKLOAD] }],
])('%s stops at --max-rows, and a higher one lets it finish', (_, fields) => {
  const path = fileOf(fields);
  expect(() => sim(path, '--max-rows', '1000')).toThrow(/limit is 1,000 trace rows.* stopped at \d/);
  expect(sim(path, '--max-rows', '100000')).toEqual(sim(path));
});

test.each([100, 20])(
  'messages that multiply at %i percent duplicates stop within the virtual second that is being replayed',
  (percent) => {
    const saved = {
      ...readRun(fileOf({ end: 60 }), 'test'),
      scenario: STORM_SCENARIO,
      journal: multiplyingMessages(2 * SECOND, percent),
    };
    expect(() => checkSavedRun(saved, 5_000)).toThrow(/stopped at [23]\.\d+ s/);
  },
);

test('a run that was saved at its budget replays to its end, and one that goes further does not', () => {
  const { scenario, journal } = readRun(fileOf({ journal: [WORKLOAD] }), 'test');
  const run = createInlineRun(scenario, { journal, maxRows: 1_000 });
  advanceInline(run, 60 * SECOND);
  const end = run.kernel.now / SECOND;
  const whole = fileOf({ journal: [WORKLOAD, { at: end, stop: 1 }] });
  const longer = fileOf({ journal: [WORKLOAD], end: 5 });
  expect(JSON.parse(sim(whole, '--max-rows', '1000', '--json').output).ranMicroseconds).toBe(run.kernel.now);
  for (const format of FORMATS) {
    expect(trace(whole, '--max-rows', '1000', '--format', format).length).toBeGreaterThan(100);
    expect(() => trace(longer, '--max-rows', '1000', '--format', format)).toThrow(`stopped at ${end} s`);
  }
  const { code, stdout, stderr } = runCli('trace', [longer, '--max-rows', '1000']);
  expect([code, stdout]).toEqual([2, `${trace(whole, '--max-rows', '1000').join('\n')}\n`]);
  expect(stderr).toContain('limit is 1,000 trace rows');
});
