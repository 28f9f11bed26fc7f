/**
 * Recursive-descent parser for lesson conditions such as `leader() == n1 && all(n => commit(n) >= 2)`. It builds a syntax tree
 * only: `typeCheck.ts` decides what bare words and literals mean.
 */
import { fail, ok, type Result } from '../../base/index.ts';
import type { BilingualText } from '../../runs/index.ts';
import { type ConditionError, ERRORS } from './errors.ts';

/** `at` is the 0-based offset of the node in the condition's text. */
export type Syntax = { readonly at: number } & (
  | Literal
  | { readonly type: 'call'; readonly name: string; readonly args: readonly Syntax[] }
  | { readonly type: 'lambda'; readonly parameter: string; readonly body: Syntax }
  | { readonly type: 'not'; readonly operand: Syntax }
  | {
      readonly type: 'binary';
      readonly operator: Operator;
      readonly left: Syntax;
      readonly right: Syntax;
      readonly texts: OperandTexts;
    }
);

/** The operands as written. */
export type OperandTexts = Readonly<Record<'left' | 'right', string>>;

/** `text` is the literal as written, without quotes. A `time` has a unit: see {@link microsecondsOf}. */
export interface Literal {
  readonly type: 'number' | 'time' | 'string' | 'word';
  readonly text: string;
}

/** By ascending precedence. */
const OPERATORS = [['||'], ['&&'], ['==', '!=', '<=', '>=', '<', '>'], ['+', '-']] as const;
export type Operator = (typeof OPERATORS)[number][number];

const SECONDS = /s|secs?|seconds?|秒钟?/;
const MILLISECONDS = /ms|msecs?|milliseconds?|毫秒/;
/** Units that a time cannot have. They are refused with their number, which names the cause better than an unexpected word does. */
const OTHER_UNITS = /m|mins?|minutes?|h|hours?|[nuµμ]s|分钟?|小时|微秒/;

const NUMBER = new RegExp(
  String.raw`(?<number>\d+(?:\.\d+)?)(?<unit>\s*(?:${SECONDS.source}|${MILLISECONDS.source}))?(?![\w.]|\s*(?:${OTHER_UNITS.source})(?!\w))`,
);
const OTHER_TOKEN = /'(?<single>[^']*)'|"(?<double>[^"]*)"|(?<word>[A-Za-z_/][\w/]*)|(?<symbol>=>|\|\||&&|==|!=|<=|>=|[<>!+\-(),])/;
const TOKEN = new RegExp(`${NUMBER.source}|${OTHER_TOKEN.source}`, 'iy');

interface Token {
  readonly at: number;
  readonly literal?: Literal;
  /** An operator or punctuation, or `end` after the last token. */
  readonly symbol?: string;
}

/** Bounds the recursion depth of the parser, the checker and the evaluator. */
const MAX_TOKENS = 500;

export function parseCondition(text: string): Result<Syntax, ConditionError> {
  const tokens = tokenize(text);
  return tokens.ok ? new Parser(text, tokens.value).parse() : tokens;
}

/** The value of a `time` literal, such as `2s`, `500 ms` or `2 seconds`. */
export function microsecondsOf(time: string): number {
  return Math.round(Number.parseFloat(time) * (MILLISECONDS.test(time.toLowerCase()) ? 1e3 : 1e6));
}

function tokenize(text: string): Result<readonly Token[], ConditionError> {
  const tokens: Token[] = [];
  const skipSpace = (from: number) => text.length - text.slice(from).trimStart().length;
  for (let at = skipSpace(0); at < text.length; at = skipSpace(TOKEN.lastIndex)) {
    if (tokens.length === MAX_TOKENS) return fail({ at, message: ERRORS.tooLong(MAX_TOKENS) });
    TOKEN.lastIndex = at;
    const groups = TOKEN.exec(text)?.groups;
    if (groups === undefined) return fail({ at, message: describeBadToken(text.slice(at)) });
    const { number, unit = '', single, double, word, symbol } = groups;
    if (symbol !== undefined) tokens.push({ at, symbol });
    else if (word !== undefined) tokens.push({ at, literal: { type: 'word', text: word } });
    else if (number !== undefined) tokens.push({ at, literal: { type: unit === '' ? 'number' : 'time', text: number + unit } });
    else tokens.push({ at, literal: { type: 'string', text: single ?? double ?? '' } });
  }
  return ok([...tokens, { at: text.length, symbol: 'end' }]);
}

function describeBadToken(rest: string): BilingualText {
  const [first = ''] = rest;
  if (/\d/.test(first)) return ERRORS.badNumber;
  if (/['"]/.test(first)) return ERRORS.openQuote;
  if (/[=&|]/.test(first)) return ERRORS.expectedSymbol(first + first);
  return ERRORS.unexpected(first);
}

class Parser {
  readonly #text: string;
  readonly #tokens: readonly Token[];
  #position = 0;
  #error: ConditionError | undefined;

  constructor(text: string, tokens: readonly Token[]) {
    this.#text = text;
    this.#tokens = tokens;
  }

  parse(): Result<Syntax, ConditionError> {
    const tree = this.#parseBinary(0);
    if (this.#peek().symbol !== 'end') this.#fail(ERRORS.expectedEnd);
    return this.#error === undefined ? ok(tree) : fail(this.#error);
  }

  #parseBinary(level: number): Syntax {
    const operators: readonly Operator[] | undefined = OPERATORS[level];
    if (operators === undefined) return this.#parseOperand();
    const start = this.#peek().at;
    let left = this.#parseBinary(level + 1);
    for (;;) {
      const operator = operators.find((candidate) => candidate === this.#peek().symbol);
      if (operator === undefined || this.#error !== undefined) return left;
      const { at } = this.#peek();
      this.#position++;
      const right = this.#parseBinary(level + 1);
      const texts = {
        left: this.#text.slice(start, at).trim(),
        right: this.#text.slice(at + operator.length, this.#peek().at).trim(),
      };
      left = { type: 'binary', at: left.at, operator, left, right, texts };
    }
  }

  #parseOperand(): Syntax {
    const { at, literal } = this.#peek();
    if (this.#accept('!')) return { type: 'not', at, operand: this.#parseOperand() };
    if (this.#accept('(')) {
      const inner = this.#parseBinary(0);
      this.#expect(')');
      return inner;
    }
    if (literal === undefined) return this.#fail(ERRORS.expectedValue);
    this.#position++;
    if (literal.type !== 'word') return { ...literal, at };
    if (this.#accept('=>')) return { type: 'lambda', at, parameter: literal.text, body: this.#parseBinary(0) };
    if (!this.#accept('(')) return { ...literal, at };
    const args: Syntax[] = [];
    while (this.#error === undefined && !this.#accept(')')) {
      if (args.length > 0 && !this.#accept(',')) this.#fail(ERRORS.expectedComma);
      args.push(this.#parseBinary(0));
    }
    return { type: 'call', at, name: literal.text, args };
  }

  #peek(): Token {
    return this.#tokens[this.#position] as Token; // the final `end` token is never consumed
  }

  #accept(symbol: string): boolean {
    const isNext = this.#peek().symbol === symbol;
    if (isNext) this.#position++;
    return isNext;
  }

  #expect(symbol: string): void {
    if (!this.#accept(symbol)) this.#fail(ERRORS.expectedSymbol(symbol));
  }

  /** Records the first error and returns a placeholder node. */
  #fail(message: BilingualText): Syntax {
    const { at } = this.#peek();
    this.#error ??= { at, message };
    return { type: 'string', at, text: '' };
  }
}
