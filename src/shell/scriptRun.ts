/** Runs one script in just-bash, in virtual time, with the console's etcdctl and curl. Handles Ctrl-C, `exit` and traps. */
import type { ScriptNode, StatementNode } from 'just-bash';
import { Bash, type ExecResult } from 'just-bash/browser';
import { type Bytes, utf8Encode } from '../base/index.ts';
import {
  type ConsoleTarget,
  type Hint,
  type ProgramExit,
  type ProgramIo,
  pausable,
  type RunningProgram,
  type Script,
  type Waiting,
} from '../console/index.ts';
import { commandsOf } from './commands/registry.ts';
import { preprocessSource } from './rewrite/preprocess.ts';
import { INTERNAL_COMMANDS, LAST_JOB, rewrite } from './rewrite/rewrite.ts';
import { isDefinition, nameOf, sourcesIn } from './rewrite/syntaxTree.ts';
import { SHELL, STREAMS_VARIABLE, TRACED } from './rewrite/trackRedirections.ts';
import { rewriteErrorHandling } from './session/errorHandling.ts';
import type { Job } from './session/jobs.ts';
import { showResult } from './session/routeOutput.ts';
import { type Context, isInternalVariable, never, type ShellHost, variablesIn } from './session/scriptHostInterface.ts';
import type { SessionState } from './session/sessionState.ts';
import { toBytes } from './system/binaryText.ts';
import { largestHeadSize } from './system/parseSize.ts';
import { HOME } from './system/paths.ts';
import { HOSTNAME } from './utilities/randomAndSystemInfo.ts';

/** A background job: already rewritten statements of the parent script. */
interface JobScript {
  readonly statements: readonly StatementNode[];
  readonly jobs: StatementNode[];
  readonly folder: string;
}
/** The placeholder that those statements replace. */
const PART = '__part';

/** A running script. */
export class ScriptRun implements RunningProgram, ShellHost {
  readonly session: SessionState;
  readonly script: Script;
  readonly target: ConsoleTarget;
  readonly io: ProgramIo;
  readonly shell: string;
  readonly #part: JobScript | undefined;
  readonly #abort = new AbortController();
  /** The foreground program, or else the current wait. A script waits for one thing at a time. */
  #program: RunningProgram | undefined;
  /** The program that `timeout` has signalled last. */
  #signalled: RunningProgram | undefined;
  #pause: { readonly getWaiting: () => Waiting | undefined; readonly cancel: () => void } | undefined;
  readonly #kills: (() => void)[] = [];
  /** The stream letters of an enclosing command such as `bash -c` or `xargs`. */
  #outerStreams = '';
  /** The background statements, indexed as `__job N` refers to them. */
  readonly #jobs: StatementNode[];
  #functions: readonly StatementNode[] = [];
  /** The initial variables, and the variables as the most recent command saw them. */
  #initialVariables: ReadonlyMap<string, string> = new Map();
  #lastVariables: readonly [name: string, value: string][] = [];
  /** The last line has run, so the shell did not exit early. */
  #isFinished = false;
  /** Interrupted: no further command starts. */
  #isStopped = false;
  #isOver = false;
  /** Input typed before any program read it. */
  #typed: Bytes = '';
  #isClosed = false;

  constructor(session: SessionState, script: Script, target: ConsoleTarget, io: ProgramIo, part?: JobScript) {
    this.session = session;
    this.script = script;
    this.target = target;
    this.io = io;
    this.shell = script.options.env[SHELL] ?? '';
    this.#part = part;
    this.#jobs = part?.jobs ?? [];
    this.#start().then(
      (exit) => this.#end(exit),
      (error: unknown) => {
        // Report unexpected exceptions from just-bash as shell errors.
        this.io.stderr(utf8Encode(`bash: ${error instanceof Error ? error.message : String(error)}\n`));
        this.#end({ code: 2, signal: undefined });
      },
    );
  }

  waiting(): Waiting | undefined {
    if (this.#isOver) return undefined;
    return this.#program === undefined ? this.#pause?.getWaiting() : this.#program.waiting();
  }

  write(data: Bytes): void {
    if (this.#program === undefined) this.#typed += data;
    else this.#program.write(data);
  }

  closeInput(): void {
    if (this.#program === undefined) this.#isClosed = true;
    else this.#program.closeInput();
  }

  /** If the program catches the signal and exits by itself, the script continues, as in bash. */
  interrupt(): void {
    if (this.#program === undefined) this.stop('SIGINT');
    else this.#program.interrupt();
  }

  kill(): void {
    this.stop('SIGKILL');
  }

  signalProgram(signal: 'SIGINT' | 'SIGKILL'): boolean {
    const program = this.#program;
    this.#signalled = program;
    if (signal === 'SIGINT') program?.interrupt();
    else program?.kill();
    return program !== undefined;
  }

  propagateInterrupt(program: RunningProgram, exit: ProgramExit | undefined): boolean {
    const isInterrupted = exit?.signal === 'SIGINT' && program !== this.#signalled;
    if (isInterrupted) this.stop('SIGINT');
    return isInterrupted;
  }

  /** The running command may still write its file; after that only a trap's action runs. */
  stop(signal: 'SIGINT' | 'SIGKILL'): void {
    if (this.#isOver) return;
    const exit: ProgramExit = { code: undefined, signal };
    if (this.#isStopped) {
      this.#program?.kill();
      this.#end(exit);
      return;
    }
    this.#isStopped = true;
    const lastVariables = this.#lastVariables;
    if (lastVariables.length > 0) this.#keep(lastVariables);
    const program = this.#program;
    this.#program = undefined;
    const trap = signal === 'SIGINT' ? this.session.traps.get('INT') : undefined;
    if (trap === undefined || trap === '') this.#end(exit);
    else {
      this.session.traps.delete('INT');
      void this.#runTrap(trap, Object.fromEntries(lastVariables)).then(() => {
        this.session.traps.set('INT', trap);
        this.#end(exit);
      });
    }
    program?.kill();
    for (const kill of this.#kills) kill();
    this.#pause?.cancel();
    this.#pause = undefined;
    setTimeout(() => this.#abort.abort(), 0);
  }

  onStop(kill: () => void): void {
    this.#kills.push(kill);
  }

  attachForeground(program: RunningProgram): () => void {
    const before = this.#program;
    this.#program = program;
    return () => {
      if (this.#program === program) this.#program = before;
    };
  }

  async waitFor(until: Promise<unknown>, getWaiting: () => Waiting | undefined, cancel = () => {}): Promise<void> {
    if (this.#isStopped) return await never();
    this.#pause = { getWaiting, cancel };
    this.io.waiting?.(getWaiting());
    await until;
    this.#pause = undefined;
    this.io.waiting?.(undefined);
  }

  async sleep(duration: number): Promise<void> {
    const since = this.target.now();
    const waiting: Waiting = { for: 'sleep', since, until: since + duration };
    let hasElapsed = false;
    let cancel = (): void => {};
    const elapsed = new Promise<void>((resolve) => {
      const handle = this.target.sleep(duration, () => {
        hasElapsed = true;
        resolve();
      });
      cancel = () => handle.cancel();
    });
    await this.waitFor(elapsed, () => (hasElapsed ? undefined : waiting), cancel);
  }

  takeTyped(): { readonly data: Bytes; readonly isClosed: boolean } {
    const typed = { data: this.#typed, isClosed: this.#isClosed };
    this.#typed = '';
    return typed;
  }

  sources(): ReadonlyMap<string, string> {
    return sourcesIn(this.#functions);
  }

  variables(): Record<string, string> {
    return Object.fromEntries(this.#lastVariables);
  }

  streamsOf(context: Context): string {
    return this.#outerStreams + (context.env.get(STREAMS_VARIABLE) ?? '');
  }

  async withStreams<T>(streams: string, work: () => Promise<T>): Promise<T> {
    const outerStreams = this.#outerStreams;
    this.#outerStreams = streams;
    const result = await work();
    this.#outerStreams = outerStreams;
    return result;
  }

  show(result: ExecResult, streams: string, hint?: Hint): ExecResult {
    return showResult(this.io, result, streams, hint);
  }

  finish(arrays: readonly string[]): void {
    this.#isFinished = true;
    if (this.#part === undefined) this.session.saveArrays(arrays);
  }

  startJob(job: StatementNode, text: string, context: Context): Job {
    const { backgroundIo, options } = this.script;
    const part: JobScript = { statements: [...this.#functions, job], jobs: this.#jobs, folder: context.cwd };
    const script: Script = { ...this.script, text: PART, options: { ...options, env: variablesIn(context) }, status: 0 };
    const target = pausable(this.target);
    return this.session.jobs.start(
      text,
      context.env.get(SHELL) ?? '',
      target,
      (exited, pid) => {
        const run = new ScriptRun(
          this.session,
          withVariable(script, SHELL, `j${pid}:`),
          target,
          { ...this.io, ...backgroundIo, exited },
          part,
        );
        run.closeInput();
        return run;
      },
      (message) => backgroundIo.stderr(utf8Encode(message)),
    );
  }

  #end(exit: ProgramExit): void {
    if (this.#isOver) return;
    this.#isOver = true;
    if (this.#part !== undefined) this.session.locks.release(this.shell);
    this.io.exited(exit);
  }

  async #start(): Promise<ProgramExit> {
    const { options, status } = this.script;
    const { session } = this;
    const text = session.prepare(this.script.text, options.env);
    const last = session.jobs.lastPid();
    const before = { HOME, PATH: '/usr/local/bin:/usr/bin:/bin', USER: 'root', HOSTNAME, ...options.env };
    session.fs.deviceSize = 0;
    const bash = new Bash({
      fs: session.fs,
      cwd: this.#part?.folder ?? session.folder,
      env: {
        ...before,
        ...(last === undefined ? {} : { [LAST_JOB]: String(last) }),
        ...(session.isTraced ? { [TRACED]: '1' } : {}),
      },
      customCommands: commandsOf(this, this.#jobs, (context) => this.#beforeCommand(context)),
      sleep: (ms) => this.sleep(ms * 1000),
      processInfo: { uid: 0, gid: 0 },
      // just-bash's sandbox would block our own code, which runs between a script's commands.
      defenseInDepth: false,
      executionLimits: {
        maxExecutionTimeMs: Number.POSITIVE_INFINITY,
        maxCommandCount: 1e9,
        maxLoopIterations: 1e9,
        maxBraceExpansionResults: 1e7,
        maxWorkUnits: 1e12,
      },
    });
    this.#initialVariables = new Map([...Object.entries(before), ...Object.entries(bash.getEnv())]);
    bash.registerTransformPlugin({ name: 'ends', transform: ({ ast, metadata }) => ({ ast: this.#prepare(ast), metadata }) });
    const lines = [
      ...session.options.map((option) => `set -o ${option}`),
      ...session.definitions.values(),
      session.arrays,
      ...[...session.integers].map((name) => `declare -i ${name}`),
      // Restores `$?`. `set -e` looks only at the last command of a list.
      `${INTERNAL_COMMANDS.begin} ${status} && :`,
      text,
      `${INTERNAL_COMMANDS.end} $? "$(declare -a)" "$(declare -A)"`,
    ];
    const source = preprocessSource(lines.filter((line) => line !== '').join('\n'));
    const result = await bash.exec(source, {
      rawScript: true,
      signal: this.#abort.signal,
      env: { OLDPWD: session.previousFolder },
    });
    if (this.#isStopped) return await never();
    // The shell's own output; commands have already written theirs.
    if (result.stdout !== '') this.io.stdout(toBytes(result.stdout), undefined);
    if (result.stderr !== '') this.io.stderr(toBytes(result.stderr));
    // just-bash discards the variables of a script that exits early.
    const env = this.#isFinished ? result.env : { ...result.env, ...this.variables() };
    if (this.#part === undefined) await this.#persistState(text, env);
    else await this.#runTraps([...session.allTraps.takeInner(this.shell), session.allTraps.take(this.shell)], env);
    return { code: result.exitCode, signal: undefined };
  }

  /** Persists functions, options, variables and the working directory. If the shell exited, runs its EXIT traps. */
  async #persistState(text: string, env: Readonly<Record<string, string>>): Promise<void> {
    const { session } = this;
    session.define(text);
    session.folder = env.PWD ?? session.folder;
    session.previousFolder = env.OLDPWD ?? session.previousFolder;
    session.saveOptions(env.SHELLOPTS ?? '');
    session.isTraced = env[TRACED] === '1';
    this.#keep(Object.entries(env));
    if (this.#isFinished) return;
    const traps = [...session.allTraps.takeInner(''), session.traps.get('EXIT')];
    session.resetAfterExit();
    await this.#runTraps(traps, env);
    this.script.onShellExit();
  }

  /** Rewrites the script, and replaces the placeholder with a job's statements. */
  #prepare(ast: ScriptNode): ScriptNode {
    this.session.fs.sizeDevices(largestHeadSize(ast.statements.map(({ sourceText }) => sourceText).join('\n')));
    rewriteErrorHandling(ast, this.session);
    rewrite(ast, this.session, this.#jobs);
    this.#functions = [...this.#functions, ...ast.statements.filter(isDefinition)];
    const part = this.#part?.statements;
    return part === undefined
      ? ast
      : { ...ast, statements: ast.statements.flatMap((each) => (nameOf(each) === PART ? part : [each])) };
  }

  /** Records the variables before each command. @returns false if the script has been stopped */
  #beforeCommand(context: Context): boolean {
    if (this.#isStopped) return false;
    this.#lastVariables = [...context.env];
    return true;
  }

  async #runTraps(traps: readonly (string | undefined)[], env: Readonly<Record<string, string>>): Promise<void> {
    for (const trap of traps) if (trap !== undefined) await this.#runTrap(trap, env);
  }

  async #runTrap(text: string, env: Readonly<Record<string, string>>): Promise<void> {
    const variables = Object.fromEntries(Object.entries(env).filter(([name]) => !isInternalVariable(name)));
    const options = { ...this.script.options, env: variables };
    const part = this.#part === undefined ? undefined : { ...this.#part, statements: this.#partOf(text) };
    const baseScript: Script = { ...this.script, text: part === undefined ? text : PART, options, onShellExit: () => {} };
    const script = this.shell === '' ? baseScript : withVariable(baseScript, SHELL, this.shell);
    await new Promise<void>((resolve) => {
      this.#program = new ScriptRun(this.session, script, this.target, { ...this.io, exited: () => resolve() }, part);
    });
    this.#program = undefined;
  }

  /** Rewrites a trap's action to run in a job, with the job's functions. */
  #partOf(text: string): readonly StatementNode[] {
    const ast = this.session.parse(text);
    rewrite(ast, this.session, this.#jobs);
    return [...this.#functions, ...ast.statements];
  }

  /** Passes the user's variables on to the session. */
  #keep(variables: readonly (readonly [name: string, value: string])[]): void {
    if (this.#part !== undefined) return;
    const { options, setEnv } = this.script;
    const isUserVariable = (name: string, value: string) =>
      Object.hasOwn(options.env, name) || this.#initialVariables.get(name) !== value;
    setEnv(Object.fromEntries(variables.filter(([name, value]) => !isInternalVariable(name) && isUserVariable(name, value))));
  }
}

function withVariable(script: Script, name: string, value: string): Script {
  return { ...script, options: { ...script.options, env: { ...script.options.env, [name]: value } } };
}
