/** The browser driver interface, and its child processes. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';

export const WINDOW_SIZE = { width: 1440, height: 900 } as const;

export interface Driver {
  navigate(url: string): Promise<unknown>;
  reload(): Promise<unknown>;
  /** @param expression gives a promise of a string */
  evaluate(expression: string): Promise<string>;
  /** @param source an input source with its actions, which both WebDriver protocols write alike */
  perform(source: object): Promise<unknown>;
  /** Counts the page's dedicated workers, including nested ones. */
  countWorkers(): Promise<number>;
  /** A PNG in base64. */
  screenshot(): Promise<string>;
}

export interface Program {
  /** The id of its process group. */
  readonly group: number;
  /** Waits for output that matches, and returns the match. Rejects with all output if the program exits first. */
  printed(pattern: RegExp): Promise<string>;
  /** Ends the program and its children. */
  stop(): Promise<void>;
}

/** Starts a program that ends with the test. */
export type StartProgram = (command: string, args: readonly string[], env?: NodeJS.ProcessEnv) => Program;

export function startProgram(command: string, args: readonly string[], env: NodeJS.ProcessEnv): Program {
  const child = spawn(command, args, { env, detached: true });
  const group = child.pid;
  if (group === undefined) throw new Error(`${command} did not start`);
  const exited = once(child, 'exit');
  const streams = [child.stdout, child.stderr];
  let output = '';
  for (const stream of streams) stream.on('data', (data) => (output += data));
  return {
    group,
    printed: (pattern) =>
      new Promise((resolve, reject) => {
        const check = () => {
          const match = pattern.exec(output);
          if (match !== null) resolve(match[0]);
        };
        check();
        for (const stream of streams) stream.on('data', check);
        void exited.then(() => reject(new Error(`${command} exited:\n${output}`)));
      }),
    async stop() {
      if (child.exitCode === null && child.signalCode === null) process.kill(-group);
      await exited;
    },
  };
}
