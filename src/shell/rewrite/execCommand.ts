/** Detects `lock NAME CMD` and `watch KEY -- CMD` whose command needs the shell. Available before the shell is loaded. */
import { canonicalProgramName, endlessCommand, locateCommand, tokenize } from '../../console/index.ts';
import { isShellName } from '../system/commandNames.ts';
import { isWatchUtility } from './disambiguateWatch.ts';

export interface ExecCommand {
  readonly kind: 'lock' | 'watch';
  /** etcdctl's arguments, without the command. */
  readonly words: readonly string[];
  readonly command: readonly string[];
}

/** Programs that the console's etcdctl runs without the shell. */
const DIRECT_PROGRAMS = /^(?:\/(?:usr\/)?bin\/)?(?:echo|true|false|sleep|curl|etcdctl)$/;
/** Syntax that the console's own `sh -c` lacks: pipes, substitutions, files and loops. */
const NEEDS_SHELL =
  /`|\$[({]|(?<!\|)\|(?!\|)|<|>(?!&|\s*\/dev\/null)|(?<![&>])&(?![&\d])|(?:^|[;&|\s])(?:for|while|until|if|case|\{|\()(?=\s|$)/;

/** Undefined if there is no command, or etcdctl can run it itself. @param words etcdctl's arguments */
export function findExecCommand(words: readonly string[], isKnown: (name: string) => boolean): ExecCommand | undefined {
  const dashes = words.indexOf('--');
  const before = dashes < 0 ? words : words.slice(0, dashes);
  let kind = endlessCommand(before);
  let etcdctlWords = before;
  let command = dashes < 0 ? [] : words.slice(dashes + 1);
  // `lock NAME ./job.sh`
  for (let at = 2; dashes < 0 && at < words.length; at++) {
    if (endlessCommand(words.slice(0, at)) !== 'lock' || words[at]?.startsWith('-')) continue;
    kind = 'lock';
    etcdctlWords = words.slice(0, at);
    command = words.slice(at);
    break;
  }
  const [name, option, text = ''] = command;
  if ((kind !== 'lock' && kind !== 'watch') || name === undefined || DIRECT_PROGRAMS.test(name)) return undefined;
  const isShell = /^(?:\/(?:usr\/)?bin\/)?(?:ba)?sh$/.test(name);
  if (isShell ? option === '-c' && !NEEDS_SHELL.test(text) : !isKnown(name)) return undefined;
  return { kind, words: etcdctlWords, command };
}

/** Whether a line runs such a command, or watch(1). */
export function execNeedsShell(line: string, isFunction: (name: string) => boolean): boolean {
  if (!/\b(?:lock|watch)\b/.test(line)) return false;
  const tokens = tokenize(line, () => 'x');
  if (!tokens.ok) return false;
  const words = tokens.value.words.slice(locateCommand(tokens.value.words));
  if (words[0] === 'watch' && isWatchUtility(words.slice(1))) return true;
  const args = canonicalProgramName(words[0] ?? '') === 'etcdctl' ? words.slice(1) : words;
  return findExecCommand(args, (name) => isShellName(name) || isFunction(name)) !== undefined;
}
