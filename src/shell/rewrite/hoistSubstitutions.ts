/**
 * Moves command substitutions out of the arithmetic that just-bash evaluates, as in `$(( n += $(etcdctl get …) ))`. just-bash would
 * run them without the script's variables.
 */
import type { ScriptNode, WordNode } from 'just-bash';
import type { Assignment } from './syntaxTree.ts';

/** Replaces each substitution with a variable. @returns the assignments of those variables */
export function hoistSubstitutions(part: unknown, parse: (text: string) => ScriptNode | undefined): Assignment[] {
  const taken: Assignment[] = [];
  const look = (value: unknown): void => {
    if (Array.isArray(value)) value.forEach(look);
    else if (typeof value === 'object' && value !== null) {
      // Nested commands are handled when they are visited.
      if ('type' in value && (value.type === 'CommandSubstitution' || value.type === 'ProcessSubstitution')) return;
      const body = isInSum(value) ? parse(value.command) : undefined;
      if (body === undefined) Object.values(value).forEach(look);
      else {
        const name = `__sum${taken.length}`;
        taken.push({ type: 'Assignment', name, value: printedBy(body), append: false, array: null });
        Object.assign(value, { type: 'ArithVariable', name, hasDollarPrefix: false });
      }
    }
  };
  look(part);
  return taken;
}

function printedBy(body: ScriptNode): WordNode {
  return { type: 'Word', parts: [{ type: 'DoubleQuoted', parts: [{ type: 'CommandSubstitution', body, legacy: false }] }] };
}

function isInSum(value: object): value is { readonly type: 'ArithCommandSubst'; readonly command: string } {
  return 'type' in value && value.type === 'ArithCommandSubst';
}
