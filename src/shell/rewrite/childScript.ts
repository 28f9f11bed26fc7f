/** Extracts the script of `bash FILE`, `bash -ec TEXT` or `… | bash`, so that it is preprocessed like the outer script. */
import { preprocessSource } from './preprocess.ts';

interface ChildScript {
  readonly text: string;
  /** The value of `$0`. */
  readonly name: string;
  readonly args: readonly string[];
}

/** Undefined if the file is missing or there is nothing to run. @param read reads a file as text, or stdin */
export async function readChildScript(
  args: readonly string[],
  read: (path: string | undefined) => Promise<string | undefined>,
): Promise<ChildScript | undefined> {
  let at = 0;
  let options = '';
  for (; /^[-+][a-zA-Z]+$/.test(args[at] ?? ''); at++) {
    const letters = args[at] ?? '';
    if (letters.endsWith('o')) options += ` ${letters} ${args[++at] ?? ''}`;
    else options += ` ${letters}`;
  }
  const isInline = /c/.test(options.replace(/ \w+(?= |$)/g, ''));
  const isPiped = / -\w*s/.test(options);
  const operand = isPiped ? undefined : args[at];
  const rest = args.slice(isPiped ? at : at + 1);
  if (args.some((arg) => arg.startsWith('--'))) return undefined;
  const text = isInline ? operand : await read(operand);
  if (text === undefined) return undefined;
  const inheritedOptions = options.replace(/(?<= [-+]\w*)[cslir]/g, '').replace(/ [-+](?= |$)/g, '');
  const set = inheritedOptions === '' ? '' : `set${inheritedOptions}; `;
  return {
    text: set + preprocessSource(text.replace(/^#!.*/, '')),
    name: isInline ? (rest[0] ?? 'bash') : (operand ?? 'bash'),
    args: isInline ? rest.slice(1) : rest,
  };
}
