/**
 * Wraps just-bash's jq: rejects the options it ignores, adds type checks, and passes 64-bit ids through unrounded as jq 1.7 does.
 */
import type { ExecResult, IFileSystem } from 'just-bash/browser';
import { failed } from '../system/commandResult.ts';
import { withTemporaryFile } from '../system/fileSystem.ts';
import { addChecks, INEXACT } from './jqChecks.ts';
import { unsupported } from './options.ts';
import { invert, replaceIntegers, standInsFor } from './standIns.ts';
import type { ReadText, RunOriginal } from './wrapped.ts';

const TAKES_NAME_AND_VALUE = /^--(?:arg|argjson|slurpfile|rawfile)$/;
const STRING_OR_NUMBER = /"(?:[^"\\]|\\.)*"|[\w.]+/g;
const BASE64 = /(?<=")(?:[A-Za-z\d+/]{4}){5,}(?:[A-Za-z\d+/]{2}==|[A-Za-z\d+/]{3}=)?(?=")/g;
const NO_OUTPUT = 4;
const FILTER_FAILED = 5;
/** In the filter, as opposed to the input. */
const SYNTAX_ERROR = /^jq: parse error: (?!.*JSON)(.*at position \d+.*)/;
const CAUGHT = '__caught_error__';

export async function runJq(args: readonly string[], run: RunOriginal, read: ReadText, fs: IFileSystem): Promise<ExecResult> {
  const options: string[] = [];
  const operands: string[] = [];
  const variables = ['ENV', 'ARGS', '__loc__'];
  for (const rest = [...args]; rest.length > 0;) {
    const [arg = '', name = ''] = rest;
    if (/^(?:-[a-zA-Z]*[aC]|--ascii|--color)/.test(arg)) return unsupported('jq', arg);
    if (TAKES_NAME_AND_VALUE.test(arg)) variables.push(name);
    (/^-[-a-zA-Z]/.test(arg) ? options : operands).push(...rest.splice(0, TAKES_NAME_AND_VALUE.test(arg) ? 3 : 1));
  }
  const [given = '.', ...files] = operands;
  const hasOption = (pattern: RegExp) => options.some((option) => pattern.test(option));
  const readsFiles = !hasOption(/^(?:-[a-zA-Z]*n|--null-input|--(?:json)?args$)/);
  const paths = files.length === 0 ? ['-'] : files;
  const readPath = (path: string) => read(path === '-' ? undefined : path);
  const texts = readsFiles ? await Promise.all(paths.map(readPath)) : [];
  const input = texts.join('');
  const sources = [input, ...args];
  for (const [at, option] of options.entries()) {
    const text = /^--(?:slurp|raw)file$/.test(option) ? ((await read(options[at + 2] ?? '')) ?? '') : '';
    if (option === '--slurpfile' && standInsFor(text).size > 0) return unsupported('jq', '--slurpfile with an integer beyond 2^53');
    sources.push(text);
  }
  // A stored value may itself be JSON: `.value | @base64d | fromjson`.
  if (given.includes('@base64d')) sources.push((input.match(BASE64) ?? []).map((text) => atob(text)).join('\n'));
  const standIns = standInsFor(sources.join('\n'));
  const { filter, freeVariables, unsupported: construct } = addChecks(given, standIns);
  if (construct !== undefined) return unsupported('jq', construct);
  const undefinedVariable = freeVariables.find((name) => !variables.includes(name));
  if (undefinedVariable !== undefined) return compileError(`$${undefinedVariable} is not defined`);

  // Only numbers get stand-ins. Strings keep their digits.
  const substitute = (json: string) => json.replace(STRING_OR_NUMBER, (token) => standIns.get(token) ?? token);
  const flags = options.map((option, at) => (options[at - 2] === '--argjson' ? substitute(option) : option));
  const runOn = async (paths: readonly string[]): Promise<ExecResult> => {
    const runFilter = (text: string) => run([...flags, text, ...paths]);
    const result = await runEachInput(filter, runFilter);
    if (result.exitCode > 1 || !hasOption(/^(?:-[a-zA-Z]*e|--exit-status)/)) return result;
    // With -e the last output decides, whereas just-bash looks at all of them.
    const last = (await runFilter(`(${filter}) | if . then 0 else 1 end`)).stdout.trim().at(-1);
    return { ...result, exitCode: Number(last ?? NO_OUTPUT) };
  };
  const isUnchanged = standIns.size === 0 || !readsFiles || texts.includes(undefined) || hasOption(/^(?:-[a-zA-Z]*R|--raw-input)/);
  const result = await (isUnchanged
    ? runOn(hasOption(/^--jsonargs$/) ? files.map(substitute) : files)
    : withTemporaryFile(fs, substitute(input), (path) => runOn([path])));
  if (SYNTAX_ERROR.test(result.stderr)) return await reportSyntaxError(given, run);
  if (result.stderr.includes(INEXACT) || result.stdout.includes(INEXACT))
    return unsupported('jq', 'computing with an integer beyond 2^53');
  const originals = invert(standIns);
  return { ...result, stdout: replaceIntegers(result.stdout, originals), stderr: replaceIntegers(result.stderr, originals) };
}

function compileError(message: string): ExecResult {
  return failed(`jq: error: ${message}\njq: 1 compile error`, 3);
}

/** Runs the filter as it was typed, because the checks have moved the error's position. */
async function reportSyntaxError(filter: string, run: RunOriginal): Promise<ExecResult> {
  const { stderr } = await run(['-n', filter]);
  return compileError(SYNTAX_ERROR.exec(stderr)?.[1] ?? 'syntax error');
}

/** After an error, jq continues with the next input. just-bash discards all output, so the filter is rerun with errors caught. */
async function runEachInput(filter: string, run: (filter: string) => Promise<ExecResult>): Promise<ExecResult> {
  const result = await run(filter);
  if (result.exitCode !== FILTER_FAILED) return result;
  const { stdout } = await run(`try (${filter}) catch "${CAUGHT}"`);
  const stderr = result.stderr.replace(/^jq: parse error: (?!.*(?:position|JSON))/, 'jq: error: ');
  return { ...result, stdout: stdout.replace(new RegExp(`"?${CAUGHT}"?\\n?`, 'g'), ''), stderr };
}
