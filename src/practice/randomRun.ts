/** Draws a short run that starts from random logs, with forced elections, puts, and a network that repeats and reorders messages. */
import { between, chance, next, type Prng, pick } from '../base/index.ts';
import {
  type Action,
  type JournalEntry,
  linksAmong,
  MILLISECOND,
  ordinalsUpTo,
  plainPut,
  type Scenario,
  type SimTime,
} from '../sim/index.ts';
import { electableOf, randomLogs } from './randomLogs.ts';

/** `elections`: several members campaign at once. `replication`: one wins and takes puts. `takeover`: then others campaign. */
export type RunType = 'elections' | 'replication' | 'takeover';

export interface RandomRun {
  readonly scenario: Scenario;
  readonly journal: readonly JournalEntry[];
  readonly end: SimTime;
}

const DURATION_MS: Readonly<Record<RunType, number>> = { elections: 60, replication: 130, takeover: 110 };
const MAX_PRESET_LENGTH = 6;

export function randomRun(prng: Prng, type: RunType): RandomRun {
  const members = ordinalsUpTo(pick(prng, [3, 5]));
  const disks = randomLogs(prng, members.length, MAX_PRESET_LENGTH);
  const links = linksAmong(members);
  const actions: { readonly at: SimTime; readonly action: Action }[] = [];
  const add = (fromMs: number, toMs: number, action: Action) =>
    actions.push({ at: between(prng, fromMs, toMs) * MILLISECOND, action });
  const timeOut = (fromMs: number, toMs: number, member: number) =>
    add(fromMs, toMs, { type: 'electionTimeout', members: [member] });

  add(0, 0, { type: 'duplicate', links, percent: 20 });
  add(0, 0, { type: 'reorder', links, delay: 15 * MILLISECOND });
  if (type === 'elections') {
    for (let count = between(prng, 2, 4); count > 0; count--) timeOut(1, 30, pick(prng, members));
  } else {
    const term = Math.max(...disks.map((disk) => disk.term));
    const upToDate = electableOf(disks).filter((disk) => disk.term === term);
    const leader = disks.indexOf(pick(prng, upToDate)) + 1;
    timeOut(1, 1, leader);
    for (let call = 1, count = between(prng, 1, 3); call <= count; call++) add(30, 90, putAt(leader, call));
    if (type === 'takeover') for (let count = between(prng, 1, 2); count > 0; count--) timeOut(5, 70, pick(prng, members));
  }

  // Every setting is stated, so that a change of defaults cannot change an exercise.
  const scenario: Scenario = {
    seed: next(prng),
    members: members.length,
    epoch: 1_767_225_600_000,
    latency: 10 * MILLISECOND,
    jitter: 2 * MILLISECOND,
    uneven: {},
    clientLatency: MILLISECOND,
    diskSync: MILLISECOND,
    storageWrites: 'sync',
    preVote: false,
    checkQuorum: false,
    boot: 'lean',
    snapshotCount: 10_000,
    catchUpEntries: 5_000,
    bandwidth: 10_000_000,
    naming: 'explorer',
    logs: Object.fromEntries(disks.map((disk, i) => [i + 1, disk])),
    ...(chance(prng, 1, 2) && { oneEntry: true }),
  };
  const journal = actions.sort((a, b) => a.at - b.at).map((entry, order) => ({ ...entry, order }));
  return { scenario, journal, end: DURATION_MS[type] * MILLISECOND };
}

function putAt(member: number, call: number): Action {
  const request = plainPut('x', String(call));
  const options = { timeout: 5_000 * MILLISECOND, requireLeader: false, text: `put x ${call}` };
  return { type: 'call', client: 1, call, endpoints: [member], request, ...options };
}
