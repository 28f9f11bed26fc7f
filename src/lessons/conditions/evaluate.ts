/** Evaluates a type-checked condition against a vocabulary of functions. */
import { unreachable } from '../../base/index.ts';
import type { OperandTexts, Operator } from './parse.ts';

/** A member is its ordinal (0 = none), and a time is in µs. */
export type Value = number | string | boolean;

/**
 * The result of a call that has no answer, such as `commit(n3)` while n3 is stopped. It propagates as in three-valued logic:
 * neither a condition that depends on it nor its negation holds.
 */
export interface NoValue {
  readonly reason: string;
}

/** A condition after type checking: every word and literal is resolved. */
export type Expression =
  | { readonly type: 'constant'; readonly value: Value }
  | { readonly type: 'variable'; readonly name: string }
  | { readonly type: 'call'; readonly name: string; readonly args: readonly Expression[] }
  | { readonly type: 'all' | 'any' | 'count'; readonly parameter: string; readonly body: Expression }
  | { readonly type: 'not'; readonly operand: Expression }
  | Binary;

interface Binary {
  readonly type: 'binary';
  readonly operator: Operator;
  readonly left: Expression;
  readonly right: Expression;
  /** Of `&&` and `||`. */
  readonly texts?: OperandTexts;
  /** The operands are times. */
  readonly isTime?: boolean;
}

export interface ConditionEnvironment {
  call(name: string, args: readonly Value[]): Value | NoValue;
  /** Ordinals of the running members, over which `all`, `any` and `count` range. */
  readonly running: readonly number[];
}

type Bindings = ReadonlyMap<string, Value>;

export function holds(expression: Expression, environment: ConditionEnvironment): boolean {
  return toBoolean(evaluate(expression, environment, new Map())) === true;
}

/** The computed side of the first comparison that fails, for "expected …, and found …". Of a conjunction, it names that clause. */
export function describeActual(expression: Expression, environment: ConditionEnvironment): string {
  const binary = expression.type === 'binary' ? expression : undefined;
  if (binary?.operator === '&&') {
    const failed = holds(binary.left, environment) ? 'right' : 'left';
    const clause = binary[failed];
    const actual = describeActual(clause, environment);
    return clause.type === 'binary' && clause.operator === '&&' ? actual : `${actual} in the clause ${binary.texts?.[failed]}`;
  }
  const whole = evaluate(expression, environment, new Map());
  const side = binary?.left.type === 'constant' ? binary.right : binary?.left;
  const value = side === undefined || isNoValue(whole) ? whole : evaluate(side, environment, new Map());
  if (isNoValue(value)) return `no value: ${value.reason}`;
  if (typeof value === 'string') return `“${value}”`;
  if (binary?.isTime !== true) return String(value);
  return Math.abs(Number(value)) < 1e6 ? `${Number(value) / 1e3}ms` : `${Number(value) / 1e6}s`;
}

function isNoValue(value: Value | NoValue): value is NoValue {
  return typeof value === 'object';
}

function toBoolean(value: Value | NoValue): boolean | NoValue {
  return isNoValue(value) ? value : Boolean(value);
}

/** A disjunction if `decisive` is true, a conjunction if it is false. */
function combine(values: readonly (boolean | NoValue)[], decisive: boolean): boolean | NoValue {
  return values.includes(decisive) ? decisive : (values.find(isNoValue) ?? !decisive);
}

function evaluate(expression: Expression, environment: ConditionEnvironment, bindings: Bindings): Value | NoValue {
  switch (expression.type) {
    case 'constant':
      return expression.value;
    case 'variable':
      return bindings.get(expression.name) ?? 0;
    case 'not': {
      const operand = evaluate(expression.operand, environment, bindings);
      return isNoValue(operand) ? operand : !operand;
    }
    case 'call': {
      const args = expression.args.map((arg) => evaluate(arg, environment, bindings));
      return (
        args.find(isNoValue) ??
        environment.call(
          expression.name,
          args.flatMap((arg) => (isNoValue(arg) ? [] : [arg])),
        )
      );
    }
    case 'all':
    case 'any':
    case 'count': {
      const { type, parameter, body } = expression;
      const results = environment.running.map((member) =>
        toBoolean(evaluate(body, environment, new Map([...bindings, [parameter, member]]))),
      );
      return type === 'count' ? (results.find(isNoValue) ?? results.filter(Boolean).length) : combine(results, type === 'any');
    }
    case 'binary': {
      const { operator, left, right } = expression;
      const a = evaluate(left, environment, bindings);
      const b = evaluate(right, environment, bindings);
      if (operator === '&&' || operator === '||') return combine([toBoolean(a), toBoolean(b)], operator === '||');
      return isNoValue(a) ? a : isNoValue(b) ? b : applyOperator(operator, a, b);
    }
    default:
      return unreachable(expression);
  }
}

function applyOperator(operator: Exclude<Operator, '&&' | '||'>, left: Value, right: Value): Value | NoValue {
  // A stored value is a string and may be compared with a computed number.
  if (operator === '==' || operator === '!=') return (String(left) === String(right)) === (operator === '==');
  const a = toNumber(left);
  const b = toNumber(right);
  if (Math.min(Math.abs(a), Math.abs(b)) > Number.MAX_SAFE_INTEGER && a === b)
    return { reason: 'numbers beyond 2^53 cannot be compared exactly' };
  switch (operator) {
    case '<':
      return a < b;
    case '<=':
      return a <= b;
    case '>':
      return a > b;
    case '>=':
      return a >= b;
    case '+':
    case '-': {
      const invalid = [left, right].find((operand) => !(Math.abs(toNumber(operand)) <= Number.MAX_SAFE_INTEGER));
      if (invalid !== undefined) return { reason: `“${invalid}” is not a number below 2^53` };
      return operator === '+' ? a + b : a - b;
    }
    default:
      return unreachable(operator);
  }
}

/** NaN for an absent key or an empty output, which is then neither less nor greater than any number. */
function toNumber(value: Value): number {
  return String(value).trim() === '' ? Number.NaN : Number(value);
}
