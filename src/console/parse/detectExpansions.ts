/** Detects shell expansions, which need the full shell, and placeholders such as `<file>`, which the user must replace. */

/** Variables that the shell predefines. */
const SHELL_VARIABLES: ReadonlySet<string> = new Set(
  'HOME PWD OLDPWD USER HOSTNAME PATH SHELL UID RANDOM SECONDS EPOCHSECONDS EPOCHREALTIME'.split(' '),
);
/** Tilde expansion, brace expansion (`{1,2}`, `{1..3}`) and globs (`*.db`), but not `$?`. */
const EXPANDED = /(?:^|\s|^\w+=)~(?=[/\s]|$)|\{[^{}\s]*(?:,|\.\.)[^{}\s]*\}|\*|(?<!\$)\?|\[[^\]\s]+\]/;
const COMMENT = /(?<!\S)#.*/g;
/** A placeholder as manuals write it, `<file>`, but not `<in.txt >out.txt`. */
const PLACEHOLDER = /<[\p{L}][\p{L}\p{N} _.:|-]*>(?![\w/])/gu;

/** Whether the shell predefines this variable. */
export function isShellVariable(name: string): boolean {
  return SHELL_VARIABLES.has(name);
}

/**
 * Whether a line uses expansions or predefined variables.
 * @param variables the variables that the line uses
 */
export function needsShell(line: string, variables: readonly string[]): boolean {
  return variables.some(isShellVariable) || EXPANDED.test(maskQuoted(line).replace(COMMENT, ''));
}

/** Whether an `echo` needs the shell's builtin: bash takes flags, and interprets escapes only with `-e`. */
export function needsShellEcho([name, first = '', ...others]: readonly string[]): boolean {
  return name === 'echo' && (/^-[neE]+$/.test(first) || [first, ...others].some((each) => each.includes('\\')));
}

/** Returns the placeholders in a line and the position of the first. */
export function placeholdersIn(line: string): { readonly names: readonly string[]; readonly at: number } | undefined {
  const plain = maskQuoted(line);
  // The body of a here-document is plain text.
  const names = plain.includes('<<') ? null : plain.match(PLACEHOLDER);
  return names === null ? undefined : { names: [...new Set(names)], at: plain.indexOf(names[0] ?? '') };
}

/** Replaces quoted and escaped text with underscores, preserving positions. */
export function maskQuoted(line: string): string {
  return line.replace(/'[^']*'|"(?:[^"\\]|\\[\s\S])*"|\\[\s\S]/g, (quoted) => '_'.repeat(quoted.length));
}
