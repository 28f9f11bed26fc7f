/** Applies the rewrites for `set -e` and `trap … ERR` to the user's statements. */
import type { ScriptNode } from 'just-bash';
import { collectFunctions } from '../rewrite/analysisContext.ts';
import { setsErrexit, suspendErrexit } from '../rewrite/errexit.ts';
import { errorTrapIn, insertErrorTraps } from '../rewrite/errorTrap.ts';
import { INTERNAL_COMMANDS } from '../rewrite/rewrite.ts';
import { beginningOf, isDefinition, lineOf } from '../rewrite/syntaxTree.ts';
import type { SessionState } from './sessionState.ts';

/** @param ast changed in place, except for the prelude and epilogue around the user's lines */
export function rewriteErrorHandling(ast: ScriptNode, home: SessionState): void {
  const { isSet, isInherited } = errorTrapIn(ast);
  home.sharesErrorTrap ||= isInherited;
  const names = ast.statements.map(beginningOf);
  const [begin, end] = [names.indexOf(INTERNAL_COMMANDS.begin), names.lastIndexOf(INTERNAL_COMMANDS.end)];
  const own = ast.statements.filter((each, at) => isDefinition(each) || (at > begin && (end < 0 || at < end)));
  const functions = new Set(home.functions);
  collectFunctions(ast, functions);
  const isFunction = (name: string) => functions.has(name);
  if (setsErrexit(ast)) suspendErrexit(own, isFunction, INTERNAL_COMMANDS.begin);
  if (!isSet && !home.traps.has('ERR')) return;
  const linesBefore = begin < 0 ? 0 : lineOf(ast.statements[begin]);
  insertErrorTraps(own, { isInherited: home.sharesErrorTrap, isFunction, linesBefore });
}
