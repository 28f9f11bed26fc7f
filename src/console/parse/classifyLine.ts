/** Classifies a pasted line without running it: an etcdctl call, another command, or input for a program. */
import { utf8Encode } from '../../base/index.ts';
import { COMMAND_NAMES, type CommandSpec, HELP_FLAG } from './commandTable.ts';
import { commandName, findCommand, visibleFlags } from './findCommand.ts';
import { type ParsedFlags, parseFlags } from './flags.ts';
import { isHostProgram } from './hostPrograms.ts';
import { canonicalProgramName, isEtcdctl, stripWrappers } from './normalizeInvocation.ts';
import { tokenize, type Variables } from './tokenize.ts';

/** A parsed etcdctl command line. */
export interface EtcdctlLine {
  /** `member list` */
  readonly name: string;
  readonly path: readonly CommandSpec[];
  readonly flags: ParsedFlags;
}

/**
 * Returns undefined if the line calls another program or etcdctl could not parse it.
 * @param variables as in {@link tokenize}
 */
export function parseEtcdctlLine(line: string, variables?: Variables): EtcdctlLine | undefined {
  const tokens = tokenize(line, variables);
  if (!tokens.ok) return undefined;
  const { words } = stripWrappers(tokens.value);
  const found = findCommand((words[0] === 'etcdctl' ? words.slice(1) : words).map(utf8Encode));
  if (words.length === 0 || !found.ok) return undefined;
  const { path } = found.value;
  const flags = parseFlags([...visibleFlags(path), HELP_FLAG], found.value.words);
  return flags.ok ? { name: commandName(path), path, flags: flags.value } : undefined;
}

/** Matches `etcdctl put …`, also with sudo, a path or variables, but not the output line `etcdctl version: 3.6.14`. */
export function callsEtcdctl(line: string): boolean {
  const [name = '', next = ''] = line
    .trim()
    .split(/\s+/)
    .filter((word) => word !== 'sudo' && !/^[A-Z_]+=/.test(word));
  return isEtcdctl(name) && /^(?:-|[a-z][a-z-]*$)/.test(next);
}

/** Common first words of script lines, other than etcdctl's commands. */
const SCRIPT_WORDS: ReadonlySet<string> = new Set(
  'for while until if case function export unset alias source set echo printf cat cd ls mkdir rm cp mv sleep date time timeout sudo curl fault jq grep sh bash'.split(
    ' ',
  ),
);
/** Words that are commands even without arguments. */
const STANDALONE_WORDS = /^(?:etcdctl|etcdutl|do|done|then|else|fi|esac|exit|clear)$/;

/** Whether a line looks like a command rather than input for a program. A password is usually a single word. */
export function isCommandLine(line: string): boolean {
  const text = line.trim();
  if (/^(?:#|[A-Za-z_]\w*=)/.test(text)) return true;
  const [first = '', ...others] = text.split(/\s+/);
  const name = canonicalProgramName(first);
  if (STANDALONE_WORDS.test(name)) return true;
  return others.length > 0 && (SCRIPT_WORDS.has(name) || COMMAND_NAMES.includes(name) || isHostProgram(name));
}
