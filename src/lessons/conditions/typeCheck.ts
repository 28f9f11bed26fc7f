/**
 * Type checker for lesson conditions. A literal takes its meaning from where it is used: `n1` is a member in `role(n1)` and a
 * string in `kv(n2, x) == n1`. The result is an `Expression` in which all literals are resolved.
 */
import { fail, ok, type Result, unreachable, utf8Encode } from '../../base/index.ts';
import { type BilingualText, FAULTS } from '../../runs/index.ts';
import { type ConditionError, ERRORS, type ValueType } from './errors.ts';
import type { Expression, Value } from './evaluate.ts';
import { MESSAGE_KINDS } from './messages.ts';
import { type Literal, microsecondsOf, parseCondition, type Syntax } from './parse.ts';

export interface Signature {
  readonly parameters: readonly ValueType[];
  readonly result: ValueType;
  /** A result of 0 or '' means "none", so the call can be used as a condition: `until: leader()`. */
  readonly isOptional?: boolean;
  /** The result is truncated to this many bytes, so it cannot be compared with a longer string. */
  readonly maxBytes?: number;
}

/** The names that a condition may use. */
export interface Scope {
  readonly functions: Readonly<Record<string, Signature>>;
  /** Ordinals. */
  readonly members: readonly number[];
  /** Names of the commands that have been started. */
  readonly commands: readonly string[];
}

const ROLES = ['follower', 'preCandidate', 'candidate', 'leader', 'stopped'];
const ACTIONS = [...Object.values(FAULTS).map(({ key }) => key), 'timeout', 'call', 'cancel'];
const QUANTIFIERS = ['all', 'any', 'count'] as const;

/** Parses and type-checks a condition. */
export function compileCondition(text: string, scope: Scope): Result<Expression, ConditionError> {
  const syntax = parseCondition(text);
  if (!syntax.ok) return syntax;
  const checker = new Checker(scope);
  const expression = checker.condition(syntax.value);
  return checker.error === undefined ? ok(expression) : fail(checker.error);
}

interface TypedExpression extends Omit<Signature, 'parameters'> {
  readonly expression: Expression;
}

type LiteralNode = Literal & { readonly at: number };

class Checker {
  readonly #scope: Scope;
  /** Parameters of the enclosing lambdas. */
  readonly #variables: string[] = [];
  /** The first error. Checking continues after it with placeholder results. */
  error: ConditionError | undefined;

  constructor(scope: Scope) {
    this.#scope = scope;
  }

  condition(node: Syntax): Expression {
    const { expression, result, isOptional } = this.#infer(node);
    if (result === 'boolean' || isOptional) return expression;
    return this.#fail(node, ERRORS.notACondition(result)).expression;
  }

  #infer(node: Syntax): TypedExpression {
    switch (node.type) {
      case 'number':
      case 'time':
        return { expression: this.#literal(node, node.type), result: node.type };
      case 'string':
        return { expression: constant(node.text), result: 'text' };
      case 'word':
        return this.#word(node);
      case 'not':
        return { expression: { type: 'not', operand: this.condition(node.operand) }, result: 'boolean' };
      case 'lambda':
        return this.#fail(node, ERRORS.strayLambda);
      case 'call':
        return this.#call(node);
      case 'binary':
        return this.#binary(node);
      default:
        return unreachable(node);
    }
  }

  /** A bare word whose context does not say what type it has. */
  #word(node: LiteralNode): TypedExpression {
    const { text } = node;
    if (this.#variables.includes(text)) return { expression: { type: 'variable', name: text }, result: 'member' };
    if (text === 'true' || text === 'false') return { expression: constant(text === 'true'), result: 'boolean' };
    if (/^n\d+$/.test(text)) return { expression: this.#literal(node, 'member'), result: 'member' };
    return this.#fail(node, this.#missingCall(text) ?? ERRORS.unknownWord(text));
  }

  #missingCall(word: string): BilingualText | undefined {
    return Object.hasOwn(this.#scope.functions, word) ? ERRORS.missingCall(word) : undefined;
  }

  #call(node: Extract<Syntax, { type: 'call' }>): TypedExpression {
    const { name, args } = node;
    const quantifier = QUANTIFIERS.find((candidate) => candidate === name);
    if (quantifier !== undefined) {
      const [lambda] = args;
      if (lambda?.type !== 'lambda' || args.length > 1) return this.#fail(node, ERRORS.missingLambda(name));
      this.#variables.push(lambda.parameter);
      const body = this.condition(lambda.body);
      this.#variables.pop();
      const expression = { type: quantifier, parameter: lambda.parameter, body };
      return { expression, result: quantifier === 'count' ? 'number' : 'boolean', isOptional: true };
    }
    const { functions } = this.#scope;
    const signature = Object.hasOwn(functions, name) ? functions[name] : undefined;
    if (signature === undefined)
      return this.#fail(node, ERRORS.unknown('function', name, [...Object.keys(functions), ...QUANTIFIERS]));
    const { parameters } = signature;
    if (args.length !== parameters.length) return this.#fail(node, ERRORS.wrongArguments(name, parameters));
    const checked = args.map((arg, i) => this.#expect(arg, parameters[i] ?? 'text'));
    return { ...signature, expression: { type: 'call', name, args: checked } };
  }

  #binary(node: Extract<Syntax, { type: 'binary' }>): TypedExpression {
    const { operator } = node;
    if (operator === '&&' || operator === '||') {
      const left = this.condition(node.left);
      const right = this.condition(node.right);
      return { expression: { type: 'binary', operator, left, right, texts: node.texts }, result: 'boolean' };
    }
    // The operand whose type is known decides how a literal on the other side is read.
    const isSwapped = this.#isLiteral(node.left) && (!this.#isLiteral(node.right) || node.left.type === 'number');
    const [first, second] = isSwapped ? [node.right, node.left] : [node.left, node.right];
    const known = this.#infer(first);
    const isEquality = operator === '==' || operator === '!=';
    const isArithmetic = operator === '+' || operator === '-';
    // Stored values and output are texts, but often hold numbers.
    const type = known.result === 'text' && !isEquality ? 'number' : known.result;
    if (!isEquality && type !== 'number' && type !== 'time' && (type !== 'member' || isArithmetic))
      return this.#fail(node, ERRORS.wrongOperand(operator, type));
    const { maxBytes = Number.POSITIVE_INFINITY } = known;
    if (second.type === 'string' && utf8Encode(second.text).length >= maxBytes)
      return this.#fail(second, ERRORS.longValue(maxBytes));
    // 0 means "no member". It and other ordinals are valid bounds: `leader() > 0`, `n < 4`.
    const isBound = type === 'member' && second.type === 'number' && (!isEquality || second.text === '0');
    const other = this.#expect(second, isBound ? 'number' : type);
    const [left, right] = isSwapped ? [other, known.expression] : [known.expression, other];
    return {
      expression: { type: 'binary', operator, left, right, isTime: type === 'time' },
      result: isArithmetic ? type : 'boolean',
    };
  }

  #expect(node: Syntax, type: ValueType): Expression {
    if (this.#isLiteral(node)) return this.#literal(node, type);
    const { expression, result } = this.#infer(node);
    const isConvertible = [result, type].every((each) => each === 'text' || each === 'number');
    if (result === type || isConvertible) return expression;
    return this.#fail(node, ERRORS.wrongType(type, result)).expression;
  }

  #isLiteral(node: Syntax): node is LiteralNode {
    return 'text' in node && !(node.type === 'word' && this.#variables.includes(node.text));
  }

  #literal(node: LiteralNode, type: ValueType): Expression {
    const { text } = node;
    const reject = (message: BilingualText) => this.#fail(node, message).expression;
    const oneOf = (known: readonly string[]) => (known.includes(text) ? constant(text) : reject(ERRORS.unknown(type, text, known)));
    const mismatch = () => reject(this.#missingCall(text) ?? ERRORS.expectedType(type));
    switch (type) {
      case 'text':
        return constant(text);
      case 'role':
        return oneOf(ROLES);
      case 'message':
        return oneOf(Object.keys(MESSAGE_KINDS));
      case 'action':
        return oneOf(ACTIONS);
      case 'command':
        return oneOf(this.#scope.commands);
      case 'boolean':
        return text === 'true' || text === 'false' ? constant(text === 'true') : mismatch();
      case 'number':
        return /^\d+(\.\d+)?$/.test(text) ? constant(Number(text)) : mismatch();
      case 'time':
        if (node.type === 'time') return constant(microsecondsOf(text));
        if (node.type !== 'number') return mismatch();
        return Number(text) === 0 ? constant(0) : reject(ERRORS.missingUnit(text));
      case 'member': {
        const { members } = this.#scope;
        const ordinal = node.type === 'string' ? Number.NaN : Number(/^n?(\d+)$/.exec(text)?.[1]);
        if (members.includes(ordinal)) return constant(ordinal);
        if (node.type === 'string') return reject(ERRORS.quotedMember);
        const names = members.map((member) => `n${member}`);
        return reject(this.#missingCall(text) ?? ERRORS.unknown('member', text, names));
      }
      default:
        return unreachable(type);
    }
  }

  #fail({ at }: Syntax, message: BilingualText): TypedExpression {
    this.error ??= { at, message };
    return { expression: constant(false), result: 'boolean' };
  }
}

function constant(value: Value): Expression {
  return { type: 'constant', value };
}
