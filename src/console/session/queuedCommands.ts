/** Reads the session's queue as the commands that the user entered. */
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
