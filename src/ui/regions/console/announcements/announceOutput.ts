/**
 * Announces the output of all sessions of a console, whether or not they are shown. A command's output is announced as a whole when
 * it ends. A program that keeps running, such as a watch, is announced whenever it waits.
 */
import type { SessionLine } from '../../../../console/index.ts';
import type { Messages } from '../../../../i18n/index.ts';
import { announce } from '../../../core/announcer/announcer.ts';
import { isBlocked } from '../../../core/consoles/consolePanes.ts';
import type { ConsoleStore, ConsoleTab } from '../../../core/consoles/consoles.ts';
import { describeOutput } from './describeOutput.ts';

/** The lines of one event, and the commands of a quick script, are collected for this long; ms. */
const COLLECT_MS = 100;
/** A running program is announced at most this often, so that a busy watch leaves room for other speech; ms. */
const PROGRAM_INTERVAL_MS = 2000;
/** A longer command line is named by its start; characters. */
const MAX_NAME_LENGTH = 40;

export interface OutputContext {
  readonly messages: () => Messages;
  /** False for a run that is not on the page, or that is still replaying its journal. */
  readonly isAudible: () => boolean;
  /** False for a hint that would give away an exercise's answer. */
  readonly isDisclosed: (line: SessionLine) => boolean;
}

/** How far a session has been announced. */
interface Position {
  /** The number of the first line that has not been announced. */
  nextLine: number;
  /** The latest command whose end has been announced. */
  endedCommand: number;
  /** The latest announcement of the running program. */
  programText: string;
  isThrottled: boolean;
}

export function announceOutput(store: ConsoleStore, context: OutputContext): void {
  const positions = new Map(store.getState().tabs.map((tab) => [tab.client, endOf(tab)]));
  let isScheduled = false;

  function schedule(): void {
    if (!isScheduled) setTimeout(announceAll, COLLECT_MS);
    isScheduled = true;
  }

  function announceAll(): void {
    isScheduled = false;
    for (const tab of store.getState().tabs) {
      const position = positions.get(tab.client) ?? { nextLine: 0, endedCommand: 0, programText: '', isThrottled: false };
      positions.set(tab.client, position);
      announceEnded(tab, position);
      announceRunning(tab, position);
    }
  }

  function announceEnded(tab: ConsoleTab, position: Position): void {
    const { finished, running } = tab.session;
    const ended = finished.filter(({ command }) => command > position.endedCommand);
    const lines = takeLines(tab, position, ({ command }) => command !== running?.command);
    position.endedCommand = finished.at(-1)?.command ?? 0;
    // The page may add a notice that belongs to no command that has just ended.
    const notices = lines.filter((line) => !ended.some(({ command }) => command === line.command));
    announce(describeOutput(context.messages(), notices, ''));
    for (const { command, line: typed } of ended) {
      const ownLines = lines.filter((line) => line.command === command);
      const output = describeOutput(context.messages(), ownLines, typed);
      if (typed.trim() !== '') announce(withCommand(tab, typed, output || context.messages().announcements.noOutput));
      position.programText = '';
    }
  }

  function announceRunning(tab: ConsoleTab, position: Position): void {
    const { running } = tab.session;
    const isWaiting = isBlocked(tab) || running?.waiting?.for === 'input' || running?.waiting?.for === 'sleep';
    if (running === undefined || !isWaiting || position.isThrottled) return;
    const lines = takeLines(tab, position, () => true);
    const output = describeOutput(context.messages(), lines, running.line);
    const isEvent = lines.some((line) => line.kind === 'stdout' && line.revision !== undefined);
    // A keep-alive prints the same line without end.
    if (output === '' || (output === position.programText && !isEvent)) return;
    announce(withCommand(tab, running.line, output));
    position.programText = output;
    position.isThrottled = true;
    setTimeout(() => {
      position.isThrottled = false;
      schedule();
    }, PROGRAM_INTERVAL_MS);
  }

  /** Returns the new lines that match and may be revealed, and moves the position past them. */
  function takeLines({ session }: ConsoleTab, position: Position, matches: (line: SessionLine) => boolean): readonly SessionLine[] {
    const lines = session.lines.filter((line) => line.number >= position.nextLine && matches(line));
    position.nextLine = (lines.at(-1)?.number ?? position.nextLine - 1) + 1;
    return lines.filter(context.isDisclosed);
  }

  function withCommand({ client }: ConsoleTab, typed: string, output: string): string {
    const { announcements, clientName } = context.messages();
    const name = [...typed.trim().replaceAll(/\s+/g, ' ')];
    const shortName = name.length > MAX_NAME_LENGTH ? `${name.slice(0, MAX_NAME_LENGTH).join('')}…` : name.join('');
    return announcements.output(store.getState().tabs.length > 1 ? clientName(client) : undefined, shortName, output);
  }

  store.subscribe(({ tabs }) => {
    if (context.isAudible()) schedule();
    else for (const tab of tabs) positions.set(tab.client, endOf(tab));
  });
}

function endOf({ session }: ConsoleTab): Position {
  return { nextLine: session.nextLine, endedCommand: session.finished.at(-1)?.command ?? 0, programText: '', isThrottled: false };
}
