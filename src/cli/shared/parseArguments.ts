/** Argument parsing, `--help` and usage errors (exit code 2), shared by all commands. */
import { parseArgs } from 'node:util';
import { enterInvocationFolder, invocationOf } from './installation.ts';

export const MAX_SEED = 2 ** 32 - 1;

/** An error in the user's input, not a bug. It is reported in one line, without a stack trace. */
export class UsageError extends Error {}

/** A parsed command line. */
export interface ParsedArgs {
  /** Flags that were given, without dashes. */
  readonly flags: ReadonlySet<string>;
  /** Options with their values; the last occurrence wins. */
  readonly values: ReadonlyMap<string, string>;
  readonly operands: readonly string[];
}

/** Names without dashes. */
export interface KnownOptions {
  readonly flags: readonly string[];
  readonly values: readonly string[];
  /** Booleans as Go has them: `--name`, `--name=false`; also `--name false`. They end up in `values` as `true` or `false`. */
  readonly booleans?: readonly string[];
  /** Options that may also be written with one dash, as Go's `flag` package allows. */
  readonly singleDash?: readonly string[];
}

/** The spellings of Go's `strconv.ParseBool`. */
const TRUE = /^(1|t|T|true|True|TRUE)$/;
const FALSE = /^(0|f|F|false|False|FALSE)$/;

/** Parses `--name value`, `--name=value`, `--flag` and operands; everything after `--` is an operand. Throws {@link UsageError}. */
export function parseCommandLine(argv: readonly string[], known: KnownOptions): ParsedArgs {
  const { booleans = [], singleDash = [] } = known;
  const typedName = (arg: string) => arg.replace(/=.*/s, '');
  const args = argv.map((arg) => (arg.startsWith('-') && singleDash.includes(typedName(arg).slice(1)) ? `-${arg}` : arg));
  const options = Object.fromEntries(known.values.map((name) => [name, { type: 'string' } as const]));
  // Strict mode has messages of its own, and refuses values that begin with a dash (`--quota -1`).
  const { tokens } = parseArgs({ args, options, strict: false, tokens: true });
  const flags = new Set<string>();
  const values = new Map<string, string>();
  const operands: string[] = [];
  for (const [i, token] of tokens.entries()) {
    if (token.kind === 'positional') {
      const before = tokens[i - 1];
      const followsBoolean = before?.kind === 'option' && before.value === undefined && booleans.includes(before.name);
      if (followsBoolean && /^(true|false)$/.test(token.value)) values.set(before.name, token.value);
      else operands.push(token.value);
    }
    if (token.kind !== 'option') continue;
    const { name, rawName, value } = token;
    if (!rawName.startsWith('--') || ![...known.flags, ...known.values, ...booleans].includes(name))
      throw new UsageError(`unknown option ${typedName(args[token.index] ?? rawName)}`);
    if (known.flags.includes(name)) {
      if (value !== undefined) throw new UsageError(`--${name} takes no value`);
      flags.add(name);
    } else if (booleans.includes(name)) values.set(name, String(toBoolean(value ?? 'true', `--${name}`)));
    else if (value === undefined || value === '') throw new UsageError(`--${name} needs a value`);
    else values.set(name, value);
  }
  return { flags, values, operands };
}

/** Throws {@link UsageError}, which names `what`. */
export function toBoolean(text: string, what: string): boolean {
  if (!TRUE.test(text) && !FALSE.test(text)) throw new UsageError(`${what} is true or false, not "${text}"`);
  return TRUE.test(text);
}

/** An option that is an integer in [min, max]. Throws {@link UsageError}. */
export function integerOption(args: ParsedArgs, name: string, fallback: number, min: number, max: number): number {
  const text = args.values.get(name);
  if (text === undefined) return fallback;
  return toInteger(text, `--${name}`, min, max);
}

/** `--quota BYTES`, like etcd's `--quota-backend-bytes`; undefined if it was not given. Throws {@link UsageError}. */
export function quotaOption(args: ParsedArgs): number | undefined {
  return args.values.has('quota') ? integerOption(args, 'quota', 0, -1, Number.MAX_SAFE_INTEGER) : undefined;
}

/** Parses an integer in [min, max]. Throws {@link UsageError}, which names `what`. */
export function toInteger(text: string, what: string, min: number, max: number): number {
  const value = Number(text);
  if (!/^-?\d+$/.test(text) || value < min || value > max) {
    throw new UsageError(`${what} is an integer from ${min} to ${max}, not "${text}"`);
  }
  return value;
}

/**
 * Runs a command: `--help` prints its help, a {@link UsageError} is reported in one line with exit code 2. Any other
 * exception is a bug and propagates.
 *
 * @returns the exit code
 */
export function runCommand(
  command: { readonly name: string; readonly help: string; readonly known: KnownOptions },
  argv: readonly string[],
  body: (args: ParsedArgs) => number,
): number {
  if (argv.includes('--help') || argv.includes('-h')) {
    process.stdout.write(command.help);
    return 0;
  }
  enterInvocationFolder();
  try {
    return body(parseCommandLine(argv, command.known));
  } catch (error) {
    return reportUsageError(command.name, error);
  }
}

/** Prints a {@link UsageError} and rethrows anything else. @returns the exit code */
export function reportUsageError(name: string, error: unknown): number {
  if (!(error instanceof UsageError)) throw error;
  process.stderr.write(`${name}: ${error.message}\nTry: ${invocationOf(name, true)} --help\n`);
  return 2;
}
