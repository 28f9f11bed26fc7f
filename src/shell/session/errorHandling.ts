/** Applies the rewrites for `set -e` and `trap … ERR` to the user's statements. */
import type { ScriptNode } from 'just-bash';
import { collectFunctions } from '../rewrite/analysisContext.ts';
import { errorTrapIn, followFailures } from '../rewrite/errorTrap.ts';
import type { Home } from './sessionState.ts';
import { OWN } from '../rewrite/rewrite.ts';
import { easeTested, isStrict } from '../rewrite/errexit.ts';
import { beginningOf, isDefinition, lineOf } from '../rewrite/syntaxTree.ts';

/** @param ast changed in place, except for the prelude and epilogue around the user's lines */
export function followStatuses(ast: ScriptNode, home: Home): void {
  const { isSet, isInherited } = errorTrapIn(ast);
  home.sharesErrorTrap ||= isInherited;
  const names = ast.statements.map(beginningOf);
  const [begin, end] = [names.indexOf(OWN.begin), names.lastIndexOf(OWN.end)];
  const own = ast.statements.filter((each, at) => isDefinition(each) || (at > begin && (end < 0 || at < end)));
  const functions = new Set(home.functions);
  collectFunctions(ast, functions);
  const isFunction = (name: string) => functions.has(name);
  if (isStrict(ast)) easeTested(own, isFunction, OWN.begin);
  if (!isSet && !home.traps.has('ERR')) return;
  const linesBefore = begin < 0 ? 0 : lineOf(ast.statements[begin]);
  followFailures(own, { isInherited: home.sharesErrorTrap, isFunction, linesBefore });
}
