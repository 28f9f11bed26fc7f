/**
 * Runs a started server as a process: control lines on standard input, and `--save` on every way of ending that a process can
 * catch.
 */
import { Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { inspect } from 'node:util';
import { FileError, saveRun } from './outputFiles.ts';
import type { Server } from './server.ts';

/** Signals that end a process by default and that Node.js can handle safely. It ignores the names that a platform lacks. */
const SIGNALS: readonly NodeJS.Signals[] = [
  'SIGINT',
  'SIGTERM',
  'SIGHUP',
  'SIGQUIT',
  'SIGBREAK',
  'SIGABRT',
  'SIGUSR2',
  'SIGALRM',
  'SIGVTALRM',
  'SIGXCPU',
  'SIGIO',
  'SIGPWR',
];

/** Prints one line on standard error. */
export function report(message: string): void {
  process.stderr.write(`serve: ${message}\n`);
}

/** Prints the server's addresses and serves until the process ends. @param savePath the file of `--save` */
export function runUntilExit(server: Server, savePath: string | undefined): void {
  let isEnding = false;
  let isSaved = false;
  /** Control lines are carried out in order. */
  let queue = Promise.resolve();

  function save(): void {
    if (savePath === undefined || isSaved) return;
    isSaved = true;
    const run = server.save(report);
    const problem = typeof run === 'string' ? `no run was saved: ${run}` : saveRun(savePath, run);
    if (problem === undefined) return;
    report(problem);
    process.exitCode = 1;
  }

  function reportFailure(error: unknown): void {
    report(error instanceof FileError ? error.message : inspect(error));
    process.exitCode = 1;
  }

  async function end(): Promise<void> {
    if (isEnding) return;
    isEnding = true;
    await queue.then(save).catch(reportFailure);
    await server.close().catch(reportFailure);
    process.exit();
  }

  function fail(error: unknown): void {
    reportFailure(error);
    // The shutdown may be waiting for the code that has just thrown.
    if (isEnding) process.exit();
    queue = Promise.resolve();
    void end();
  }

  for (const signal of SIGNALS) process.on(signal, () => void end());
  process.on('uncaughtException', fail); // also gets unhandled rejections
  process.on('exit', save);
  void server.failure.then(fail);
  process.stdout.on('error', () => void end());
  process.stderr.on('error', () => undefined); // a lost message must not end the server

  const input = createInterface({ input: process.stdin });
  input.on('line', (line) => {
    if (line.trim() === '') return;
    queue = queue.then(async () => {
      process.stdout.write(`${JSON.stringify(await server.execute(line))}\n`);
    });
  });
  input.on('error', () => void end());
  input.on('close', () => {
    if (isPipe(process.stdin)) void end();
  });
  process.stdout.write(`ETCDCTL_ENDPOINTS=${server.endpoints.join(',')}\nETCDSCOPE_CONTROL=${server.control}\n`);
}

/**
 * The end of a pipe means that the parent process is gone or wants the server to stop (npx forwards no signals). A server in the
 * background reads from a file or /dev/null and must go on. Tests the kind of stream, because `isFIFO` and `isSocket` are always
 * false on Windows.
 */
export function isPipe(input: NodeJS.ReadableStream): boolean {
  return input instanceof Socket && !('isTTY' in input && input.isTTY === true);
}
