/**
 * Parses a terminal session copied from a screen, tutorial or issue: finds the prompts, and separates the typed commands from the
 * output between them.
 */
import { callsEtcdctl, isCommandLine } from './classifyLine.ts';
import { mayBeIncomplete } from './detectContinuation.ts';
import { looksLikeCommand } from './pastedOutput.ts';

/** The text typed at one prompt. */
export interface PromptedLine {
  readonly text: string;
  /** The 1-based line number in the paste. */
  readonly line: number;
  /** The prompt is that of cmd or PowerShell. */
  readonly isWindowsPrompt: boolean;
  /** The lines up to the next prompt: output, or continuation lines of `text`. */
  readonly below: readonly string[];
}

/**
 * Unambiguous prompts: `root@ubuntu:/opt/etcd# `, `[me@host ~]$ `, `me@mac ~ % `, `/ # `, `bash-5.1$ `, and this console's `n1 $ `.
 * Bracketed prompts and Windows prompts (`C:\etcd>`) need no trailing space.
 */
const PROMPTS = [
  /^(?:\([\w.-]+\) ?)?(?:[\w.-]+@[\w.-]+(?:[: ][^#$%>]*)?|(?:[\w.-]+:)?[~/][^\s#$%>]*|(?:ba|z|da|k)?sh-[\d.]+|n\d+) ?[#$%>](?: +|$)/,
  /^(?:\([\w.-]+\) ?)?\[[^\]\s]+@[^\]]+\] ?[#$%>] */,
  /^(?:PS )?[A-Za-z]:\\[^>"'|&]*> */,
  /^PS [~/][^>"'|&]*> */,
];
const WINDOWS = /^(?:PS |[A-Za-z]:\\)/;
/** `$ `, and the prompts of shell themes: `~/etcd main ❯ `, `➜  etcd git:(main) ✗ `. */
const BARE_PROMPTS = [/^[$%λ»](?: +|$)/, /^[^❯"'|&;=]*❯+(?: +|$)/, /^➜ +[^\s]+(?: git:\([^)]*\))?(?: ✗)?(?: +|$)/];
const KNOWN_PROMPTS = [...PROMPTS, ...BARE_PROMPTS];
const OWN_PROMPT = /^n\d+[ \u00a0]\$(?:[ \u00a0]+|$)/;
/**
 * A host's name without a user: `controlplane $ `, `master# `, `node1 ~ # `, `controlplane ~ ➜ `, `mac:etcd me$ `, `(base) $ `.
 * Output may look the same, so these count only if the paste has a command after them.
 */
const HOST_PROMPTS = [
  /^(?:\([\w.-]+\) )?\[?[\w.-]+(?::\S+ [\w.-]+| [~/][^\s#$%\]]*)?\]?(?: ?[$%➜✖]|[#>])(?: +|$)/,
  /^(?:[\w.-]+(?:\d| ~)|controlplane|master|localhost|root) #(?: +|$)/,
  /^\([\w.-]+\) [$%](?: +|$)/,
];
/** The hint that this console shows among the input lines of a txn, in either language. */
const TXN_HINT = /^txn .*Ctrl-C/;
/** Prompts that are also shell syntax: `#` starts a comment and `>` a redirection. */
const AMBIGUOUS_PROMPTS = [/^#(?: +|$)/, /^>(?: +|$)/];
/** Continuation prompts of bash and zsh. */
const CONTINUATION_PROMPT = /^(?:(?:[db]?quote|heredoc|pipe|for|while|until|if|then|else|case|function|cmdand|cmdor|subsh) ?)*> ?/;

/** Returns the typed lines, or undefined if the text has no prompts. */
export function parsePastedSession(lines: readonly string[]): PromptedLine[] | undefined {
  // Text copied from a web page may be indented.
  const margin = /^[ \t]*/.exec(lines.find((line) => line.trim() !== '') ?? '')?.[0] ?? '';
  const screen = lines.map((line) => (line.startsWith(margin) ? line.slice(margin.length) : line));
  const prompt = promptOf(screen);
  if (prompt === undefined) return undefined;
  const typed: (PromptedLine & { readonly below: string[] })[] = [];
  for (const [at, line] of screen.entries()) {
    const sign = prompt(line);
    if (sign !== undefined)
      typed.push({ text: line.slice(sign), line: at + 1, isWindowsPrompt: WINDOWS.test(line.slice(0, sign)), below: [] });
    else if (!TXN_HINT.test(line)) typed.at(-1)?.below.push(line);
  }
  return typed;
}

/** Whether a copied session begins at this line of a paste. `/bin/job # get it` has a comment, not a prompt. */
export function beginsSession(line: string): boolean {
  if (OWN_PROMPT.test(line)) return true;
  return !/^[~/]/.test(line) && promptBeforeCommand(line, [...KNOWN_PROMPTS, ...HOST_PROMPTS]) !== undefined;
}

/** Removes a prompt of any style that stands before a command. */
export function withoutPrompt(line: string): string {
  const text = line.trimStart();
  const rest = text.slice(promptLength(text, [...KNOWN_PROMPTS, ...HOST_PROMPTS, ...AMBIGUOUS_PROMPTS]));
  const hasPrompt = beginsSession(text) || (rest !== text && callsEtcdctl(rest));
  return hasPrompt ? rest : line;
}

/** Removes the continuation prompt from a line. */
export function stripContinuationPrompt(line: string): string {
  return line.replace(CONTINUATION_PROMPT, '');
}

/** Blanks out Markdown code fences, so that the other lines keep their numbers. */
export function withoutFences(lines: readonly string[]): readonly string[] {
  const isFenced = /^\s*```/.test(lines.find((line) => line.trim() !== '') ?? '');
  return isFenced ? lines.map((line) => (/^\s*```\w*\s*$/.test(line) ? '' : line)) : lines;
}

/** Detects the paste's prompt style. The returned function gives the length of a line's prompt, or undefined if it has none. */
function promptOf(lines: readonly string[]): ((line: string) => number | undefined) | undefined {
  // Skip leading comments, which tutorials use to introduce a command.
  const first = lines.find((line) => !/^\s*(?:#|\/\/|$)/.test(line)) ?? '';
  if (isOwnTranscript(lines)) return (line) => promptLength(line, [OWN_PROMPT]);
  const hostPrompts = new Set(lines.map((line) => promptBeforeCommand(line, HOST_PROMPTS)));
  const lengthOf = (line: string): number | undefined => {
    const hostLength = promptLength(line, HOST_PROMPTS) ?? 0;
    return hostPrompts.has(line.slice(0, hostLength).trim()) ? hostLength : promptLength(line, KNOWN_PROMPTS);
  };
  if (lengthOf(first) !== undefined) return lengthOf;
  // `#` or `>` is a prompt only if etcdctl is called after it and never without it.
  if (lines.some(callsEtcdctl)) return undefined;
  const sign = AMBIGUOUS_PROMPTS.find((one) => lines.some((line) => one.test(line) && callsEtcdctl(line.replace(one, ''))));
  return sign === undefined ? undefined : (line) => promptLength(line, [...PROMPTS, sign]);
}

/** Whether the text was copied from this console. The selection may begin in the output of an earlier command. */
function isOwnTranscript(lines: readonly string[]): boolean {
  const start = lines.findIndex((line) => OWN_PROMPT.test(line));
  if (start < 0) return false;
  const above = lines.slice(0, start);
  return !above.map(withoutPrompt).some(looksLikeCommand) && !mayBeIncomplete(above.join('\n'));
}

/** Returns the line's prompt if a command follows it, and the line is not itself a command, such as `echo $ get a`. */
function promptBeforeCommand(line: string, patterns: readonly RegExp[]): string | undefined {
  const length = promptLength(line, patterns);
  if (length === undefined || isCommandLine(line) || !looksLikeCommand(line.slice(length))) return undefined;
  return line.slice(0, length).trim();
}

function promptLength(line: string, patterns: readonly RegExp[]): number | undefined {
  return patterns.map((sign) => sign.exec(line)?.[0].length).find((length) => length);
}
