/** `etcdscope conformance`: runs the data-driven test files of etcd-io/raft against our Raft engine. */
import { existsSync, writeFileSync } from 'node:fs';
import { FormatError } from './conformance/dataDrivenFormat.ts';
import { checkDataFile, listDataFiles, MemberPanic, type OutputDifference, rewriteDataFile } from './conformance/runTestFiles.ts';
import { enterInvocationFolder, invocationOf } from './shared/installation.ts';
import { UsageError } from './shared/parseArguments.ts';

const HELP = `usage: ${invocationOf('conformance')} [--rewrite] [--help] FILE|DIR...

Runs data-driven test files in the format of etcd-io/raft (*.txt, folders recursively) and compares the output.
A folder named quorum or confchange holds files of that kind; all others are interaction files.

  --rewrite   write the actual output into the files instead of comparing, in UTF-8 with line feeds
  --help      print this help

Prints one line per file, the first difference of each failing file, and finally "N passed, N failed".
Exit code: 0 all files pass, 1 some fail, 2 invalid arguments or a malformed file.
`;

enterInvocationFolder();
process.exitCode = main(process.argv.slice(2));

function main(argv: readonly string[]): number {
  if (argv.includes('--help')) {
    process.stdout.write(HELP);
    return 0;
  }
  const options = argv.filter((arg) => arg.startsWith('-'));
  const paths = argv.filter((arg) => !arg.startsWith('-'));
  const unknown = options.find((option) => option !== '--rewrite');
  if (unknown !== undefined) return usageError(`unknown option ${unknown}`);
  if (paths.length === 0) return usageError('no file or folder given');
  const missing = paths.find((path) => !existsSync(path));
  if (missing !== undefined) return usageError(`${missing}: no such file or folder`);
  const files = paths.flatMap(listDataFiles);
  if (files.length === 0) return usageError(`${paths.join(' ')}: no *.txt file in there`);
  return runFiles(files, options.includes('--rewrite'));
}

function runFiles(files: readonly string[], rewrite: boolean): number {
  let passed = 0;
  let failed = 0;
  let malformed = 0;
  for (const file of files) {
    try {
      const difference = rewrite ? rewriteFile(file) : checkDataFile(file);
      if (difference === undefined) passed++;
      else failed++;
      process.stdout.write(difference === undefined ? `ok   ${file}\n` : `FAIL ${file}${describe(difference)}`);
    } catch (error) {
      failed++;
      if (error instanceof FormatError) {
        malformed++;
        process.stdout.write(`FAIL ${file}\n`);
        process.stderr.write(`${file}:${error.line}: ${error.message}\n`);
      } else if (error instanceof UsageError) {
        malformed++;
        process.stdout.write(`FAIL ${file}\n`);
        process.stderr.write(`${error.message}\n`); // it names the file
      } else if (error instanceof MemberPanic) {
        process.stdout.write(`FAIL ${file}:${error.directive.line}: ${error.directive.command}\n  panic: ${error.message}\n`);
      } else throw error;
    }
  }
  process.stdout.write(`${passed} passed, ${failed} failed\n`);
  return malformed > 0 ? 2 : failed > 0 ? 1 : 0;
}

function rewriteFile(file: string): undefined {
  writeFileSync(file, rewriteDataFile(file));
}

/** Formats the command and the first line of its output that differs. */
function describe({ directive, actual }: OutputDifference): string {
  const want = directive.expected.split('\n');
  const got = actual.split('\n');
  const at = want.findIndex((line, i) => line !== got[i]);
  const first = at < 0 ? want.length : at;
  const line = (lines: readonly string[]) => lines[first] ?? '(nothing more)';
  return (
    `:${directive.line}: ${[directive.command, ...directive.args.map((arg) => arg.key)].join(' ')}\n` +
    `  line ${first + 1} of the answer\n  want: ${line(want)}\n  got:  ${line(got)}\n`
  );
}

function usageError(text: string): number {
  process.stderr.write(`conformance: ${text}\n`);
  return 2;
}
