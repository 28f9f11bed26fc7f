/**
 * A random run with membership churn (`sim --lives`): additions, promotions, removals, leadership transfers, frequent snapshots,
 * crashes, pauses and partitions, under a client workload. Each action depends on the current membership, so it is drawn during the
 * run; the journal reproduces it.
 */
import { below, chance, createPrng, memberName, type Prng, pick } from '../../base/index.ts';
import type { MemberInfo, UnaryRequest } from '../../engine/server/index.ts';
import {
  type Action,
  actInline,
  BootRow,
  ConfigRow,
  createInlineRun,
  drawLinks,
  drawPartition,
  ETCD_RULES,
  freshScenario,
  type InlineRun,
  type KernelRules,
  leaderInline,
  MAX_MEMBERS,
  ordinalsUpTo,
  ROW_KIND,
  type Row,
  type Scenario,
  type SchedulingMode,
  SECOND,
  type SimTime,
  StopRow,
} from '../../sim/index.ts';
import { advanceAndCheck, type CheckedRun, finishRun, observe, type Report } from './checkedRun.ts';
import { drawRequest, healAll, restoreAll } from './randomPlan.ts';

export interface ChurnOptions {
  readonly seed: number;
  /** Initial cluster size. */
  readonly members: number;
  /** Duration of changes, faults and workload, µs. It starts after the first election, and everything is healed afterwards. */
  readonly duration: SimTime;
  /** Omitted: {@link PATCHED_RULES}. */
  readonly rules?: KernelRules;
  readonly pacing?: SchedulingMode;
  /** Called at least once per virtual second. */
  readonly onProgress?: (now: SimTime) => void;
}

/** Membership counts, in addition to those of the report. */
export interface ChurnCounts {
  /** Configuration changes. */
  readonly changes: number;
  readonly transfers: number;
  /** Joint configurations that any member entered. */
  readonly joints: number;
  /** Members that were started to join. */
  readonly joins: number;
  /** Members that stopped because they had been removed. */
  readonly exits: number;
  /** Log compactions, summed over the members. */
  readonly compactions: number;
}

/** The default initial cluster size for a seed: 3, 5 or 7. */
export function initialSizeOf(seed: number): number {
  return 3 + 2 * (seed % 3);
}

export interface ChurnResult {
  readonly report: Report;
  readonly counts: ChurnCounts;
  readonly run: InlineRun;
}

/** etcd's rules with one fix: in etcd, a removed leader that leaves a single voter behind can serve stale reads. */
export const PATCHED_RULES: KernelRules = {
  ...ETCD_RULES,
  raft: {
    ...ETCD_RULES.raft,
    mustConfirmRead: (option, isSingleVoter, isVoter) => option === 'safe' && !(isSingleVoter && isVoter),
  },
};
const START_TIME = 8 * SECOND;
const CALL_TIMEOUT = 5 * SECOND;

/** Deterministic: the same options give the same report. */
export function runChurn({ seed, members, duration, rules = PATCHED_RULES, pacing, onProgress }: ChurnOptions): ChurnResult {
  const run = createInlineRun(scenarioOf(seed, members), { rules, ...(pacing === undefined ? {} : { pacing }) });
  const rows: Row[] = [];
  const checked = observe(run, onProgress, (newRows) => rows.push(...newRows));
  const prng = createPrng(seed, 'life');
  const calls = { next: 1 };
  advanceAndCheck(checked, START_TIME);
  while (run.kernel.now < START_TIME + duration) {
    takeRandomAction(run, calls, prng);
    advanceAndCheck(checked, run.kernel.now + 1 + below(prng, SECOND));
  }
  // Two rounds: a member that was added while others were down can join only after they are back.
  for (const settleTime of [3 * SECOND, 14 * SECOND]) {
    for (const { action } of restoreAll(MAX_MEMBERS, run.kernel.now)) actInline(run, action);
    advanceAndCheck(checked, run.kernel.now + settleTime);
  }
  const report = finishRun(checked, calls.next, voterOrdinals(run));
  return { report, counts: countsOf(checked, rows), run };
}

function scenarioOf(seed: number, members: number): Scenario {
  const prng = createPrng(seed, 'scenario');
  return {
    ...freshScenario(members, seed),
    boot: chance(prng, 3, 4) ? 'etcd' : 'lean',
    storageWrites: chance(prng, 1, 2) ? 'sync' : 'async',
    snapshotCount: 5 + below(prng, 60),
    catchUpEntries: below(prng, 12),
    bandwidth: chance(prng, 1, 2) ? 10_000_000 : 40_000,
  };
}

/**
 * The ordinals of the voters, all of which must serve linearizable reads. Empty if the quorum is permanently lost, because an added
 * voter cannot start while another member occupies its slot.
 */
function voterOrdinals({ kernel, hosts }: InlineRun): number[] {
  const voters = kernel.membership.members.filter(({ isLearner }) => !isLearner);
  const ordinals = [...hosts]
    .filter(([, { member }]) => voters.some(({ id }) => id === member.config.id))
    .map(([ordinal]) => ordinal);
  return 2 * ordinals.length > voters.length ? ordinals.sort((a, b) => a - b) : [];
}

function takeRandomAction(run: InlineRun, calls: { next: number }, prng: Prng): void {
  const { kernel, hosts } = run;
  const ordinals = kernel.members.map(({ ordinal }) => ordinal);
  const membership = kernel.membership.members;
  const randomMember = (): MemberInfo => pick(prng, membership);
  const act = (action: Action) => actInline(run, action);
  const sendRequest = (request: UnaryRequest) => {
    const leader = leaderInline(run);
    const endpoint = chance(prng, 2, 3) && leader > 0 ? leader : pick(prng, ordinals);
    const client = 1 + below(prng, 4);
    act({
      type: 'call',
      client,
      call: calls.next++,
      endpoints: [endpoint],
      request,
      timeout: CALL_TIMEOUT,
      requireLeader: false,
      text: '',
    });
  };
  const peerUrls = [`http://${memberName(1 + below(prng, MAX_MEMBERS))}:2380`];
  switch (below(prng, 16)) {
    case 0:
    case 1:
      sendRequest({ type: 'memberAdd', peerUrls, isLearner: chance(prng, 1, 2) });
      return;
    case 2:
    case 3:
      if (membership.length > 2) sendRequest({ type: 'memberRemove', id: randomMember().id });
      return;
    case 4:
      sendRequest({ type: 'memberPromote', id: (membership.find(({ isLearner }) => isLearner) ?? randomMember()).id });
      return;
    case 5:
      sendRequest({ type: 'moveLeader', targetId: randomMember().id });
      return;
    case 6:
    case 7:
      for (let member = 1; member <= MAX_MEMBERS; member++) if (!hosts.has(member)) act({ type: 'restart', member });
      return;
    case 8:
      act({ type: 'crash', member: pick(prng, ordinals) });
      return;
    case 9:
      act({ type: 'cut', cause: 'hand', links: drawLinks(prng, ordinalsUpTo(ordinals.length)) });
      return;
    case 10:
      act({ type: 'cut', cause: 'wall:1', links: drawPartition(prng, ordinalsUpTo(ordinals.length)) });
      return;
    case 11:
      act(healAll(MAX_MEMBERS));
      return;
    case 12:
      sendRequest({ type: 'memberReplace', id: randomMember().id, peerUrls });
      return;
    case 13:
      act({ type: chance(prng, 1, 2) ? 'pause' : 'resume', member: pick(prng, ordinals) });
      return;
    default:
      for (let i = 0; i < 12; i++) sendRequest(drawRequest(prng, calls.next));
  }
}

function countsOf({ history }: CheckedRun, rows: readonly Row[]): ChurnCounts {
  const configRows = rows.filter(({ kind }) => kind === ROW_KIND.config);
  const configs = new Set(configRows.map((row) => `${row.index} ${ConfigRow.voters(row)} ${ConfigRow.learners(row)}`));
  const transferCalls = [...history.calls.values()].filter(
    ({ outcome }) => outcome?.type === 'ok' && outcome.response.type === 'moveLeader',
  );
  return {
    changes: configs.size - 1,
    transfers: transferCalls.length,
    joints: new Set(configRows.filter((row) => ConfigRow.votersOutgoing(row) !== 0).map(({ index }) => index)).size,
    joins: rows.filter((row) => row.kind === ROW_KIND.boot && BootRow.isJoining(row)).length,
    exits: rows.filter((row) => row.kind === ROW_KIND.stop && StopRow.reason(row) === 'removed').length,
    compactions: rows.filter(({ kind }) => kind === ROW_KIND.compact).length,
  };
}
