/** Walks the command table for the keys of its help texts. */
import { type CommandSpec, GLOBAL_FLAGS, HELP_FLAG, ROOT } from '../../src/console/parse/commandTable.ts';
import { commandName } from '../../src/console/parse/findCommand.ts';
import type { HelpKey } from '../../src/console/parse/help.ts';

/** Lists every help key, so that translations can be checked for gaps. */
export function helpKeys(): HelpKey[] {
  const keys: HelpKey[] = [{ kind: 'flag', command: undefined, flag: HELP_FLAG.name }];
  for (const flag of GLOBAL_FLAGS) keys.push({ kind: 'flag', command: undefined, flag: flag.name });
  const visit = (path: readonly CommandSpec[]): void => {
    const spec = path.at(-1) ?? ROOT; // a path is never empty
    const command = commandName(path);
    keys.push({ kind: 'command', command });
    if (spec.remark !== '') keys.push({ kind: 'remark', command, text: spec.remark });
    if (spec.hasDescription) keys.push({ kind: 'description', command });
    if (spec.hasExamples) keys.push({ kind: 'examples', command });
    if (spec !== ROOT)
      for (const flag of [...spec.flags, ...spec.persistent]) keys.push({ kind: 'flag', command, flag: flag.name });
    for (const child of spec.children) visit([...path, child]);
  };
  visit([ROOT]);
  return keys;
}
