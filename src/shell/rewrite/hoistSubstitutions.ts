/**
 * Moves command substitutions out of the arithmetic that just-bash evaluates, as in `$(( n += $(etcdctl get …) ))`. just-bash would
 * run them without the script's variables.
 */
import type { ScriptNode, WordNode } from 'just-bash';
import type { VariableAssignment } from './syntaxTree.ts';

/** Replaces each substitution with a variable. @returns the assignments of those variables */
export function hoistSubstitutions(part: unknown, parse: (text: string) => ScriptNode | undefined): VariableAssignment[] {
  const hoisted: VariableAssignment[] = [];
  const visit = (value: unknown): void => {
    if (Array.isArray(value)) value.forEach(visit);
    else if (typeof value === 'object' && value !== null) {
      // Nested commands are handled when they are visited.
      if ('type' in value && (value.type === 'CommandSubstitution' || value.type === 'ProcessSubstitution')) return;
      const body = isArithmeticSubstitution(value) ? parse(value.command) : undefined;
      if (body === undefined) Object.values(value).forEach(visit);
      else {
        const name = `__sum${hoisted.length}`;
        hoisted.push({ type: 'Assignment', name, value: toSubstitution(body), append: false, array: null });
        Object.assign(value, { type: 'ArithVariable', name, hasDollarPrefix: false });
      }
    }
  };
  visit(part);
  return hoisted;
}

function toSubstitution(body: ScriptNode): WordNode {
  return { type: 'Word', parts: [{ type: 'DoubleQuoted', parts: [{ type: 'CommandSubstitution', body, legacy: false }] }] };
}

function isArithmeticSubstitution(value: object): value is { readonly type: 'ArithCommandSubst'; readonly command: string } {
  return 'type' in value && value.type === 'ArithCommandSubst';
}
