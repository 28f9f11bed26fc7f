/** Reads the session's queue as the commands that the user entered, and keeps passwords out of them. */
import { pastedInputOf } from '../parse/pastedInput.ts';
import { type QueuedInput, readEntries, type SyntaxChecker, skippedCommandsOf, splitLines } from './splitInput.ts';

/** Each command with its input lines. Comments and passwords are left out. A paste that is not split yet is one command. */
export function waitingCommands(queue: readonly QueuedInput[]): readonly string[] {
  const commands: string[][] = [];
  for (const entry of queue) {
    if (entry.is !== 'input') commands.push([textWithoutPasswords(entry)]);
    else if (!entry.isSecret) commands.at(-1)?.push(entry.text);
  }
  return commands.map((lines) => lines.join('\n')).filter((text) => /^[ \t]*[^\s#]/m.test(text));
}

/** The commands that are lost with the queue, including those that a queued paste has yet to offer. */
export function queuedCommands(queue: readonly QueuedInput[]): readonly string[] {
  return [...waitingCommands(queue), ...queue.flatMap(skippedCommandsOf)];
}

/** Like {@link readEntries}, but recognizes the passwords that are typed ahead for the last queued command. */
export function readEntriesAfter(queue: readonly QueuedInput[], text: string, check: SyntaxChecker): readonly QueuedInput[] {
  const commandIndex = queue.findLastIndex((entry) => entry.is !== 'input');
  const command = queue[commandIndex]?.text ?? '';
  const queuedInput = queue.slice(commandIndex + 1).map((entry) => entry.text);
  const lines = splitLines(text);
  const count = countPasswords(command, () => [...queuedInput, ...lines]) - queuedInput.length;
  if (count <= 0) return readEntries(text, check);
  const passwords = lines.slice(0, count).map((line): QueuedInput => ({ is: 'input', text: line, isSecret: true }));
  if (count === lines.length) return passwords;
  return [...passwords, ...readEntries(lines.slice(count).join('\n'), check)];
}

/** This matches a line that closes a block of the shell, and so is no password. */
const BLOCK_END = /^\s*(?:[})]|done|fi|esac|else|;;)(?:[\s;]|$)/;

/** Returns the entry's text. From a paste that has not been split into commands, it removes the passwords that they would read. */
export function textWithoutPasswords(entry: QueuedInput): string {
  if (entry.is !== 'script' && entry.is !== 'refused') return entry.text;
  const lines = splitLines(entry.text);
  const kept: string[] = [];
  let command = '';
  for (let at = 0; at < lines.length; at++) {
    const line = lines[at] ?? '';
    kept.push(line);
    command += line.replace(/\\$/, '');
    if (line.endsWith('\\')) continue;
    const lastPassword = at + countPasswords(command, () => lines.slice(at + 1));
    while (at < lastPassword && !BLOCK_END.test(lines[at + 1] ?? '')) at++;
    command = '';
  }
  return kept.join('\n');
}

function countPasswords(command: string, linesBelow: () => readonly string[]): number {
  const input = pastedInputOf(command, linesBelow);
  return input.isSecret ? input.count : 0;
}
