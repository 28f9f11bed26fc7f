/** The commands that rewritten arithmetic calls, and the check that keeps `expr` and `seq` from rounding. */
import type { ExecResult } from 'just-bash/browser';
import { ARITHMETIC_FAILED, COMPARISONS } from '../rewrite/arithmetic.ts';
import type { Context } from '../session/scriptHostInterface.ts';
import { exitWith, failed } from '../system/commandResult.ts';
import { ArithmeticError, type ArithmeticScope, evaluateArithmetic } from '../utilities/evaluateArithmetic.ts';

/** Runs `work` on the shell's variables, then stores what it assigned. An invalid expression exits with `failure`. */
async function withScope(
  context: Context,
  failure: number,
  text: string,
  work: (scope: ArithmeticScope) => ExecResult,
): Promise<ExecResult> {
  const assigned = new Map<string, string>();
  try {
    const result = work({
      get: (name) => assigned.get(name) ?? context.env.get(name),
      set: (name, value) => assigned.set(name, value),
    });
    for (const [name, value] of assigned) await context.assignShellVariable?.(name, value);
    return result;
  } catch (error) {
    if (!(error instanceof ArithmeticError)) throw error;
    return failed(`bash: ${text.trim()}: ${error.message}`, failure);
  }
}

/** `EXPRESSION`, or `-c OPERATOR LEFT RIGHT` for a comparison in `[[ ]]`. @param status `$?` */
export function printArithmetic(args: readonly string[], context: Context, status: number): Promise<ExecResult> {
  const [, operator, ...operands] = args.length === 4 && args[0] === '-c' ? args : [];
  const text = operator === undefined ? args.join(' ') : operands.map((operand) => `(${operand.trim() || 0})`).join(operator);
  return withScope(context, ARITHMETIC_FAILED, text, (scope) => ({
    ...exitWith(status),
    stdout: String(evaluateArithmetic(text, scope)),
  }));
}

/**
 * Fails unless just-bash computes the expression exactly: it has 53 bits, and 32 for bitwise operators.
 * @param status `$?`
 */
export function checkArithmetic(args: readonly string[], context: Context, status: number): Promise<ExecResult> {
  const inspect = (value: bigint, isBitwise: boolean): void => {
    if (BigInt.asIntN(isBitwise ? 32 : 54, value) !== value)
      throw new ArithmeticError('too large for this form of assignment in this shell; use NAME=$((EXPRESSION))');
  };
  const isPrinted = args.length > 1 && args[0] === '-p';
  const text = args.slice(isPrinted ? 1 : 0).join(' ');
  return withScope(context, ARITHMETIC_FAILED, text, (scope) => {
    evaluateArithmetic(text.replace(/^\w+=$/, ''), { ...scope, inspect });
    return { ...exitWith(status), stdout: isPrinted ? text : '' };
  });
}

export function runLet(args: readonly string[], context: Context): Promise<ExecResult> {
  return withScope(context, 1, args.join(' '), (scope) => {
    const last = args.reduce((_, text) => evaluateArithmetic(text, scope), 0n);
    return exitWith(last === 0n ? 1 : 0);
  });
}

/** `test` and `[`: decides the integer comparisons, and leaves the rest of the expression to just-bash. */
export async function runTest([name = '', ...given]: readonly string[], { exec, cwd, env }: Context): Promise<ExecResult> {
  if (name === '[' && given.pop() !== ']') return failed("bash: [: missing `]'", 2);
  const args: string[] = [];
  for (let at = 0; at < given.length; at++) {
    const [left = '', middle = '', right] = given.slice(at, at + 3);
    const operator = COMPARISONS.get(middle);
    if (operator === undefined || right === undefined) {
      args.push(left);
      continue;
    }
    const invalid = [left, right].find(
      (text) => !/^\s*[-+]?\d+\s*$/.test(text) || BigInt.asIntN(64, BigInt(text)) !== BigInt(text),
    );
    if (invalid !== undefined) return failed(`bash: ${name}: ${invalid}: integer expression expected`, 2);
    const holds = evaluateArithmetic(`${BigInt(left)} ${operator} ${BigInt(right)}`, new Map<string, string>());
    if (given.length === 3) return exitWith(holds === 1n ? 0 : 1);
    args.push(String(holds), '=', '1');
    at += 2;
  }
  return (await exec?.('test', { cwd, env: Object.fromEntries(env), args })) ?? exitWith(2);
}

/** True if `expr` or `seq` would compute with, or has printed, an integer that a double may have rounded. */
export function isRounded(name: string, args: readonly string[], output: string): boolean {
  const computes = name === 'seq' || (name === 'expr' && args.some((arg) => /^(?:[-+*/%=]|[<>!=]=?)$/.test(arg)));
  const isUnsafe = (text: string) => /^-?\d+(?:(?:\.\d+)?e\+\d+)?$/.test(text) && !Number.isSafeInteger(Number(text));
  return computes && [...args, output.trim()].some(isUnsafe);
}
