/**
 * Runs a lesson's commands through the shell of the page's prompt. Each command has its own console, so that commands run
 * concurrently. The commands of a scene share files, functions and variables.
 */

import { type Bytes, describeFullWidth, memberName, utf8Decode } from '../base/index.ts';
import {
  type ConsoleTarget,
  createSession,
  createShell,
  type Hint,
  type RestoreFlags,
  type Scripts,
  type SessionAction,
  type SharedFiles,
  type Shell,
} from '../console/index.ts';
import { snapshotStatus } from '../engine/server/index.ts';
import { describeHelp, ENGLISH, formatHint } from '../i18n/index.ts';
import type { Signature, Value } from '../lessons/index.ts';
import { parseFaultLine } from '../runs/index.ts';
import { createScripts } from '../shell/index.ts';
import { type Caller, type Callers, MILLISECOND, type SimTime } from '../sim/index.ts';
import { nextTask } from './nextTask.ts';
import type { CommandLine } from './parseDoLines.ts';

/** The functions that conditions can call on a named command. */
export const COMMAND_FUNCTIONS = {
  ok: { parameters: ['command'], result: 'boolean' },
  failed: { parameters: ['command'], result: 'boolean' },
  waits: { parameters: ['command'], result: 'boolean' },
  took: { parameters: ['command'], result: 'time' },
  prints: { parameters: ['command'], result: 'text', isOptional: true },
  error: { parameters: ['command'], result: 'text', isOptional: true },
} as const satisfies Readonly<Record<string, Signature>>;

/** Hints that mean that the command line is wrong, as opposed to an outcome that a lesson may want to show. */
const USAGE_ERROR_HINTS: ReadonlySet<Hint['code']> = new Set<Hint['code']>([
  ...(['meant', 'ttl', 'decimalId', 'noTimeLimit', 'endsByInterrupt', 'faultInstead', 'newerApi'] as const),
  ...(['unknownCommand', 'unknownFlag', 'dashValue', 'usage', 'memberId', 'dropped', 'oldApi', 'unset', 'noEndpoints'] as const),
  ...(['foreignComment', 'leaseId'] as const),
  ...(['unclosedQuote', 'trailingBackslash', 'unsupportedShell', 'endless', 'nothingRan', 'placeholder', 'powerShell'] as const),
  ...(['notHere', 'without', 'noProgram', 'noFile', 'noInternet', 'noShell', 'noDns', 'noTls', 'notLoaded'] as const),
  ...(['txnCompare', 'txnTarget', 'txnEmptyLine', 'txnOperation', 'txnEnd'] as const),
]);

interface Command {
  readonly line: CommandLine;
  /** The journal's numbers of its requests. */
  readonly calls: Set<number | undefined>;
  readonly shell: Shell;
  readonly startedAt: SimTime;
  stdout: Bytes;
  stderr: Bytes;
  /** Of the last part that has exited; a multi-line command has several. */
  exit: { readonly isOk: boolean; readonly at: SimTime };
  hasSentRequest: boolean;
  usageErrorHint: Hint | undefined;
  /** The endpoints of a request, if none of them belongs to a member. */
  unknownEndpoints?: readonly string[];
  /** Numbers of lines that `takeOutput` has returned. */
  readonly reported: { stdout: number; stderr: number };
}

export class CommandRunner {
  readonly #callers: Callers;
  readonly #epochMs: number;
  readonly #isMember: (endpoint: string) => boolean;
  readonly #scripts: Scripts;
  /** The latest command of each name. */
  readonly #byName = new Map<string, Command>();
  /** Commands that have done something since they were last checked. */
  readonly #changed = new Set<Command>();
  readonly #running = new Set<Command>();
  /** Variables that commands have set. */
  readonly #variables = new Map<string, string>();
  /** For each client, from 1, those of its commands. */
  readonly #pauseListeners: ((isPaused: boolean) => void)[][] = [];
  /** The number of each named client that has run a command. */
  readonly namedClients = new Map<string, number>();
  /** Called when `etcdutl snapshot restore` has succeeded. */
  onRestore: ((file: Bytes, flags: RestoreFlags) => void) | undefined;

  /** @param epochMs wall time at the start of the run */
  constructor(callers: Callers, epochMs: number, isMember: (endpoint: string) => boolean, sharedFiles?: SharedFiles) {
    this.#scripts = createScripts({ reportsHiddenErrors: true, sharedFiles });
    this.#isMember = isMember;
    this.#callers = callers;
    this.#epochMs = epochMs;
  }

  /** The files that the commands share. */
  get files(): Pick<Scripts, 'save' | 'read'> {
    return this.#scripts;
  }

  /** Clients are numbered from 1. A command that names none has its own. */
  hasClient(client: number): boolean {
    return client <= this.#pauseListeners.length;
  }

  /** Whether the command of this name has made this call of the journal. */
  hasCall(name: string, call: number): boolean {
    return this.#byName.get(name)?.calls.has(call) ?? false;
  }

  /** Starts a command; call {@link settle} next. @param memberIds hex ids by member name, for `$n1` */
  start(line: CommandLine, memberIds: Readonly<Record<string, string>>): void {
    const caller = this.#callerOf(line);
    const recorded = <Handle extends { readonly id: number | undefined }>(handle: Handle): Handle => {
      command.calls.add(handle.id);
      return handle;
    };
    const checked = <Call extends { readonly endpoints: readonly string[] }>(call: Call): Call => {
      if (!call.endpoints.some(this.#isMember)) command.unknownEndpoints ??= call.endpoints;
      this.#changed.add(command);
      return call;
    };
    const target: ConsoleTarget = {
      ...caller,
      request: (call, ...callbacks) => recorded(caller.request(checked(call), ...callbacks)),
      openStream: (stream, ...callbacks) => recorded(caller.openStream(checked(stream), ...callbacks)),
    };
    const endpoints = [`${memberName(line.member)}:2379`];
    const printedIds = [...this.#byName]
      .filter(([name]) => /^\w+$/.test(name))
      .map(([name, { stdout }]) => [name, /\b[0-9a-f]{14,16}\b/.exec(stdout)?.[0] ?? '']);
    const env = { kib: 'x'.repeat(1024), ...Object.fromEntries([...printedIds, ...this.#variables]), ...memberIds };
    let previousEnv: Readonly<Record<string, string>> = env;
    const shell = createShell(
      target,
      endpoints,
      {
        initialState: createSession(endpoints, env),
        scripts: this.#scripts,
        helpTexts: (key) => describeHelp(ENGLISH, key),
        readSnapshot: async (file) => snapshotStatus(file),
        offerRestore: this.onRestore && ((_name, file, flags) => this.onRestore?.(file, flags)),
        timestampOf: (at) => this.#timestampOf(at),
        listen: (action) => this.#record(command, action),
      },
      (state) => {
        if (state.env === previousEnv) return;
        for (const name of Object.keys(previousEnv)) if (!Object.hasOwn(state.env, name)) this.#variables.delete(name);
        for (const [name, value] of Object.entries(state.env)) if (previousEnv[name] !== value) this.#variables.set(name, value);
        previousEnv = state.env;
      },
    );
    const startedAt = target.now();
    const command: Command = {
      line,
      calls: new Set(),
      shell,
      startedAt,
      stdout: '',
      stderr: '',
      exit: { isOk: true, at: startedAt },
      hasSentRequest: false,
      usageErrorHint: undefined,
      reported: { stdout: 0, stderr: 0 },
    };
    this.#byName.set(line.name, command);
    this.#running.add(command);
    shell.submit(line.command);
  }

  /**
   * Waits until every command has exited or is waiting for virtual time, so that the shell's asynchronous work takes no virtual
   * time and the run stays deterministic. Throws a `LessonError` for a command that cannot run.
   */
  async settle(): Promise<void> {
    while (this.#isBusy()) await nextTask();
    for (const command of this.#changed) {
      if (!isRunning(command)) this.#running.delete(command);
      const why = this.#whyUnrunnable(command);
      if (why === undefined) continue;
      const { node, command: text } = command.line;
      const fault = parseFaultLine(text)?.ok && `a fault has no member and $ before it: write “${text}”`;
      node.fail([`cannot run “${text.split('\n')[0]}”: ${fault || why}`, describeFullWidth(text)].filter(Boolean).join('; '));
    }
    this.#changed.clear();
  }

  hasRunning(): boolean {
    return this.#running.size > 0;
  }

  /** Whether a running command line may still start another command. */
  hasRunningScript(): boolean {
    return [...this.#running].some(({ line }) => /[;&|\n]|\.sh\b/.test(line.command));
  }

  /** Evaluates one of {@link COMMAND_FUNCTIONS}; undefined for any other function. */
  call(functionName: string, commandName: string, now: SimTime): Value | undefined {
    const command = this.#byName.get(commandName);
    if (command === undefined) return undefined;
    const exit = isRunning(command) ? undefined : command.exit;
    switch (functionName) {
      case 'ok':
        return exit?.isOk === true;
      case 'failed':
        return exit?.isOk === false;
      case 'waits':
        return exit === undefined;
      case 'took':
        return (exit?.at ?? now) - command.startedAt;
      case 'prints':
        return inOneLine(command.stdout);
      case 'error':
        return inOneLine(command.stderr).replace(/^.*Error: /, '');
      default:
        return undefined;
    }
  }

  /** The lines printed since the last call, each as `NAME: LINE`. */
  takeOutput(): readonly string[] {
    return [...this.#byName].flatMap(([name, command]) =>
      (['stdout', 'stderr'] as const).flatMap((stream) => {
        const lines = linesOf(command[stream]).slice(command.reported[stream]);
        command.reported[stream] += lines.length;
        return lines.map((line) => `${name}: ${line}`);
      }),
    );
  }

  /** A client has one pause listener, which here notifies all of its commands. */
  #callerOf({ clientName }: CommandLine): Caller {
    const client = this.namedClients.get(clientName ?? '') ?? this.#pauseListeners.push([]);
    if (clientName !== undefined) this.namedClients.set(clientName, client);
    const caller = this.#callers.of(client);
    const listeners = this.#pauseListeners[client - 1] ?? [];
    return {
      ...caller,
      onPause(listener) {
        listeners.push(listener);
        caller.onPause((isPaused) => {
          for (const each of listeners) each(isPaused);
        });
      },
    };
  }

  #isBusy(): boolean {
    return this.#scripts.loaded()?.isBusy() === true || [...this.#running].some(({ shell }) => shell.isBusy());
  }

  #record(command: Command, action: SessionAction): void {
    this.#changed.add(command);
    if (action.type === 'output') command[action.to] += action.data;
    else if (action.type === 'started') command.hasSentRequest = true;
    else if (action.type === 'hint' && USAGE_ERROR_HINTS.has(action.hint.code)) command.usageErrorHint ??= action.hint;
    else if (action.type === 'exited') command.exit = { isOk: action.exit.code === 0, at: action.at };
  }

  #whyUnrunnable(command: Command): string | undefined {
    const { line, shell, usageErrorHint, exit, hasSentRequest } = command;
    const errors = linesOf(command.stderr);
    if (usageErrorHint !== undefined) return [errors[0], formatHint(ENGLISH, usageErrorHint)].filter(Boolean).join('; ');
    if (command.unknownEndpoints !== undefined) return `no member listens at ${command.unknownEndpoints.join(', ')}`;
    if (shell.state().running?.waiting?.for === 'input')
      return 'it waits for typed input; pass an argument, a pipe or a here-document';
    // For `lease` or `lease grnat`, etcdctl prints its help and exits with 0.
    if (!hasSentRequest && /^COMMANDS:$/m.test(command.stdout) && !/\b(?:help|h)\b/.test(line.command))
      return 'the subcommand is unknown or missing';
    // The shell and its utilities prefix errors with their own name. A pipeline's exit code may hide these.
    const utilityError = errors.find((error) => {
      const [, name] = /^([\w.-]+): /.exec(error) ?? [];
      return name !== undefined && (name === 'bash' || (this.#scripts.isShellCommand(name) && line.command.includes(name)));
    });
    const failedLocally = !isRunning(command) && !exit.isOk && !hasSentRequest;
    return utilityError ?? (failedLocally ? errors[0] : undefined);
  }

  #timestampOf(at: SimTime): string {
    const iso = new Date(this.#epochMs + Math.floor(at / MILLISECOND)).toISOString();
    return `${iso.slice(0, -1)}${String(at % MILLISECOND).padStart(3, '0')}Z`;
  }
}

function isRunning({ shell }: Command): boolean {
  return shell.state().running !== undefined;
}

/** Omits empty lines and the client library's JSON log. */
function linesOf(output: Bytes): readonly string[] {
  return utf8Decode(output)
    .split('\n')
    .filter((line) => line !== '' && !line.startsWith('{"level"'));
}

function inOneLine(output: Bytes): string {
  return utf8Decode(output).trim().replace(/\s+/g, ' ');
}
