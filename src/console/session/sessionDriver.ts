/** Drives a console session: dispatches actions to the reducer, compiles each entry, and runs it against a target. */
import { unreachable } from '../../base/index.ts';
import { decodeNewlines } from '../parse/newlineSymbol.ts';
import { lacksPassword } from '../parse/passwords.ts';
import type { ConsoleTarget } from '../program/consoleTarget.ts';
import type { Program } from '../program/effects.ts';
import { withLocalhostAs } from '../program/endpointAddress.ts';
import { runProgram } from '../program/interpretEffects.ts';
import { pausable } from '../program/pausableClient.ts';
import type { ProgramIo, RunningProgram } from '../program/programIo.ts';
import { compileLine } from './compileCommandLine.ts';
import { loadingPlaceholder, reportRejected, reportShellNotLoaded, reportUnreadInput, reportWithheld } from './fallbackPrograms.ts';
import { startedHistory } from './history.ts';
import { queuedCommands, unansweredEntries } from './queuedCommands.ts';
import { type EarlierCall, findPassword } from './resumedPasswords.ts';
import { type SubmittedInput, withScriptedRequests } from './scriptedRequests.ts';
import { combineCheckers, type Script, type ScriptShell } from './scriptRunnerInterface.ts';
import { type SessionAction, type SessionCommand, stepSession } from './sessionReducer.ts';
import { createSession, type SessionState, statusOf } from './sessionState.ts';
import type { ShellOptions } from './shellOptions.ts';
import {
  createSyntaxChecker,
  holdsPassword,
  type InputReader,
  nonEtcdctlCommandIn,
  type QueuedInput,
  readEntries,
  readEntriesAfter,
  type SyntaxChecker,
  shownTextOf,
  skippedCommandsOf,
  summaryOf,
} from './splitInput.ts';
import { withLineHints } from './unsetVariableHints.ts';

/** A console with its session. */
export interface Shell {
  state(): SessionState;
  /** Whether a command is computing or loading, which needs no virtual time. */
  isBusy(): boolean;
  /** Whether background jobs are running and may produce more output. */
  hasJobs(): boolean;
  /** Whether a text is incomplete, so the prompt should ask for another line. */
  isIncomplete(text: string): Promise<boolean>;
  /** The text that stands for an incomplete command: the command itself, or a summary if it may hold a password. */
  shownText(text: string): string;
  /** User actions, from here on. Each is stamped with the target's current time. */
  edit(input: string): void;
  submit(text: string): void;
  historyUp(): void;
  historyDown(): void;
  clear(): void;
  /** Empties the queue without a hint, for a caller that runs or names its commands itself. */
  clearQueue(): void;
  /** Names discarded commands in the transcript. */
  reportNotRun(commands: readonly string[]): void;
  /** Ctrl-C. The transcript names what it discards: the queue, or the text at an idle prompt. */
  interrupt(): void;
  /** Ctrl-C on a command that is still being typed: clears the prompt, and leaves `text` in the transcript. */
  abandon(text: string): void;
  endOfInput(): void;
  setEndpoints(endpoints: readonly string[], env?: SessionState['env']): void;
  /** Runs the queue of a restored session. @param calls those that its first command had made, which hold its passwords */
  resume(calls?: readonly EarlierCall[]): void;
  /** Continues from another state. If that has no running command, this one is killed without a trace. The prompt's text stays. */
  replaceSession(session: SessionState): void;
  /** Says that the page has ended what this line had started. */
  reportEnded(line: string): void;
  /** Drops the lines after `at` (virtual µs), where a new branch starts. */
  cut(at: number): void;
  /** Closes the console: interrupts the running command, and kills scripts and jobs. */
  end(): void;
}

/** @param onChange called after each change of the state, also from inside the target's callbacks */
export function createShell(
  client: ConsoleTarget,
  endpoints: readonly string[],
  {
    helpTexts,
    timestampOf,
    offersGuidance = false,
    hintsForAdded,
    enrichHint = (hint) => hint,
    describeOmitted = (count) => `+${count}`,
    isReal = false,
    save = () => {},
    scripts,
    readSnapshot,
    offerRestore,
    startMember,
    canStartMember = () => true,
    loadFaults,
    initialState,
    listen = () => {},
  }: ShellOptions,
  onChange: (state: SessionState) => void,
): Shell {
  let state = initialState ?? createSession(endpoints);
  let program: RunningProgram | undefined;
  /** The running program if it is a script. It must be killed, or it would continue after a command that catches the interrupt. */
  let script: RunningProgram | undefined;
  /** The previous entry was unread input, so the `unread` hint has already been shown. */
  let hasUnreadInput = false;
  /** The earlier calls of a resumed command, by its number. */
  const earlierCalls = new Map<number, readonly EarlierCall[]>();

  const target = pausable(client, (id) => dispatch({ type: 'started', id }));
  client.onPause?.((isPaused) => (isPaused ? target.pause() : target.resume()));

  const wallTime = (): number => {
    const now = target.now();
    const wallTimeMs = Date.parse(timestampOf?.(now) ?? '');
    return Number.isNaN(wallTimeMs) ? now : wallTimeMs * 1000 + (now % 1000);
  };

  /** Commands to perform. They are drained in a loop, so a long paste does not grow the stack. */
  const pending: SessionCommand[] = [];
  let performing = false;

  const dispatch = (action: SessionAction): void => {
    const step = stepSession(state, action);
    pending.push(...step.commands);
    if (step.state !== state) {
      state = step.state;
      onChange(state);
    }
    if (performing) return;
    performing = true;
    for (let command = pending.shift(); command !== undefined; command = pending.shift()) perform(command);
    performing = false;
  };

  const isShellCommand = (name: string): boolean => scripts?.isShellCommand(name) === true;
  const checkPlain = createSyntaxChecker(isShellCommand);
  const check: SyntaxChecker = (text) => {
    const verdict = checkPlain(text);
    return verdict.is === 'complete' && scripts?.needsShell(text, state.env) === true ? { is: 'shell' } : verdict;
  };
  /** Without a shell, a line that needs one counts as complete and reports its own error when it runs. */
  const checkWithFallback: SyntaxChecker = (text) => {
    const verdict = check(text);
    return verdict.is === 'shell' && scripts === undefined ? { is: 'complete' } : verdict;
  };

  /** @param shell splits scripts too */
  const readerOf = (shell?: ScriptShell): InputReader => ({
    check: shell === undefined ? checkWithFallback : combineCheckers(check, shell.createPasteChecker(state.env)),
    isShellCommand,
    isPrompted: lacksPassword(state.env.ETCDCTL_USER, state.env.ETCDCTL_PASSWORD),
    describeOmitted,
  });
  const shownText = (text: string): string => summaryOf(text, readerOf()) ?? text;

  const submissions = new WeakMap<QueuedInput, SubmittedInput>();
  /** The queue of a restored session counts as one paste. */
  const restoredSubmission: SubmittedInput = { hasSentRequest: false };
  const addToSubmission = (entries: readonly QueuedInput[], submission: SubmittedInput): void => {
    for (const entry of entries) submissions.set(entry, submission);
  };

  const submit = (text: string): void => {
    const entries = readEntriesAfter(unansweredEntries(state), text, readerOf());
    addToSubmission(entries, { hasSentRequest: false });
    dispatch({ type: 'submit', text, entries, at: target.now() });
  };

  /** Dispatches the output of background jobs, regardless of the running command. */
  const dispatchBackground = (action: Extract<SessionAction, { type: 'output' | 'hint' }>): void => {
    listen(action);
    dispatch({ ...action, isBackground: true });
  };
  const backgroundIo: Script['backgroundIo'] = {
    stdout: (data, revision) => dispatchBackground({ type: 'output', to: 'stdout', data, revision, at: target.now() }),
    stderr: (data) => dispatchBackground({ type: 'output', to: 'stderr', data, at: target.now() }),
    hint: (hint) => dispatchBackground({ type: 'hint', hint: enrichHint(hint, state.endpoints[0]), at: target.now() }),
    started: () => {},
    waiting: () => {},
  };

  const history: Script['history'] = {
    list: () => startedHistory(state),
    clear: () => dispatch({ type: 'clearHistory' }),
  };

  const reportNotRun = (commands: readonly string[]): void => {
    if (commands.length > 0) backgroundIo.hint({ code: 'notRun', commands });
  };

  const abandon = (text: string): void => {
    // Below a running command, an echo would read as its input.
    if (state.running !== undefined) reportNotRun(queuedCommands([{ is: 'script', text: shownText(text).replace(/\n$/, '') }]));
    else dispatch({ type: 'abandon', text: shownText(text), at: target.now() });
    dispatch({ type: 'edit', input: '' });
  };

  const interrupt = (): void => {
    if (state.running === undefined && state.input !== '') abandon(decodeNewlines(state.input));
    reportNotRun(queuedCommands(state.queue));
    dispatch({ type: 'interrupt', at: target.now() });
  };

  const start = (command: number, entry: QueuedInput): void => {
    scripts?.startClock(wallTime);
    // Ignore late output from a command that a `cut` removed; another command may be running by now.
    const isCurrent = () => state.running?.command === command;
    const report = (action: SessionAction): void => {
      if (!isCurrent()) return;
      listen(action);
      dispatch(action);
    };
    const [ownEndpoint] = state.endpoints;
    const localTarget = withLocalhostAs(target, isReal ? undefined : ownEndpoint);
    const submission = submissions.get(entry) ?? restoredSubmission;
    let hasShellExited = false;
    const leaveShell = (): void => {
      hasShellExited = true;
      const commands = queuedCommands(state.queue);
      const count = commands.length;
      if (count > 0) report({ type: 'hint', hint: { code: 'leftOut', count, commands }, at: target.now() });
    };
    const io = withLineHints(shownTextOf(entry), state, {
      stdout: (data, revision) => report({ type: 'output', to: 'stdout', data, revision, at: target.now() }),
      stderr: (data) => report({ type: 'output', to: 'stderr', data, at: target.now() }),
      save: (name, data, path) => {
        scripts?.save(path, data);
        save(name, data);
      },
      ...(timestampOf === undefined ? {} : { timestampOf }),
      ...(scripts === undefined ? {} : { load: (path) => scripts.read(path), disk: scripts }),
      ...(readSnapshot === undefined ? {} : { readSnapshot }),
      ...(offerRestore === undefined ? {} : { offerRestore }),
      ...(startMember === undefined ? {} : { startMember }),
      ...(loadFaults === undefined ? {} : { loadFaults }),
      hint: (hint) => report({ type: 'hint', hint: enrichHint(hint, ownEndpoint), at: target.now() }),
      started: (id) => report({ type: 'started', id }),
      waiting: (waiting) => report({ type: 'waiting', waiting, at: target.now() }),
      exited: (exit) => {
        const commands = skippedCommandsOf(entry);
        if (commands.length > 0) report({ type: 'hint', hint: { code: 'takenForOutput', commands }, at: target.now() });
        report({ type: 'exited', exit, hasShellExited, at: target.now() });
      },
    });
    // The calls that it has already repeated hold the passwords of earlier prompts.
    const recallPassword: ProgramIo['recallPassword'] = (purpose) =>
      findPassword(earlierCalls.get(command)?.slice(state.running?.calls.length) ?? [], purpose);
    const run = (toRun: Program) =>
      runProgram(toRun, withScriptedRequests(localTarget, submission, false), { ...io, recallPassword });
    const options = {
      env: state.env,
      endpoints: state.endpoints,
      helpTexts,
      timestampOf,
      hintsForAdded,
      isReal,
      completesRestore: offerRestore !== undefined,
      canStartMember: startMember !== undefined && canStartMember(),
    };
    const setEnv = (env: SessionState['env']): void => {
      if (env !== state.env && isCurrent()) dispatch({ type: 'setEnv', env });
    };
    const unknownName = entry.is === 'input' ? nonEtcdctlCommandIn(entry.text) : undefined;
    if (unknownName !== undefined) {
      program = run(reportUnreadInput(unknownName, hasUnreadInput));
      hasUnreadInput = true;
      return;
    }
    hasUnreadInput = false;
    if (entry.is === 'refused') {
      program = run(reportRejected(entry.refusal));
      return;
    }
    if (entry.is === 'withheld') {
      program = run(reportWithheld(entry.text));
      return;
    }
    const isPlain = entry.is !== 'script' && check(entry.text).is !== 'shell' && scripts?.loaded()?.hasOptionsOrTraps() !== true;
    if (scripts === undefined || isPlain) {
      const compiled = compileLine(
        entry.text,
        { ...options, offersGuidance: offersGuidance && state.queue.length === 0 },
        statusOf(state),
      );
      setEnv(compiled.env);
      program = run(compiled.program);
      return;
    }
    const withShell = (shell: ScriptShell): void => {
      const entries = entry.is === 'script' ? readEntries(entry.text, readerOf(shell)) : [entry];
      addToSubmission(entries, submission);
      const [first] = entries;
      if (entries.length === 1 && first?.is === 'refused') program = run(reportRejected(first.refusal));
      // Expanding also replaces a summary with the commands, now that they are known.
      else if (entries.length === 1 && first?.text === entry.text && !holdsPassword(entry))
        program = script = shell.run(
          { text: entry.text, options, status: statusOf(state), setEnv, history, backgroundIo, onShellExit: leaveShell },
          withScriptedRequests(localTarget, submission, true),
          io,
        );
      else dispatch({ type: 'expandScript', entries, at: target.now() });
    };
    const shell = scripts.loaded();
    if (shell !== undefined) {
      withShell(shell);
      return;
    }
    program = loadingPlaceholder(scripts.load(), io, (loadedShell) => {
      if (!isCurrent()) return;
      if (loadedShell !== undefined) withShell(loadedShell);
      else program = run(reportShellNotLoaded());
    });
  };

  const perform = (command: SessionCommand): void => {
    switch (command.type) {
      case 'run':
        start(command.command, command.entry);
        return;
      case 'interrupt':
        program?.interrupt();
        return;
      case 'input':
        program?.write(command.data);
        return;
      case 'closeInput':
        program?.closeInput();
        return;
      default:
        unreachable(command);
    }
  };

  return {
    state: () => state,
    isBusy: () => (state.running !== undefined && program?.waiting() === undefined) || scripts?.loaded()?.isBusy() === true,
    hasJobs: () => scripts?.loaded()?.hasJobs() === true,
    isIncomplete: async (text) => {
      let entries = readEntriesAfter(unansweredEntries(state), text, readerOf());
      if (entries[0]?.is === 'script' && scripts !== undefined) {
        const shell = await scripts.load();
        entries = readEntries(text, readerOf(shell));
      }
      const [first] = entries;
      return first?.is === 'refused' && first.refusal.isOpen;
    },
    shownText,
    edit: (input) => dispatch({ type: 'edit', input }),
    submit,
    historyUp: () => dispatch({ type: 'historyUp' }),
    historyDown: () => dispatch({ type: 'historyDown' }),
    clearQueue: () => dispatch({ type: 'clearQueue' }),
    clear: () => dispatch({ type: 'clear' }),
    reportNotRun,
    interrupt,
    abandon,
    endOfInput: () => dispatch({ type: 'endOfInput' }),
    setEndpoints: (next, env = state.env) => dispatch({ type: 'setEndpoints', endpoints: next, env }),
    resume: (calls = []) => {
      earlierCalls.set(state.nextCommand, calls);
      dispatch({ type: 'resume', at: target.now() });
    },
    replaceSession: (session) => {
      state = { ...session, input: state.input, endpoints: state.endpoints };
      if (session.running === undefined) program?.kill();
      onChange(state);
    },
    reportEnded: (line) => backgroundIo.hint({ code: 'endedByPage', line }),
    cut: (at) => {
      dispatch({ type: 'cut', at });
      script?.kill();
      scripts?.loaded()?.endJobs();
    },
    end: () => {
      dispatch({ type: 'interrupt', at: target.now() });
      script?.kill();
      scripts?.loaded()?.endJobs();
    },
  };
}
