/** Evaluates bash arithmetic on signed 64-bit integers. just-bash uses doubles, which round lease and member ids. */

export class ArithmeticError extends Error {}

export interface ArithmeticScope {
  get(name: string): string | undefined;
  set(name: string, value: string): void;
  /** Sees every operand and result. @param isBitwise it belongs to a shift or a bitwise operator */
  inspect?(value: bigint, isBitwise: boolean): void;
}

/** A parsed subexpression. It is evaluated on demand, so that `&&`, `||` and `?:` can skip it. */
interface Term {
  readonly value: () => bigint;
  readonly assign?: (value: bigint) => void;
}

const BINARY: readonly Readonly<Record<string, (a: bigint, b: bigint) => bigint | boolean>>[] = [
  { '|': (a, b) => a | b },
  { '^': (a, b) => a ^ b },
  { '&': (a, b) => a & b },
  { '==': (a, b) => a === b, '!=': (a, b) => a !== b },
  { '<': (a, b) => a < b, '<=': (a, b) => a <= b, '>': (a, b) => a > b, '>=': (a, b) => a >= b },
  { '<<': (a, b) => a << (b & 63n), '>>': (a, b) => a >> (b & 63n) },
  { '+': (a, b) => a + b, '-': (a, b) => a - b },
  { '*': (a, b) => a * b, '/': (a, b) => a / divisor(b), '%': (a, b) => a % divisor(b) },
  { '**': power },
];
/** From the lowest precedence to the highest. */
const LEVELS = [['||'], ['&&'], ...BINARY.map((level) => Object.keys(level))];
const OPERATIONS = new Map(BINARY.flatMap((level) => Object.entries(level)));
const ASSIGNMENT = /^(?:[-+*/%&|^]|<<|>>)?=$/;
/** `++` and `--` are operators only next to a variable: `1--2` is 3. */
const TOKEN =
  /\d[\w@#]*|\w+|(?<=(?:\b[A-Za-z_]\w*|\])\s*)(?:\+\+|--)|(?:\+\+|--)(?=\s*[A-Za-z_[])|\*\*|&&|\|\||(?:<<|>>|[-+*/%&|^<>=!])=?|\S/g;
const DIGITS = '0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ@_';
const MAX_DEPTH = 100;

/** @param text after the shell's expansions; `[VALUE]` stands for an array element, and assignments to it are dropped */
export function evaluateArithmetic(text: string, scope: ArithmeticScope, depth = 0): bigint {
  if (depth > MAX_DEPTH) throw new ArithmeticError('expression recursion level exceeded');
  const tokens: string[] = text.match(TOKEN) ?? [];
  const accept = (...wanted: string[]) => (wanted.includes(tokens[0] ?? '') ? tokens.shift() : undefined);
  const syntaxError = (message: string) => new ArithmeticError(`${message} (error token is "${tokens.join(' ')}")`);
  const inspected = (value: bigint, isBitwise = false): bigint => {
    scope.inspect?.(value, isBitwise);
    return BigInt.asIntN(64, value);
  };
  const apply = (operator: string, a: bigint, b: bigint): bigint => {
    const isBitwise = /^(?:[&|^]|<<|>>)$/.test(operator);
    if (/<<|>>/.test(operator)) inspected(1n << (b & 63n), true);
    return inspected(BigInt(OPERATIONS.get(operator)?.(inspected(a, isBitwise), inspected(b, isBitwise)) ?? b), isBitwise);
  };
  const update = ({ value, assign }: Term, operator: string, operand: () => bigint, isPostfix = false): Term => {
    if (assign === undefined) throw syntaxError('attempted assignment to non-variable');
    return {
      value: () => {
        const before = operator === '' ? 0n : value();
        const after = apply(operator, before, operand());
        assign(after);
        return isPostfix ? before : after;
      },
    };
  };
  const parseUntil = (closer: string): Term => {
    const inner = list();
    if (accept(closer) === undefined) throw syntaxError(`missing \`${closer}'`);
    return { value: inner.value };
  };

  const primary = (): Term => {
    if (accept('(')) return parseUntil(')');
    if (accept('[')) return { ...parseUntil(']'), assign: () => {} };
    const [token = ''] = tokens;
    if (!/^\w/.test(token)) throw syntaxError('syntax error: operand expected');
    tokens.shift();
    if (/^\d/.test(token)) return { value: () => inspected(parseLiteral(token)) };
    return {
      value: () => evaluateArithmetic(scope.get(token) ?? '', scope, depth + 1),
      assign: (value) => scope.set(token, String(value)),
    };
  };
  const unary = (): Term => {
    const prefix = accept('++', '--', '+', '-', '!', '~');
    const term = prefix === undefined ? primary() : unary();
    const step = prefix ?? accept('++', '--');
    if (step === undefined) return term;
    if (step.length === 2) return update(term, step.charAt(0), () => 1n, prefix === undefined);
    return { value: () => (step === '~' ? apply('^', term.value(), -1n) : apply(step === '!' ? '==' : step, 0n, term.value())) };
  };
  const binary = (level: number): Term => {
    const operators = LEVELS[level];
    if (operators === undefined) return unary();
    let term = binary(level + 1);
    for (let next = accept(...operators); next !== undefined; next = accept(...operators)) {
      const operator = next;
      const left = term.value;
      const right = binary(next === '**' ? level : level + 1).value;
      if (operator === '||') term = { value: () => BigInt(left() !== 0n || right() !== 0n) };
      else if (operator === '&&') term = { value: () => BigInt(left() !== 0n && right() !== 0n) };
      else term = { value: () => apply(operator, left(), right()) };
    }
    return term;
  };
  const assignment = (): Term => {
    const left = binary(0);
    if (accept('?')) {
      const ifTrue = parseUntil(':');
      const ifFalse = assignment();
      return { value: () => (left.value() === 0n ? ifFalse : ifTrue).value() };
    }
    return ASSIGNMENT.test(tokens[0] ?? '') ? update(left, tokens.shift()?.slice(0, -1) ?? '', assignment().value) : left;
  };
  const list = (): Term => {
    const terms = [assignment()];
    while (accept(',')) terms.push(assignment());
    return { value: () => terms.reduce((_, term) => term.value(), 0n) };
  };

  if (tokens.length === 0) return 0n;
  const whole = list();
  if (tokens.length > 0) throw syntaxError('syntax error in expression');
  return whole.value();
}

/** `255`, `0377`, `0xff`, `16#ff`. */
function parseLiteral(token: string): bigint {
  const [, explicit, prefix, digits = ''] = /^(?:(\d+)#|(0[xX]?))?(.*)$/.exec(token) ?? [];
  const base = explicit === undefined ? baseOfPrefix(prefix) : Number(explicit);
  const invalid = (message: string) => new ArithmeticError(`${message} (error token is "${token}")`);
  if (base < 2 || base > DIGITS.length) throw invalid('invalid arithmetic base');
  if (explicit !== undefined && digits === '') throw invalid('invalid integer constant');
  return [...(base <= 36 ? digits.toLowerCase() : digits)].reduce((value, char) => {
    const digit = DIGITS.indexOf(char);
    if (digit < 0 || digit >= base) throw invalid('value too great for base');
    return value * BigInt(base) + BigInt(digit);
  }, 0n);
}

function baseOfPrefix(prefix: string | undefined): number {
  if (prefix === undefined) return 10;
  return prefix === '0' ? 8 : 16;
}

function divisor(value: bigint): bigint {
  if (value === 0n) throw new ArithmeticError('division by 0');
  return value;
}

function power(base: bigint, exponent: bigint): bigint {
  if (exponent < 0n) throw new ArithmeticError('exponent less than 0');
  if (exponent === 0n) return 1n;
  return BigInt.asIntN(64, power(base, exponent / 2n) ** 2n * (exponent % 2n === 0n ? 1n : base));
}
