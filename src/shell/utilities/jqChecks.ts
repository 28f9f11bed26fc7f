/** Inserts type checks into a jq filter. Where jq reports an error, just-bash's jq yields null or nothing and exits with 0. */
import { invert } from './standIns.ts';

/** The input types that builtins accept. */
const ACCEPTED: ReadonlyMap<string, string> = new Map(
  Object.entries({
    'array object': 'map map_values keys keys_unsorted to_entries from_entries with_entries add join any all flatten',
    array: 'sort sort_by group_by unique unique_by min max min_by max_by @tsv',
    string:
      'split splits test match capture scan sub gsub startswith endswith ascii_downcase ascii_upcase explode fromjson @base64d',
    number: 'floor ceil round sqrt',
  }).flatMap(([types, names]) => names.split(' ').map((name) => [name, types] as const)),
);

const DEFINITIONS = String.raw`
def __shown: "\(type) (\(tojson))";
def __expect(name; types): type as $type | if (types | contains($type)) then . else error("\(__shown) cannot be the input of \(name)") end;
def __iterable: if type == "array" or type == "object" then . else error("Cannot iterate over \(__shown)") end;
def __indexable(i): i as $i | if [type, ($i | type)] | .[0] == "null" or . == ["array", "number"] or . == ["object", "string"] then .
  else error("Cannot index \(type) with \($i | tojson)") end;
def __multiply: if (.[0] | type) == "number" and (.[1] | type) == "string" then .[1] * .[0] else .[0] * .[1] end;
def __computed: if . == null then error("the operands of an arithmetic operator have the wrong types") else . end;
`;

/** The error that a filter raises where a stand-in or a rounded integer would lead to a wrong result. */
export const INEXACT = '__inexact__';

/**
 * `__exact` guards an operand, `__digits` restores the integers in a string, and `__parsed` gives parsed integers their stand-ins.
 */
function integerDefinitions(standIns: ReadonlyMap<string, string>): string {
  const table = (map: ReadonlyMap<string, string>) => JSON.stringify(Object.fromEntries(map));
  return `
${table(standIns)} as $__standIns | ${table(invert(standIns))} as $__originals |
def __exact: if type == "number" and (. > ${Number.MAX_SAFE_INTEGER} or . < -${Number.MAX_SAFE_INTEGER}) then error("${INEXACT}") else . end;
def __replace(t): reduce ([scan("[0-9]{16,}")] | unique[]) as $n (.; split($n) | join((t | .[$n]) // $n));
def __digits: __replace($__originals);
def __text: if type == "string" or (tojson | test("[0-9]{16}") | not) then . else tojson | __digits end;
def __parsed: if type == "string" then __replace($__standIns) else . end;
`;
}

const CAUGHT_ARITHMETIC = 'arithmetic under try or ? on input with an integer beyond 2^53';
const TO_TEXT = /^(?:tostring|tojson|@(?:text|json|csv|tsv|sh))$/;
const OPERATOR = /^[-+*/%]$/;
const ASSIGNMENT = /^(?![=!<>]=).*=$/;
const TOKEN = /#.*|\d+(?:\.\d*)?(?:[eE][-+]?\d+)?|[.$@]?[A-Za-z_]\w*|\?\/\/|\/\/=?|[-+*/%|=!<>]=|\s+|[\s\S]/y;
/** Everything that binds less tightly than arithmetic. */
const SEPARATOR = /^(?:[|,;:<>]|\??\/\/|.*=|and|or|as|def|if|then|elif|else|end|try|catch|reduce|foreach|label)$/;
/** Everything that binds less tightly than an assignment. */
const ENDS_ASSIGNMENT = /^(?:[|,;)\]}]|\/\/|then|elif|else|end|catch)$/;
/** Assignments and these builtins need plain paths, which the checks of `[]` and `[INDEX]` would break. */
const USES_PATHS = /(?<![=!<>])=(?!=)|\b(?:del|path|paths|pick)\s*\(/;

/** just-bash's `del` handles one plain path, and does nothing for several or for a path with `[]`. */
function expandDelete(paths: string): string {
  const path = String.raw`(?:\.\w*|\.?"[^"]*"|\[\s*(?:"[^"]*"|\$\w+)\s*\])+`;
  if (!/[,|]|\[\s*\]/.test(paths.replace(/"[^"]*"/g, ''))) return `del(${paths})`;
  if (new RegExp(`^${path}(?:\\s*,\\s*${path})*$`).test(paths))
    return `(${paths
      .match(new RegExp(path, 'g'))
      ?.map((each) => `del(${each})`)
      .join(' | ')})`;
  const [, each, rest] = new RegExp(`^(${path}\\[\\s*\\])(\\.[^,|]+)$`).exec(paths) ?? [];
  return rest === undefined
    ? 'error("this form of del is not supported in this shell")'
    : `(${checkIterations(each ?? '')}${each} |= ${expandDelete(rest)})`;
}

/** A prefix for an assignment to `path` that fails if a `[]` in it meets a value that cannot be iterated. */
function checkIterations(path: string): string {
  const stringOrIteration = /"(?:[^"\\]|\\.)*"|(?:(?<=[\w"\]])\.)?\[\s*\](?!\?)/g;
  const checked = path.replace(stringOrIteration, (token) => (token.startsWith('"') ? token : ' | __iterable | .[]'));
  return checked === path ? '' : ` [${checked}] as $__checked | `;
}

/** Rewrites the tokens between the arithmetic operators, so that each operand becomes one token. A sign has no left operand. */
function mapOperands(tokens: readonly string[], rewrite: (operand: readonly string[], start: number) => string): readonly string[] {
  const ends = [...tokens.keys()].filter((at) => isOperator(tokens[at] ?? ''));
  return [...ends, tokens.length].flatMap((end, i) => {
    const start = (ends[i - 1] ?? -1) + 1;
    const operator = tokens.slice(end, end + 1);
    return start === end ? operator : [rewrite(tokens.slice(start, end), start), ...operator];
  });
}

/** @param isFirstWhole false if the first operand began before these tokens, as in `if … end[0]`, so that it cannot be wrapped */
function checkEachIndexing(tokens: readonly string[], isFirstWhole: boolean): readonly string[] {
  return mapOperands(tokens, (operand, start) => (start > 0 || isFirstWhole ? checkIndexing(operand) : operand.join('')));
}

/** Rewrites `X[]` to `(X | __iterable)[]`, and `X[0]` to `(X | __indexable(0))[0]`. */
function checkIndexing(operand: readonly string[]): string {
  let text = '';
  for (const [at, token] of operand.entries()) {
    const check = at === 0 ? undefined : checkOf(token, operand[at + 1]);
    // `.a.[0]` is another way to write `.a[0]`.
    if (check !== undefined) text = ` (${text.replace(/(?<=[\w"\])?])\.$/, '')} | ${check})`;
    text += token;
  }
  return text;
}

/** The check of the value that a suffix is applied to, if the suffix is `[]` or a plain index. */
function checkOf(suffix: string, next: string | undefined): string | undefined {
  if (/^\[\s*\]$/.test(suffix)) return next === '?' ? undefined : '__iterable';
  return /^\[\s*(?:\d+|"[^"]*"|\$\w+)\s*\]$/.test(suffix) ? `__indexable(${suffix.slice(1, -1)})` : undefined;
}

/** Passes each operand of the arithmetic operators through `__exact`. A sign alone changes no digits. */
function guardOperands(tokens: readonly string[]): readonly string[] {
  if (!tokens.some((token, at) => isOperator(token) && at > 0)) return tokens;
  return mapOperands(tokens, (operand) => ` (${operand.join('')} | __exact)`);
}

/** Passes the products of an expression through `__multiply`, because just-bash repeats a string only if it is the left operand. */
function commuteProducts(tokens: readonly string[]): string {
  let done = '';
  let left = '';
  let operator = '';
  let right = '';
  const term = () =>
    operator.trim() === '*' && !/^\s*[\d.]*\d$/.test(right)
      ? ` ((${right}) as $__right | (${left}) | [., $__right] | __multiply)`
      : left + operator + right;
  for (const token of tokens) {
    if (!isOperator(token) || right === '') right += token;
    else if (/[-+]/.test(token)) {
      done = done + term() + token;
      left = '';
      operator = '';
      right = '';
    } else {
      left = term();
      operator = token;
      right = '';
    }
  }
  return done + term();
}

function isOperator(token: string): boolean {
  return OPERATOR.test(token.trim());
}

/** The tokens between two separators. */
interface Expression {
  readonly tokens: readonly string[];
  readonly before: string;
  readonly after: string;
  readonly mayBePath: boolean;
  readonly hasBigIntegers: boolean;
  /** The whole filter, which may define a builtin anew. */
  readonly filter: string;
}

/** False for a pattern or a definition's head. */
function isValue({ before }: Expression): boolean {
  return !/^(?:as|def|label|\?\/\/)$/.test(before);
}

/** Whether a name in it is a call, and not a variable, a parameter or an object's key. */
function mayCall(expression: Expression): boolean {
  return isValue(expression) && expression.after !== ':';
}

function isCheckedCall(expression: Expression, name: string): boolean {
  return ACCEPTED.has(name) && mayCall(expression) && !new RegExp(`def\\s+${name}\\b`).test(expression.filter);
}

/** A construct that just-bash would get wrong. */
function unsupportedIn(expression: Expression): string | undefined {
  const { tokens, after, hasBigIntegers } = expression;
  const isAssigned = ASSIGNMENT.test(after);
  // just-bash computes wrong paths for these.
  if (tokens[0] === 'path' && /[,|]|\[\s*\]/.test(tokens[1] ?? '')) return 'this form of path';
  if (isAssigned && tokens.includes('?')) return 'assignment to a path with ?';
  if (isAssigned && /^\(.*\|/s.test(tokens[0] ?? '')) return 'assignment to a pipeline';
  return hasBigIntegers ? unguardedArithmeticIn(expression) : undefined;
}

function unguardedArithmeticIn(expression: Expression): string | undefined {
  const { tokens, before, after } = expression;
  const isCaught = tokens.some((token, at) => token === '?' && /^\(.*__exact/s.test(tokens[at - 1] ?? ''));
  if (isCaught && mayCall(expression)) return CAUGHT_ARITHMETIC;
  const touchesIf = (before === 'end' && OPERATOR.test(tokens[0] ?? '')) || (after === 'if' && OPERATOR.test(tokens.at(-1) ?? ''));
  if (touchesIf) return 'arithmetic on an if without parentheses, on input with an integer beyond 2^53';
  return /^[-+*/%]=$/.test(after) ? `${after} on input with an integer beyond 2^53` : undefined;
}

/** Rewrites a builtin that converts between integers and text, so that no stand-in shows. Undefined for any other token. */
function keepDigits(expression: Expression, token: string, previous: string): string | undefined {
  if (token === '@tsv') return '(__expect("@tsv"; "array") | @tsv | __digits)';
  if (TO_TEXT.test(token)) return `(${token} | __digits)`;
  if (token === 'tonumber') return '(__parsed | tonumber)';
  if (token === 'fromjson') return '(__expect("fromjson"; "string") | __parsed | fromjson)';
  if (token === 'add') return '(__expect("add"; "array object") | [.[] | __exact] | add)';
  const endsJoin = previous === 'join' && token.startsWith('(') && isCheckedCall(expression, previous);
  return endsJoin ? `${token} | __digits)` : undefined;
}

function checkToken(expression: Expression, at: number): string {
  const { tokens, hasBigIntegers } = expression;
  const previous = tokens[at - 1] ?? '';
  const token = tokens[at] ?? '';
  const next = tokens[at + 1] ?? '';
  // A format before a string applies to that string's interpolations.
  const takesInput = !next.startsWith('"');
  if (/^@(?:base64|uri|html)$/.test(token) && takesInput) return `(${hasBigIntegers ? '__text | ' : ''}tostring | ${token})`;
  const exact = hasBigIntegers && takesInput && mayCall(expression) ? keepDigits(expression, token, previous) : undefined;
  if (exact !== undefined) return exact;
  if (token === 'del' && next.startsWith('(')) return '';
  if (token.startsWith('(') && previous === 'del') return expandDelete(token.slice(1, -1).trim());
  if (token.startsWith('(') && isCheckedCall(expression, previous)) return `${token})`;
  if (!takesInput || !isCheckedCall(expression, token)) return token;
  // The arguments, if any, close the parenthesis.
  return `(__expect("${token}"; "${ACCEPTED.get(token)}") | ${token}${next.startsWith('(') ? '' : ')'}`;
}

/** Whether it is a whole computation, whose result is null only after an error. */
function isComputation(expression: Expression): boolean {
  const { tokens, before, after } = expression;
  const operators = tokens.filter((token) => OPERATOR.test(token));
  // Only `null + null` is null without being an error.
  const computes = operators.some((each) => each !== '+') || (operators.length > 0 && tokens.some((token) => /^[\d"]/.test(token)));
  const hasOpenEdge = [tokens[0], tokens.at(-1)].some((edge) => operators.includes(edge ?? ''));
  return computes && isValue(expression) && !/^(?:try|catch|end)$/.test(before) && !hasOpenEdge && after !== 'as';
}

function checkExpression(expression: Expression): string {
  const { tokens, before, after, mayBePath, hasBigIntegers } = expression;
  const checked = tokens.map((_, at) => checkToken(expression, at));
  const spaced = checked.map((token, at) =>
    /^[[?]/.test(token) || (token.startsWith('.') && at > 0) || tokens[at - 1] === '.' ? token : ` ${token}`,
  );
  const indexed = mayBePath ? spaced : checkEachIndexing(spaced, isValue(expression) && before !== 'end');
  const guarded = hasBigIntegers ? guardOperands(indexed) : indexed;
  const text = guarded.join('');
  // `as` extends to the end of the pipeline, so the check fits only at the start of a stage.
  if (ASSIGNMENT.test(after) && /^(?:\||then|else|)$/.test(before)) return checkIterations(text) + text;
  return isComputation(expression) ? ` ((${commuteProducts(guarded)}) | __computed)` : text;
}

interface CheckedFilter {
  readonly filter: string;
  /** The variables that the filter uses, if it binds none itself. */
  readonly freeVariables: readonly string[];
  /** A construct that just-bash would get wrong. */
  readonly unsupported: string | undefined;
}

/** @param standIns for the 64-bit integers of the input and the filter */
export function addChecks(filter: string, standIns: ReadonlyMap<string, string>): CheckedFilter {
  const hasBigIntegers = standIns.size > 0;
  const usesPaths = USES_PATHS.test(filter.replace(/"(?:[^"\\]|\\.)*"/g, ''));
  const seen: string[] = [];
  let at = 0;
  let unsupported: string | undefined;

  const readString = (): string => {
    let text = '"';
    while (at < filter.length) {
      const part = filter.slice(at, at + (filter[at] === '\\' ? 2 : 1));
      at += part.length;
      if (part !== '\\(') text += part;
      else text += hasBigIntegers ? `\\((${readUntil(')')} | __text)` : `\\(${readUntil(')')}`;
      if (part === '"') break;
    }
    return text;
  };

  /**
   * Reads and rewrites up to and including the closing bracket. A string or a bracketed group is one token.
   *
   * @param isAssignedValue reads only the right side of an assignment
   */
  const readUntil = (closer: string, isAssignedValue = false): string => {
    let done = '';
    let separator = '';
    let openIfs = 0;
    let tokens: string[] = [];
    while (at < filter.length) {
      TOKEN.lastIndex = at;
      const [token = ''] = TOKEN.exec(filter) ?? [];
      if (isAssignedValue && openIfs === 0 && ENDS_ASSIGNMENT.test(token)) break;
      openIfs += Number(token === 'if') - Number(token === 'end');
      at += token.length;
      seen.push(token);
      if (token === '*=') {
        const path = checkOperand(tokens, separator, token, closer === '');
        tokens = [`((${readUntil(closer, true)}) as $__factor | ${path} |= ([., $__factor] | __multiply | __computed))`];
      } else if (token === closer || SEPARATOR.test(token)) {
        done += `${checkOperand(tokens, separator, token, closer === '')} ${token}`;
        if (token === closer) return done;
        tokens = [];
        separator = token;
      } else if (token === '"') tokens.push(readString());
      else if ('([{'.includes(token)) tokens.push(token + readUntil(')]}'.charAt('([{'.indexOf(token))));
      else if (!/^[\s#]/.test(token)) tokens.push(standIns.get(token) ?? token);
    }
    return done + checkOperand(tokens, separator, '', closer === '');
  };

  const checkOperand = (tokens: readonly string[], before: string, after: string, isTopLevel: boolean): string => {
    const mayBePath = usesPaths && (ASSIGNMENT.test(after) || !isTopLevel);
    const expression = { tokens, before, after, mayBePath, hasBigIntegers, filter };
    unsupported = unsupportedIn(expression) ?? unsupported;
    return checkExpression(expression);
  };

  const rewritten = readUntil('');
  if (seen.includes('try') && rewritten.includes('__exact')) unsupported = CAUGHT_ARITHMETIC;
  const binds = seen.some((token) => /^(?:as|def|label)$/.test(token));
  const freeVariables = binds ? [] : seen.filter((token) => /^\$\w/.test(token)).map((token) => token.slice(1));
  return {
    filter: (hasBigIntegers ? integerDefinitions(standIns) : '') + DEFINITIONS + (rewritten.trim() || '.'),
    freeVariables,
    unsupported,
  };
}
