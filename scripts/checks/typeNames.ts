/** Finds exported types that share a name, so that a search for a type's name finds one declaration. */
import type { Source, Violation } from './violation.ts';

/** Returns a violation for each exported type or interface whose name an earlier file exports too. */
export function findSharedTypeNames(sources: readonly Source[]): readonly Violation[] {
  const owners = new Map<string, string>();
  return sources.flatMap(({ file, exportedTypes }) =>
    exportedTypes.flatMap(({ name, line }) => {
      const owner = owners.get(name) ?? file;
      owners.set(name, owner);
      return owner === file ? [] : [{ file, line, why: `exports the type ${name}, as ${owner} does: give it a distinct name` }];
    }),
  );
}
