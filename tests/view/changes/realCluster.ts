/** Copies what the oracles need of the real members, links and clients at one instant. It uses nothing of `src/view`. */
import { formatHex, ZERO_ID } from '../../../src/base/index.ts';
import { electionTimeoutOf } from '../../../src/cli/sim/claims/fork.ts';
import { compactRevision, DEFAULT_RANGE_OPTIONS, range } from '../../../src/engine/kv/index.ts';
import { raftFirstIndex, raftLastIndex, raftTermAt } from '../../../src/engine/raft/index.ts';
import { type InlineRun, linkIndex, machineOf } from '../../../src/sim/index.ts';

export type State = ReturnType<typeof stateOf>;
export type RealMember = State['members'][number];

export function stateOf({ kernel, hosts }: InlineRun) {
  const { membership, places, network, messageFaults, machines } = kernel;
  const members = kernel.members.map(({ ordinal, id, isPaused, isShuttingDown, incarnation, generation }) => {
    const host = hosts.get(ordinal);
    const server = host?.member;
    const { syncTime, clock } = machineOf(machines, ordinal);
    const isSyncing = host?.sync !== undefined && host.config.member.storageWrites === 'sync';
    const raft = server?.raft;
    const first = raft ? raftFirstIndex(raft) : 0;
    const config = raft?.tracker.config;
    return {
      ordinal,
      id,
      isPaused,
      isShuttingDown,
      incarnation,
      first,
      syncTime,
      clock,
      isSyncing,
      isBlocked: isSyncing && !isPaused && (syncTime === 'stall' || (syncTime ?? 0) >= electionTimeoutOf(kernel.scenario)),
      name: `n${ordinal}`,
      isUp: raft !== undefined,
      isCurrent: generation === membership.generation,
      isListed: membership.members.some((each) => each.id === id),
      leads: raft?.role === 'StateLeader',
      campaigns: raft?.role === 'StateCandidate',
      knowsNoLeader: raft?.lead === ZERO_ID,
      term: raft?.term ?? 0,
      vote: raft?.vote,
      countedVotes: [...(raft?.tracker.votes ?? [])].flatMap(([voter, isGranted]) => (isGranted ? voter : [])),
      lead: raft?.lead,
      transferee: raft?.leadTransferee,
      voters: config?.voters.map((each) => places.get(each) ?? 0).sort(),
      isJoint: (config?.votersOutgoing.length ?? 0) > 0,
      terms: raft ? Array.from({ length: raftLastIndex(raft) + 1 - first }, (_, i) => raftTermAt(raft, first + i)) : [],
      committed: raft?.log.committed ?? 0,
      applied: server?.appliedIndex ?? 0,
      revision: server?.kv.revision ?? 0,
      compacted: server ? compactRevision(server.kv) : 0,
      leases: [...(server?.leases.byId.keys() ?? [])].map(formatHex),
      leasedKeys: new Map([...(server?.leases.byId ?? [])].map(([lease, { keys }]) => [formatHex(lease), [...keys]])),
      deadlines: new Map([...(server?.lessor.endsAt ?? [])].map(([lease, at]) => [formatHex(lease), at])),
      alarms: server?.alarms.map(({ alarm }) => alarm) ?? [],
      hasAlarm: (server?.alarms.length ?? 0) > 0,
    };
  });
  const named = (isLearner: boolean) =>
    membership.members.flatMap((each) => (each.isLearner === isLearner ? (places.get(each.id) ?? 0) : []));
  const voters = named(false).sort();
  const running = members.filter(({ isUp, isPaused }) => isUp && !isPaused);
  const cut = network.links.map(({ causes }) => causes.length > 0);
  const active = running.filter(({ isBlocked }) => !isBlocked);
  const isCut = (from: number, to: number) => from !== to && cut[linkIndex(from, to)] === true;
  const reaches = (a: number, b: number) =>
    [a, b].every((one) => active.some(({ ordinal }) => ordinal === one)) && !isCut(a, b) && !isCut(b, a);
  const hasQuorum = (one: number) => 2 * voters.filter((other) => reaches(one, other)).length > voters.length;
  const [top] = active.filter(({ leads }) => leads).sort((a, b) => b.term - a.term);
  return {
    members,
    voters,
    running,
    active,
    isCut,
    reaches,
    hasQuorum,
    learners: named(true),
    generation: membership.generation,
    hasMajority: voters.some(hasQuorum),
    leader: top && hasQuorum(top.ordinal) ? top : undefined,
    /** Who reaches a majority is then a matter of counting: no message rule, long delay or membership change is in the way. */
    isPlain:
      messageFaults.rules.length === 0 &&
      network.links.every(({ latency }) => 4 * latency < electionTimeoutOf(kernel.scenario)) &&
      members.every((each) => !each.isShuttingDown) &&
      members.every((each) => !each.isUp || (each.isListed && !each.isJoint && `${each.voters}` === `${voters}`)),
  };
}

export const memberIn = ({ members }: State, name: string | undefined) => members.find((each) => each.name === name);
export const termAt = ({ terms, first }: RealMember, index: number) => terms[index - first];
export const ordinalOf = (name: string) => Number(name.slice(1));
export const namesOf = (members: readonly RealMember[]) => members.map(({ name }) => name);

/** Returns the keys of a lock, the holder's first, from a running member that has applied exactly the entries up to `index`. */
export function lockQueueAt({ hosts }: InlineRun, name: string, index: number): readonly string[] | undefined {
  const host = [...hosts.values()].find(({ member }) => member.appliedIndex === index);
  const found = host && range(host.member.kv, { ...DEFAULT_RANGE_OPTIONS, key: `${name}/`, rangeEnd: `${name}0` });
  return found?.ok ? found.value.kvs.toSorted((a, b) => a.createRevision - b.createRevision).map(({ key }) => key) : undefined;
}
