/** Types and constructors for the mutants of `npm run mutate`. */
/** A text replacement in one source file. */
export interface Edit {
  /** Relative to the repository root. */
  readonly file: string;
  /** Occurs in the file exactly once. */
  readonly find: string;
  readonly replace: string;
}

/** A deliberate bug, made of one or more edits. */
export interface Mutant {
  /** Identifies the mutant within its group, such as `17`. Variants of one bug add letters, as in `3a`. */
  readonly number: string;
  readonly description: string;
  readonly edits: readonly Edit[];
}

const ENGINE = 'src/engine/raft';

/** Defines a mutant with one edit in an engine file; create further edits with {@link edit}. */
export function mutant(
  number: string,
  description: string,
  file: string,
  find: string,
  replace: string,
  ...more: readonly Edit[]
): Mutant {
  return { number, description, edits: [edit(file, find, replace), ...more] };
}

export function edit(file: string, find: string, replace: string): Edit {
  return { file: file.includes('/') ? file : `${ENGINE}/${file}`, find, replace };
}

/** Applies an edit. @throws unless `find` occurs exactly once; the edit must then be updated to match the source */
export function applyEdit(text: string, { file, find, replace }: Edit): string {
  const at = text.indexOf(find);
  if (at < 0) throw new Error(`${file} no longer contains: ${find}`);
  if (text.indexOf(find, at + 1) >= 0) throw new Error(`${file} contains more than once: ${find}`);
  return text.slice(0, at) + replace + text.slice(at + find.length);
}
