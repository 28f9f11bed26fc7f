/** Implements `export` and `unset` for lines that run without the shell. */

/** Applies `export NAME=value …` or `unset NAME …`; all variables are exported. Returns undefined for any other command. */
export function changeVariables(
  [name, ...args]: readonly string[],
  env: Readonly<Record<string, string>>,
): Readonly<Record<string, string>> | undefined {
  const form = name === 'export' ? /^([A-Za-z_]\w*)(?:=([\s\S]*))?$/ : name === 'unset' ? /^([A-Za-z_]\w*)$/ : undefined;
  if (form === undefined || args.length === 0) return undefined;
  const changed = new Map(Object.entries(env));
  for (const arg of args) {
    const [, variable, value] = form.exec(arg) ?? [];
    if (variable === undefined) return undefined;
    if (name === 'unset') changed.delete(variable);
    else if (value !== undefined) changed.set(variable, value);
  }
  return Object.fromEntries(changed);
}
