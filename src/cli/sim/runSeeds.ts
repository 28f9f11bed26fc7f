/** Runs the seeds of `etcdscope sim`, in this process or in `--jobs` child processes. The results are the same, and in seed order. */
import { type ChildProcess, fork } from 'node:child_process';
import { parse } from 'node:path';
import { SECOND } from '../../sim/index.ts';
import type { SimConfig } from './parseSimArguments.ts';
import { type RunResult, runSeed } from './runSeed.ts';

/** Set in a child process, which gets the same arguments as its parent. */
const CHILD_VARIABLE = 'ETCDSCOPE_SIM_CHILD';

export function isChildProcess(): boolean {
  return process.env[CHILD_VARIABLE] !== undefined && process.send !== undefined;
}

/** Runs each seed that the parent sends, until it disconnects. */
export function serveSeeds(config: SimConfig): void {
  process.on('message', (seed: number) => process.send?.(runSeed(config, seed), () => {})); // fails only if the parent has exited
}

export async function runSeeds(config: SimConfig, onResult: (result: RunResult) => void): Promise<void> {
  if (config.jobs > 1) return runInChildren(config, onResult);
  const { first, last } = config.seeds;
  for (let seed = first; seed <= last; seed++) {
    const result = runSeed(config, seed, (now) =>
      showProgress(`seed ${seed} of ${last}, ${(now / SECOND).toFixed(0)} virtual seconds `),
    );
    showProgress('');
    onResult(result);
  }
}

async function runInChildren({ seeds: { first, last }, jobs }: SimConfig, onResult: (result: RunResult) => void): Promise<void> {
  const [, script = '', ...args] = process.argv;
  // `etcdscope` has removed the subcommand from the arguments; `npm run sim` has none.
  const childArgs = parse(script).name === 'sim' ? args : ['sim', ...args];
  const children = Array.from({ length: jobs }, () => fork(script, childArgs, { env: { ...process.env, [CHILD_VARIABLE]: '1' } }));
  const finished = new Map<number, RunResult>();
  let nextToRun = first;
  let nextToReport = first;

  async function work(child: ChildProcess): Promise<void> {
    while (nextToRun <= last) {
      const seed = nextToRun++;
      finished.set(seed, await runInChild(child, seed));
      showProgress('');
      for (let result = finished.get(nextToReport); result !== undefined; result = finished.get(nextToReport)) {
        finished.delete(nextToReport++);
        onResult(result);
      }
      if (nextToReport <= last) showProgress(`seed ${nextToReport} of ${last}, ${jobs} processes `);
    }
  }

  await Promise.all(children.map(work)).finally(() => {
    for (const child of children) child.kill();
  });
}

function runInChild(child: ChildProcess, seed: number): Promise<RunResult> {
  return new Promise((resolve, reject) => {
    const onExit = () => reject(new Error(`the process that ran seed ${seed} exited`));
    child.once('exit', onExit).once('message', (result) => {
      child.off('exit', onExit);
      resolve(result as RunResult); // sent by `serveSeeds`
    });
    child.send(seed);
  });
}

function showProgress(text: string): void {
  if (process.stderr.isTTY === true) process.stderr.write(`\r\x1b[K${text}`);
}
