/**
 * Splits typed or pasted text into entries: commands, which may span several lines, and the input lines that they read. It also
 * decides, once, which lines are passwords and which text stands for each entry.
 */

import { isProgram } from '../commands/builtInPrograms.ts';
import { isAbandonedLine } from '../parse/abandonedLine.ts';
import { needsShell, needsShellEcho, placeholdersIn } from '../parse/detectExpansions.ts';
import { releaseStepOf, serverArgumentsOf } from '../parse/etcdRelease.ts';
import { escapeFaultOperators } from '../parse/faultOperators.ts';
import { bypassesShell, hintForProgram, isHostProgram } from '../parse/hostPrograms.ts';
import { entityIn } from '../parse/lookalikeCharacters.ts';
import { encodeNewlines } from '../parse/newlineSymbol.ts';
import { isEtcdctl, stripWrappers } from '../parse/normalizeInvocation.ts';
import { guessPasswords, mayHoldPassword, mayPrompt } from '../parse/passwords.ts';
import { pastedInputOf } from '../parse/pastedInput.ts';
import { commandsAmong, countOutputLines, looksLikeCommand } from '../parse/pastedOutput.ts';
import {
  beginsSession,
  type PromptedLine,
  parsePastedSession,
  stripContinuationPrompt,
  withoutFences,
  withoutPrompt,
} from '../parse/pastedSession.ts';
import { type TokenizeError, tokenize } from '../parse/tokenize.ts';
import { changeVariables } from '../parse/variables.ts';
import {
  ambiguousCmdVariableIn,
  fromWindows,
  hasCmdContinuation,
  hasPowerShellContinuation,
  isWindowsLine,
  powerShellIn,
  withCmdVariables,
} from '../parse/windowsShells.ts';
import type { Hint } from '../program/hints.ts';

/** One item in the session's queue. */
export type QueuedInput =
  /** `isUnread`: the previous command must not consume this entry as input, even if it is still reading. */
  | {
      readonly is: 'command';
      readonly text: string;
      readonly isUnread: boolean;
      /** On the last command of a paste: its commands that were taken for output. */
      readonly skipped?: readonly string[];
    }
  /**
   * A line pasted as input for the command above it. If left unread, it runs only if it calls etcdctl. `wasEchoed`: a resumed
   * command has read it before, and not as a password.
   */
  | { readonly is: 'input'; readonly text: string; readonly isSecret: boolean; readonly wasEchoed?: boolean }
  /** A whole paste that needs the shell's parser. It has a `summary` if it may hold a password. */
  | { readonly is: 'script'; readonly text: string; readonly summary?: string | undefined }
  /** A whole paste that is rejected, so none of it runs. */
  | { readonly is: 'refused'; readonly text: string; readonly summary?: string | undefined; readonly refusal: RejectedInput }
  /** The summary of a paste, which is all that a stored session has of it. It cannot run. */
  | { readonly is: 'withheld'; readonly text: string };

/** What a session knows when it reads a text. */
export interface InputReader {
  readonly check: SyntaxChecker;
  readonly isShellCommand: (name: string) => boolean;
  /** The session's variables name a user without a password, so every command prompts for it. */
  readonly isPrompted: boolean;
  /** Says how many lines a summary leaves out. */
  readonly describeOmitted: (count: number) => string;
}

/** The text that stands for an entry in the echo, the history, hints and stored runs. It is empty for a password. */
export function shownTextOf(entry: QueuedInput): string {
  if (entry.is === 'input') return entry.isSecret ? '' : entry.text;
  return ('summary' in entry ? entry.summary : undefined) ?? entry.text;
}

/** Whether an entry is a password, or may hold one. */
export function holdsPassword(entry: QueuedInput): boolean {
  return shownTextOf(entry) !== entry.text;
}

/** The first line of a text that was never parsed, with a comment that counts the others. Undefined: it holds no password. */
export function summaryOf(text: string, { isPrompted, describeOmitted }: InputReader): string | undefined {
  const lines = splitLines(text.trim());
  if (!mayHoldPassword(lines, isPrompted)) return undefined;
  const [first = '', ...others] = lines;
  return `${first.replace(/\\$/, '').trimEnd()} # ${describeOmitted(others.length)}`;
}

/** The reason a paste is rejected. */
export interface RejectedInput {
  readonly fault: InputError;
  /** The 1-based line number in the paste. */
  readonly line: number;
  /** The text is incomplete, and more lines could make it valid. */
  readonly isOpen: boolean;
  /** The paste contains more than the invalid command. */
  readonly isPart: boolean;
}

export type InputError = TokenizeError | ShellSyntaxError;

/** An error that a shell reports before it runs anything. `text` is the shell's message. */
export interface ShellSyntaxError {
  readonly code: 'shell';
  readonly text: string;
  readonly hint: Hint | undefined;
  /** Line inside the command, from 1. */
  readonly line: number;
}

/** The result of checking whether a text is a complete command. */
export type SyntaxVerdict =
  | { readonly is: 'complete' }
  /** The command continues on the next line, at least up to a line that contains `until`. */
  | { readonly is: 'open'; readonly until?: string | undefined; readonly fault: InputError }
  /** The shell's parser is needed to decide. */
  | { readonly is: 'shell' }
  | { readonly is: 'invalid'; readonly fault: InputError };

export type SyntaxChecker = (text: string) => SyntaxVerdict;

/**
 * Splits a text into entries. If any part needs the shell, the whole text is one script; if any part is invalid, all is rejected.
 */
export function readEntries(text: string, reader: InputReader): readonly QueuedInput[] {
  const lines = withoutFences(splitLines(text));
  const entries: QueuedInput[] = [];
  let isUnread = false;
  let isWindows = false;
  /** The commands so far whose prompts cannot be counted. A function or a script file prompts in a later command. */
  let uncounted = '';
  for (let at = 0; at < lines.length;) {
    const line = lines[at] ?? '';
    // A selection often begins after the first prompt.
    const screen = at === 0 || beginsSession(line) ? parsePastedSession(lines.slice(at)) : undefined;
    if (screen !== undefined) {
      const session = readSession(lines.slice(at), screen, reader);
      if ('failure' in session) return [rejectPaste(text, reader, session.failure, at + session.line, at > 0 || screen.length > 1)];
      return [...entries, ...session];
    }
    isWindows ||= isWindowsLine(line);
    const taken = takeCommand(lines, at, reader.check, { isCopied: false, isWindows });
    if ('verdict' in taken) return [rejectPaste(text, reader, taken, at + 1, entries.length > 0 || taken.next < lines.length)];
    const [command, ...read] = taken.entries;
    if (command !== undefined) entries.push(isUnread && command.is === 'command' ? { ...command, isUnread } : command, ...read);
    isUnread = taken.isShort;
    at = taken.next;
    if (command === undefined || read.length > 0 || taken.isShort) continue;
    if (uncounted !== '' || mayPrompt(command.text)) uncounted += `${command.text}\n`;
    const isPrompted = uncounted !== '' || reader.isPrompted;
    const passwords = isPrompted ? passwordsAmong(lines.slice(taken.end), uncounted, reader) : [];
    entries.push(...passwords.map(toPasswordEntry));
    at = Math.max(at, taken.end + passwords.length);
  }
  return entries;
}

/** Like {@link readEntries}, but first takes the passwords that are typed ahead for the last command of `earlier`. */
export function readEntriesAfter(earlier: readonly QueuedInput[], text: string, reader: InputReader): readonly QueuedInput[] {
  const commandIndex = earlier.findLastIndex((entry) => entry.is !== 'input');
  const command = earlier[commandIndex];
  if (command === undefined) return readEntries(text, reader);
  const earlierInput = earlier.slice(commandIndex + 1).map((entry) => entry.text);
  const lines = splitLines(text);
  const below = [...earlierInput, ...lines];
  const counted = command.is === 'command' ? pastedInputOf(command.text, () => below) : undefined;
  const isCounted = counted !== undefined && (counted.count > 0 || counted.isShort === true);
  const isPrompted = reader.isPrompted || mayPrompt(command.text);
  const guessed = isPrompted ? passwordsAmong(below, command.text, reader) : [];
  const passwords = (isCounted ? counted.passwords : guessed).slice(earlierInput.length);
  const rest = passwords.length === 0 ? text : lines.slice(passwords.length).join('\n');
  return [...passwords.map(toPasswordEntry), ...(passwords.length === lines.length ? [] : readEntries(rest, reader))];
}

function passwordsAmong(lines: readonly string[], above: string, { isShellCommand }: InputReader): readonly string[] {
  return guessPasswords(
    lines,
    above,
    (line, name) => looksLikeCommand(line) || isShellCommand(name) || isProgram(name) || serverArgumentsOf([name]) !== undefined,
  );
}

function toPasswordEntry(text: string): QueuedInput {
  return { is: 'input', text, isSecret: true };
}

/** Only the commands at a prompt run. Any other may be output, such as a value or the text of a script, so it is only offered. */
function readSession(
  lines: readonly string[],
  screen: readonly PromptedLine[],
  reader: InputReader,
): readonly QueuedInput[] | { readonly failure: ParseFailure; readonly line: number } {
  const entries: QueuedInput[] = [];
  const aboveFirstPrompt = lines.slice(0, (screen[0]?.line ?? 1) - 1);
  const outputs: (readonly string[])[] = [aboveFirstPrompt];
  for (const { text, below, line, isWindowsPrompt } of screen) {
    const block = [text, ...below];
    const taken = takeCommand(block, 0, reader.check, { isCopied: true, isWindows: isWindowsPrompt || isWindowsLine(text) });
    if ('verdict' in taken) return { failure: taken, line };
    entries.push(...taken.entries);
    outputs.push(block.slice(taken.next));
  }
  const commands = outputs.flatMap((output) => commandsAmong(output.map(withoutPrompt)));
  const skipped = commands.map((command) => summaryOf(command, reader) ?? command);
  return skipped.length === 0 ? entries : withSkipped(entries, skipped);
}

/** Makes the last command report the skipped ones. `clear` prints nothing, so an empty command follows it. */
function withSkipped(entries: readonly QueuedInput[], skipped: readonly string[]): readonly QueuedInput[] {
  const index = entries.findLastIndex((entry) => entry.is === 'command');
  const last = entries[index];
  if (last?.is === 'command' && last.text.trim() !== 'clear') return entries.with(index, { ...last, skipped });
  return [...entries, { is: 'command', text: '', isUnread: true, skipped }];
}

interface ParsedCommand {
  readonly entries: readonly QueuedInput[];
  /** Index of the first line after the command and its input. */
  readonly end: number;
  /** The same after its pasted output. */
  readonly next: number;
  /** The command expects more input than was pasted, but the next line is a command. */
  readonly isShort: boolean;
}

interface ParseFailure {
  readonly verdict: Exclude<SyntaxVerdict, { is: 'complete' }>;
  readonly next: number;
}

/** A double quote that is not escaped. */
const QUOTE = /(?<!\\)(?:\\\\)*"/;

/** Whether the command was copied from a session with prompts, and whether it was written for a Windows shell. */
interface Origin {
  readonly isCopied: boolean;
  readonly isWindows: boolean;
}

/** Takes the command that starts at line `at`, with the following lines that it reads as input. */
function takeCommand(
  lines: readonly string[],
  at: number,
  check: SyntaxChecker,
  { isCopied, isWindows }: Origin,
): ParsedCommand | ParseFailure {
  const first = lines[at] ?? '';
  let text = isWindows ? fromWindows(first) : withCmdVariables(first);
  let next = at + 1;
  const windowsError = windowsSyntaxError(first, isWindows, next < lines.length);
  if (windowsError !== undefined) return { verdict: { is: 'invalid', fault: windowsError }, next };
  let verdict = check(text);
  while (verdict.is === 'open' && next < lines.length) {
    const { until = '' } = verdict;
    for (let found = false; !found && next < lines.length; next++) {
      const line = lines[next] ?? '';
      text += `\n${isCopied ? stripContinuationPrompt(line) : line}`;
      found = until === '"' ? QUOTE.test(line) : line.includes(until);
    }
    verdict = check(text);
  }
  if (isCopied && isAbandonedLine(text)) {
    const comment: QueuedInput = { is: 'command', text: `# ${encodeNewlines(text)}`, isUnread: true };
    return { entries: [comment], end: next, next, isShort: false };
  }
  if (verdict.is !== 'complete') return { verdict, next };
  const { lines: read, count, passwords, isDistinguishable, isShort = false } = pastedInputOf(text, () => lines.slice(next));
  const command: QueuedInput = { is: 'command', text, isUnread: isCopied };
  if (isCopied && !isDistinguishable) return { entries: [command], end: next, next, isShort };
  next += count;
  return {
    entries: [
      command,
      ...passwords.map(toPasswordEntry),
      ...read.map((line): QueuedInput => ({ is: 'input', text: line, isSecret: false })),
    ],
    end: next,
    next: next + (isCopied ? 0 : countOutputLines(text, lines.slice(next))),
    isShort,
  };
}

/** Detects unsupported PowerShell or cmd syntax in the first line of a command. */
function windowsSyntaxError(line: string, isWindows: boolean, hasMore: boolean): ShellSyntaxError | undefined {
  const syntaxError = (message: string, hint?: Hint): ShellSyntaxError => ({ code: 'shell', text: message, hint, line: 1 });
  if (hasPowerShellContinuation(line))
    return syntaxError('syntax error: unexpected end of file', { code: 'powerShell', found: '`', meant: '\\' });
  if (hasMore && hasCmdContinuation(line))
    return syntaxError('syntax error: unexpected end of file', { code: 'powerShell', found: '^', meant: '\\' });
  const ambiguousVariable = ambiguousCmdVariableIn(line);
  if (ambiguousVariable !== undefined)
    return syntaxError(`set: ${ambiguousVariable}: only a value without blanks, or one in quotes, is known here`);
  const found = powerShellIn(line, isWindows);
  if (found === undefined) return undefined;
  const message = /^[\w.-]+$/.test(found) ? `${found}: command not found` : `syntax error near unexpected token \`${found}'`;
  return syntaxError(message, isHostProgram(found) ? hintForProgram([found]) : { code: 'powerShell', found });
}

function rejectPaste(text: string, reader: InputReader, { verdict }: ParseFailure, line: number, isPart: boolean): QueuedInput {
  const summary = summaryOf(text, reader);
  if (verdict.is === 'shell') return { is: 'script', text, summary };
  const { fault } = verdict;
  const isOpen = verdict.is === 'open';
  return {
    is: 'refused',
    text,
    summary,
    refusal: { fault, isOpen, line: fault.code === 'shell' ? line + fault.line - 1 : line, isPart },
  };
}

/**
 * Creates a syntax checker for lines that need no shell.
 * @param isShellCommand whether a first word belongs to the shell
 */
export function createSyntaxChecker(isShellCommand: (name: string) => boolean): SyntaxChecker {
  return (typed) => {
    const text = escapeFaultOperators(typed);
    const variables: string[] = [];
    const tokens = tokenize(text, (name) => {
      variables.push(name);
      return 'x';
    });
    if (tokens.ok) {
      const { words } = stripWrappers(tokens.value);
      const [name = ''] = words;
      // `kill` needs the shell's job table, and `unset -f` its functions.
      const needsShellState = name === 'kill' || (/^(?:export|unset)$/.test(name) && changeVariables(words, {}) === undefined);
      const isScript = needsShellState || releaseStepOf(words) !== undefined || (isShellCommand(name) && !bypassesShell(words));
      return { is: isScript || needsShellEcho(words) || needsShell(text, variables) ? 'shell' : 'complete' };
    }
    const entity = entityIn(text);
    if (entity !== undefined) return { is: 'invalid', fault: entityError(entity) };
    const placeholders = placeholdersIn(text);
    if (placeholders !== undefined) return { is: 'invalid', fault: placeholderError(text, placeholders) };
    const { error } = tokens;
    if (error.code === 'unsupportedShell') return { is: 'shell' };
    return { is: 'open', fault: error, until: error.code === 'unclosedQuote' ? error.quote : undefined };
  };
}

/** Reports an HTML entity such as `&amp;`, which bash would parse as a background job followed by another command. */
function entityError({ found, meant, line }: NonNullable<ReturnType<typeof entityIn>>): ShellSyntaxError {
  const text = `syntax error near unexpected token \`${found}'`;
  return { code: 'shell', text, hint: { code: 'lookalike', found, meant }, line };
}

/** Reports a placeholder such as `<file>` with bash's error: bash parses it as an input and an output redirection. */
function placeholderError(text: string, { names, at }: NonNullable<ReturnType<typeof placeholdersIn>>): ShellSyntaxError {
  const [first = ''] = names;
  const next = /^[ \t]*(\|\||&&|[|;&\n]|$)/.exec(text.slice(at + first.length))?.[1];
  const message =
    next === undefined
      ? `${first.slice(1, -1)}: No such file or directory`
      : `syntax error near unexpected token \`${next.trim() || 'newline'}'`;
  return { code: 'shell', text: message, hint: { code: 'placeholder', names }, line: text.slice(0, at).split('\n').length };
}

/** Returns the first word of an unread input line, to be reported as not found; undefined if the line is empty or calls etcdctl. */
export function nonEtcdctlCommandIn(line: string): string | undefined {
  const tokens = tokenize(line, () => 'x');
  const name = tokens.ok ? stripWrappers(tokens.value).words[0] : /^\s*([^\s()<>|&;]+)/.exec(line)?.[1];
  return name === undefined || isEtcdctl(name) ? undefined : name;
}

/** The commands of a paste that were taken for output, if this entry is the one that reports them. */
export function skippedCommandsOf(entry: QueuedInput): readonly string[] {
  return entry.is === 'command' ? (entry.skipped ?? []) : [];
}

/** Splits at any line ending. A trailing newline does not produce an empty last line. */
export function splitLines(text: string): string[] {
  const lines = text.split(/\r\n|\n|\r/);
  if (lines.length > 1 && lines.at(-1) === '') lines.pop();
  return lines;
}
