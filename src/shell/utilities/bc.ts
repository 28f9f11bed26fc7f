/** A subset of `bc`: arbitrary-precision expressions and variables, with `scale`, `ibase` and `obase`. */
import type { ExecResult } from 'just-bash/browser';

/** A decimal: digits / 10^scale. */
interface Decimal {
  readonly digits: bigint;
  readonly scale: number;
}

/** An error that the real bc reports too; it continues with the next statement. */
class BcError extends Error {}
/** Valid bc that is not implemented here. */
class Unsupported extends Error {}

/** Statements, functions, arrays, strings, increments and boolean operators. */
const UNSUPPORTED = /\b(?:if|else|for|while|define|print|read|limits|warranty)\b|[a-z]\w*(?=\s*[([])|\+\+|--|&&|\|\||!(?!=)|["{]/;

const PRECEDENCE: Readonly<Record<string, number>> = {
  '<': 1,
  '>': 1,
  '<=': 1,
  '>=': 1,
  '==': 1,
  '!=': 1,
  '+': 2,
  '-': 2,
  '*': 3,
  '/': 3,
  '%': 3,
  '^': 4,
};

/** @param usesMathLibrary `-l`, which sets the scale to 20 */
export function calculate(script: string, usesMathLibrary: boolean): ExecResult {
  const variables = new Map([
    ['scale', integer(usesMathLibrary ? 20n : 0n)],
    ['ibase', integer(10n)],
    ['obase', integer(10n)],
  ]);
  let exitCode = 0;
  let stdout = '';
  let stderr = '';
  for (const line of script.replace(/#.*|\/\*[\s\S]*?\*\/|\\\n/g, '').split(/[;\n]/)) {
    if (line.trim() === '') continue;
    if (/^\s*(?:quit|halt)\s*$/.test(line)) break;
    try {
      const feature = UNSUPPORTED.exec(line)?.[0];
      if (feature !== undefined) throw new Unsupported(feature);
      const [, name, operator = '', expression = line] = /^\s*([a-z]\w*)\s*([-+*/%^]?)=(?!=)(.*)$/.exec(line) ?? [];
      const value = evaluate(operator === '' ? expression : `${name} ${operator} (${expression})`, variables);
      const isBase = name === 'ibase' || name === 'obase';
      if (isBase && (value.scale > 0 || value.digits < 2n || value.digits > 16n))
        throw new Unsupported(`${name}=${show(value, 10)}`);
      if (name === undefined) stdout += `${wrap(show(value, Number(variables.get('obase')?.digits)))}\n`;
      variables.set(name ?? 'last', value);
    } catch (error) {
      if (error instanceof Unsupported) {
        stderr += `bc: ${error.message} is not supported in this shell\n`;
        exitCode = 2;
        break;
      }
      if (!(error instanceof BcError)) throw error;
      stderr += `(standard_in) 1: ${error.message}\n`;
    }
  }
  return { stdout, stderr, exitCode };
}

function evaluate(expression: string, variables: ReadonlyMap<string, Decimal>): Decimal {
  const tokens = expression.match(/[\dA-Z]*\.?[\dA-Z]+\.?|[a-z]\w*|[<>=!]=|\S/g) ?? [];
  const places = Number(variables.get('scale')?.digits ?? 0n);
  let at = 0;
  const operand = (): Decimal => {
    const token = tokens[at++] ?? '';
    if (token === '-') {
      const { digits, scale } = operand();
      return { digits: -digits, scale };
    }
    if (token === '(') {
      const inner = binary(operand(), 0);
      if (tokens[at++] !== ')') throw new BcError('syntax error');
      return inner;
    }
    if (/^[a-z]/.test(token)) return variables.get(token) ?? { digits: 0n, scale: 0 };
    if (!/[\dA-Z]/.test(token)) throw new BcError('syntax error');
    return parseNumber(token, Number(variables.get('ibase')?.digits));
  };
  /** Precedence climbing: consumes operators of at least the precedence `minPrecedence`. */
  const binary = (first: Decimal, minPrecedence: number): Decimal => {
    let left = first;
    for (;;) {
      const operator = tokens[at] ?? '';
      const precedence = PRECEDENCE[operator];
      if (precedence === undefined || precedence < minPrecedence) return left;
      at++;
      left = apply(operator, left, binary(operand(), operator === '^' ? precedence : precedence + 1), places);
    }
  };
  const value = binary(operand(), 0);
  if (at < tokens.length) throw new BcError('syntax error');
  return value;
}

function apply(operator: string, a: Decimal, b: Decimal, places: number): Decimal {
  const scale = Math.max(a.scale, b.scale);
  const left = atScale(a, scale).digits;
  const right = atScale(b, scale).digits;
  const fromBoolean = (condition: boolean): Decimal => ({ digits: condition ? 1n : 0n, scale: 0 });
  switch (operator) {
    case '+':
      return { digits: left + right, scale };
    case '-':
      return { digits: left - right, scale };
    case '*':
      return atScale(
        { digits: a.digits * b.digits, scale: a.scale + b.scale },
        Math.min(a.scale + b.scale, Math.max(places, scale)),
      );
    case '/':
    case '%': {
      if (right === 0n) throw new BcError('Divide by zero');
      const quotient = { digits: (left * 10n ** BigInt(places)) / right, scale: places };
      if (operator === '/') return quotient;
      const rest = Math.max(a.scale, b.scale + places);
      const whole = atScale({ digits: quotient.digits * b.digits, scale: places + b.scale }, rest);
      return { digits: atScale(a, rest).digits - whole.digits, scale: rest };
    }
    case '^': {
      const power = Number(atScale(b, 0).digits);
      if (power < 0)
        return apply('/', { digits: 1n, scale: 0 }, apply('^', a, { digits: BigInt(-power), scale: 0 }, places), places);
      return atScale(
        { digits: a.digits ** BigInt(power), scale: a.scale * power },
        Math.min(a.scale * power, Math.max(places, a.scale)),
      );
    }
    case '<':
      return fromBoolean(left < right);
    case '>':
      return fromBoolean(left > right);
    case '<=':
      return fromBoolean(left <= right);
    case '>=':
      return fromBoolean(left >= right);
    case '!=':
      return fromBoolean(left !== right);
    default:
      return fromBoolean(left === right);
  }
}

/** Digits past the new scale are cut off, not rounded. */
function atScale({ digits, scale }: Decimal, to: number): Decimal {
  return { digits: to >= scale ? digits * 10n ** BigInt(to - scale) : digits / 10n ** BigInt(scale - to), scale: to };
}

function integer(digits: bigint): Decimal {
  return { digits, scale: 0 };
}

/** A single digit has its own value in every base; in a longer number, a digit that is too large counts as the largest one. */
function parseNumber(token: string, base: number): Decimal {
  if (token.length === 1) return integer(BigInt(Number.parseInt(token, 36)));
  const [whole = '', fraction = ''] = token.split('.');
  const digitOf = (char: string) => BigInt(Math.min(Number.parseInt(char, 36), base - 1));
  const value = [...(whole + fraction)].reduce((sum, char) => sum * BigInt(base) + digitOf(char), 0n);
  const scale = fraction.length;
  return { digits: (value * 10n ** BigInt(scale)) / BigInt(base) ** BigInt(scale), scale };
}

/** bc breaks a long number after 68 characters. */
function wrap(number: string): string {
  return number.replace(/.{68}(?=.)/g, '$&\\\n');
}

function show({ digits, scale }: Decimal, base: number): string {
  if (digits === 0n) return '0';
  const magnitude = digits < 0n ? -digits : digits;
  const one = 10n ** BigInt(scale);
  // The fraction gets as many digits as it takes to match the decimal precision.
  let places = 0;
  let unit = 1n;
  for (; unit < one; unit *= BigInt(base)) places++;
  const whole = magnitude < one ? '' : (magnitude / one).toString(base);
  const fraction = (((magnitude % one) * unit) / one).toString(base).padStart(places, '0');
  return `${digits < 0n ? '-' : ''}${whole}${scale === 0 ? '' : `.${fraction}`}`.toUpperCase();
}
