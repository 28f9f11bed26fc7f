/** Wraps just-bash's jq: rejects the options it ignores, adds type checks, and passes 64-bit ids through unrounded as jq 1.7 does. */
import type { ExecResult, IFileSystem } from 'just-bash/browser';
import { failed } from '../system/result.ts';
import { addChecks } from './jqChecks.ts';
import { unsupported } from './options.ts';

const TAKES_NAME_AND_VALUE = /^--(?:arg|argjson|slurpfile|rawfile)$/;
const LONG_NUMBER = /(?<![\w.])\d{16,21}(?![\w.])/g;
const STRING = /"(?:[^"\\]|\\.)*"/g;
const FILTER_FAILED = 5;
const CAUGHT = '__caught_error__';
let tempFiles = 0;

/** @param run just-bash's jq @param read a file's text, or standard input's */
export async function runJq(
  args: readonly string[],
  run: (args: string[]) => Promise<ExecResult>,
  read: (path: string | undefined) => Promise<string | undefined>,
  fs: IFileSystem,
): Promise<ExecResult> {
  const [options, operands, variables]: [string[], string[], string[]] = [[], [], ['ENV', 'ARGS', '__loc__']];
  for (const rest = [...args]; rest.length > 0; ) {
    const [arg = '', name = ''] = rest;
    if (/^(?:-[a-zA-Z]*[aC]|--ascii|--color)/.test(arg)) return unsupported('jq', arg);
    if (TAKES_NAME_AND_VALUE.test(arg)) variables.push(name);
    (/^-[-a-zA-Z]/.test(arg) ? options : operands).push(...rest.splice(0, TAKES_NAME_AND_VALUE.test(arg) ? 3 : 1));
  }
  const [given = '.', ...files] = operands;
  const { filter, freeVariables, unsupported: construct } = addChecks(given);
  if (construct !== undefined) return unsupported('jq', construct);
  const undefinedVariable = freeVariables.find((name) => !variables.includes(name));
  if (undefinedVariable !== undefined) return failed(`jq: error: $${undefinedVariable} is not defined\njq: 1 compile error`, 3);

  const readsFiles = !options.some((option) => /^(?:-[a-zA-Z]*n|--null-input|--(?:json)?args$)/.test(option));
  const texts = readsFiles
    ? await Promise.all((files.length === 0 ? ['-'] : files).map((path) => read(path === '-' ? undefined : path)))
    : [];
  const input = texts.join('');
  const standIns = standInsFor([input, given, ...options].join('\n'));
  if (standIns.size === 0 || texts.includes(undefined))
    return await runEachInput(filter, (each) => run([...options, each, ...files]));

  const substitute = (text: string, map = standIns) => text.replace(LONG_NUMBER, (digits) => map.get(digits) ?? digits);
  const path = `/tmp/.jq-input-${tempFiles++}`;
  await fs.writeFile(path, substitute(input));
  const result = await runEachInput(filter, (each) =>
    run([...[...options, each].map((arg) => substitute(arg)), ...(readsFiles ? [path] : files)]),
  );
  await fs.rm(path);
  const originals = new Map([...standIns].map(([original, standIn]) => [standIn, original]));
  const printed = result.stdout.match(LONG_NUMBER)?.filter(isUnsafe) ?? [];
  // Adding a small number leaves a stand-in unchanged, so arithmetic with a literal is recognized in the filter.
  const computes = /[-+*/]=?\s*\d|\d\s*[-+*/]/.test(given.replace(STRING, '""'));
  if (printed.some((digits) => (originals.has(digits) ? computes : !input.includes(digits))))
    return unsupported('jq', 'arithmetic in a filter that prints an integer beyond 2^53');
  return { ...result, stdout: substitute(result.stdout, originals), stderr: substitute(result.stderr, originals) };
}

function isUnsafe(digits: string): boolean {
  return !Number.isSafeInteger(Number(digits));
}

/** Maps each integer that a double cannot hold to a nearby double of its own, in the same order, so that comparing and sorting stay right. */
function standInsFor(text: string): ReadonlyMap<string, string> {
  const integers = [...new Set(text.replace(STRING, '""').match(LONG_NUMBER)?.filter(isUnsafe))].map(BigInt);
  const standIns = new Map<string, string>();
  let last = 0;
  for (const integer of integers.sort((a, b) => (a < b ? -1 : 1))) {
    last = Math.max(Number(integer), last * (1 + Number.EPSILON));
    standIns.set(String(integer), String(last));
  }
  return standIns;
}

/** After an error, jq continues with the next input. just-bash discards all output, so the filter is rerun with errors caught. */
async function runEachInput(filter: string, run: (filter: string) => Promise<ExecResult>): Promise<ExecResult> {
  const result = await run(filter);
  if (result.exitCode !== FILTER_FAILED) return result;
  const { stdout } = await run(`try (${filter}) catch "${CAUGHT}"`);
  const stderr = result.stderr.replace(/^jq: parse error: (?!.*(?:position|JSON))/, 'jq: error: ');
  return { ...result, stdout: stdout.replace(new RegExp(`"?${CAUGHT}"?\\n?`, 'g'), ''), stderr };
}
