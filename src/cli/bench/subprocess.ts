/** Runs a benchmark in a child process, so that this process's heap does not affect it. */
import { spawn } from 'node:child_process';
import { packageRoot } from '../shared/installation.ts';
import type { BenchFigure } from './figure.ts';

/** An 8 GB heap, and `gc()` exposed. */
export const BENCH_NODE_FLAGS: readonly string[] = ['--expose-gc', '--max-old-space-size=8192'];

/** Runs a TypeScript file of the checkout with {@link runNode}. */
export function runScript(args: readonly string[], log: (line: string) => void): Promise<readonly BenchFigure[]> {
  return runNode(['node_modules/tsx/dist/cli.mjs', ...args], log, packageRoot());
}

/** Runs a Node program that prints `{"figures": […]}`, and forwards its standard error to `log` by line. Rejects if it fails. */
export function runNode(args: readonly string[], log: (line: string) => void, cwd?: string): Promise<readonly BenchFigure[]> {
  return new Promise((fulfil, reject) => {
    const child = spawn(process.execPath, args, { cwd, stdio: ['ignore', 'pipe', 'pipe'] });
    let printed = '';
    let rest = '';
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      printed += text;
    });
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      const lines = `${rest}${text}`.split('\n');
      rest = lines.pop() ?? '';
      for (const line of lines) log(line);
    });
    child.on('error', reject);
    child.on('close', (code) => {
      if (rest !== '') log(rest);
      if (code !== 0) reject(new Error(`${args.join(' ')} ended with exit code ${code}`));
      else fulfil((JSON.parse(printed) as { readonly figures: readonly BenchFigure[] }).figures); // it prints that and nothing else
    });
  });
}
