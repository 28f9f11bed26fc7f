/** Jobs in the background. They live on between lines, and what they print comes in between. */
import type { PausableTarget, ProgramExit, RunningProgram } from '../console/index.ts';

export interface Job {
  /** From 1, as `%1` names it. */
  readonly number: number;
  /** As `$!` has it. */
  readonly pid: number;
  readonly text: string;
  /** The shell that started it; empty: the prompt's, which tells of it. */
  readonly shell: string;
  readonly program: RunningProgram;
  /** The job's own connection to the cluster and the clock; paused while the job is stopped. */
  readonly target: PausableTarget;
  /** How it ended; undefined: it runs. */
  status: number | undefined;
  readonly end: Promise<number>;
}

const FIRST_PID = 1001;
/** Those that end a job, and how the shell tells of it. */
export const SIGNALS: Readonly<Record<string, { readonly status: number; readonly said: string }>> = {
  HUP: { status: 129, said: 'Hangup' },
  INT: { status: 130, said: 'Interrupt' },
  KILL: { status: 137, said: 'Killed' },
  TERM: { status: 143, said: 'Terminated' },
};

export class Jobs {
  #all: readonly Job[] = [];
  #started = 0;
  /** How those ended that are over, by pid: whoever waits for them late still hears of it. */
  readonly #ended = new Map<number, number>();
  /** Signals that were sent, by the job's pid. */
  readonly #sent = new Map<number, string>();
  /** Signals that stopped jobs will handle when they resume, by pid. */
  readonly #pending = new Map<number, string>();

  /** @param begin starts it, and tells of its end once @param say tells of it at the terminal */
  start(
    text: string,
    shell: string,
    target: PausableTarget,
    begin: (exited: (exit: ProgramExit) => void, pid: number) => RunningProgram,
    say: (text: string) => void,
  ): Job {
    const number = Math.max(0, ...this.#all.map((job) => job.number)) + 1;
    const pid = FIRST_PID + this.#started++;
    if (shell === '') say(`[${number}] ${pid}\n`);
    let end = (_status: number): void => {};
    const whole = new Promise<number>((resolve) => {
      end = resolve;
    });
    const program = begin(({ code, signal }) => {
      const sent = this.#sent.get(pid) ?? (signal === 'SIGKILL' ? 'KILL' : 'INT');
      job.status = code ?? SIGNALS[sent]?.status ?? 1;
      const state = code === undefined ? SIGNALS[sent]?.said : code === 0 ? 'Done' : `Exit ${code}`;
      if (shell === '') say(`${this.#name(job)}  ${(state ?? '').padEnd(24)}${text}\n`);
      this.#ended.set(pid, job.status);
      this.#all = this.#all.filter((other) => other !== job);
      end(job.status);
    }, pid);
    const job: Job = { number, pid, text, shell, program, target, status: undefined, end: whole };
    this.#all = [...this.#all, job];
    return job;
  }

  /** @param shell leaves out those of others */
  running(shell?: string): readonly Job[] {
    return shell === undefined ? this.#all : this.#all.filter((job) => job.shell === shell);
  }

  /** `$!`; undefined: there was none yet. */
  lastPid(): number | undefined {
    return this.#started === 0 ? undefined : FIRST_PID + this.#started - 1;
  }

  /** By `%1`, `%%`, `%name`, or its pid. */
  find(name: string): Job | undefined {
    if (/^%[%+]?$/.test(name)) return this.#all.at(-1);
    if (name === '%-') return this.#all.at(-2);
    if (/^%\d+$/.test(name)) return this.#all.find((job) => job.number === Number(name.slice(1)));
    if (name.startsWith('%')) return this.#all.find((job) => job.text.startsWith(name.slice(1)));
    return this.#all.find((job) => String(job.pid) === name);
  }

  /** How the job of that pid has ended; undefined: it runs, or there was none. */
  statusOf(pid: string): number | undefined {
    return this.#ended.get(Number(pid));
  }

  /** The output of `jobs`. */
  list(isPidsOnly: boolean): string {
    const describe = (job: Job) =>
      `${this.#name(job)}  ${job.target.isPaused() ? 'Stopped'.padEnd(24) + job.text : `${'Running'.padEnd(24)}${job.text} &`}`;
    return this.running('')
      .map((job) => `${isPidsOnly ? job.pid : describe(job)}\n`)
      .join('');
  }

  /** What catches a signal ends by itself, as `lock` does, which gives back its key first. */
  signal(job: Job, signal: string): void {
    if (signal === 'STOP' || signal === 'TSTP') job.target.pause();
    else if (signal === 'CONT') {
      const pending = this.#pending.get(job.pid);
      this.#pending.delete(job.pid);
      if (pending !== undefined) this.#deliver(job, pending);
      job.target.resume();
    } else if (job.target.isPaused() && signal !== 'KILL') this.#pending.set(job.pid, signal);
    else this.#deliver(job, signal);
  }

  #deliver(job: Job, signal: string): void {
    this.#sent.set(job.pid, signal);
    if (signal === 'KILL' || signal === 'HUP') job.program.kill();
    else job.program.interrupt();
  }

  end(): void {
    for (const job of this.#all) job.program.kill();
  }

  #name(job: Job): string {
    const sign = job === this.#all.at(-1) ? '+' : job === this.#all.at(-2) ? '-' : ' ';
    return `[${job.number}]${sign}`;
  }
}
