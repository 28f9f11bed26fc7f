/** Applies the rewrites for `set -e` and `trap … ERR` to the user's statements. */
import type { ScriptNode } from 'just-bash';
import { collectFunctions } from '../rewrite/analysisContext.ts';
import { setsErrexit, suspendErrexit } from '../rewrite/errexit.ts';
import { errorTrapIn, insertErrorTraps } from '../rewrite/errorTrap.ts';
import { INTERNAL_COMMANDS } from '../rewrite/rewrite.ts';
import { firstCommandName, isDefinition, lineOf } from '../rewrite/syntaxTree.ts';
import type { SessionState } from './sessionState.ts';

/** @param ast changed in place, except for the prelude and epilogue around the user's lines */
export function rewriteErrorHandling(ast: ScriptNode, session: SessionState): void {
  const { isSet, isInherited } = errorTrapIn(ast);
  session.sharesErrorTrap ||= isInherited;
  const names = ast.statements.map(firstCommandName);
  const begin = names.indexOf(INTERNAL_COMMANDS.begin);
  const end = names.lastIndexOf(INTERNAL_COMMANDS.end);
  const userStatements = ast.statements.filter((each, at) => isDefinition(each) || (at > begin && (end < 0 || at < end)));
  const functions = new Set(session.functions);
  collectFunctions(ast, functions);
  const isFunction = (name: string) => functions.has(name);
  if (setsErrexit(ast)) suspendErrexit(userStatements, isFunction, INTERNAL_COMMANDS.begin);
  if (!isSet && !session.traps.has('ERR')) return;
  const linesBefore = begin < 0 ? 0 : lineOf(ast.statements[begin]);
  insertErrorTraps(userStatements, { isInherited: session.sharesErrorTrap, isFunction, linesBefore });
}
