/**
 * bash suspends `set -e` inside functions and groups whose status is tested, and in substitutions. just-bash does so only in
 * conditions, so these are rewritten into conditions.
 */
import type { PipelineNode, StatementNode } from 'just-bash';
import { command, isNode, lastStatus, literalOf, pipeline, statement, type TreeNode, wordsOf } from './syntaxTree.ts';

/** Whether a script or its prelude turns on `set -e`. */
export function setsErrexit(node: unknown): boolean {
  if (Array.isArray(node)) return node.some(setsErrexit);
  if (typeof node !== 'object' || node === null) return false;
  if (isNode(node) && node.type === 'SimpleCommand') {
    const [name, ...args] = wordsOf(node);
    if (name === 'set' && args.some((arg) => /^-\w*e/.test(arg) || arg === 'errexit')) return true;
  }
  return Object.values(node).some(setsErrexit);
}

/**
 * @param statements changed in place
 * @param statusCommand the internal command that exits with a given status
 */
export function suspendErrexit(
  statements: readonly StatementNode[],
  isFunction: (name: string) => boolean,
  statusCommand: string,
): void {
  const visit = (node: unknown): void => {
    if (Array.isArray(node)) node.forEach(visit);
    else if (typeof node === 'object' && node !== null) {
      for (const part of Object.values(node)) visit(part);
      if (isNode(node)) suspendIn(node);
    }
  };

  const suspendIn = (node: TreeNode): void => {
    if (node.type === 'Statement') {
      for (const [at, each] of node.pipelines.entries())
        if ((at < node.pipelines.length - 1 || each.negated) && runsSeveralCommands(each))
          node.pipelines[at] = asCondition(each, statusCommand);
    } else if (node.type === 'CommandSubstitution' && node.body.statements.length > 1)
      node.body.statements.unshift(statement(pipeline(command('set', '+e'))));
  };

  /** A single program has no later command that could be skipped. */
  const runsSeveralCommands = ({ commands }: PipelineNode): boolean =>
    commands.some((each) => each.type !== 'SimpleCommand' || isFunction(literalOf(each.name) ?? ''));

  visit(statements);
}

/** `if P; then :; else __begin $? && :; fi`. */
function asCondition(tested: PipelineNode, statusCommand: string): PipelineNode {
  const saveStatus = statement([pipeline({ ...command(statusCommand), args: [lastStatus()] }), pipeline(command(':'))], ['&&']);
  const clause = { condition: [statement({ ...tested, negated: false })], body: [statement(pipeline(command(':')))] };
  return { ...pipeline({ type: 'If', clauses: [clause], elseBody: [saveStatus], redirections: [] }), negated: tested.negated };
}
