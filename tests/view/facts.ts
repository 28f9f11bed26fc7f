/**
 * Compares the plain facts in the data of the headline and Now with the real members. Predictions are tested by
 * `sim --claims`.
 */
import { deepEqual } from '../../src/base/index.ts';
import type { Moment } from '../../src/cli/sim/claims/moments.ts';
import { raftFirstIndex, raftLastIndex, raftTermAt } from '../../src/engine/raft/index.ts';
import { tickIntervalOf } from '../../src/engine/server/index.ts';
import { type InlineRun, machineOf } from '../../src/sim/index.ts';
import { type ClusterActivity, explain, type LeaderStatus, type Rationale } from '../../src/view/index.ts';
import { type LogConflict, logConflictOf } from '../../src/view/selectors/logConflict.ts';

type Cluster = ReturnType<typeof clusterOf>;
type Checks<Data extends { readonly type: string }> = {
  readonly [Type in Data['type']]?: (data: Data & { readonly type: Type }, cluster: Cluster) => boolean;
};

/** The real state, by member name. */
function clusterOf({ kernel, hosts }: InlineRun) {
  const ordinalOf = (name: string) => Number(name.slice(1));
  const raftOf = (name: string) => hosts.get(ordinalOf(name))?.member.raft;
  const slotOf = (name: string) => kernel.members[ordinalOf(name) - 1];
  /** False if the member is not running. */
  const has = (name: string, test: (raft: NonNullable<ReturnType<typeof raftOf>>) => boolean) => {
    const raft = raftOf(name);
    return raft !== undefined && test(raft);
  };
  const newest = [...hosts.values()].find(
    ({ config, member }) =>
      kernel.members[config.ordinal - 1]?.generation === kernel.membership.generation &&
      member.appliedIndex >= kernel.membership.index,
  );
  return {
    kernel,
    has,
    slotOf,
    machineOf: (name: string) => machineOf(kernel.machines, ordinalOf(name)),
    /** The latest configuration; undefined if no running member has applied it. */
    config: newest?.member.raft.tracker.config,
    isDown: (name: string) => raftOf(name) === undefined,
    isPaused: (name: string) => slotOf(name)?.isPaused === true,
    leads: (name: string, term?: number) => has(name, (raft) => raft.role === 'StateLeader' && raft.term === (term ?? raft.term)),
    /** Of each leader, by its own clock; µs. */
    heartbeatIntervals: () =>
      [...hosts].flatMap(([ordinal, { member }]) =>
        member.raft.role === 'StateLeader'
          ? tickIntervalOf(kernel.scenario.options) / machineOf(kernel.machines, ordinal).clock.rate
          : [],
      ),
    votesOf: (name: string) => [...(raftOf(name)?.tracker.votes.values() ?? [])].filter(Boolean).length,
  };
}

const LEADER_STATUS: Checks<LeaderStatus> = {
  leads: ({ leader, term }, { leads }) => leads(leader, term),
  cutOffLeader: ({ leader, term }, { leads }) => leads(leader, term),
  blockedLeader: ({ leader }, { leads }) => leads(leader),
  twoLeaders: ({ leaders, current }, { kernel, leads }) =>
    leads(current) && kernel.members.filter(({ ordinal }) => leads(`n${ordinal}`)).length >= leaders,
  noLeader: ({ stopped, isPaused }, cluster) => stopped === undefined || (isPaused ? cluster.isPaused : cluster.isDown)(stopped),
};

const ACTIVITY: Checks<ClusterActivity> = {
  campaigns: ({ candidates }, { has }) => candidates.every((name) => has(name, ({ role }) => role.endsWith('Candidate'))),
  elected: ({ leader, term }, { leads }) => leads(leader, term),
  follows: ({ members, leader }, { has, leads }) =>
    leads(leader) && members.every((name) => has(name, ({ role }) => role === 'StateFollower')),
  stopped: ({ members }, { isDown }) => members.every(isDown),
  paused: ({ members }, { isPaused }) => members.every(isPaused),
  shuttingDown: ({ members }, { slotOf }) => members.every((name) => slotOf(name)?.isShuttingDown === true),
  disk: ({ member, isStalled }, { machineOf }) => isStalled === (machineOf(member).syncTime === 'stall'),
};

const RATIONALE: Checks<Rationale> = {
  idle: ({ heartbeat, members, learners }, { config, heartbeatIntervals }) =>
    // The page rounds it to a millisecond.
    heartbeatIntervals().some((interval) => Math.abs(interval - heartbeat) <= 500) &&
    (config === undefined || deepEqual([members, learners], [config.voters.length, config.learners.length])),
  faultTolerance: ({ members, needed }, { config }) =>
    config === undefined || config.votersOutgoing.length > 0 || (members === config.voters.length && needed === (members >> 1) + 1),
  preVote: ({ candidate, have, side }, { votesOf }) => side !== undefined || have === votesOf(candidate),
  votes: ({ candidate, have, side }, { votesOf }) => side !== undefined || have === votesOf(candidate),
  clockRate: ({ member, isFast }, { machineOf }) => isFast === machineOf(member).clock.rate > 1,
  lags: ({ leader, last }, { has }) => has(leader, (raft) => raftLastIndex(raft) === last),
  snapshot: ({ leader, compacted }, { has }) => has(leader, (raft) => raftFirstIndex(raft) === compacted + 1),
};

const NOW: Checks<LogConflict & { readonly type: 'conflict' }> = {
  conflict: ({ index, terms }, { has, isDown }) =>
    terms.length > 1 &&
    terms.every(({ term, members }) =>
      members.every(
        (name) => isDown(name) || has(name, (raft) => index < raftFirstIndex(raft) || raftTermAt(raft, index) === term),
      ),
    ),
};

const CHECKS = { leaderStatus: LEADER_STATUS, activity: ACTIVITY, why: RATIONALE, now: NOW };

/** The names of the checks, such as `why.idle`. */
export const FACT_CHECKS = Object.entries(CHECKS).flatMap(([part, checks]) => Object.keys(checks).map((type) => `${part}.${type}`));

/** The checks that apply to the moment, each with its data and result. */
export function checkFacts(
  { run, frame }: Moment,
  { leaderStatus, activity, why } = explain(frame),
): readonly { readonly name: string; readonly data: object; readonly holds: boolean }[] {
  const cluster = clusterOf(run);
  const conflict = logConflictOf(frame);
  const check = <Data extends { readonly type: string }>(
    part: keyof typeof CHECKS,
    checks: Checks<Data>,
    data: Data | undefined,
  ) => {
    const type: Data['type'] | undefined = data?.type;
    const test = type === undefined ? undefined : checks[type];
    return data === undefined || test === undefined ? [] : [{ name: `${part}.${type}`, data, holds: test(data, cluster) }];
  };
  return [
    ...check('leaderStatus', LEADER_STATUS, leaderStatus),
    ...check('activity', ACTIVITY, activity),
    ...check('why', RATIONALE, why),
    ...check('now', NOW, conflict && { type: 'conflict', ...conflict }),
  ];
}

export function wrongFacts(moment: Moment): readonly string[] {
  return checkFacts(moment).flatMap(({ name, data, holds }) => (holds ? [] : `${name} ${JSON.stringify(data)}`));
}
