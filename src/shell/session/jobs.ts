/** The table of background jobs, and signal delivery. Jobs outlive the line that started them. */
import type { PausableTarget, ProgramExit, RunningProgram } from '../../console/index.ts';

export interface Job {
  /** From 1, as `%1` names it. */
  readonly number: number;
  /** The value of `$!`. */
  readonly pid: number;
  readonly text: string;
  /** The shell that started it. Empty for the prompt, which reports the job's start and end. */
  readonly shell: string;
  readonly program: RunningProgram;
  /** The job's own connection to the cluster and the clock; paused while the job is stopped. */
  readonly target: PausableTarget;
  /** The exit status; undefined while it runs. */
  status: number | undefined;
  readonly end: Promise<number>;
}

const FIRST_PID = 1001;
/** The signals that end a job, with the exit status and the word that the shell reports. */
export const SIGNALS: Readonly<Record<string, { readonly status: number; readonly description: string }>> = {
  HUP: { status: 129, description: 'Hangup' },
  INT: { status: 130, description: 'Interrupt' },
  KILL: { status: 137, description: 'Killed' },
  TERM: { status: 143, description: 'Terminated' },
};

export class Jobs {
  #all: readonly Job[] = [];
  #started = 0;
  /** The exit statuses of finished jobs by pid, for a later `wait`. */
  readonly #ended = new Map<number, number>();
  /** Signals that were sent, by the job's pid. */
  readonly #sent = new Map<number, string>();
  /** Signals that stopped jobs will handle when they resume, by pid. */
  readonly #pending = new Map<number, string>();

  /**
   * @param begin starts the program, and calls `exited` once
   * @param notify prints a notification
   */
  start(
    text: string,
    shell: string,
    target: PausableTarget,
    begin: (exited: (exit: ProgramExit) => void, pid: number) => RunningProgram,
    notify: (text: string) => void,
  ): Job {
    const number = Math.max(0, ...this.#all.map((job) => job.number)) + 1;
    const pid = FIRST_PID + this.#started++;
    if (shell === '') notify(`[${number}] ${pid}\n`);
    let end = (_status: number): void => {};
    const finished = new Promise<number>((resolve) => {
      end = resolve;
    });
    const program = begin(({ code, signal }) => {
      const sent = this.#sent.get(pid) ?? (signal === 'SIGKILL' ? 'KILL' : 'INT');
      job.status = code ?? SIGNALS[sent]?.status ?? 1;
      const state = code === undefined ? SIGNALS[sent]?.description : code === 0 ? 'Done' : `Exit ${code}`;
      if (shell === '') notify(`${this.#name(job)}  ${(state ?? '').padEnd(24)}${text}\n`);
      this.#ended.set(pid, job.status);
      this.#all = this.#all.filter((other) => other !== job);
      end(job.status);
    }, pid);
    const job: Job = { number, pid, text, shell, program, target, status: undefined, end: finished };
    this.#all = [...this.#all, job];
    return job;
  }

  /** @param shell only the jobs of this shell */
  running(shell?: string): readonly Job[] {
    return shell === undefined ? this.#all : this.#all.filter((job) => job.shell === shell);
  }

  /** `$!`; undefined before the first job. */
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

  /** The exit status; undefined if the job is running or unknown. */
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

  /** A program that catches the signal exits by itself: `lock` first releases its key. A stopped job handles only KILL at once. */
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
