/**
 * The pure reducer of a console session's state. It returns commands for its driver to perform.
 * Lines carry the virtual time at which they appeared, so the page can hide those after the playhead.
 */
import { type Bytes, unreachable, utf8Decode, utf8Encode } from '../../base/index.ts';
import { markAbandoned } from '../parse/abandonedLine.ts';
import { isCommandLine } from '../parse/classifyLine.ts';
import { type Hint, repetitionScopeOf } from '../program/hints.ts';
import { isNeedless } from '../program/keyGuesses.ts';
import type { ProgramExit, Waiting } from '../program/programIo.ts';
import { addToHistory, expandInHistory, MAX_HISTORY } from './history.ts';
import type { FinishedCommand, LineBase, RunningCommand, SessionLine, SessionState } from './sessionState.ts';
import { type QueuedInput, shownTextOf, skippedCommandsOf, splitLines } from './splitInput.ts';

/** The oldest scrollback lines beyond this limit are dropped. */
const MAX_LINES = 5000;

export type SessionAction =
  /** The prompt's text changed. */
  | { readonly type: 'edit'; readonly input: string }
  /** Enter, or a paste. If the running command is reading, it receives `text`; otherwise the entries run in order. */
  | { readonly type: 'submit'; readonly text: string; readonly entries: readonly QueuedInput[]; readonly at: number }
  /** From the driver: replaces the running script with these entries, as if each had been entered separately. */
  | { readonly type: 'expandScript'; readonly entries: readonly QueuedInput[]; readonly at: number }
  | { readonly type: 'historyUp' }
  | { readonly type: 'historyDown' }
  /** `history -c`. */
  | { readonly type: 'clearHistory' }
  /** Ctrl-L. */
  | { readonly type: 'clear' }
  | { readonly type: 'clearQueue' }
  /** Ctrl-C: interrupts the running command and clears the queue, or clears the input if nothing is running. */
  | { readonly type: 'interrupt'; readonly at: number }
  /** From the driver: echoes a text that Ctrl-C abandoned at the idle prompt. */
  | { readonly type: 'abandon'; readonly text: string; readonly at: number }
  /** Ctrl-D: closes the running command's standard input. */
  | { readonly type: 'endOfInput' }
  | { readonly type: 'setEndpoints'; readonly endpoints: readonly string[]; readonly env?: SessionState['env'] }
  | { readonly type: 'setEnv'; readonly env: Readonly<Record<string, string>> }
  /** Runs the queue of a restored session. */
  | { readonly type: 'resume'; readonly at: number }
  /** A new branch starts at `at`: drops later lines and interrupts the running command. */
  | { readonly type: 'cut'; readonly at: number }
  /** From the driver: output and events of the running command. */
  | {
      readonly type: 'output';
      readonly to: 'stdout' | 'stderr';
      readonly data: Bytes;
      readonly revision?: number | undefined;
      /** The output is from a background job, so it may arrive while no command is running. */
      readonly isBackground?: boolean;
      readonly at: number;
    }
  | { readonly type: 'hint'; readonly hint: Hint; readonly isBackground?: boolean; readonly at: number }
  | { readonly type: 'started'; readonly id: number }
  | { readonly type: 'waiting'; readonly waiting: Waiting | undefined; readonly at: number }
  /** `hasShellExited`: the shell itself has exited, so the queue is dropped. */
  | { readonly type: 'exited'; readonly exit: ProgramExit; readonly hasShellExited?: boolean; readonly at: number };

/** A side effect for the driver to perform after an action, in order. */
export type SessionCommand =
  | { readonly type: 'run'; readonly command: number; readonly entry: QueuedInput }
  | { readonly type: 'interrupt' }
  /** Text for the running command's standard input. */
  | { readonly type: 'input'; readonly data: Bytes }
  | { readonly type: 'closeInput' };

export interface SessionStep {
  readonly state: SessionState;
  readonly commands: readonly SessionCommand[];
}

/** Returns the next state and the commands to perform. Never throws; an action that does not apply changes nothing. */
export function stepSession(state: SessionState, action: SessionAction): SessionStep {
  switch (action.type) {
    case 'edit':
      return withoutCommands({ ...state, input: action.input, historyAt: undefined });
    case 'submit':
      return submit(state, action);
    case 'resume':
      return state.running === undefined ? runNext(state, action.at) : withoutCommands(state);
    case 'expandScript':
      return expandScript(state, action.entries, action.at);
    case 'historyUp':
      return withoutCommands(walkHistory(state, -1));
    case 'historyDown':
      return withoutCommands(walkHistory(state, 1));
    case 'clearHistory':
      return withoutCommands({ ...state, history: addToHistory([], state.queue), historyAt: undefined });
    case 'clear':
      return withoutCommands({ ...state, lines: [] });
    case 'clearQueue':
      return withoutCommands({ ...state, queue: [] });
    case 'interrupt':
      if (state.running === undefined) return withoutCommands({ ...state, input: '', historyAt: undefined, queue: [] });
      // A partly typed password would become visible at the next prompt.
      return { state: { ...state, queue: [], input: wantsSecret(state) ? '' : state.input }, commands: [{ type: 'interrupt' }] };
    case 'abandon':
      return withoutCommands(addAbandonedLine(state, action.text, action.at));
    case 'endOfInput':
      return { state, commands: state.running === undefined ? [] : [{ type: 'closeInput' }] };
    case 'setEndpoints':
      return withoutCommands({ ...state, endpoints: action.endpoints, env: action.env ?? state.env });
    case 'setEnv':
      return withoutCommands({ ...state, env: action.env });
    case 'cut':
      return cut(state, action.at);
    case 'output':
      // Ignore late output from a command that a `cut` removed.
      if (state.running === undefined && action.isBackground !== true) return withoutCommands(state);
      return withoutCommands(addOutput(state, action));
    case 'hint':
      if ((state.running === undefined && action.isBackground !== true) || isOmittedHint(state, action.hint))
        return withoutCommands(state);
      return withoutCommands(
        addLine(
          state,
          (base) => ({ ...base, command: state.running?.command ?? state.nextCommand - 1, kind: 'hint', hint: action.hint }),
          action.at,
        ),
      );
    case 'started':
      if (state.running === undefined) return withoutCommands(state);
      return withoutCommands({ ...state, running: { ...state.running, calls: [...state.running.calls, action.id] } });
    case 'waiting':
      if (state.running === undefined) return withoutCommands(state);
      return feedQueuedInput({ ...state, running: { ...state.running, waiting: action.waiting } }, action.at);
    case 'exited':
      return exited(action.hasShellExited === true ? { ...state, queue: [] } : state, action.exit, action.at);
    default:
      return unreachable(action);
  }
}

/** Returns the state before the running command started, with that command and its input first in the queue, for another shell. */
export function requeueRunningCommand(state: SessionState): SessionState {
  const { running } = state;
  if (running === undefined) return state;
  const lines = state.lines.filter((line) => line.command !== running.command);
  // The rerun produces the same lines, so reuse their numbers.
  const nextLine = state.lines.find((line) => line.command === running.command)?.number ?? state.nextLine;
  const echoes = state.lines.flatMap((line) => (line.kind === 'echo' && line.command === running.command ? line.text : []));
  const read = echoes.includes(running.line) ? echoes.slice(echoes.indexOf(running.line) + 1) : [];
  const input = read.map((text): QueuedInput => ({ is: 'input', text, isSecret: false, wasEchoed: true }));
  const queue: readonly QueuedInput[] = [{ is: 'command', text: running.line, isUnread: true }, ...input, ...state.queue];
  return { ...state, running: undefined, nextCommand: running.command, lines, nextLine, queue };
}

/** Returns the command that was running at `end` (µs). */
export function commandAt({ running, finished }: SessionState, end: number): RunningCommand | FinishedCommand | undefined {
  if (running !== undefined && running.since <= end) return running;
  return finished.find(({ since, until }) => since < end && until >= end);
}

/** Whether the running command is reading standard input. */
export function wantsInput(state: SessionState): boolean {
  const waiting = state.running?.waiting;
  return waiting !== undefined && (waiting.for === 'input' || (waiting.for === 'stream' && waiting.input));
}

/** Whether the running command is reading a password, which must not be echoed. */
export function wantsSecret(state: SessionState): boolean {
  const waiting = state.running?.waiting;
  return waiting?.for === 'input' && waiting.secret;
}

/** Whether this hint has nothing to say, or is shown only once, per session or per command, and is already in the scrollback. */
export function isOmittedHint({ lines, nextCommand }: SessionState, hint: Hint): boolean {
  if (isNeedless(hint)) return true;
  if (hint.code === 'notConnected') return hint.members.length === 0;
  const scope = repetitionScopeOf(hint);
  const isSame = (line: SessionLine) => line.kind === 'hint' && JSON.stringify(line.hint) === JSON.stringify(hint);
  return scope !== undefined && lines.some((line) => (scope === 'session' || line.command === nextCommand - 1) && isSame(line));
}

function withoutCommands(state: SessionState): SessionStep {
  return { state, commands: [] };
}

function submit(state: SessionState, { text, entries, at }: Extract<SessionAction, { type: 'submit' }>): SessionStep {
  if (wantsInput(state)) return sendInput({ ...state, input: '' }, text, text, at);
  const history = addToHistory(state.history, entries);
  const next = { ...state, input: '', history, historyAt: undefined, draft: '', queue: [...state.queue, ...entries] };
  return next.running === undefined ? runNext(next, at) : withoutCommands(next);
}

function expandScript(state: SessionState, entries: readonly QueuedInput[], at: number): SessionStep {
  const { running } = state;
  if (running === undefined) return withoutCommands(state);
  const lines = state.lines.filter((line) => line.command !== running.command);
  const history = expandInHistory(state.history, running.line, entries);
  const queue = [...entries, ...state.queue];
  return runNext({ ...state, running: undefined, nextCommand: running.command, lines, history, queue }, at);
}

/** Sends a text to the running command's standard input. @param echo undefined for a password */
function sendInput(state: SessionState, text: string, echo: string | undefined, at: number): SessionStep {
  // Like a terminal with echo off, show neither the password nor its newline.
  const echoed = echo === undefined || wantsSecret(state) ? [] : splitLines(echo);
  let next = state;
  for (const line of echoed) next = addLine(next, (base) => ({ ...base, kind: 'echo', text: line }), at);
  return { state: next, commands: [{ type: 'input', data: utf8Encode(`${splitLines(text).join('\n')}\n`) }] };
}

/** Feeds the next queued line to a command that is reading, and removes that line from the history. */
function feedQueuedInput(state: SessionState, at: number): SessionStep {
  const [entry, ...queue] = state.queue;
  if (entry === undefined || !wantsInput(state)) return withoutCommands(state);
  if (entry.is === 'input' && entry.wasEchoed && wantsSecret(state)) return withoutCommands(state);
  // Never consume a command as a password; prompt the user instead.
  if (entry.is === 'command' && (entry.isUnread || (wantsSecret(state) && isCommandLine(entry.text))))
    return withoutCommands(state);
  const shown = shownTextOf(entry);
  const historyIndex = entry.is === 'input' ? -1 : state.history.lastIndexOf(shown);
  const history = state.history.filter((_, index) => index !== historyIndex);
  return sendInput({ ...state, queue, history }, entry.text, entry.is === 'input' && entry.isSecret ? undefined : shown, at);
}

/** Takes entries from the queue until one starts running. Blank lines only echo a prompt; unread passwords are dropped. */
function runNext(state: SessionState, at: number): SessionStep {
  let next = state;
  for (let [entry, ...queue] = next.queue; entry !== undefined; [entry, ...queue] = next.queue) {
    if (entry.is === 'input' && entry.isSecret) {
      next = { ...next, queue };
      continue;
    }
    const line = shownTextOf(entry);
    if (line.trim() === 'clear') {
      next = { ...next, queue, lines: [] };
      continue;
    }
    const command = next.nextCommand;
    next = addLine({ ...next, queue }, (base) => ({ ...base, command, kind: 'echo', text: line }), at);
    if (line.trim() === '' && skippedCommandsOf(entry).length === 0) continue;
    const running: RunningCommand = { command, line, since: at, waiting: undefined, calls: [] };
    return { state: { ...next, nextCommand: command + 1, running }, commands: [{ type: 'run', command, entry }] };
  }
  return withoutCommands(next);
}

function exited(state: SessionState, exit: ProgramExit, at: number): SessionStep {
  const { running } = state;
  if (running === undefined) return withoutCommands(state);
  let next = closeOpenLine(state);
  if (exit.code !== 0) next = addExitLine(next, exit, at);
  const { command, line, since, calls } = running;
  const finished = [...next.finished, { command, line, since, until: at, exit, calls }].slice(-MAX_HISTORY);
  return runNext({ ...next, running: undefined, finished }, at);
}

/** The hint about a discarded queue appears at once, because a program may outlive Ctrl-C. If it does not, its ^C comes first. */
function addExitLine(state: SessionState, exit: ProgramExit, at: number): SessionState {
  const exitLine = (base: LineBase): SessionLine => ({ ...base, kind: 'exit', exit });
  const last = state.lines.at(-1);
  if (last?.kind !== 'hint' || last.hint.code !== 'notRun') return addLine(state, exitLine, at);
  const withExit = addLine({ ...state, lines: state.lines.slice(0, -1) }, exitLine, at);
  return addLine(withExit, (base) => ({ ...last, ...base }), at);
}

/** The line uses up a command number, or the next command would count as its input. */
function addAbandonedLine(state: SessionState, text: string, at: number): SessionState {
  const next = addLine(state, (base) => ({ ...base, kind: 'echo', text: markAbandoned(text) }), at);
  return { ...next, nextCommand: next.nextCommand + 1 };
}

function cut(state: SessionState, at: number): SessionStep {
  const commands: SessionCommand[] = state.running === undefined ? [] : [{ type: 'interrupt' }];
  const lines = state.lines.filter((line) => line.at <= at);
  const finished = state.finished.filter((command) => command.since <= at);
  return { state: { ...closeOpenLine({ ...state, lines }), running: undefined, finished, queue: [] }, commands };
}

function walkHistory(state: SessionState, direction: 1 | -1): SessionState {
  // A partly typed password would be saved as the draft.
  if (wantsSecret(state)) return state;
  const at = state.historyAt ?? state.history.length;
  const to = at + direction;
  if (to < 0 || to > state.history.length) return state;
  const draft = state.historyAt === undefined ? state.input : state.draft;
  const entry = state.history[to];
  if (entry === undefined) return { ...state, input: draft, historyAt: undefined, draft };
  return { ...state, input: entry, historyAt: to, draft };
}

function addLine(state: SessionState, make: (base: LineBase) => SessionLine, at: number): SessionState {
  const closed = closeOpenLine(state);
  const line = make({ number: state.nextLine, command: state.running?.command ?? state.nextCommand, at });
  return { ...closed, nextLine: state.nextLine + 1, lines: [...closed.lines, line].slice(-MAX_LINES) };
}

/** Splits output into lines. A last line without a newline stays open for more output on the same channel. */
function addOutput(state: SessionState, { to, data, revision, at }: Extract<SessionAction, { type: 'output' }>): SessionState {
  if (data === '') return state;
  const parts = data.split('\n');
  const open = parts.pop() ?? ''; // what follows the last newline
  const last = state.lines.at(-1);
  const continued = last !== undefined && last.kind === to && last.open ? last : undefined;
  const before = continued === undefined ? closeOpenLine(state).lines : state.lines.slice(0, -1);
  const fresh: SessionLine[] = [];
  let nextLine = state.nextLine;
  const add = (part: Bytes, isOpen: boolean): void => {
    if (continued !== undefined && fresh.length === 0) {
      const whole = continued.data + part;
      fresh.push({ ...continued, data: whole, text: textOf(whole), open: isOpen });
    } else {
      const command = state.running?.command ?? state.nextCommand - 1;
      const line = { number: nextLine++, command, at, kind: to, data: part, text: textOf(part), open: isOpen };
      fresh.push(revision === undefined ? line : { ...line, revision });
    }
  };
  for (const part of parts) add(part, false);
  if (open !== '') add(open, true);
  return { ...state, nextLine, lines: [...before, ...fresh].slice(-MAX_LINES) };
}

/** Returns the visible text of a line: as in a terminal, a carriage return restarts it. */
function textOf(data: Bytes): string {
  const shown = data.replace(/\r+$/, '');
  return utf8Decode(shown.slice(shown.lastIndexOf('\r') + 1));
}

function closeOpenLine(state: SessionState): SessionState {
  const last = state.lines.at(-1);
  if (last === undefined || (last.kind !== 'stdout' && last.kind !== 'stderr') || !last.open) return state;
  return { ...state, lines: [...state.lines.slice(0, -1), { ...last, open: false }] };
}
