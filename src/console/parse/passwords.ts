/**
 * Recognizes passwords among pasted lines. A plain etcdctl command asks for a known number of them. In any other text, the lines
 * below a possible password prompt are judged by their form. A password that is an argument of a command is part of that command.
 */
import { type EtcdctlLine, isCommandLine } from './classifyLine.ts';
import { GLOBAL, MAKE_MIRROR, USER_ADD, USER_PASSWD } from './commandTable.ts';
import { boolFlag, textFlag } from './flags.ts';
import { toAscii } from './lookalikeCharacters.ts';

/** The number of passwords that a plain command asks for. */
export function countPrompts({ name, path, flags }: EtcdctlLine): number {
  if (path.length <= 1 || path.at(-1)?.children.length !== 0) return 0;
  const login = Number(lacksPassword(textFlag(flags, GLOBAL.user), textFlag(flags, GLOBAL.password)));
  switch (name) {
    case 'user add': {
      const isAsked = lacksPassword(flags.args[0] ?? '', textFlag(flags, USER_ADD.newUserPassword));
      if (!isAsked || boolFlag(flags, USER_ADD.noPassword)) return login;
      return login + (boolFlag(flags, USER_ADD.interactive) ? 2 : 1);
    }
    case 'user passwd':
      return login + (boolFlag(flags, USER_PASSWD.interactive) ? 2 : 1);
    case 'make-mirror':
      return login + Number(lacksPassword(textFlag(flags, MAKE_MIRROR.destUser), textFlag(flags, MAKE_MIRROR.destPassword)));
    default:
      return login;
  }
}

/** Whether etcdctl prompts for the password of this user, who may be written as `name:password`. */
export function lacksPassword(user = '', password = ''): boolean {
  return user !== '' && !user.includes(':') && password === '';
}

/** Each pattern matches a command that prompts, unless the same command has the password. */
const PROMPTING_COMMANDS = [
  /\buser\s+(?:-\S+\s+){0,9}passwd\b/,
  /\buser\s+(?:-\S+\s+){0,9}add\b(?!\s+[^\s:-][^\s:]*:|.*-(?:no|new-user)-password)/,
  /(?:-user[=\s]+|ETCDCTL_USER=)[^\s:=]+(?!\S)(?!.*(?:--(?:dest-)?password|ETCDCTL_PASSWORD))/,
];

/** Whether a text may prompt for a password. The text need not be valid. */
export function mayPrompt(text: string): boolean {
  const commands = toAscii(text.replaceAll('\\\n', ' ')).split(/[\n;&|]/);
  return commands.some((command) => PROMPTING_COMMANDS.some((pattern) => pattern.test(command)));
}

/** Whether a password prompt may read this line. A repeated word counts even if it resembles a command, as `a=b` does. */
function mayBePassword(lines: readonly string[], at: number): boolean {
  const text = lines[at]?.trim() ?? '';
  if (text === '') return false;
  return !isCommandLine(text) || (isRepeated(lines, at) && /^\S*[#=]\S*$/.test(text));
}

/** The passwords at the start of `lines`, for a command that asks for `count` of them. */
export function takePasswords(lines: readonly string[], count: number): readonly string[] {
  const candidates = lines.slice(0, count);
  const end = candidates.findIndex((_, at) => !mayBePassword(lines, at));
  return end < 0 ? candidates : candidates.slice(0, end);
}

/** A path, an expansion, or the start of a block or a function. */
const SHELL_SYNTAX = /^(?:\.{0,2}\/|"?\$|[({]|[\w-]+ *\(\))/;

/**
 * The passwords at the start of `lines`, if the number of prompts is unknown. A password that no prompt reads is dropped, so a line
 * counts only if it has two of three signs: it is one word, it is entered twice, and it could not run.
 *
 * @param above the text before the lines, which may define functions
 * @param canRun whether the console knows a line, or its first word, as a command
 */
export function guessPasswords(
  lines: readonly string[],
  above: string,
  canRun: (line: string, name: string) => boolean,
): readonly string[] {
  const defined = [...above.matchAll(/\b(?:function|alias) +([\w-]+)|(?<![\w-])([\w-]+) *\(\)/g)].map(([, a, b]) => a ?? b);
  const isPassword = (line: string, at: number): boolean => {
    const text = line.trim();
    const [name = ''] = text.split(/[\s;&|<>]/);
    if (!mayBePassword(lines, at) || defined.includes(name) || name.startsWith('./')) return false;
    const signs = [!/\s/.test(text), isRepeated(lines, at), !SHELL_SYNTAX.test(text) && !canRun(text, name)];
    return signs.filter(Boolean).length >= 2;
  };
  const end = lines.findIndex((line, at) => !isPassword(line, at));
  return end < 0 ? lines : lines.slice(0, end);
}

/** A line that closes a block of the shell. */
const BLOCK_END = /^\s*(?:[})]|done|fi|esac|;;)(?:[\s;]|$)/;

/**
 * Whether lines that were never parsed may hold a password.
 * @param isPrompted any of their commands may prompt
 */
export function mayHoldPassword(lines: readonly string[], isPrompted: boolean): boolean {
  const delimiters = [...lines.join('\n').matchAll(/<<-? *['"]?(\w+)/g)].map(([, word]) => word);
  const isSyntax = (line: string, at: number) =>
    BLOCK_END.test(line) || delimiters.includes(line) || lines[at - 1]?.endsWith('\\') === true;
  const last = lines.findLastIndex((line, at) => !isSyntax(line, at) && mayBePassword(lines, at));
  return last > 0 && (isPrompted || mayPrompt(lines.slice(0, last).join('\n')));
}

function isRepeated(lines: readonly string[], at: number): boolean {
  return lines[at] === lines[at + 1] || lines[at] === lines[at - 1];
}
