/**
 * Rewrites `$(( ))`, `(( ))`, `let`, `for (( ))` and integer comparisons into calls of commands that compute with 64 bits.
 *
 * Those commands cannot assign from inside an expansion (it becomes a subshell) or to an array element. Such expressions stay with
 * just-bash, after a dry run that fails unless just-bash's result will be exact.
 */
import type { CommandNode, ScriptNode, SimpleCommandNode, StatementNode, WordNode } from 'just-bash';
import { assign, command, literalOf, pipeline, statement, word } from './syntaxTree.ts';

export const ARITHMETIC = {
  /** Prints the value, and leaves `$?` as it was. */
  print: '__arithmetic',
  /** The dry run. Prints nothing (with `-p`, the expression), and leaves `$?` as it was. */
  check: '__check_arithmetic',
  let: '__let',
  test: '__test',
} as const;

/** The exit status by which `print` and `check` report an error; no process exits with it. */
export const ARITHMETIC_FAILED = 256;

export const COMPARISONS: ReadonlyMap<string, string> = new Map(
  Object.entries({ '-eq': '==', '-ne': '!=', '-lt': '<', '-le': '<=', '-gt': '>', '-ge': '>=' }),
);

type Part = WordNode['parts'][number];
type Expression = Extract<Part, { type: 'ArithmeticExpansion' }>['expression'];
type Condition = Extract<CommandNode, { type: 'ConditionalCommand' }>['expression'];
type Node = CommandNode | Part | WordNode | Condition;

const ELEMENT = /(?<![\w$]|\$\{[#!]?)[A-Za-z_]\w*\[(?:[^[\]]|\[[^\]]*\])*\]/g;
/** Variables whose values the shell computes on each use. */
const DYNAMIC = /(?<![\w$]|\$\{)(?:RANDOM|SECONDS|EPOCHSECONDS|LINENO|BASHPID|PPID|UID|EUID)\b(?!\s*=[^=])/g;
const SUBSTITUTION = /\$\((?!\()(?:[^()]|\((?:[^()]|\([^()]*\))*\))*\)|`[^`]*`/g;
const ASSIGNS = /(?:\b[A-Za-z_]\w*|\])\s*(?:\+\+|--)|(?:\+\+|--)\s*[A-Za-z_$]|(?:<<|>>|(?<![=!<>]))=(?!=)/;
/** Set until the first test of a `for (( ))` loop's condition. */
const FIRST = '__first';

/** @param script changed in place */
export function rewriteArithmetic(script: ScriptNode, parse: (text: string) => ScriptNode | undefined): void {
  const commandIn = (text: string) => parse(text)?.statements[0]?.pipelines[0]?.commands[0];

  /** The expression as one double-quoted word, in which the shell expands variables, array elements and commands. */
  const quoted = (text: string): WordNode => {
    const expanded = text.replace(
      new RegExp(`(${SUBSTITUTION.source})|(${ELEMENT.source})|${DYNAMIC.source}`, 'g'),
      (found, verbatim, element) => (verbatim !== undefined ? found : element !== undefined ? `[\${${found}:-0}]` : `\${${found}}`),
    );
    const parsed = commandIn(`: "${expanded}"`);
    const result = (parsed?.type === 'SimpleCommand' ? parsed.args[0] : undefined) ?? word(text);
    visit(result, false);
    return result;
  };

  /**
   * `${0:0:LENGTH}`, which is empty. Its length raises an arithmetic error after a failed call, and that aborts the command as in
   * bash.
   */
  const abortOnError = (): Part => {
    const number = (value: number) => ({ type: 'ArithNumber', value }) as const;
    const length: Expression['expression'] = {
      type: 'ArithTernary',
      condition: {
        type: 'ArithBinary',
        operator: '==',
        left: { type: 'ArithSpecialVar', name: '?' },
        right: number(ARITHMETIC_FAILED),
      },
      // `eval` and `source` get the tree as text, which has only the token.
      consequent: { type: 'ArithSyntaxError', message: 'arithmetic expansion failed', errorToken: '1/0' },
      alternate: number(0),
    };
    const wrap = (expression: Expression['expression']): Expression => ({ type: 'ArithmeticExpression', expression });
    const operation = {
      type: 'Substring',
      offset: wrap(number(0)),
      length: wrap({ type: 'ArithGroup', expression: length }),
    } as const;
    return { type: 'ParameterExpansion', parameter: '0', operation };
  };

  const call = (name: string, ...args: WordNode[]): Part[] => [substitution({ ...command(name), args }), abortOnError()];

  /**
   * Surrounds just-bash's own evaluation with the dry run. A command substitution must run once, so then the variables are checked
   * after.
   */
  const guarded = <T>(text: string, native: T, check: (text: WordNode) => T[]): T[] => {
    const plain = text.replace(SUBSTITUTION, '0');
    if (plain === text) return [...check(quoted(text)), native];
    return [native, ...check(word(plain.match(/\b[A-Za-z_]\w*/g)?.join(',') ?? ''))];
  };

  const expansion = (part: Part & { type: 'ArithmeticExpansion' }): Part[] => {
    const text = part.expression.originalText ?? '';
    if (!assigns(text)) return call(ARITHMETIC.print, quoted(text));
    return guarded<Part>(text, part, (checked) => call(ARITHMETIC.check, checked));
  };

  const evaluation = (expression: Expression): CommandNode => {
    // just-bash rebuilds this text from shell tokens, which splits `<=1` into `<` and `=1`.
    const text = expression.originalText?.replace(/([<>]) =/g, '$1=') ?? '';
    if (!assigns(text) || text.search(ELEMENT) < 0) return { ...command(ARITHMETIC.let), args: [quoted(text)] };
    const check = (checked: WordNode) => [setVariable('__checked', { type: 'Word', parts: call(ARITHMETIC.check, checked) })];
    return group(guarded<CommandNode>(text, { type: 'ArithmeticCommand', expression, redirections: [] }, check).map(toStatement));
  };

  /**
   * `INIT; __first=1; while (( __first )) || UPDATE; __first=; CONDITION; do BODY; done`, so that `continue` reaches the update.
   */
  const loop = ({ init, condition, update, body }: CommandNode & { type: 'CStyleFor' }): CommandNode => {
    const either = (first: CommandNode, second: CommandNode) => statement([pipeline(first), pipeline(second)], ['||']);
    const orTrue = (expression: Expression | null) => (expression === null ? command(':') : evaluation(expression));
    const first: WordNode = { type: 'Word', parts: [{ type: 'ParameterExpansion', parameter: FIRST, operation: null }] };
    const isFirst: CommandNode = { type: 'ConditionalCommand', expression: { type: 'CondWord', word: first }, redirections: [] };
    const test = [either(isFirst, orTrue(update)), toStatement(setVariable(FIRST, word(''))), toStatement(orTrue(condition))];
    const repeat: CommandNode = { type: 'While', condition: test, body, redirections: [] };
    return group([either(orTrue(init), command(':')), toStatement(setVariable(FIRST, word('1'))), toStatement(repeat)]);
  };

  /** Variables declared with `-i`, whose values just-bash evaluates itself. */
  const integers = new Set<string>();
  const checkedValue = (value: WordNode): WordNode => ({
    type: 'Word',
    parts: [{ type: 'DoubleQuoted', parts: call(ARITHMETIC.check, word('-p'), quoteParts(value)) }],
  });

  const simple = (node: SimpleCommandNode, before: string): CommandNode => {
    const name = textOf(node.name);
    const args = node.args.map(textOf);
    if (/^(?:declare|typeset|local)$/.test(name ?? '') && args.some((arg) => /^-[gx]*i[gxr]*$/.test(arg ?? '')))
      node.args = node.args.map((arg) => {
        const [first] = arg.parts;
        const [, variable, equals] = /^(\w+)(=)?/.exec(first?.type === 'Literal' ? first.value : '') ?? [];
        if (variable !== undefined) integers.add(variable);
        return equals === undefined ? arg : checkedValue(arg);
      });
    for (const each of node.assignments) if (integers.has(each.name) && each.value !== null) each.value = checkedValue(each.value);
    // A bare assignment exits with the status of its last substitution, and ours keep the previous status.
    if (node.name === null && !before.includes('"CommandSubstitution"') && JSON.stringify(node).includes('"CommandSubstitution"'))
      node.assignments.push(...setVariable('__checked', { type: 'Word', parts: [substitution(command(':'))] }).assignments);
    const parsed =
      name === 'let' && !args.includes(undefined) && args.join().includes('[') ? commandIn(`(( ${args.join(', ')} ))`) : undefined;
    if (parsed?.type === 'ArithmeticCommand') return evaluation(parsed.expression);
    // With both an element and an expansion, the expression is known only at run time.
    if (name === 'let' && /"(?:pattern":"|value":"[^"]*\w)\[/.test(JSON.stringify(node.args))) {
      const expressions = node.args.flatMap((arg, at) => [word(at === 0 ? '((' : ','), quoteParts(arg)]);
      return { ...node, name: word('eval'), args: [...expressions, word('))')] };
    }
    if (name === 'let') return { ...node, name: word(ARITHMETIC.let) };
    const compares =
      args.some((arg) => COMPARISONS.has(arg ?? '')) || (args.length > 2 && args[1] === undefined && args[0] === undefined);
    return compares && (name === '[' || name === 'test')
      ? { ...node, name: word(ARITHMETIC.test), args: [word(name), ...node.args] }
      : node;
  };

  /** @param isQuoted inside double quotes or a here-document */
  const visit = (value: unknown, isQuoted: boolean): void => {
    if (typeof value !== 'object' || value === null) return;
    const node = value as Node; // any other object has a `type` that no case below matches
    const before = node.type === 'SimpleCommand' && node.name === null ? JSON.stringify(node.assignments) : '';
    for (const [key, child] of Object.entries(value)) visit(child, key === 'content');
    switch (node.type) {
      case 'Word':
      case 'DoubleQuoted':
        if (!('parts' in node)) return;
        node.parts = node.parts.flatMap((part): Part[] => {
          if (part.type !== 'ArithmeticExpansion') return [part];
          return isQuoted || node.type === 'DoubleQuoted' ? expansion(part) : [{ type: 'DoubleQuoted', parts: expansion(part) }];
        });
        return;
      case 'ArithmeticCommand':
        Object.assign(node, evaluation(node.expression), { expression: undefined, redirections: node.redirections });
        return;
      case 'CStyleFor':
        Object.assign(node, loop(node), { init: null, condition: null, update: null, redirections: node.redirections });
        return;
      case 'SimpleCommand':
        Object.assign(node, simple(node, before), { redirections: node.redirections });
        return;
      case 'CondBinary': {
        const operator = COMPARISONS.get(node.operator);
        if (operator === undefined) return;
        const operand = (side: WordNode) => (/^\w+\[/.test(textOf(side) ?? '') ? quoted(textOf(side) ?? '') : side);
        const both = [word('-c'), word(operator), quoteParts(operand(node.left)), quoteParts(operand(node.right))];
        const left: WordNode = { type: 'Word', parts: [substitution({ ...command(ARITHMETIC.print), args: both })] };
        Object.assign(node, { operator: '==', left, right: word('1') });
        return;
      }
      default:
    }
  };

  visit(script, false);
}

/** The text of a word without expansions. Brackets and `*` count as text. */
function textOf(given: WordNode | null): string | undefined {
  return given === null ? undefined : literalOf(quoteParts(given));
}

function assigns(text: string): boolean {
  return ASSIGNS.test(text.replace(SUBSTITUTION, '').replace(/\$\{[^}]*\}/g, ''));
}

/** Prevents word splitting and pathname expansion. */
function quoteParts({ parts }: WordNode): WordNode {
  const quote = (part: Part): Part => {
    if (part.type === 'Glob') return { type: 'SingleQuoted', value: part.pattern };
    return /Quoted$/.test(part.type) ? part : { type: 'DoubleQuoted', parts: [part] };
  };
  return { type: 'Word', parts: parts.map(quote) };
}

function toStatement(node: CommandNode): StatementNode {
  return statement(pipeline(node));
}

function group(body: StatementNode[]): CommandNode {
  return { type: 'Group', body, redirections: [] };
}

function substitution(node: CommandNode): Part {
  return { type: 'CommandSubstitution', body: { type: 'Script', statements: [toStatement(node)] }, legacy: false };
}

function setVariable(name: string, value: WordNode): SimpleCommandNode {
  return assign([{ type: 'Assignment', name, value, append: false, array: null }]);
}
