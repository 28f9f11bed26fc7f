/** Evaluates a type-checked condition against a vocabulary of functions. */
import { unreachable } from '../../base/index.ts';
import type { Operator } from './parse.ts';

/** A member is its ordinal (0 = none), and a time is in µs. */
export type Value = number | string | boolean;

/** A condition after type checking: every word and literal is resolved. */
export type Expression =
  | { readonly type: 'constant'; readonly value: Value }
  | { readonly type: 'variable'; readonly name: string }
  | { readonly type: 'call'; readonly name: string; readonly args: readonly Expression[] }
  | { readonly type: 'all' | 'any' | 'count'; readonly parameter: string; readonly body: Expression }
  | { readonly type: 'not'; readonly operand: Expression }
  | { readonly type: 'binary'; readonly operator: Operator; readonly left: Expression; readonly right: Expression };

export interface Vocabulary {
  call(name: string, args: readonly Value[]): Value;
  /** Ordinals of the running members, over which `all`, `any` and `count` range. */
  readonly running: readonly number[];
}

type Bindings = ReadonlyMap<string, Value>;

export function holds(expression: Expression, vocabulary: Vocabulary): boolean {
  return Boolean(evaluate(expression, vocabulary, new Map()));
}

/** The left side of the first comparison that fails, for "expected …, and found …". */
export function actualValue(expression: Expression, vocabulary: Vocabulary): Value {
  if (expression.type === 'binary' && expression.operator === '&&')
    return actualValue(holds(expression.left, vocabulary) ? expression.right : expression.left, vocabulary);
  return evaluate(expression.type === 'binary' ? expression.left : expression, vocabulary, new Map());
}

function evaluate(expression: Expression, vocabulary: Vocabulary, bindings: Bindings): Value {
  switch (expression.type) {
    case 'constant':
      return expression.value;
    case 'variable':
      return bindings.get(expression.name) ?? 0;
    case 'not':
      return !evaluate(expression.operand, vocabulary, bindings);
    case 'call':
      return vocabulary.call(
        expression.name,
        expression.args.map((arg) => evaluate(arg, vocabulary, bindings)),
      );
    case 'all':
    case 'any':
    case 'count': {
      const { type, parameter, body } = expression;
      const { running } = vocabulary;
      const { length } = running.filter((member) => evaluate(body, vocabulary, new Map([...bindings, [parameter, member]])));
      return type === 'count' ? length : type === 'all' ? length === running.length : length > 0;
    }
    case 'binary':
      return evaluateBinary(expression, vocabulary, bindings);
    default:
      return unreachable(expression);
  }
}

function evaluateBinary(
  { operator, left, right }: Extract<Expression, { type: 'binary' }>,
  vocabulary: Vocabulary,
  bindings: Bindings,
): Value {
  const a = evaluate(left, vocabulary, bindings);
  if (operator === '&&') return Boolean(a && evaluate(right, vocabulary, bindings));
  if (operator === '||') return Boolean(a || evaluate(right, vocabulary, bindings));
  const b = evaluate(right, vocabulary, bindings);
  switch (operator) {
    // A stored value is a string and may be compared with a computed number.
    case '==':
      return String(a) === String(b);
    case '!=':
      return String(a) !== String(b);
    case '<':
      return Number(a) < Number(b);
    case '<=':
      return Number(a) <= Number(b);
    case '>':
      return Number(a) > Number(b);
    case '>=':
      return Number(a) >= Number(b);
    case '+':
      return Number(a) + Number(b);
    case '-':
      return Number(a) - Number(b);
    default:
      return unreachable(operator);
  }
}
