/**
 * Wraps just-bash's awk, which reads every field separator as a regular expression, ignores `-v` for built-in variables, and
 * silently skips what it does not implement.
 */
import type { ExecResult } from 'just-bash/browser';
import { parseOptions, unsupported } from './options.ts';
import type { ReadText, RunOriginal } from './wrapped.ts';

/** Strings, comments, regular expressions (a slash where an operand is expected), names, numbers and operators. */
const TOKEN =
  /"(?:[^"\\]|\\.)*"|#.*|(?<=(?:^|[^\w\s)\]"+-]|\n|\bprint|\breturn)[ \t]*)\/(?:\[[^\]\n]+\]|[^/\\\n]|\\.)*\/|\w+|[-+*/%^=!<>]=|[ \t]+|\\?[\s\S]/g;
const FUNCTIONS =
  'atan2 close cos exp fflush gensub gsub index int length log match rand sin split sprintf sqrt srand sub substr tolower toupper';
const KEYWORDS = 'if else while do for in print printf return exit delete getline';
const UNSUPPORTED_VARIABLES = /^(?:RS|RT|FPAT|FIELDWIDTHS|IGNORECASE|CONVFMT|PROCINFO)$/;

/**
 * In awk a separator of one character is literal and a longer one is a regular expression. just-bash reads FS always as a regular
 * expression, so the program sees `__FS` instead. Its `split` reads a string always literally, so `__cut` replaces the matches by
 * `__mark`.
 */
const FUNCTIONS_ADDED = String.raw`
function __text(value) { return "!" value }
function __setFS(text) { __FS = text; FS = length(text) == 1 && index("\\^$.[]|()*+?{}", text) ? "\\" text : text; return text }
function __cut(text, separator) { __mark = separator; if (length(separator) > 1) { __mark = "\f\v"; gsub(separator, __mark, text) }; return text }`;

export async function runAwk(args: readonly string[], run: RunOriginal, read: ReadText): Promise<ExecResult> {
  if (args[0] === '--help') return await run([...args]);
  const parsed = parseOptions('awk', '+ F,field-separator= v,assign=', args);
  if (!parsed.ok) return parsed.error;
  const [program, ...operands] = parsed.value.operands;
  if (program === undefined) return await run([]);
  const assignments = parsed.value.options.map(([option, value]) => (option === 'F' ? `FS=${value}` : value));
  // Assignments before the first file take effect after the BEGIN blocks.
  const firstFile = operands.findIndex((operand) => !/^[A-Za-z_]\w*=/.test(operand));
  const operandAssignments = operands.splice(0, firstFile < 0 ? operands.length : firstFile);
  const tokens: string[] = program.match(TOKEN) ?? [];
  const missing = findUnsupported(tokens, [...assignments, ...operandAssignments]);
  if (missing !== undefined) return unsupported('awk', missing);

  const variables: string[] = [];
  // `-v` ignores built-in variables, so each value is passed under a name of its own and assigned in a BEGIN block.
  const assign = (assignment: string): string => {
    const [, name = '', value = ''] = /^([^=]*)=?(.*)$/s.exec(assignment) ?? [];
    const given = `__given${variables.length}`;
    // An escape that awk does not know stands for its character.
    variables.push('-v', `${given}=${name === 'FS' ? value.replace(/^\\([|.$*+?^])$/, '$1') : value}`);
    return name === 'FS' ? `__setFS(${given})` : `${name} = ${given}`;
  };
  const begin = (statements: readonly string[]) => `BEGIN { ${statements.join('; ')} }`;
  const parts = [
    begin(['__FS = " "', ...assignments.map(assign)]),
    rewriteSeparators(forceStringComparisons(tokens).join('').match(TOKEN) ?? []),
    begin(operandAssignments.map(assign)),
    FUNCTIONS_ADDED,
  ];
  const files = operands.join() === '-' ? [] : operands;
  const result = await run([...variables, parts.join('\n'), ...files]);
  if (/start index out of bounds/.test(result.stderr)) return unsupported('awk', 'a separator that can be empty');
  // `%d` pads the 17 significant digits of a large number with zeros, and `print` gives it an exponent. No real awk does either.
  const padded = /%[-+ \d.]*[diu]/.test(program) ? (result.stdout.match(/\d{16,}0(?!\d)/g) ?? []) : [];
  const shortened = /%[-+ \d.]*[eg]/.test(program) ? [] : (result.stdout.match(/\b\d(?:\.\d+)?e\+\d\d\b/g) ?? []);
  const suspects = [
    ...padded.filter((digits) => String(Number(digits)) === digits),
    ...shortened.filter((number) => Number(number) > 9e15),
  ];
  const input = suspects.length === 0 ? [] : await Promise.all((files.length === 0 ? [undefined] : files).map(read));
  const isRounded = suspects.some((number) => !input.some((text) => text?.includes(number)));
  return isRounded ? unsupported('awk', 'printing a computed number beyond 2^53') : result;
}

/** The tokens that bind less tightly than a comparison. */
const ENDS_OPERAND = /^(?:[&|{};,?:~\n=]|#.*|[-+*/%^]=|printf?|return|else|do|in)$/;

/**
 * A comparison with a string literal compares strings, but just-bash compares numbers if both look like one. `__text` prevents
 * that.
 */
function forceStringComparisons(given: readonly string[]): readonly string[] {
  const tokens = [...given];
  /** The position of the operand's outermost token. */
  const edgeOf = (operator: number, step: 1 | -1): number => {
    let edge = operator;
    for (let depth = 0; given[edge + step] !== undefined; edge += step) {
      const token = given[edge + step] ?? '';
      depth += step * depthChange(token);
      if (depth < 0 || (depth === 0 && ENDS_OPERAND.test(token))) break;
    }
    return edge;
  };
  for (const [at, token] of given.entries()) {
    if (!/^(?:[=!<>]=|[<>])$/.test(token)) continue;
    const first = edgeOf(at, -1);
    const last = edgeOf(at, 1);
    const operands = [given.slice(first, at), given.slice(at + 1, last + 1)].map((operand) => operand.join('').trim());
    const statement = given.slice(given.findLastIndex((each, index) => index < at && /^[{;\n]$/.test(each)) + 1, at);
    const isInParentheses = given[first - 1] === '(' || given[last + 1] === ')';
    const isRedirection =
      token.length === 1 &&
      (statement.includes('getline') || (!isInParentheses && statement.some((each) => /^printf?$/.test(each))));
    if (isRedirection || !operands.some((operand) => /^"\s*[-+.]?\d[^"]*"$/.test(operand))) continue;
    tokens[first] = ` __text(${tokens[first]}`;
    tokens[at] = `) ${token} __text(`;
    tokens[last] = `${tokens[last]}) `;
  }
  return tokens;
}

function findUnsupported(tokens: readonly string[], assignments: readonly string[]): string | undefined {
  if (tokens.some((token, at) => token === '|' && tokens[at - 1] !== '|' && tokens[at + 1] !== '|'))
    return 'a pipe to or from a command';
  const defined = tokens.filter((_, at) => /^func(?:tion)?$/.test(tokens[at - 2] ?? ''));
  const known = [...FUNCTIONS.split(' '), ...KEYWORDS.split(' '), ...defined];
  const call = tokens.find(
    (token, at) => /^[A-Za-z_]/.test(token) && tokens[at + 1] === '(' && tokens[at - 1] !== '$' && !known.includes(token),
  );
  if (call !== undefined) return `the function ${call}`;
  return [...tokens, ...assignments.map((each) => each.replace(/=.*/s, ''))].find((name) => UNSUPPORTED_VARIABLES.test(name));
}

/** Turns `FS = VALUE` into `__setFS(VALUE)` and any other `FS` into `__FS`, and sends the arguments of `split` through `__cut`. */
function rewriteSeparators(given: readonly string[]): string {
  const tokens = [...given];
  const nextAfter = (at: number) => given.findIndex((each, index) => index > at && /\S/.test(each));
  /** The position of the token that ends the expression. */
  const endOf = (from: number): number => {
    let end = from;
    for (let depth = 0; end < given.length && (depth > 0 || !/^[;}),\n#]/.test(given[end] ?? '')); end++)
      depth += depthChange(given[end] ?? '');
    return end;
  };
  // From the last token to the first, so that a separator is rewritten before it is moved.
  for (const [at, token] of [...given.entries()].reverse()) {
    const next = token === 'FS' || token === 'split' ? nextAfter(at) : -1;
    if (token === 'FS' && given[next] === '=') {
      const end = endOf(next + 1);
      tokens[at] = '__setFS(';
      tokens[next] = '';
      tokens[end] = `)${tokens[end] ?? ''}`;
    } else if (token === 'FS') tokens[at] = '__FS';
    else if (token === 'split' && given[next] === '(') {
      const textEnd = endOf(next + 1);
      const arrayEnd = endOf(textEnd + 1);
      const end = given[arrayEnd] === ',' ? endOf(arrayEnd + 1) : arrayEnd;
      const separator =
        tokens
          .slice(arrayEnd + 1, end)
          .join('')
          .trim() || '__FS';
      if (separator.startsWith('/')) continue;
      tokens.fill('', arrayEnd, end);
      const closing = tokens[end] ?? '';
      tokens[next] = '(__cut(';
      tokens[textEnd] = `, ${separator}),`;
      tokens[end] = `, __mark${closing}`;
    }
  }
  return tokens.join('');
}

function depthChange(token: string): number {
  if (token === '(' || token === '[') return 1;
  return token === ')' || token === ']' ? -1 : 0;
}
