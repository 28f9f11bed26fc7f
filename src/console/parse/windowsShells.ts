/** Translates simple cmd and PowerShell lines (paths, variables, quotes) to bash, and detects PowerShell syntax that it cannot. */
import { maskQuoted } from './detectExpansions.ts';

/** A path to etcdctl or etcdutl with backslashes: `.\etcdctl.exe`, `& C:\etcd\etcdctl`. */
const CALL = /^\s*(?:& )?(?:[A-Za-z]:|\.{1,2})?(?:\\[^\\\s"']+)*\\etcd[cu]tl(?:\.exe)?(?=\s|$)/;
/** `$name = "Alice Smith"`, `$env:ETCDCTL_API=3`, up to the next command. */
const ASSIGNMENT =
  /^\s*\$(?:(env|global|script):)?(\w+)\s*=\s*("(?:[^"`$]|""|\$(?!\())*"|'(?:[^']|'')*'|[^\s"'`;|&(){},@]+)\s*(?:;\s*|(?=#)|$)/i;
/** cmd's `set NAME=value`, up to the next command. Quotes may enclose the whole assignment or only the value. */
const CMD_ASSIGNMENT = /^\s*set\s+(?:"([A-Za-z_]\w*)=([^"]*)"|([A-Za-z_]\w*)=(?:"([^"]*)"|([^&|]*?)))\s*(?:&&?\s*|$)/i;
/** `%NAME%`, restricted so that `date` and `printf` formats do not match. */
const CMD_VARIABLE = /(?<![\w%+])%([A-Z][A-Z\d_]{2,})%/g;
/** The parts to translate: quotes, backslashes and variables. `\"` closes a quote if nothing else would close it. */
const PARTS = /'(?:[^']|'')*'|"(?:\\"|""|[^"])*"(?=[\s;|&)]|$)|"[^"]*"|\\"?|\$(?:env:)?[A-Za-z_]\w*|%[A-Za-z_]\w*%/gi;

/** Syntax specific to PowerShell. The capture group is the text that the hint quotes. */
const POWER_SHELL = [
  /(?:^|[|;]|\{\s)\s*([A-Z][A-Za-z]+-[A-Z]\w+)(?=[\s;|}]|$)/,
  /(?<![=\w])\(\s*([A-Z][A-Za-z]+-[A-Z]\w+)/,
  /^\s*(\d+\.\.\d+)\s*\|/,
  /\|\s*([%?])\s*\{/,
  /^\s*(foreach|for|if|while|switch)\s*\(\s*\$\w(?!.*;\s*(?:then|do)\b)/,
  /^\s*(param|try)\s*[({]/,
  /^\s*(?:\[[\w.[\]]+\]\s*)?(\$(?:\w+:)?[A-Za-z_]\w*\s*(?:[-+*/]?=|(?:\+\+|--)(?=\s*(?:;|$))))/,
  /(?:^|[\s(=])(\[[A-Z][\w.]*\]::[A-Z]\w+)/,
];

/** Whether a line was written for a Windows shell. The lines after it are then assumed to be as well. */
export function isWindowsLine(line: string): boolean {
  const isSet = assignmentIn(line) !== undefined || CMD_ASSIGNMENT.test(line);
  return CALL.test(line) || isSet || /\$env:[A-Za-z_]/i.test(line.replace(/'[^']*'/g, ''));
}

/** Translates `%NAME%` in a line of unknown origin. */
export function withCmdVariables(line: string): string {
  return line.replace(/'[^']*'|[^']+/g, (part) => (part.startsWith("'") ? part : part.replace(CMD_VARIABLE, expandOrKeep)));
}

/** Expands to the variable's value, or to the literal `%NAME%` if it is unset, as cmd does. */
function expandOrKeep(_: string, name: string): string {
  return `\${${name}-%${name}%}`;
}

/** Returns the name of a cmd variable that cannot be translated: its value has spaces or quotes, or comes from `set /a` or `/p`. */
export function ambiguousCmdVariableIn(line: string): string | undefined {
  const [all, , , name, , value = ''] = CMD_ASSIGNMENT.exec(line) ?? [];
  if (all === undefined) return /^\s*set\s+\/[ap]\s+"?([A-Za-z_]\w*)=/i.exec(line)?.[1];
  return /[\s"]/.test(value) ? name : undefined;
}

/** Translates a Windows line to bash: backslashes are literal, and a variable always expands to one word. */
export function fromWindows(line: string): string {
  const assignment = assignmentIn(line);
  if (assignment !== undefined) {
    const { name, value, rest } = assignment;
    return `${name}=${translate(value)}${rest === '' ? '' : `; ${fromWindows(rest)}`}`;
  }
  const set = CMD_ASSIGNMENT.exec(line);
  if (set !== null) {
    const [all, quotedName, quoted, name, inQuotes, plain] = set;
    const rest = line.slice(all.length);
    return `${quotedName ?? name}=${translate(`"${quoted ?? inQuotes ?? plain}"`)}${rest === '' ? '' : `; ${fromWindows(rest)}`}`;
  }
  const [call = ''] = CALL.exec(line) ?? [];
  return call.replace('& ', '').replaceAll('\\', '/') + translate(line.slice(call.length));
}

/**
 * Returns the part of a line that only PowerShell can run, if any.
 * @param isWindows the line is known to be for Windows
 */
export function powerShellIn(line: string, isWindows: boolean): string | undefined {
  const assignment = assignmentIn(line);
  if (assignment !== undefined) return powerShellIn(assignment.rest, true);
  // PowerShell pipes a bare string or variable as text. In bash a variable there may be a program name.
  const [, text] = /^\s*("[^"]*"|'[^']*'|\$[\w:]+)\s*\|(?!\|)/.exec(line) ?? [];
  const plain = maskQuoted(line).replace(/(?<!\S)#.*/g, '');
  if (text !== undefined && (isWindows || !text.startsWith('$'))) return text;
  return POWER_SHELL.map((pattern) => pattern.exec(plain)?.[1]).find((found) => found !== undefined);
}

/** Whether a line ends in PowerShell's continuation character, a backquote. */
export function hasPowerShellContinuation(line: string): boolean {
  return /\s`\s*$/.test(line) && !/["'`]/.test(maskQuoted(line).replace(/`\s*$/, ''));
}

/** Whether a line ends in cmd's continuation character, a caret. */
export function hasCmdContinuation(line: string): boolean {
  return /\s\^\s*$/.test(line);
}

/** Parses a PowerShell assignment of a simple value. A bare word would be a program, so it is accepted only for `$env:`. */
function assignmentIn(line: string): { readonly name: string; readonly value: string; readonly rest: string } | undefined {
  const [all = '', scope = '', name = '', value = ''] = ASSIGNMENT.exec(line) ?? [];
  const isValue = scope.toLowerCase() === 'env' ? value !== '' : /^(?:["'$]|-?\d+$)/.test(value);
  return isValue ? { name, value, rest: line.slice(all.length) } : undefined;
}

function translate(text: string): string {
  return text.replace(PARTS, (part) => {
    if (part === '\\"') return part;
    if (part.startsWith("'")) return `'${part.slice(1, -1).replaceAll("''", "'\\''")}'`;
    if (part === '\\') return '\\\\';
    const inside = part.startsWith('"') ? part.slice(1, -1) : part;
    return `"${inside
      .replaceAll('""', '\\"')
      .replace(/\\(?!")|\\$/g, '\\\\')
      .replace(/\$env:(?=\w)/gi, '$')
      .replace(/%([A-Za-z_]\w*)%/g, expandOrKeep)}"`;
  });
}
