/**
 * Parses a terminal session copied from a screen, tutorial or issue: finds the prompts, and separates the typed commands from the
 * output between them.
 */
import { callsEtcdctl } from './classifyLine.ts';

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
    else typed.at(-1)?.below.push(line);
  }
  return typed;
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
  const lengthOf = (line: string, patterns: readonly RegExp[]) =>
    patterns.map((sign) => sign.exec(line)?.[0].length).find((length) => length);
  // Skip leading comments, which tutorials use to introduce a command.
  const first = lines.find((line) => line.trim() !== '' && !/^#(?: |$)/.test(line));
  const patterns = [...PROMPTS, ...BARE_PROMPTS];
  if (first !== undefined && lengthOf(first, patterns) !== undefined) return (line) => lengthOf(line, patterns);
  // `#` or `>` is a prompt only if etcdctl is called after it and never without it.
  if (lines.some(callsEtcdctl)) return undefined;
  const sign = AMBIGUOUS_PROMPTS.find((one) => lines.some((line) => one.test(line) && callsEtcdctl(line.replace(one, ''))));
  return sign === undefined ? undefined : (line) => lengthOf(line, [...PROMPTS, sign]);
}
