/**
 * Implements `trap … ERR`, which just-bash lacks. Each command whose status is not tested is rewritten to `COMMAND || eval
 * "$(__failed $? LINE)"`.
 */
import type { CommandNode, PipelineNode, ScriptNode, SimpleCommandNode, StatementNode, WordNode } from 'just-bash';
import { command, isNode, lineOf, literalOf, pipeline, statement, type TreeNode, word, wordsOf } from './syntaxTree.ts';

/** The internal command that prints the trap's action, given a status and a line number. */
export const FAILED = '__failed';
/** Set while a function's status is being tested; failures inside it do not trigger the trap. */
export const TESTED = '__tested';

/** Whether a script sets an ERR trap, and whether functions inherit it (`set -E`). */
export function errorTrapIn(script: TreeNode): { readonly isSet: boolean; readonly isInherited: boolean } {
  let isSet = false;
  let isInherited = false;
  const scan = (node: unknown): void => {
    if (Array.isArray(node)) node.forEach(scan);
    else if (typeof node === 'object' && node !== null) {
      if (isNode(node) && node.type === 'SimpleCommand') {
        const [name, ...args] = wordsOf(node);
        isSet ||= name === 'trap' && args.slice(1).some((arg) => /^ERR$/i.test(arg));
        isInherited ||= name === 'set' && args.some((arg) => /^-\w*E/.test(arg) || arg === 'errtrace');
      }
      Object.values(node).forEach(scan);
    }
  };
  scan(script);
  return { isSet, isInherited };
}

interface ErrorTrapOptions {
  /** Functions and subshells inherit the trap. */
  readonly isInherited: boolean;
  readonly isFunction: (name: string) => boolean;
  /** The number of prelude lines before the user's script. */
  readonly linesBefore: number;
}

/** @param statements changed in place */
export function insertErrorTraps(
  statements: readonly StatementNode[],
  { isInherited, isFunction, linesBefore }: ErrorTrapOptions,
): void {
  const visit = (node: unknown, isTested: boolean): void => {
    if (Array.isArray(node)) for (const item of node) visit(item, isTested);
    else if (isNode(node)) visitNode(node, isTested);
    else if (typeof node === 'object' && node !== null) visit(Object.values(node), isTested);
  };

  const visitNode = (node: TreeNode, isTested: boolean): void => {
    switch (node.type) {
      case 'Statement':
        if (!node.background) visitStatement(node, isTested);
        return;
      case 'If':
        for (const { condition, body } of node.clauses) {
          visit(condition, true);
          visit(body, isTested);
        }
        visit(node.elseBody, isTested);
        return;
      case 'While':
      case 'Until':
        visit(node.condition, true);
        visit(node.body, isTested);
        return;
      case 'FunctionDef':
        // The caller decides whether it is tested.
        if (isInherited) visit(node.body, false);
        return;
      case 'Subshell':
        if (isInherited || errorTrapIn(node).isSet) visit(node.body, isTested);
        return;
      case 'CommandSubstitution':
      case 'ProcessSubstitution':
        if (isInherited) visit(node.body, isTested);
        return;
      case 'SimpleCommand':
        if (isTested && isFunction(literalOf(node.name) ?? ''))
          node.assignments.push({ type: 'Assignment', name: TESTED, value: word('1'), append: false, array: null });
        visit([node.assignments, node.args], isTested);
        return;
      default:
        visit(Object.values(node), isTested);
    }
  };

  const visitStatement = (node: StatementNode, isTested: boolean): void => {
    const last = node.pipelines.at(-1);
    if (last === undefined) return;
    for (const each of node.pipelines) visit(each.commands, isTested || each !== last || each.negated);
    if (isTested || last.negated || !failsItself(last)) return;
    const withTrap = statement([{ ...last }, pipeline(trapCall(lineOf(last) - linesBefore))], ['||']);
    Object.assign(last, pipeline({ type: 'Group', body: [withTrap], redirections: [] }), { timed: false, pipeStderr: [] });
  };

  visit(statements, false);
}

/** Other compound commands fail only through the commands inside them. */
function failsItself({ commands }: PipelineNode): boolean {
  const [first, ...others] = commands;
  const triggersTrap = (one: CommandNode) => /^(?:SimpleCommand|Subshell|ConditionalCommand|ArithmeticCommand)$/.test(one.type);
  return others.length > 0 || (first !== undefined && triggersTrap(first));
}

/** `eval "$(__failed $? LINE)"`. */
function trapCall(line: number): SimpleCommandNode {
  const status: WordNode = { type: 'Word', parts: [{ type: 'ParameterExpansion', parameter: '?', operation: null }] };
  const failedCommand: SimpleCommandNode = { ...command(FAILED), args: [status, word(String(line))] };
  const body: ScriptNode = { type: 'Script', statements: [statement(pipeline(failedCommand))] };
  const messageWord: WordNode = {
    type: 'Word',
    parts: [{ type: 'DoubleQuoted', parts: [{ type: 'CommandSubstitution', body, legacy: false }] }],
  };
  return { ...command('eval'), args: [messageWord] };
}
