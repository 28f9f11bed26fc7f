/**
 * Runs the seeds of `etcdscope sim`, in this process or in `--jobs` child processes. The results are the same, and in seed order.
 */
import type { ChildProcess } from 'node:child_process';
import { SECOND, type SimTime } from '../../sim/index.ts';
import { forkChildren, sendToParent, showProgress } from '../shared/childProcesses.ts';
import type { SeedOptions } from './parseSimArguments.ts';

/** Runs each seed that the parent sends, until it disconnects. */
export function serveSeeds(runSeed: (seed: number) => object): void {
  process.on('message', (seed: number) => sendToParent(runSeed(seed)));
}

export async function runSeeds<Result>(
  config: SeedOptions,
  runSeed: (seed: number, onProgress: (now: SimTime) => void) => Result,
  onResult: (result: Result) => void,
): Promise<void> {
  if (config.jobs > 1) return runInChildren(config, onResult);
  const { first, last } = config.seeds;
  for (let seed = first; seed <= last; seed++) {
    const result = runSeed(seed, (now) => showProgress(`seed ${seed} of ${last}, ${(now / SECOND).toFixed(0)} virtual seconds `));
    showProgress('');
    onResult(result);
  }
}

async function runInChildren<Result>(
  { seeds: { first, last }, jobs }: SeedOptions,
  onResult: (result: Result) => void,
): Promise<void> {
  const children = forkChildren('sim', jobs);
  const finished = new Map<number, Result>();
  let nextToRun = first;
  let nextToReport = first;

  async function work(child: ChildProcess): Promise<void> {
    while (nextToRun <= last) {
      const seed = nextToRun++;
      finished.set(seed, await runInChild<Result>(child, seed));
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

function runInChild<Result>(child: ChildProcess, seed: number): Promise<Result> {
  return new Promise((resolve, reject) => {
    const onExit = () => reject(new Error(`the process that ran seed ${seed} exited`));
    child.once('exit', onExit).once('message', (result) => {
      child.off('exit', onExit);
      resolve(result as Result); // sent by `serveSeeds`
    });
    child.send(seed);
  });
}
