/** The page's side of the compiler protocol: queues compilations for one warm worker, and terminates it if it does not respond. */
import type { CompileResult } from '../../compiler/index.ts';
import type { CompilerReply, CompilerRequest } from './protocol.ts';

const TIME_LIMIT_MS = 30_000;
/** How long a cancelled compilation may take to stop. Parsing, a replay and a long `wait` do not yield. */
const CANCEL_LIMIT_MS = 1_000;
const TOO_SLOW = `compiling was stopped here after ${TIME_LIMIT_MS / 1_000} s: shorten the waits and loops, or split the lesson`;

export class CompilerClient {
  readonly #startWorker: () => Worker;
  #worker: Worker | undefined;
  #queue: Promise<unknown> = Promise.resolve();

  constructor(startWorker: () => Worker) {
    this.#startWorker = startWorker;
  }

  /** Rejects as soon as `signal` aborts, or if the worker cannot load; the next call then loads it again. */
  compile(text: string, signal: AbortSignal): Promise<CompileResult> {
    return new Promise((resolve, reject) => {
      signal.throwIfAborted();
      signal.addEventListener('abort', () => reject(signal.reason));
      this.#queue = this.#queue.then(() => this.#run(text, signal)).then(resolve, reject);
    });
  }

  /** Settles when the worker is idle or terminated. */
  #run(text: string, signal: AbortSignal): Promise<CompileResult> {
    signal.throwIfAborted();
    this.#worker ??= this.#startWorker();
    const worker = this.#worker;
    const send = (request: CompilerRequest) => worker.postMessage(request);
    const listeners = new AbortController();
    let timer: ReturnType<typeof setTimeout> | undefined;
    /** 0 until the worker has loaded. The download counts towards neither limit. */
    let line = 0;
    const failure = (message: string): CompileResult => ({ lesson: undefined, problems: [{ line, message }], stepLines: [] });
    return new Promise<CompileResult>((resolve, reject) => {
      const restartTimer = () => {
        clearTimeout(timer);
        const expire = () => {
          this.#terminate();
          resolve({ ...failure(TOO_SLOW), refusal: 'time' });
        };
        timer = setTimeout(expire, signal.aborted ? CANCEL_LIMIT_MS : TIME_LIMIT_MS);
      };
      const onMessage = ({ data }: MessageEvent<CompilerReply>) => {
        if (data.type === 'result') resolve(data.result);
        else if (data.type === 'stopped') resolve(failure(`the lesson cannot be compiled: ${data.reason}`));
        else {
          if (line === 0) restartTimer();
          line = data.line;
        }
      };
      const onError = () => {
        this.#terminate();
        reject(new Error('the compiler worker failed'));
      };
      const onAbort = () => {
        send({ type: 'cancel' });
        if (line > 0) restartTimer();
      };
      worker.addEventListener('message', onMessage, { signal: listeners.signal });
      worker.addEventListener('error', onError, { signal: listeners.signal });
      signal.addEventListener('abort', onAbort, { signal: listeners.signal });
      send({ type: 'compile', text });
    }).finally(() => {
      clearTimeout(timer);
      listeners.abort();
    });
  }

  #terminate(): void {
    this.#worker?.terminate();
    this.#worker = undefined;
  }
}
