/**
 * Draws a short run that starts from random logs, with forced elections, puts, and a network that repeats and reorders messages.
 */
import { between, chance, next, type Prng, pick } from '../base/index.ts';
import type { Terms } from '../figures/index.ts';
import {
  type Action,
  type JournalEntry,
  linksAmong,
  MILLISECOND,
  ordinalsUpTo,
  type PresetLog,
  plainPut,
  type Scenario,
  type SimTime,
} from '../sim/index.ts';
import { electableOf, randomLogs } from './randomLogs.ts';

/** Makes a case likely. */
export interface RandomRunPlan {
  /**
   * `elections`: several members campaign. In the others, a member that can win does. `rivals`: so does another, in the same term.
   * `takeover`: others campaign later. `replication`: it takes puts. `burst`: it takes them at once, and many replies are lost.
   * `pipeline`: it takes them at once, and their messages overtake each other.
   */
  readonly type: 'elections' | 'rivals' | 'takeover' | 'replication' | 'burst' | 'pipeline';
  /** Omitted: 3 or 5. */
  readonly memberCount?: number;
  /** Omitted: drawn. */
  readonly oneEntry?: boolean;
  /** How the log of the first candidate should compare with that of some other member. */
  readonly logs?: (candidate: Terms, other: Terms) => boolean;
}

export interface RandomRun {
  readonly scenario: Scenario;
  readonly journal: readonly JournalEntry[];
  readonly end: SimTime;
}

const DURATION_MS: Readonly<Record<RandomRunPlan['type'], number>> = {
  elections: 60,
  rivals: 70,
  takeover: 110,
  replication: 140,
  burst: 100,
  pipeline: 140,
};
const MAX_PRESET_LENGTH = 6;
const MAX_LOG_DRAWS = 100;

export function randomRun(prng: Prng, plan: RandomRunPlan): RandomRun {
  const { type, memberCount = pick(prng, [3, 3, 5]), oneEntry = chance(prng, 1, 2) } = plan;
  const members = ordinalsUpTo(memberCount);
  const { disks, candidate } = drawStart(prng, plan, memberCount);
  const others = members.filter((member) => member !== candidate);
  const actions: { readonly at: SimTime; readonly action: Action }[] = [];
  const add = (fromMs: number, toMs: number, action: Action) =>
    actions.push({ at: between(prng, fromMs, toMs) * MILLISECOND, action });
  const timeOut = (count: number, fromMs: number, toMs: number, among: readonly number[]) => {
    for (let i = 0; i < count; i++) add(fromMs, toMs, { type: 'electionTimeout', members: [pick(prng, among)] });
  };
  const put = (count: number, fromMs: number, toMs: number) => {
    for (const call of ordinalsUpTo(count)) add(fromMs, toMs, putAt(candidate, call));
  };

  const links = linksAmong(members);
  if (type === 'burst') {
    add(65, 65, { type: 'duplicate', links: links.filter(([from]) => from === candidate), percent: 50 });
    add(65, 65, { type: 'loss', links: links.filter(([, to]) => to === candidate), percent: 60 });
  } else {
    add(0, 0, { type: 'reorder', links, delay: 10 * MILLISECOND });
    add(0, 0, { type: 'duplicate', links, percent: 20 });
  }
  timeOut(1, 1, 1, [candidate]);
  if (type === 'elections') timeOut(between(prng, 1, 3), 1, 30, members);
  if (type === 'rivals') {
    const rival = pick(prng, others);
    timeOut(1, 1, 8, [rival]);
    // Otherwise it would be refused by a majority, and give up before it hears from the winner.
    add(0, 0, { type: 'drop', links: links.filter(([from]) => from === rival), message: 'MsgVote' });
  }
  if (type === 'takeover') timeOut(between(prng, 1, 2), 30, 70, others);
  if (type === 'takeover' || type === 'replication') put(between(prng, 1, 3), 40, 90);
  if (type === 'burst' || type === 'pipeline') put(between(prng, 2, 3), 66, 70);

  // Every setting is stated, so that a change of defaults cannot change an exercise.
  const scenario: Scenario = {
    seed: next(prng),
    members: memberCount,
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
    ...(oneEntry && { oneEntry }),
  };
  const journal = actions.sort((a, b) => a.at - b.at).map((entry, order) => ({ ...entry, order }));
  return { scenario, journal, end: DURATION_MS[type] * MILLISECOND };
}

/** Draws logs until they suit the plan, or for at most {@link MAX_LOG_DRAWS} times, and the member that campaigns first. */
function drawStart(
  prng: Prng,
  { type, logs }: RandomRunPlan,
  memberCount: number,
): { disks: readonly PresetLog[]; candidate: number } {
  for (let draw = 1; ; draw++) {
    const drawn = randomLogs(prng, memberCount, MAX_PRESET_LENGTH);
    const first = pick(prng, type === 'elections' ? drawn : electableOf(drawn));
    const isSuitable = logs === undefined || drawn.some((other) => other !== first && logs(first.terms, other.terms));
    if (!isSuitable && draw < MAX_LOG_DRAWS) continue;
    // These members have heard of the highest term, so that their campaigns are not stale.
    const term = Math.max(...drawn.map((disk) => disk.term));
    const hasHeard = (disk: PresetLog) => disk.term < term && (disk === first || type === 'rivals' || type === 'takeover');
    return {
      disks: drawn.map((disk) => (hasHeard(disk) ? { ...disk, term, vote: 0 } : disk)),
      candidate: drawn.indexOf(first) + 1,
    };
  }
}

function putAt(member: number, call: number): Action {
  const request = plainPut('x', String(call));
  const options = { timeout: 5_000 * MILLISECOND, requireLeader: false, text: `put x ${call}` };
  return { type: 'call', client: 1, call, endpoints: [member], request, ...options };
}
