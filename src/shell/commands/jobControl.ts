/** The job control builtins: `wait`, `fg`, `bg` and `kill`. */
import type { ExecResult } from 'just-bash/browser';
import { type Job, SIGNALS } from '../session/jobs.ts';
import type { ShellHost } from '../session/scriptHostInterface.ts';
import { exitWith, failed } from '../system/commandResult.ts';
import { parseOptions, unsupported } from '../utilities/options.ts';

/** Linux's numbers. */
const SIGNAL_NAMES: Readonly<Record<string, string>> = {
  1: 'HUP',
  2: 'INT',
  9: 'KILL',
  15: 'TERM',
  18: 'CONT',
  19: 'STOP',
  20: 'TSTP',
};

/** `wait`, `wait %1`, `wait $!`, `wait -n`. */
export async function waitForJobs(host: ShellHost, args: readonly string[], shell: string): Promise<ExecResult> {
  const { jobs } = host.session;
  const parsed = parseOptions('bash: wait', 'n f', args);
  if (!parsed.ok) return parsed.error;
  const { options, operands: names } = parsed.value;
  const firstToEnd = async (candidates: readonly Job[]): Promise<number> => {
    const since = host.target.now();
    const end = Promise.race(candidates.map((job) => job.end));
    const isWaiting = () => candidates.every((job) => job.status === undefined);
    await host.waitFor(end, () => (isWaiting() ? { for: 'stream', since, input: false } : undefined));
    return await end;
  };
  if (options.some(([name]) => name === 'n')) {
    const candidates = names.length === 0 ? jobs.running(shell) : names.flatMap((name) => jobs.find(name) ?? []);
    return exitWith(candidates.length === 0 ? 127 : await firstToEnd(candidates));
  }
  if (names.length === 0) for (const job of jobs.running(shell)) await firstToEnd([job]);
  let status = 0;
  for (const name of names) {
    const job = jobs.find(name);
    status = job === undefined ? (jobs.statusOf(name) ?? 127) : await firstToEnd([job]);
  }
  return exitWith(status);
}

/** `fg %1`: resumes the job and gives it Ctrl-C. */
export async function resumeInForeground(host: ShellHost, [name = '%%']: readonly string[]): Promise<ExecResult> {
  const job = host.session.jobs.find(name);
  if (job === undefined) return noSuchJob('fg', name);
  host.io.stdout(`${job.text}\n`, undefined);
  const detach = host.attachForeground(job.program);
  host.session.jobs.signal(job, 'CONT');
  const status = await job.end;
  detach();
  return exitWith(status);
}

/** `bg %1`: resumes a stopped job. */
export function resumeInBackground(host: ShellHost, names: readonly string[]): ExecResult {
  for (const name of names.length === 0 ? ['%%'] : names) {
    const job = host.session.jobs.find(name);
    if (job === undefined) return noSuchJob('bg', name);
    host.session.jobs.signal(job, 'CONT');
  }
  return exitWith(0);
}

/** Resolves once the job has ended or waits for the cluster, which takes no virtual time. */
export async function whenBlocked(job: Job): Promise<void> {
  while (job.status === undefined && job.program.waiting() === undefined) await new Promise((resolve) => setTimeout(resolve, 0));
}

function noSuchJob(builtin: string, name: string): ExecResult {
  return failed(`bash: ${builtin}: ${name === '%%' ? 'current' : name}: no such job`);
}

/**
 * `kill %1`, `kill -9 $!`, `kill -s STOP $!`. Signals every job that exists.
 * @returns undefined if an operand names no job
 */
export async function killJobs(host: ShellHost, args: readonly string[]): Promise<ExecResult | undefined> {
  const { jobs } = host.session;
  const [first = '', second = ''] = args;
  const [given, length] = /^-[sn]$/.test(first) ? [second, 2] : /^-[^-]/.test(first) ? [first.slice(1), 1] : ['TERM', 0];
  const signal = SIGNAL_NAMES[given] ?? given.toUpperCase().replace(/^SIG/, '');
  if (SIGNALS[signal] === undefined && !/^(?:0|STOP|TSTP|CONT)$/.test(signal))
    return { ...unsupported('bash: kill', `-${given}`), exitCode: 1 };
  const names = args.slice(length).filter((arg) => arg !== '--');
  const found = names.map((name) => jobs.find(name));
  for (const [at, job] of found.entries()) {
    if (job === undefined || signal === '0') continue;
    // Let the job write the output that it has already received.
    await whenBlocked(job);
    jobs.signal(job, signal);
    // bash also resumes a job that is named by a job specification, so that it can handle these two.
    if (names[at]?.startsWith('%') && /^(?:TERM|HUP)$/.test(signal)) jobs.signal(job, 'CONT');
  }
  return names.length === 0 || found.includes(undefined) ? undefined : exitWith(0);
}
