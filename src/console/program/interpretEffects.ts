/** Interprets a program's effects against a target: calls, streams, timers, standard input, files and interrupts. */
import { assert, type Bytes, unreachable } from '../../base/index.ts';
import type { ApiRequest, CallOutcome } from '../../engine/server/api/index.ts';
import { formatAttemptLog, NO_TIME, type RetryWarning } from './clientRetryWarnings.ts';
import type { ConsoleTarget, TargetHandle } from './consoleTarget.ts';
import type { CallNumber, Connection, Effect, ExitCode, Program, Reply, StreamNumber } from './effects.ts';
import { dialEndpoints } from './endpointAddress.ts';
import { withFailedCalls } from './hints.ts';
import { injectFault } from './injectFault.ts';
import { InputBuffer } from './inputBuffer.ts';
import type { ProgramExit, ProgramIo, RunningProgram, Waiting } from './programIo.ts';

/**
 * Runs a program until it exits or blocks, and resumes it from the target's callbacks; the runner has no timer of its own. The
 * program may exit before this returns. An exception in a program is a bug and propagates to the caller.
 */
export function runProgram(program: Program, target: ConsoleTarget, io: ProgramIo): RunningProgram {
  const runner = new Runner(program, target, io);
  runner.advance({ type: 'done' });
  return runner;
}

export function baseName(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

/** etcdctl exits with -1 when a password prompt is interrupted (github.com/bgentry/speakeasy). */
const PASSWORD_INTERRUPT_EXIT: ExitCode = 255;

/** `endpoint health` can fail at each of nine members before it gives a hint. */
const MAX_FAILED_CALLS = 9;

/** Mutable interpreter state. It is outside the simulation and is never checkpointed. */
class Runner implements RunningProgram {
  readonly #program: Program;
  readonly #target: ConsoleTarget;
  readonly #io: ProgramIo;
  /** The start time, which distinguishes this process from others in log lines. */
  readonly #process: number;
  readonly #streams = new Map<StreamNumber, TargetHandle>();
  /** Endpoints of the most recently opened stream. */
  #endpoints: readonly string[] = [];
  readonly #calls = new Map<CallNumber, { readonly handle: TargetHandle; readonly waiting: Waiting }>();
  /** Stream events and call outcomes that arrived while the program was not in `receive`, in order. */
  readonly #events: Extract<Reply, { type: 'event' | 'answer' }>[] = [];
  /** IDs, oldest first. */
  #failedCalls: readonly number[] = [];
  readonly #input = new InputBuffer();
  /** The pending call or sleep, or the timeout of a pending `receive`. */
  #pending: TargetHandle | undefined;
  /** `caught`: the next interrupt becomes a reply. `pending`: it has arrived and is delivered when the program next blocks. */
  #interrupts: 'fatal' | 'caught' | 'pending' = 'fatal';
  /** An effect that waits for stream events or standard input. */
  #parked: Extract<Effect, { type: 'receive' | 'readInput' }> | undefined;
  #waiting: Waiting | undefined;
  #ended = false;
  /** True inside {@link advance}. A reply that arrives synchronously is left in `#answer` for its loop. */
  #advancing = false;
  #answer: Reply | undefined;

  constructor(program: Program, target: ConsoleTarget, io: ProgramIo) {
    this.#program = program;
    this.#target = target;
    this.#io = io;
    this.#process = target.now();
  }

  waiting(): Waiting | undefined {
    return this.#waiting;
  }

  write(data: Bytes): void {
    if (this.#ended || this.#input.isClosed()) return;
    const waiting = this.#waiting;
    this.#input.write(data);
    this.#wake();
    // The program is still reading, so notify the caller that it may write more.
    if (waiting !== undefined && this.#waiting === waiting) this.#io.waiting?.(waiting);
  }

  closeInput(): void {
    if (this.#ended) return;
    this.#input.close();
    this.#wake();
  }

  interrupt(): void {
    if (this.#ended) return;
    if (this.#interrupts === 'caught') {
      this.#interrupts = 'pending';
      this.#deliverInterrupt();
    } else if (this.#parked?.type === 'receive' && this.#parked.secret?.interruptMessage !== undefined) {
      const { interruptMessage } = this.#parked.secret;
      if (interruptMessage !== '') this.#io.stderr(interruptMessage);
      this.#end({ code: PASSWORD_INTERRUPT_EXIT, signal: undefined });
    } else this.kill('SIGINT');
  }

  kill(signal: 'SIGINT' | 'SIGKILL' = 'SIGKILL'): void {
    this.#end({ code: undefined, signal });
  }

  /** Resumes the program until it blocks or exits. A loop, so that synchronous replies do not grow the stack. */
  advance(first: Reply): void {
    if (this.#ended) return;
    if (this.#advancing) {
      assert(this.#answer === undefined, 'a program has one question open at a time');
      this.#answer = first;
      return;
    }
    this.#advancing = true;
    this.#answer = first;
    while (this.#answer !== undefined && !this.#ended) {
      const reply: Reply = this.#answer;
      this.#answer = undefined;
      this.#pending?.cancel();
      this.#pending = undefined;
      this.#setWaiting(undefined);
      const step = this.#program.next(reply);
      if (step.done === true) this.#end({ code: step.value, signal: undefined });
      else this.#perform(step.value);
    }
    this.#advancing = false;
  }

  /** An unreadable file is treated as missing. */
  async #readFile(path: string): Promise<Bytes | undefined> {
    try {
      return await this.#io.load?.(path);
    } catch {
      return undefined;
    }
  }

  async #openSnapshot(path: string): Promise<Extract<Reply, { type: 'snapshot' }>['found']> {
    try {
      const file = await this.#io.load?.(path);
      if (file === undefined) return undefined;
      const status = await this.#io.readSnapshot?.(file);
      return status === undefined ? 'invalid' : { ...status, data: file };
    } catch {
      return undefined;
    }
  }

  #perform(effect: Effect): void {
    const now = this.#target.now();
    switch (effect.type) {
      case 'write':
        if (effect.to === 'stdout') this.#io.stdout(effect.data, effect.revision);
        else this.#io.stderr(effect.data);
        this.advance({ type: 'done' });
        return;
      case 'hint':
        this.#io.hint(withFailedCalls(effect.hint, this.#failedCalls));
        this.advance({ type: 'done' });
        return;
      case 'save':
        this.#io.save?.(baseName(effect.path), effect.data, effect.path);
        this.advance({ type: 'done' });
        return;
      case 'writeFile':
        this.#io.disk?.save(effect.path, effect.data);
        this.advance({ type: 'done' });
        return;
      case 'findFolder':
        this.advance({ type: 'folder', exists: this.#io.disk?.hasFolder(effect.path) });
        return;
      case 'readFile':
        void this.#readFile(effect.path).then((data) => this.advance({ type: 'file', data }));
        return;
      case 'openSnapshot':
        void this.#openSnapshot(effect.path).then((found) => this.advance({ type: 'snapshot', found }));
        return;
      case 'fault':
        void injectFault(this.#io, effect.line, () => this.#ended).then((result) => this.advance({ type: 'fault', result }));
        return;
      case 'offerRestore':
        void this.#io.load?.(effect.path).then((file) => file && this.#io.offerRestore?.(baseName(effect.path), file, effect));
        this.advance({ type: 'done' });
        return;
      case 'startMember':
        this.#io.startMember?.(effect);
        this.advance({ type: 'done' });
        return;
      case 'now':
        this.advance({ type: 'time', at: now });
        return;
      case 'catchInterrupt':
        this.#interrupts = 'caught';
        this.advance({ type: 'done' });
        return;
      case 'call': {
        const { connection, request, timeout } = effect;
        const until = timeout === undefined ? undefined : now + timeout;
        this.#setWaiting({ for: 'call', request: request.type, endpoints: connection.endpoints, since: now, until });
        this.#begin((answer) => this.#request(effect, (outcome) => answer({ type: 'outcome', outcome })));
        return;
      }
      case 'begin': {
        const { call, connection, request, timeout } = effect;
        assert(!this.#calls.has(call), 'a call number is used once', { call });
        let answered = false;
        const handle = this.#request(effect, (outcome) => {
          answered = true;
          this.#calls.delete(call);
          if (this.#ended) return;
          this.#events.push({ type: 'answer', call, outcome });
          this.#wake();
        });
        const until = timeout === undefined ? undefined : now + timeout;
        const waiting: Waiting = { for: 'call', request: request.type, endpoints: connection.endpoints, since: now, until };
        if (!answered) this.#calls.set(call, { handle, waiting });
        if (handle.id !== undefined) this.#io.started?.(handle.id);
        this.advance({ type: 'done' });
        return;
      }
      case 'requestProgress': {
        const handles = effect.streams.map((stream) => this.#streams.get(stream));
        const watches = handles.flatMap((handle) => (handle?.id === undefined ? [] : [handle.id]));
        const endpoints = this.#endpoints;
        this.#setWaiting({ for: 'call', request: 'watchProgress', endpoints, since: now, until: undefined });
        this.#begin((answer) =>
          this.#target.request(
            { endpoints, request: { type: 'watchProgress', watches }, timeout: undefined, token: undefined },
            (outcome) => answer({ type: 'outcome', outcome }),
          ),
        );
        return;
      }
      case 'clientFailure': {
        const { connection, request, error } = effect;
        // The client has connected by now, unless the deadline had already passed.
        const peer = error.code === 'deadlineExceeded' ? undefined : connection.endpoints[0];
        if (connection.once !== true) this.#log(connection, request, { attempt: 0, peer, error });
        this.advance({ type: 'done' });
        return;
      }
      case 'sleep':
        this.#setWaiting({ for: 'sleep', since: now, until: now + effect.duration });
        this.#begin((answer) => this.#target.sleep(effect.duration, () => answer({ type: 'done' })));
        return;
      case 'open': {
        const { stream, connection, request, requireLeader } = effect;
        const { token, login, once, command } = connection;
        const endpoints = dialEndpoints(connection);
        assert(!this.#streams.has(stream), 'a stream number is used once', { stream });
        const handle = this.#target.openStream(
          { endpoints, request, requireLeader, token, login, once, command },
          (event) => {
            if (this.#ended) return;
            this.#events.push({ type: 'event', stream, event });
            this.#wake();
          },
          (failed) => this.#log(connection, request.type, failed),
        );
        this.#streams.set(stream, handle);
        this.#endpoints = endpoints;
        if (handle.id !== undefined) this.#io.started?.(handle.id);
        this.advance({ type: 'done' });
        return;
      }
      case 'close':
        this.#streams.get(effect.stream)?.cancel();
        this.#streams.delete(effect.stream);
        this.advance({ type: 'done' });
        return;
      case 'receive': {
        const password = effect.secret && this.#io.recallPassword?.(effect.secret.purpose);
        if (password !== undefined) {
          this.advance({ type: 'line', line: password });
          return;
        }
        this.#parked = effect;
        this.#setWaiting(this.#whatFor(effect, now));
        this.#wake();
        if (effect.until !== undefined && this.#parked === effect) this.#wakeLate(effect, effect.until - now);
        return;
      }
      case 'readInput':
        this.#parked = effect;
        this.#setWaiting({ for: 'input', since: now, secret: false });
        this.#wake();
        return;
      default:
        unreachable(effect);
    }
  }

  /** Sends a request and logs each failed attempt. */
  #request(effect: Extract<Effect, { type: 'call' | 'begin' }>, onReply: (outcome: CallOutcome) => void): TargetHandle {
    const { connection, request, timeout } = effect;
    const { token, login, once, command } = connection;
    const call = { endpoints: dialEndpoints(connection), request, timeout, token, login, once, command };
    let id: number | undefined;
    const onOutcome = (outcome: CallOutcome): void => {
      if (!outcome.ok && id !== undefined) this.#failedCalls = [...this.#failedCalls, id].slice(-MAX_FAILED_CALLS);
      onReply(outcome);
    };
    const handle = this.#target.request(call, onOutcome, (failed) => this.#log(connection, request.type, failed));
    id = handle.id;
    return handle;
  }

  #log(connection: Connection, request: ApiRequest['type'], failed: RetryWarning): void {
    if (this.#ended) return;
    const { logger = 'etcd-client' } = connection;
    const ts = this.#io.timestampOf?.(this.#target.now()) ?? NO_TIME;
    const line = formatAttemptLog({ request, endpoints: dialEndpoints(connection), logger, process: this.#process }, failed, ts);
    if (line !== '') this.#io.stderr(line);
  }

  /** Reports the most specific wait state for a `receive`. */
  #whatFor({ input, until, secret, renewedLease }: Extract<Effect, { type: 'receive' }>, now: number): Waiting {
    const [first] = this.#calls.values();
    if (this.#streams.size === 0 && until === undefined) {
      if (input && first === undefined) return { for: 'input', since: now, secret: secret !== undefined };
      if (!input && first !== undefined) return first.waiting;
    }
    if (this.#streams.size === 0 && first === undefined && !input && until !== undefined)
      return { for: 'sleep', since: now, until, isEndless: renewedLease !== undefined };
    return { for: 'stream', since: now, input };
  }

  /** Starts a call or a sleep, whose reply may arrive synchronously. */
  #begin(start: (answer: (reply: Reply) => void) => TargetHandle): void {
    let answered = false;
    const handle = start((reply) => {
      assert(!answered, 'a target answers once');
      answered = true;
      this.advance(reply);
    });
    if (handle.id !== undefined) this.#io.started?.(handle.id);
    if (answered) return;
    this.#pending = handle;
    this.#deliverInterrupt();
  }

  #wakeLate(effect: Extract<Effect, { type: 'receive' }>, after: number): void {
    let hasTimedOut = false;
    const onTimeout = (): void => {
      hasTimedOut = true;
      if (this.#parked !== effect) return;
      this.#parked = undefined;
      this.#pending = undefined;
      this.advance({ type: 'timedOut' });
    };
    const handle = this.#target.sleep(Math.max(0, after), onTimeout, effect.renewedLease);
    if (!hasTimedOut) this.#pending = handle;
  }

  /** Delivers a caught interrupt if the program is blocked. */
  #deliverInterrupt(): void {
    if (this.#interrupts !== 'pending' || (this.#parked === undefined && this.#pending === undefined)) return;
    this.#interrupts = 'fatal';
    this.#parked = undefined;
    this.advance({ type: 'interrupted' });
  }

  /** Replies to the parked effect if its event or input is available. */
  #wake(): void {
    this.#deliverInterrupt();
    const parked = this.#parked;
    if (parked === undefined) return;
    const reply =
      parked.type === 'readInput'
        ? this.#input.takeAll()
        : (this.#takeEvent() ?? (parked.input ? this.#input.takeLine() : undefined));
    if (reply === undefined) return;
    this.#parked = undefined;
    this.advance(reply);
  }

  #takeEvent(): Reply | undefined {
    for (;;) {
      const next = this.#events.shift();
      // Discard queued events of streams that have been closed.
      if (next?.type !== 'event' || this.#streams.has(next.stream)) return next;
    }
  }

  #setWaiting(waiting: Waiting | undefined): void {
    if (this.#waiting === waiting) return;
    this.#waiting = waiting;
    this.#io.waiting?.(waiting);
  }

  #end(exit: ProgramExit): void {
    if (this.#ended) return;
    this.#ended = true;
    this.#parked = undefined;
    this.#pending?.cancel();
    for (const handle of this.#streams.values()) handle.cancel();
    for (const { handle } of this.#calls.values()) handle.cancel();
    this.#streams.clear();
    this.#calls.clear();
    this.#setWaiting(undefined);
    this.#io.exited(exit);
  }
}
