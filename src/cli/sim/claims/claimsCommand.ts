/**
 * `etcdscope sim --claims`: tests the page's predictions and advice by experiment, and its results against a model. Prints those
 * that are false.
 */
import { runEndingAt, writeRunFile } from '../../../runs/index.ts';
import { SECOND } from '../../../sim/index.ts';
import { checkWritable, saveRun } from '../../serve/outputFiles.ts';
import { invocationOf } from '../../shared/installation.ts';
import { type ParsedArgs, UsageError } from '../../shared/parseArguments.ts';
import { readSeedOptions, type SeedOptions } from '../parseSimArguments.ts';
import { runSeeds } from '../runSeeds.ts';
import { type CheckedResults, checkResults, type FalseResult } from './checkResults.ts';
import { checkSeed, type FalseClaim, type SeedResult } from './checkSeed.ts';
import { drawPlan } from './moments.ts';

export interface ClaimsConfig extends SeedOptions {
  readonly out: string | undefined;
}

const ALLOWED = ['claims', 'seed', 'seeds', 'jobs', 'json', 'out'];

/** Throws {@link UsageError}. */
export function readClaimsConfig(args: ParsedArgs): ClaimsConfig {
  const other = [...args.flags, ...args.values.keys()].find((option) => !ALLOWED.includes(option));
  if (other !== undefined) throw new UsageError(`--claims cannot be combined with --${other}`);
  const out = args.values.get('out');
  if (out !== undefined) checkWritable(out);
  return { ...readSeedOptions(args), out };
}

type SeedReport = SeedResult & CheckedResults;

export function checkClaimsAndResults(seed: number): SeedReport {
  const plan = drawPlan(seed);
  return { ...checkSeed(seed, plan), ...checkResults(plan) };
}

function firstFalse({ falseClaims, falseResults }: SeedReport): FalseClaim | FalseResult | undefined {
  return falseClaims[0] ?? falseResults[0];
}

/** @returns the exit code */
export async function checkClaimsAndPrint(config: ClaimsConfig): Promise<number> {
  const results: SeedReport[] = [];
  await runSeeds(config, checkClaimsAndResults, (result) => {
    results.push(result);
    if (!config.isJson && firstFalse(result) !== undefined) process.stdout.write(`${falseClaimLines(result).join('\n')}\n`);
  });
  const summary = summarize(results);
  process.stdout.write(`${config.isJson ? JSON.stringify(summary) : summaryLines(summary).join('\n')}\n`);
  const failed = results.find(firstFalse);
  const first = failed && firstFalse(failed);
  if (failed !== undefined && first !== undefined && config.out !== undefined) save(config.out, failed.seed, first);
  return summary.ok ? 0 : 1;
}

export function falseClaimLines({
  seed,
  settings,
  falseClaims,
  falseResults = [],
}: SeedResult & Partial<CheckedResults>): readonly string[] {
  return [
    `seed ${seed}: ${settings.join(', ') || 'default settings'}`,
    ...falseClaims.flatMap(({ time, claim, source, activeFaults, tried }) => [
      `  FALSE at ${(time / SECOND).toFixed(6)} s, ${source}: ${JSON.stringify(claim)}`,
      `    active faults: ${activeFaults.join('; ') || 'none'}`,
      ...(tried.length === 0 || 'repairs' in claim ? [] : [`    after: ${JSON.stringify(tried)}`]),
    ]),
    ...falseResults.flatMap(({ time, command, fact, stated, actual, result }) => [
      `  FALSE at ${(time / SECOND).toFixed(6)} s, result of ${command}: ${JSON.stringify(result)}`,
      `    ${fact}: the page has ${stated}, the model ${actual}`,
    ]),
    `  again: ${invocationOf('sim')} --claims --seed ${seed} --out false-claim.etcdscope.json`,
  ];
}

function summarize(results: readonly SeedReport[]) {
  const sum = (count: (result: SeedReport) => number) => results.reduce((total, result) => total + count(result), 0);
  const sumByKind = (field: 'claims' | 'facts') => {
    const sums: Record<string, number> = {};
    for (const [kind, count] of results.flatMap((result) => Object.entries(result[field])).sort())
      sums[kind] = (sums[kind] ?? 0) + count;
    return sums;
  };
  const falseResults = results.flatMap(({ seed, falseResults }) => falseResults.map(({ journal, ...rest }) => ({ seed, ...rest })));
  const falseClaims = results.flatMap(({ seed, falseClaims }) => falseClaims.map(({ journal, ...rest }) => ({ seed, ...rest })));
  return {
    ok: falseClaims.length === 0 && falseResults.length === 0,
    runs: results.length,
    claims: sumByKind('claims'),
    undecided: sum(({ undecided }) => undecided),
    moments: sum(({ moments }) => moments),
    uncertainCluster: sum(({ uncertainCluster }) => uncertainCluster),
    uncertainMember: sum(({ uncertainMember }) => uncertainMember),
    falseClaims,
    facts: sumByKind('facts'),
    undecidedResults: sum(({ undecidedResults }) => undecidedResults),
    falseResults,
  };
}

function summaryLines({
  runs,
  claims,
  undecided,
  moments,
  uncertainCluster,
  uncertainMember,
  falseClaims,
  facts,
  undecidedResults,
  falseResults,
}: ReturnType<typeof summarize>): readonly string[] {
  const share = (count: number) => `${((100 * count) / Math.max(1, moments)).toFixed(1)} %`;
  const total = (counts: typeof claims) => Object.values(counts).reduce((sum, count) => sum + count, 0);
  const list = (counts: typeof claims) =>
    Object.entries(counts)
      .map(([kind, count]) => `${count} ${kind}`)
      .join(', ');
  return [
    `facts: ${list(facts)}`,
    `results: ${total(facts)} facts compared, ${undecidedResults} results undecided, ${falseResults.length} false`,
    `claims: ${list(claims)}`,
    `uncertain, of ${moments} moments: ${share(uncertainCluster)} whether the cluster serves writes, ${share(uncertainMember)} whether each voter serves requests`,
    `${runs} ${runs === 1 ? 'run' : 'runs'}, ${total(claims)} claims, ${undecided} undecided, ${falseClaims.length} false`,
  ];
}

/** Writes the run up to the moment of the claim or result. */
function save(path: string, seed: number, { time, journal }: FalseClaim | FalseResult): void {
  const run = runEndingAt({ scenario: drawPlan(seed).scenario, journal }, time + 1, `False claim: seed ${seed}`);
  const failure = saveRun(path, Buffer.from(writeRunFile(run), 'latin1'));
  if (failure !== undefined) process.stderr.write(`sim: ${failure}\n`);
}
