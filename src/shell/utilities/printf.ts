/** Makes `printf` exact for 64-bit integers: they are formatted here and passed to just-bash's printf as strings. */
import type { ExecResult } from 'just-bash/browser';
import { failed } from '../system/commandResult.ts';

const DIRECTIVE = /%(?:%|([-+ #0']*)(\*|\d*)(?:\.(\*|\d*))?(?:\([^)]*\)(?=T)|[hjlLtz]*)(.?))/gs;
/**
 * just-bash prints its help if any argument is `--help`, so such an operand is written into the format, and such a format escaped.
 */
const ESCAPED_HELP = '\\x2d-help';
const RADIX: Readonly<Record<string, number>> = { d: 10, i: 10, u: 10, o: 8, x: 16, X: 16 };

/** @param run just-bash's printf */
export async function runPrintf(args: readonly string[], run: (args: string[]) => Promise<ExecResult>): Promise<ExecResult> {
  let at = args[0] === '-v' ? 2 : 0;
  if (args[at] === '--') at++;
  else if (/^-./.test(args[at] ?? '')) return failed(`bash: printf: ${args[at]?.slice(0, 2)}: invalid option`, 2);
  const [format, ...operands] = args.slice(at);
  if (format === undefined) return await run([...args]);
  const passed: string[] = [];
  const warnings: string[] = [];
  let unrolled = '';
  let next = 0;
  let isFailed = false;
  let isInvalid = false;

  const integer = (text: string, isSigned: boolean): bigint => {
    const { value, isFullyParsed } = parseInteger(text);
    const [min, max] = isSigned ? [-(2n ** 63n), 2n ** 63n - 1n] : [1n - 2n ** 64n, 2n ** 64n - 1n];
    isFailed ||= !isFullyParsed;
    if (!isFullyParsed) warnings.push(`${text}: invalid number`);
    else if (value < min || value > max) warnings.push(`warning: ${text}: Numerical result out of range`);
    if (value < min || value > max) return isSigned && value < 0n ? min : max;
    return isSigned ? value : BigInt.asUintN(64, value);
  };

  const convert = (directive: string, flags?: string, givenWidth = '', givenPrecision?: string, type = ''): string => {
    if (flags === undefined) return directive;
    if (!/[diouxXeEfFgGcsqbT]/.test(type)) {
      isInvalid = true;
      return '';
    }
    const first = next;
    const size = (given: string) => Number(given === '*' ? (operands[next++] ?? 0) : given);
    const width = size(givenWidth);
    const precision = givenPrecision === undefined ? -1 : size(givenPrecision);
    const operand = operands[next++] ?? '';
    if (operand === '--help' && /[sbqc]/.test(type)) {
      const maxLength = precision < 0 ? undefined : precision;
      const text = operand.slice(0, type === 'c' ? 1 : maxLength);
      return flags.includes('-') || width < 0 ? text.padEnd(Math.abs(width)) : text.padStart(width);
    }
    const radix = RADIX[type];
    const isLongFloat = /f/i.test(type) && /^-?\d{16,20}$/.test(operand);
    if (radix === undefined && !isLongFloat) {
      passed.push(...Array.from({ length: next - first }, (_, place) => operands[first + place] ?? ''));
      return directive;
    }
    const value = isLongFloat ? BigInt(operand) : integer(operand, /[di]/.test(type));
    let digits = (value < 0n ? -value : value).toString(radix);
    if (isLongFloat) digits += precision === 0 ? '' : `.${'0'.repeat(precision < 0 ? 6 : precision)}`;
    else digits = precision === 0 && value === 0n ? '' : digits.padStart(precision, '0');
    const positiveSign = /[dif]/i.test(type) ? (/\+/.exec(flags) ?? / /.exec(flags) ?? [''])[0] : '';
    let prefix = value < 0n ? '-' : positiveSign;
    if (flags.includes('#') && radix === 16 && value !== 0n) prefix += '0x';
    if (flags.includes('#') && radix === 8 && !digits.startsWith('0')) prefix += '0';
    const isLeftAligned = flags.includes('-') || width < 0;
    if (flags.includes('0') && !isLeftAligned && (precision < 0 || isLongFloat))
      digits = digits.padStart(width - prefix.length, '0');
    passed.push(type === 'X' ? (prefix + digits).toUpperCase() : prefix + digits);
    return `%${isLeftAligned ? '-' : ''}${Math.abs(width) || ''}s`;
  };

  // printf reuses its format until the operands run out. Unrolling it lets each operand have its own directive.
  do unrolled += format.replace(DIRECTIVE, convert);
  while (next > 0 && next < operands.length);
  if (isInvalid) return failed(`bash: printf: ${format}: invalid or unsupported format character`);
  const result = await run([...args.slice(0, at), unrolled === '--help' ? ESCAPED_HELP : unrolled, ...passed]);
  const stderr = warnings.map((warning) => `bash: printf: ${warning}\n`).join('') + result.stderr;
  return { ...result, stderr, exitCode: isFailed ? 1 : result.exitCode };
}

/** As strtoimax with base 0; `'a` is the character's code. */
function parseInteger(text: string): { readonly value: bigint; readonly isFullyParsed: boolean } {
  if (/^['"]/.test(text)) return { value: BigInt(text.codePointAt(1) ?? 0), isFullyParsed: true };
  const [found = '', sign, digits = '0'] = /^\s*([-+]?)(0[xX][\da-fA-F]+|0[0-7]*|\d+)/.exec(text) ?? [];
  const magnitude = BigInt(digits.replace(/^0(?=\d)/, '0o'));
  return { value: sign === '-' ? -magnitude : magnitude, isFullyParsed: found === text };
}
