/**
 * Announces the output of all sessions of a console, whether or not they are shown. A command's output is announced as a whole when
 * it ends. A program that keeps running, such as a watch, is announced whenever it waits.
 */

import { truncate } from '../../../../base/index.ts';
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
/** A longer command line is named by its start; characters, with the ellipsis. */
const MAX_NAME_LENGTH = 41;

export interface OutputContext {
  readonly messages: () => Messages;
  /** False for a run that is not on the page, or that is still replaying its journal. */
  readonly isAudible: () => boolean;
  /** False for a hint that would give away an exercise's answer. */
  readonly isDisclosed: (line: SessionLine) => boolean;
}

/** How far a session has been announced. */
interface Position {
  /** The number of the first line that has not been collected. */
  nextLine: number;
  /** The collected lines that have not been announced. */
  pending: readonly SessionLine[];
  /** The latest command whose end has been announced. */
  endedCommand: number;
  /** The latest announcement of a program that keeps running. */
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
      const position = positions.get(tab.client) ?? positionAt(0, 0);
      positions.set(tab.client, position);
      const lines = tab.session.lines.filter((line) => line.number >= position.nextLine && context.isDisclosed(line));
      position.pending = [...position.pending, ...lines];
      position.nextLine = tab.session.nextLine;
      announceEnded(tab, position);
      if (!position.isThrottled) announceRunning(tab, position);
    }
  }

  function announceEnded(tab: ConsoleTab, position: Position): void {
    const messages = context.messages();
    for (const { command, line: typed } of tab.session.finished) {
      if (command <= position.endedCommand) continue;
      position.endedCommand = command;
      position.programText = '';
      const lines = takeLines(position, (line) => line.command === command);
      const output = describeOutput(messages, lines, typed);
      if (typed.trim() !== '') announce(withCommand(tab, typed, output || messages.announcements.noOutput));
    }
  }

  /** The lines of a command that is not running come from a background job, or are a notice of the page. */
  function announceRunning(tab: ConsoleTab, position: Position): void {
    const { running } = tab.session;
    const isWaiting = isBlocked(tab) || running?.waiting?.for === 'input' || running?.waiting?.for === 'sleep';
    const lines = takeLines(position, ({ command }) => isWaiting || command !== running?.command);
    const typed = running !== undefined && lines.every(({ command }) => command === running.command) ? running.line : '';
    const output = describeOutput(context.messages(), lines, typed);
    const text = typed === '' ? output : withCommand(tab, typed, output);
    const isEvent = lines.some((line) => line.kind === 'stdout' && line.revision !== undefined);
    // A keep-alive prints the same line without end.
    if (output === '' || (text === position.programText && !isEvent)) return;
    announce(text);
    position.programText = text;
    position.isThrottled = true;
    setTimeout(() => {
      position.isThrottled = false;
      schedule();
    }, PROGRAM_INTERVAL_MS);
  }

  function withCommand({ client }: ConsoleTab, typed: string, output: string): string {
    const { announcements, clientName } = context.messages();
    const shortName = truncate(typed.trim().replaceAll(/\s+/g, ' '), MAX_NAME_LENGTH);
    return announcements.output(store.getState().tabs.length > 1 ? clientName(client) : undefined, shortName, output);
  }

  store.subscribe(({ tabs }) => {
    if (context.isAudible()) schedule();
    else for (const tab of tabs) positions.set(tab.client, endOf(tab));
  });
}

function takeLines(position: Position, matches: (line: SessionLine) => boolean): readonly SessionLine[] {
  const lines = position.pending.filter(matches);
  position.pending = position.pending.filter((line) => !matches(line));
  return lines;
}

function endOf({ session }: ConsoleTab): Position {
  return positionAt(session.nextLine, session.finished.at(-1)?.command ?? 0);
}

function positionAt(nextLine: number, endedCommand: number): Position {
  return { nextLine, pending: [], endedCommand, programText: '', isThrottled: false };
}
