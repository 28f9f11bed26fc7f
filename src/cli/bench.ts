/** `etcdscope bench`: runs the benchmark suites and prints their figures. */
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { BenchFigure } from './bench/figure.ts';
import { measureServe } from './bench/serveSuite.ts';
import { runScript } from './bench/subprocess.ts';
import { SUITES, type Suite } from './bench/suites.ts';
import { enterInvocationFolder, invocationOf } from './shared/installation.ts';
import { parseCommandLine, UsageError } from './shared/parseArguments.ts';

const HELP = `usage: ${invocationOf('bench')} [--json] [--etcd PATH] [--raftscope FOLDER] [NAME...]

Runs the named benchmark suites, or all of them, and prints one line per figure.

${SUITES.map(({ name, description }) => `  ${name.padEnd(13)} ${description}`).join('\n')}

  --json                print one JSON object: {"figures": [{"id", "value", "unit"}]}
  --etcd PATH           serve: also measure a three-member cluster of this etcd binary
  --raftscope FOLDER    ui: only compare frame rate and startup with RaftScope (8 min); FOLDER is a checkout of
                        ongardie/raftscope with its submodules
  --help                print this help

Progress goes to standard error. Use an idle machine; the progress lines include the load average.
Exit code: 0 success, 1 a suite failed, 2 invalid arguments.
`;

enterInvocationFolder();
process.exitCode = await main(process.argv.slice(2));

async function main(argv: readonly string[]): Promise<number> {
  if (argv.includes('--help') || argv.includes('-h')) {
    process.stdout.write(HELP);
    return 0;
  }
  let suites: readonly Suite[];
  let isJson: boolean;
  try {
    const args = parseCommandLine(argv, { flags: ['json'], values: ['raftscope', 'etcd'] });
    isJson = args.flags.has('json');
    suites = args.operands.length === 0 ? SUITES : args.operands.map(suiteOf);
    const etcd = args.values.get('etcd');
    if (etcd !== undefined)
      suites = suites.map((suite) => (suite.name === 'serve' ? { ...suite, run: measureServe(etcd) } : suite));
    const peer = args.values.get('raftscope');
    if (peer !== undefined) suites = [raftscopeSuite(peer, args.operands)];
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    process.stderr.write(`bench: ${error.message}\nTry: ${invocationOf('bench', true)} --help\n`);
    return 2;
  }
  const figures: BenchFigure[] = [];
  let failed = 0;
  for (const suite of suites) {
    try {
      const measured = await suite.run((line) => process.stderr.write(`${suite.name}: ${line}\n`));
      figures.push(...measured);
      if (!isJson) for (const figure of measured) process.stdout.write(`${formatFigure(figure)}\n`);
    } catch (error) {
      failed++;
      process.stderr.write(`${suite.name}: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}\n`);
    }
  }
  if (isJson) process.stdout.write(`${JSON.stringify({ figures })}\n`);
  return failed > 0 ? 1 : 0;
}

function raftscopeSuite(folder: string, names: readonly string[]): Suite {
  if (names.length !== 1 || names[0] !== 'ui') throw new UsageError('--raftscope requires ui as the only suite');
  const missing = ['index.html', 'bootstrap-slider/js', 'bootstrap-contextmenu/bootstrap-contextmenu.js'].find(
    (path) => !existsSync(join(folder, path)),
  );
  if (missing !== undefined) throw new UsageError(`--raftscope: ${join(folder, missing)} does not exist`);
  return {
    name: 'ui',
    description: 'comparison with RaftScope',
    run: (log) => runScript(['scripts/bench/compareRaftscope.ts', resolve(folder)], log),
  };
}

function suiteOf(name: string): Suite {
  const suite = SUITES.find((candidate) => candidate.name === name);
  if (suite !== undefined) return suite;
  throw new UsageError(`unknown name ${name}: there is ${SUITES.map((candidate) => candidate.name).join(', ')}`);
}

function formatFigure({ id, value, unit }: BenchFigure): string {
  return `${id.padEnd(56)} ${value.toFixed(value < 10 ? 2 : value < 1_000 ? 1 : 0).padStart(10)} ${unit}`;
}
