/** Reads the session's queue as the commands that the user entered. */
import type { SessionState } from './sessionState.ts';
import { holdsPassword, type QueuedInput, shownTextOf, skippedCommandsOf } from './splitInput.ts';

/** Each command with its input lines. Comments and passwords are left out. A paste that is not split yet is one command. */
export function waitingCommands(queue: readonly QueuedInput[]): readonly string[] {
  const commands: string[][] = [];
  for (const entry of queue) {
    if (entry.is !== 'input') commands.push([shownTextOf(entry)]);
    else if (!entry.isSecret) commands.at(-1)?.push(entry.text);
  }
  return commands.map((lines) => lines.join('\n')).filter((text) => /^[ \t]*[^\s#]/m.test(text));
}

/** The commands that are lost with the queue, including those that a queued paste has yet to offer. */
export function queuedCommands(queue: readonly QueuedInput[]): readonly string[] {
  return [...waitingCommands(queue), ...queue.flatMap(skippedCommandsOf)];
}

/** The queue as it may be stored. A command that has lost its passwords prompts for them. */
export function queueWithoutPasswords(queue: readonly QueuedInput[]): readonly QueuedInput[] {
  return queue.flatMap((entry): QueuedInput | readonly [] => {
    if (!holdsPassword(entry)) return entry;
    return entry.is === 'input' ? [] : { is: 'withheld', text: shownTextOf(entry) };
  });
}

/** The entries that may still ask for a password. A command that follows a stream, such as a watch, has logged in. */
export function unansweredEntries({ running, queue }: SessionState): readonly QueuedInput[] {
  if (running === undefined || running.waiting?.for === 'stream') return queue;
  // As a script, because it may have read some of its passwords.
  return [{ is: 'script', text: running.line }, ...queue];
}

/** The queue as a paste for another session. Leading passwords belong to the running command. A summary becomes a comment. */
export function queueAsPaste(queue: readonly QueuedInput[]): string {
  const start = queue.findIndex((entry) => entry.is !== 'input' || !entry.isSecret);
  const entries = start < 0 ? [] : queue.slice(start);
  return entries.map((entry) => (entry.is === 'withheld' ? `# ${entry.text}` : entry.text)).join('\n');
}
