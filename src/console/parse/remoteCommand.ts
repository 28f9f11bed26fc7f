/** Takes `ssh HOST COMMAND` and `docker exec NAME COMMAND` apart. */
import { MANAGERS } from './hostFaults.ts';
import { membersIn } from './memberNames.ts';
import { splitScript } from './splitScript.ts';
import { tokenize } from './tokenize.ts';

export interface RemoteCommand {
  /** Undefined if the host's name has no member's number. */
  readonly member: number | undefined;
  /** The words of each command; empty for a login. */
  readonly commands: readonly (readonly string[])[];
}

/** Options that take a value. */
const SSH_VALUES = /^-[bcDEeFIiJLlmOopRSWw]$/;
export const EXEC_VALUES = /^(?:-[ceunw]|--(?:container|env|user|namespace|workdir))$/;

/** Undefined for any other command. */
export function remoteCommandOf(program: string, args: readonly string[]): RemoteCommand | undefined {
  const isSsh = program === 'ssh';
  if (!isSsh && !(MANAGERS.test(program) && args.includes('exec'))) return undefined;
  const optionsWithValue = isSsh ? SSH_VALUES : EXEC_VALUES;
  const skipOptions = (words: readonly string[]): readonly string[] => {
    if (!words[0]?.startsWith('-')) return words;
    return skipOptions(words.slice(optionsWithValue.test(words[0]) ? 2 : 1));
  };
  const [host = '', ...rest] = skipOptions(isSsh ? args : args.slice(args.indexOf('exec') + 1));
  return { member: membersIn([host], program)[0], commands: commandsOf(skipOptions(rest)) };
}

/** A single word is a script, and so is the argument of `sh -c`. */
function commandsOf(words: readonly string[]): RemoteCommand['commands'] {
  if (words.length > 1 && !/sh -\w*c$/.test(words.slice(0, -1).join(' '))) return [words];
  return splitScript(words.at(-1) ?? '').map(({ text }) => {
    const tokens = tokenize(text);
    if (!tokens.ok) return text.trim().split(/\s+/);
    return [...tokens.value.assignments.map((pair) => pair.join('=')), ...tokens.value.words];
  });
}
