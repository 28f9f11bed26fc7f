/**
 * Compares the plain facts in the data of the headline and the quorum card with the real members. Predictions are tested by
 * `sim --claims`.
 */
import { deepEqual } from '../../src/base/index.ts';
import type { Moment } from '../../src/cli/sim/claims/moments.ts';
import { raftFirstIndex, raftLastIndex, raftTermAt } from '../../src/engine/raft/index.ts';
import { tickIntervalOf } from '../../src/engine/server/index.ts';
import { type InlineRun, machineOf } from '../../src/sim/index.ts';
import {
  type ClusterActivity,
  explain,
  type LeaderStatus,
  type QuorumStatusData,
  quorumStatusOf,
  type Rationale,
} from '../../src/view/index.ts';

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
    appliedIndexOf: (name: string) => hosts.get(ordinalOf(name))?.member.appliedIndex ?? 0,
    isDown: (name: string) => raftOf(name) === undefined,
    isPaused: (name: string) => slotOf(name)?.isPaused === true,
    leads: (name: string, term?: number) => has(name, (raft) => raft.role === 'StateLeader' && raft.term === (term ?? raft.term)),
    campaigns: (name: string, term: number) => has(name, (raft) => raft.role === 'StateCandidate' && raft.term === term),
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

const QUORUM_STATUS: Checks<QuorumStatusData> = {
  idle: ({ leader, term, index }, { leads, has }) => leads(leader, term) && has(leader, ({ log }) => log.committed >= index),
  commit: ({ leader, term, entry, voterLists }, { leads, has, slotOf }) =>
    leads(leader, term) &&
    has(leader, (raft) => raftTermAt(raft, entry.index) === entry.term && raft.log.committed < entry.index) &&
    voterLists
      .flat()
      .every(
        ({ name, state }) =>
          state !== 'counted' ||
          has(leader, ({ tracker }) =>
            tracker.progress.some(({ id, matchIndex }) => id === slotOf(name)?.id && matchIndex >= entry.index),
          ),
      ),
  commitPropagation: ({ leader, term, entry, voters }, { leads, has, appliedIndexOf }) =>
    leads(leader, term) &&
    has(leader, ({ log }) => log.committed >= entry.index) &&
    voters.every(({ name, state }) => state !== 'applied' || appliedIndexOf(name) >= entry.index),
  votes: ({ candidate, term, isPreVote, tally }, { campaigns, votesOf }) =>
    (isPreVote || campaigns(candidate, term)) && tally.members.length === votesOf(candidate),
  splitVote: ({ tally: { term }, voters }, { has, slotOf }) =>
    voters.every(
      ({ name, state, vote }) => state !== 'other' || has(name, (raft) => raft.term > term || raft.vote === slotOf(vote)?.id),
    ),
  noQuorum: ({ remedies }, { isDown, isPaused }) =>
    remedies.flatMap(({ starts }) => starts).every(({ members }) => members.every((name) => isDown(name) || isPaused(name))),
  catchUp: ({ leader, target, snapshot }, { has }) =>
    has(leader, (raft) => raft.log.committed === target && (!snapshot || raftFirstIndex(raft) === snapshot.compacted + 1)),
  logConflict: ({ index, entries }, { has, isDown }) =>
    entries.every(({ entry, holders }) =>
      holders.every(
        (name) => isDown(name) || has(name, (raft) => index < raftFirstIndex(raft) || raftTermAt(raft, index) === entry.term),
      ),
    ),
};

const CHECKS = { leaderStatus: LEADER_STATUS, activity: ACTIVITY, why: RATIONALE, card: QUORUM_STATUS };

/** The names of the checks, such as `card.idle`. */
export const FACT_CHECKS = Object.entries(CHECKS).flatMap(([part, checks]) => Object.keys(checks).map((type) => `${part}.${type}`));

/** The checks that apply to the moment, each with its data and result. */
export function checkFacts(
  { run, frame }: Moment,
  { leaderStatus, activity, why } = explain(frame),
  hasCard = true,
): readonly { readonly name: string; readonly data: object; readonly holds: boolean }[] {
  const cluster = clusterOf(run);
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
    ...check('card', QUORUM_STATUS, hasCard ? quorumStatusOf(frame) : undefined),
  ];
}

export function wrongFacts(moment: Moment): readonly string[] {
  return checkFacts(moment).flatMap(({ name, data, holds }) => (holds ? [] : `${name} ${JSON.stringify(data)}`));
}
