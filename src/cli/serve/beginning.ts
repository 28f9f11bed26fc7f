/** The run with which a served cluster begins. */
import { readFileSync } from 'node:fs';
import type { Bytes } from '../../base/index.ts';
import type { ServerOptions as MemberOptions } from '../../engine/server/index.ts';
import { ENGLISH, sayRunRefusal } from '../../i18n/index.ts';
import { type KeptRun, type RunRefusal, readRunFile } from '../../runs/index.ts';
import {
  advanceInline,
  createInlineRun,
  freshScenario,
  type InlineRun,
  leaderInline,
  type Scenario,
  SECOND,
  TICK,
} from '../../sim/index.ts';
import { UsageError } from '../words/options.ts';

/** Virtual time before the ports open: there is a leader, and members have known each other for long enough to be changed. */
const HEAD_START = 10 * SECOND;

/** One machine's own network and disk: an answer takes as long as it takes to compute. µs */
const QUICK = { latency: 50, jitter: 10, clientLatency: 1, diskSync: 50 } as const;

export interface Founding {
  readonly members: number;
  readonly seed: number;
  /** By ordinal - 1. */
  readonly clientPorts: readonly number[];
  /** Flags of the members' processes; left out: etcd's defaults. */
  readonly options?: MemberOptions;
  /** The store that it begins with; undefined: none. */
  readonly snapshot: Bytes | undefined;
}

export function foundRun({ members, seed, clientPorts, options = {}, snapshot }: Founding): InlineRun {
  const epoch = Date.now() - HEAD_START / 1_000;
  const scenario: Scenario = { ...freshScenario(members, seed), ...QUICK, options, boot: 'etcd', epoch, clientPorts };
  if (snapshot === undefined) {
    const run = createInlineRun(scenario);
    advanceInline(run, HEAD_START);
    return run;
  }
  const run = createInlineRun({ ...scenario, snapshot });
  // No longer than it takes: leases run out meanwhile.
  while (leaderInline(run) === 0 && run.kernel.now < HEAD_START) advanceInline(run, run.kernel.now + TICK);
  advanceInline(run, run.kernel.now + TICK);
  return run;
}

/** A run that was kept. Throws {@link UsageError} where the file is none. */
export function readRun(path: string): KeptRun {
  const read = readRunFile(readBytes(path));
  const refuse = (refusal: RunRefusal): never => {
    const { why, where } = sayRunRefusal(ENGLISH, refusal);
    throw new UsageError([path, where, why].filter((part) => part !== '').join(': '));
  };
  if (!read.ok) return refuse(read.error);
  const { run, ignored, misspelling } = read.value;
  if (misspelling !== undefined) return refuse(misspelling);
  if (ignored.length > 0) process.stderr.write(`serve: ${path}: ignoring unknown fields: ${ignored.join(', ')}\n`);
  return run;
}

/** That run at the moment at which it opens. */
export function repeatRun({ scenario, journal, place }: KeptRun, clientPorts: readonly number[]): InlineRun {
  const run = createInlineRun({ ...scenario, clientPorts }, { journal: journal.filter(({ at }) => at <= place.at) });
  advanceInline(run, place.at + 1);
  return run;
}

function readBytes(path: string): Bytes {
  try {
    return readFileSync(path, 'latin1');
  } catch (error) {
    throw new UsageError(`${path}: ${(error as Error).message}`); // readFileSync throws nothing else
  }
}
