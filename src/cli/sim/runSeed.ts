/** Runs one seed of `etcdscope sim`. */
import { CHAOS_KINDS, type SimTime } from '../../sim/index.ts';
import type { Report } from './checkedRun.ts';
import { runExperiment } from './executePlan.ts';
import { initialSizeOf, runChurn } from './membershipChurn.ts';
import type { SimConfig } from './parseSimArguments.ts';
import { drawMix, type PlanOptions, planRun } from './randomPlan.ts';

export interface RunResult {
  readonly report: Report;
  readonly counts: Readonly<Record<string, number>>;
  /** The number of faults, by kind. Undefined with `--lives`. */
  readonly injected?: Readonly<Record<string, number>>;
  /** The arguments that reproduce the run. */
  readonly rerunFlags: string;
}

export function runSeed(config: SimConfig, seed: number, onProgress: (now: SimTime) => void = () => {}): RunResult {
  if (config.type === 'lives') {
    const members = config.members ?? initialSizeOf(seed);
    const { report, counts } = runChurn({ seed, members, duration: config.duration, onProgress });
    const rerunFlags = `--lives --seed ${seed} --members ${members} ${durationFlag(config.duration)}`;
    return { report, counts: { ...report.counts, ...counts }, rerunFlags };
  }
  const options: PlanOptions = config.type === 'chaos' ? { ...drawMix(seed), ...config.common, seed } : { ...config.common, seed };
  const plan = planRun(options);
  const report = runExperiment(plan, { onProgress });
  const { members, duration, faults, clients, rate, storage, quotaBytes, unsafe = [] } = options;
  const kinds = config.type === 'chaos' ? 'chaos' : faults.size === 0 ? 'none' : [...faults].join(',');
  const workloadFlags = `--faults ${kinds} --clients ${clients} --rate ${rate} --storage ${storage}${quotaBytes === undefined ? '' : ` --quota ${quotaBytes}`}`;
  const injected = CHAOS_KINDS.filter((kind) => faults.has(kind)).map((kind) => [
    kind,
    plan.faults.filter((each) => each === kind).length,
  ]);
  return {
    report,
    counts: { ...report.counts },
    injected: Object.fromEntries(injected),
    rerunFlags: `--seed ${seed} --members ${members} ${durationFlag(duration)} ${workloadFlags}${unsafe.length === 0 ? '' : ` --unsafe ${unsafe.join(',')}`}`,
  };
}

function durationFlag(duration: SimTime): string {
  return `--duration ${duration / 1_000}ms`;
}
