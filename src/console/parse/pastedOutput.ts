/**
 * Recognizes the output of etcdctl, etcdutl, members and `ls` when it is pasted below a command without prompts to separate the
 * two.
 */
import { utf8Decode } from '../../base/index.ts';
import { isCommandLine, parseEtcdctlLine } from './classifyLine.ts';
import { GET } from './commandTable.ts';
import { mayBeIncomplete } from './detectContinuation.ts';
import { boolFlag, type ParsedFlags } from './flags.ts';
import { pastedInputOf } from './pastedInput.ts';

/** Patterns of output lines. None of them is a valid etcdctl or shell command. */
const OUTPUT_PATTERNS = [
  /^(?:OK|SUCCESS|FAILURE|\d+)$/,
  /^(?:\+-[-+]*\+|\|.*\|)$/,
  /^\{"(?:header|level|hash|cluster_id|watch_id|health|etcdserver|result|error)":/,
  /^\d{4}-\d\d-\d\dT[\d:.]+Z\s+(?:debug|info|warn|error)\s/,
  /^[\da-f]{6,8}, \d+, \d+, [\d.]+ [kMG]?B/,
  /^\[?\{"Endpoint":/,
  /^"\w+" : /,
  /^[\da-f]{12,16}, (?:un)?started, /,
  /^(?:https?:\/\/)?[\w.:[\]-]+(?:, [\da-f]{12,16}, \d| is (?:un)?healthy: )/,
  /^lease [\da-f]{8,16} (?:granted|revoked|already|keepalived|expired)/,
  /^Member +[\da-f]{8,16} (?:added|removed|updated|promoted)/,
  /^(?:User|Role) \S+ (?:created|deleted|updated|is )/,
  /^Authentication (?:Enabled|Disabled|Status)/,
  /^(?:Password of|Type password of) /,
  /^Snapshot saved at |^Server version \d/,
  /^etcd(?:ctl|utl) version: |^API version: /,
  /^compacted revision \d+$|^Finished defragmenting /,
  /^Error: /,
  // `ls -l`, and `tar -v` on a release.
  /^(?:total|总用量|总计) [\d.]+[KMG]?$|^[-dl](?:[-r][-w][-xst]){3}[.+@]? +\d+ /,
  /^etcd-v\d[\w.-]*\/(?:README\S*|Documentation\/\S*|etcd(?:ctl|utl)?)?$/,
];

/** Output that begins like a command: the variables of `member add`, lines of help, and the sentences of hints. */
const COMMAND_LIKE_OUTPUT = /^ETCD_\w+="[^"]*"$|^\s+\S.*(?:\t| - )|\[flags\]|^(?:\S+ ){4,}[a-z]+\.$|^[^#]*help .*。$/;
/** Commands that `isCommandLine` leaves out, because they might be passwords or are rare in scripts. */
const OTHER_COMMANDS = [
  /^(?:version|defrag|txn|help|ls|pwd|date|history|jobs|wait)(?: |$)/,
  /^(?:(?:head|tail|touch|chmod|chown|chgrp|sed|awk|wc|tee|env) |\.\/\S|--endpoints\b)/,
  /[|;&(] *etcdctl /,
  // An alias, a variable or a misspelling in place of etcdctl.
  /^[$a-z][\w{}-]* (?:put|get|del|watch) /,
];
/** Limits the search for the end of a command, which takes quadratic time. */
const MAX_COMMAND_LINES = 100;
/** Also a here-string. `mayBeIncomplete` takes both for open. */
const CLOSED_HERE_DOCUMENT = /<<<|<<-? *['"]?(\w+)['"]?[\s\S]*?\n\s*\1$/gm;

function isOutput(line: string): boolean {
  return OUTPUT_PATTERNS.some((pattern) => pattern.test(line));
}

/** Whether a line of a copied session is more likely a command than output or a comment. */
export function looksLikeCommand(line: string): boolean {
  const text = line.trim();
  if (text.startsWith('#') || isOutput(text) || COMMAND_LIKE_OUTPUT.test(line)) return false;
  return isCommandLine(text) || OTHER_COMMANDS.some((pattern) => pattern.test(text));
}

/** Finds the commands among lines that were taken for output. Each has its continuation lines and input, but no passwords. */
export function commandsAmong(lines: readonly string[]): readonly string[] {
  const commands: string[] = [];
  for (let next = 0; next < lines.length;) {
    let text = lines[next++] ?? '';
    if (!looksLikeCommand(text)) continue;
    const end = Math.min(lines.length, next + MAX_COMMAND_LINES);
    while (next < end && mayBeIncomplete(text.replace(CLOSED_HERE_DOCUMENT, ''))) text += `\n${lines[next++]}`;
    const input = pastedInputOf(text, () => lines.slice(next));
    commands.push([text.trim(), ...input.lines].join('\n'));
    next += input.count;
  }
  return commands;
}

/**
 * Counts the lines below a command that are its pasted output.
 * @param below the lines pasted after the command
 */
export function countOutputLines(command: string, below: readonly string[]): number {
  const parsed = parseEtcdctlLine(command, () => 'x');
  let length = 0;
  for (let at = 0; at < below.length;) {
    const line = below[at] ?? '';
    const pair = parsed?.name === 'get' ? pairLength(parsed.flags, below.slice(at)) : 0;
    if (pair === 0 && !isOutput(line) && line.trim() !== '') break;
    at += Math.max(1, pair);
    // Empty lines count only if more output follows.
    if (line.trim() !== '') length = at;
  }
  return length;
}

/** Counts the lines (0 to 2) that are a requested key and its value. */
function pairLength(flags: ParsedFlags, [line = '', value]: readonly string[]): number {
  const key = utf8Decode(flags.args[0] ?? '');
  const isRequested = boolFlag(flags, GET.prefix) ? key !== '' && line.startsWith(key) : line === key;
  if (!isRequested || /\s/.test(line) || isCommandLine(line)) return 0;
  const hasValue = !boolFlag(flags, GET.keysOnly) && value !== undefined && value !== '' && !isCommandLine(value);
  return hasValue ? 2 : 1;
}
