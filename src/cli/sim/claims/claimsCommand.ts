/** `etcdscope sim --claims`: tests the page's predictions and advice by experiment, and prints those that are false. */
import { runEndingAt, writeRunFile } from '../../../runs/index.ts';
import { SECOND } from '../../../sim/index.ts';
import { checkWritable, saveRun } from '../../serve/outputFiles.ts';
import { invocationOf } from '../../shared/installation.ts';
import { type ParsedArgs, UsageError } from '../../shared/parseArguments.ts';
import { readSeedOptions, type SeedOptions } from '../parseSimArguments.ts';
import { runSeeds } from '../runSeeds.ts';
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

/** @returns the exit code */
export async function checkClaimsAndPrint(config: ClaimsConfig): Promise<number> {
  const results: SeedResult[] = [];
  await runSeeds(
    config,
    (seed) => checkSeed(seed),
    (result) => {
      results.push(result);
      if (!config.isJson && result.falseClaims.length > 0) process.stdout.write(`${falseClaimLines(result).join('\n')}\n`);
    },
  );
  const summary = summarize(results);
  process.stdout.write(`${config.isJson ? JSON.stringify(summary) : summaryLines(summary).join('\n')}\n`);
  const failed = results.find(({ falseClaims }) => falseClaims.length > 0);
  if (failed?.falseClaims[0] !== undefined && config.out !== undefined) save(config.out, failed.seed, failed.falseClaims[0]);
  return summary.ok ? 0 : 1;
}

export function falseClaimLines({ seed, settings, falseClaims }: SeedResult): readonly string[] {
  return [
    `seed ${seed}: ${settings.join(', ') || 'default settings'}`,
    ...falseClaims.flatMap(({ time, claim, source, activeFaults, tried }) => [
      `  FALSE at ${(time / SECOND).toFixed(6)} s, ${source}: ${JSON.stringify(claim)}`,
      `    active faults: ${activeFaults.join('; ') || 'none'}`,
      ...(tried.length === 0 || 'repairs' in claim ? [] : [`    after: ${JSON.stringify(tried)}`]),
    ]),
    `  again: ${invocationOf('sim')} --claims --seed ${seed} --out false-claim.etcdscope.json`,
  ];
}

function summarize(results: readonly SeedResult[]) {
  const sum = (count: (result: SeedResult) => number) => results.reduce((total, result) => total + count(result), 0);
  const claims: Record<string, number> = {};
  for (const [kind, count] of results.flatMap((result) => Object.entries(result.claims)).sort())
    claims[kind] = (claims[kind] ?? 0) + count;
  const falseClaims = results.flatMap(({ seed, falseClaims }) => falseClaims.map(({ journal, ...rest }) => ({ seed, ...rest })));
  return {
    ok: falseClaims.length === 0,
    runs: results.length,
    claims,
    undecided: sum(({ undecided }) => undecided),
    moments: sum(({ moments }) => moments),
    uncertainCluster: sum(({ uncertainCluster }) => uncertainCluster),
    uncertainMember: sum(({ uncertainMember }) => uncertainMember),
    falseClaims,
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
}: ReturnType<typeof summarize>): readonly string[] {
  const share = (count: number) => `${((100 * count) / Math.max(1, moments)).toFixed(1)} %`;
  const total = Object.values(claims).reduce((sum, count) => sum + count, 0);
  return [
    `claims: ${Object.entries(claims)
      .map(([kind, count]) => `${count} ${kind}`)
      .join(', ')}`,
    `uncertain, of ${moments} moments: ${share(uncertainCluster)} whether the cluster serves writes, ${share(uncertainMember)} whether each voter serves requests`,
    `${runs} ${runs === 1 ? 'run' : 'runs'}, ${total} claims, ${undecided} undecided, ${falseClaims.length} false`,
  ];
}

/** Writes the run up to the moment of the claim. */
function save(path: string, seed: number, { time, journal }: FalseClaim): void {
  const run = runEndingAt({ scenario: drawPlan(seed).scenario, journal }, time + 1, `False claim: seed ${seed}`);
  const failure = saveRun(path, Buffer.from(writeRunFile(run), 'latin1'));
  if (failure !== undefined) process.stderr.write(`sim: ${failure}\n`);
}
