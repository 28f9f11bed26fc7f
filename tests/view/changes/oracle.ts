/**
 * Compares the list of changes with the real members, links and clients, instant by instant. It shares no code with `src/view/changes`.
 * Where a fact depends on the availability model, it is compared only while crashes, pauses and cut links are the only faults.
 */
import { formatHex } from '../../../src/base/index.ts';
import { electionTimeoutOf } from '../../../src/cli/sim/claims/fork.ts';
import { MEMBER_NAMES } from '../../../src/cli/sim/claims/moments.ts';
import { compactRevision, DEFAULT_RANGE_OPTIONS, range } from '../../../src/engine/kv/index.ts';
import { raftFirstIndex, raftLastIndex, raftTermAt } from '../../../src/engine/raft/index.ts';
import {
  advanceInline,
  type CallAction,
  createInlineRun,
  type InlineRun,
  isFault,
  isWorkloadCall,
  linkIndex,
  machineOf,
  monotonicTime,
  packRows,
  type ReleasedOutput,
  ROW_KIND,
  SECOND,
} from '../../../src/sim/index.ts';
import {
  type Change,
  changeRowsOf,
  createFrameBuilder,
  createRecording,
  type Frame,
  project,
  record,
} from '../../../src/view/index.ts';
import type { RecordedRun } from './randomRuns.ts';

/** A copy of what the checks need of the real cluster. */
function stateOf({ kernel, hosts }: InlineRun) {
  const { membership, places, network, messageFaults, machines } = kernel;
  const members = kernel.members.map(({ ordinal, id, isPaused, isShuttingDown, incarnation, generation }) => {
    const server = hosts.get(ordinal)?.member;
    const raft = server?.raft;
    const first = raft ? raftFirstIndex(raft) : 0;
    const config = raft?.tracker.config;
    return {
      ...{ ordinal, id, isPaused, isShuttingDown, incarnation, first },
      name: `n${ordinal}`,
      isUp: raft !== undefined,
      isCurrent: generation === membership.generation,
      isListed: membership.members.some((each) => each.id === id),
      leads: raft?.role === 'StateLeader',
      campaigns: raft?.role === 'StateCandidate',
      term: raft?.term ?? 0,
      vote: raft?.vote,
      lead: raft?.lead,
      transferee: raft?.leadTransferee,
      voters: config?.voters.map((each) => places.get(each) ?? 0).sort(),
      isJoint: (config?.votersOutgoing.length ?? 0) > 0,
      terms: raft ? Array.from({ length: raftLastIndex(raft) + 1 - first }, (_, i) => raftTermAt(raft, first + i)) : [],
      applied: server?.appliedIndex ?? 0,
      revision: server?.kv.revision ?? 0,
      compacted: server ? compactRevision(server.kv) : 0,
      leases: [...(server?.leases.byId.keys() ?? [])].map(formatHex),
      deadlines: new Map([...(server?.lessor.endsAt ?? [])].map(([lease, at]) => [formatHex(lease), at])),
      hasAlarm: (server?.alarms.length ?? 0) > 0,
    };
  });
  const named = (isLearner: boolean) =>
    membership.members.flatMap((each) => (each.isLearner === isLearner ? (places.get(each.id) ?? 0) : []));
  const voters = named(false).sort();
  const running = members.filter(({ isUp, isPaused }) => isUp && !isPaused);
  const cut = network.links.map(({ causes }) => causes.length > 0);
  const reaches = (a: number, b: number) =>
    [a, b].every((one) => running.some(({ ordinal }) => ordinal === one)) &&
    (a === b || (!cut[linkIndex(a, b)] && !cut[linkIndex(b, a)]));
  const hasQuorum = (one: number) => 2 * voters.filter((other) => reaches(one, other)).length > voters.length;
  const [top] = running.filter(({ leads }) => leads).sort((a, b) => b.term - a.term);
  return {
    ...{ members, voters, running, reaches },
    learners: named(true),
    generation: membership.generation,
    hasMajority: voters.some(hasQuorum),
    leader: top && hasQuorum(top.ordinal) ? top : undefined,
    isPlain:
      messageFaults.rules.length === 0 &&
      network.links.every(({ latency }) => 4 * latency < electionTimeoutOf(kernel.scenario)) &&
      members.every((each) => machineOf(machines, each.ordinal).syncTime === undefined && !each.isShuttingDown) &&
      members.every((each) => !each.isUp || (each.isListed && !each.isJoint && `${each.voters}` === `${voters}`)),
  };
}

type State = ReturnType<typeof stateOf>;
type RealMember = State['members'][number];

const termAt = ({ terms, first }: RealMember, index: number) => terms[index - first];

/** What has happened in the run so far, from its output and its members. */
function createPast() {
  return {
    calls: new Map<number, CallAction>(),
    outcomes: new Map<number, string>(),
    /** By call: the entries that leaders have appended for it. */
    entries: new Map<number, { readonly term: number; readonly index: number; readonly kind: string }[]>(),
    /** By index: the term of the entry that was applied. */
    applied: [] as (number | undefined)[],
    /** By ordinal: the highest index that the member has applied. */
    appliedBy: [] as number[],
    /** By the call of a watch: its member's and the cluster's revision at its creation, and the revision of its latest event. */
    createdAt: new Map<number, { readonly own: number; readonly highest: number }>(),
    watchedUpTo: new Map<number, number>(),
    /** By client: the events that it has received, and that the list has counted. */
    received: new Map<number, number>(),
    counted: new Map<number, number>(),
    pausedClients: new Set<number>(),
    /** Neither a switch nor lost data has broken Raft's guarantees. */
    isSafe: true,
  };
}

interface Instant {
  readonly time: number;
  readonly run: InlineRun;
  readonly before: State;
  readonly after: State;
  readonly released: ReleasedOutput;
  readonly past: ReturnType<typeof createPast>;
  readonly frame: Frame;
  /** The changes of this instant, and the earlier ones that they have replaced. */
  readonly added: readonly Change[];
  readonly replaced: readonly Change[];
}

const memberIn = ({ members }: State, name: string) => members.find((each) => each.name === name);
const highestApplied = ({ past }: Instant) => past.applied.length - 1;
const tookEffect = ({ past }: Pick<Instant, 'past'>, call: number) =>
  (past.entries.get(call) ?? []).some(({ term, index }) => past.applied[index] === term);
const watchesOf = ({ past }: Instant, client: number) =>
  [...past.calls.values()].filter(
    (each) => each.client === client && each.request.type === 'watch' && !past.outcomes.has(each.call),
  );

/** Tests each member that the change names, except those that it has taken over from an earlier one. */
const each =
  <Data extends Change & { readonly members: readonly string[] }>(
    test: (now: RealMember, old: RealMember | undefined, instant: Instant, change: Data) => boolean,
  ) =>
  (change: Data, instant: Instant) =>
    change.members.every((name) => {
      const now = memberIn(instant.after, name);
      const isEarlier = instant.replaced.some((old) => old.type === change.type && 'members' in old && old.members.includes(name));
      return isEarlier || (now !== undefined && test(now, memberIn(instant.before, name), instant, change));
    });

/** Whether a change is true. Some can be refuted only by the rest of the run, and return a test for its end. */
const TRUTHS: {
  readonly [Type in Change['type']]: (change: Change & { readonly type: Type }, instant: Instant) => boolean | (() => boolean);
} = {
  action: ({ call }, { released }) =>
    released.actions.some(({ action }) => (call === undefined ? isFault(action) : action.type === 'call' && action.call === call)),
  elected({ leader, term, voters, from }, { before, after }) {
    const [old, now] = [memberIn(before, leader), memberIn(after, leader)];
    const hasVoted = (voter?: RealMember) => !voter?.isUp || (voter.term === term && voter.vote === now?.id);
    const hasHandedOver = from === undefined || from !== leader;
    return (
      !old?.leads &&
      now?.leads === true &&
      now.term === term &&
      voters.every((name) => hasVoted(memberIn(after, name))) &&
      hasHandedOver
    );
  },
  oldLog: each((now, _, { after }) => {
    const lastOf = ({ terms, first }: RealMember) => [terms.at(-1) ?? 0, first + terms.length] as const;
    const [term, end] = lastOf(now);
    return !now.leads && after.members.map(lastOf).some((other) => other[0] > term || (other[0] === term && other[1] > end));
  }),
  steppedDown({ member, cause }, { before, after }) {
    const [old, now] = [memberIn(before, member), memberIn(after, member)];
    if (!old?.leads || !now?.isUp || now.leads) return false;
    return cause === (now.term > old.term ? 'laterTerm' : now.voters?.includes(now.ordinal) ? 'noQuorum' : 'removed');
  },
  campaigned: each((now, old, _, { term }) => now.campaigns && now.term === term && (old?.term ?? 0) <= term),
  splitVote: ({ term }, { after, past }) => {
    const isOver = !after.members.some((member) => member.term === term && (member.leads || member.campaigns));
    return (
      isOver && (!past.isSafe || !past.applied.includes(term)) && after.members.some((member) => member.leads && member.term > term)
    );
  },
  dropped: (_, { released }) => released.rows.some(({ kind }) => kind === ROW_KIND.messageFault),
  transfer: ({ to }, { before, after }) =>
    [...before.members, ...after.members].some(({ transferee }) => transferee === memberIn(after, to)?.id),
  majorityLost: ({ cause, have, needed, voters }, { after, past }) =>
    !after.isPlain ||
    !past.isSafe ||
    (!after.hasMajority &&
      voters === after.voters.length &&
      needed === (voters >> 1) + 1 &&
      (cause === 'processes' ? have : needed) ===
        Math.min(needed, after.running.filter(({ ordinal }) => after.voters.includes(ordinal)).length)),
  majorityBack: (_, { after, past }) => !after.isPlain || !past.isSafe || after.hasMajority,
  membership: ({ added, learners, removed, voters }, { after, past }) => {
    const [isVoter, isLearner] = [after.voters, after.learners].map(
      (list) => (name: string) => list.includes(Number(name.slice(1))),
    );
    return (
      !past.isSafe ||
      (added.every((name) => isVoter?.(name)) &&
        learners.every((name) => isLearner?.(name)) &&
        !removed.some((name) => isVoter?.(name) || isLearner?.(name)) &&
        voters === after.voters.length)
    );
  },
  joint: (_, { after }) => after.members.some(({ isJoint }) => isJoint),
  stopped: each((now, old) => !now.isUp && (old?.isUp === true || old?.incarnation !== now.incarnation)),
  paused: each((now, old) => now.isPaused && !old?.isPaused),
  blocked: each(
    (now, _, { run: { kernel } }) => now.isUp && (kernel.machines !== undefined || kernel.scenario.diskSync >= SECOND / 10),
  ),
  shuttingDown: each((now) => now.isUp && now.isShuttingDown),
  threw: each((now, _, { released }) => !now.isUp && released.thrown.some(({ member }) => member === now.ordinal)),
  exited: each((now) => !now.isUp),
  starting: each((now, old) => now.isUp && (!old?.isUp || old.incarnation !== now.incarnation)),
  cutOff: each(
    (now, _, { after, past }) =>
      now.isUp &&
      (!after.isPlain || !past.isSafe || after.leader === undefined || !after.reaches(now.ordinal, after.leader.ordinal)),
  ),
  follows: each((now, _, { after }, change) => {
    const leader = memberIn(after, change.leader);
    return leader?.leads === true && now.lead === leader.id && now.term === leader.term && !now.isPaused;
  }),
  fallsBehind: each((now, _, instant) => now.isUp && (!instant.past.isSafe || now.applied < highestApplied(instant))),
  // A member that shuts down can apply entries and exit at one instant.
  caughtUp: each(
    (now, old, instant) =>
      (old?.isShuttingDown && !now.isUp) ||
      !instant.past.isSafe ||
      (instant.past.appliedBy[now.ordinal] ?? 0) >= highestApplied(instant),
  ),
  storedOn({ call, members, count }, { after, past }) {
    const entry = past.entries.get(call)?.at(-1);
    const has = (member: RealMember) =>
      entry !== undefined && (entry.index < member.first || termAt(member, entry.index) === entry.term);
    const up = after.members.filter(({ isUp, isListed, isCurrent }) => isUp && isListed && isCurrent);
    const isAboutAll = count + members.length <= after.voters.length + after.learners.length || !after.isPlain || !past.isSafe;
    return (
      past.outcomes.get(call) === 'ok' && isAboutAll && up.every((one) => has(one) !== members.includes(one.name) || !past.isSafe)
    );
  },
  // A member that resumes can append an entry and lose it at one instant. With a switch, an entry may be overwritten by itself.
  replaces: each(
    (now, old, { past }) =>
      old?.isPaused || !past.isSafe || old?.terms.some((term, i) => termAt(now, old.first + i) !== term) === true,
  ),
  writeLost:
    ({ call }, instant) =>
    () =>
      !instant.past.isSafe || !tookEffect(instant, call),
  tookEffect: ({ call }, instant) =>
    ![undefined, 'ok'].includes(instant.past.outcomes.get(call)) && (!instant.past.isSafe || tookEffect(instant, call)),
  newCluster: ({ member }, { before, after, released }) =>
    after.generation > before.generation &&
    released.actions.some(({ action }) => action.type === 'forceNewCluster' && `n${action.member}` === member),
  committedLoss: (_, { past }) => !past.isSafe,
  breach: (_, { past }) => !past.isSafe,
  result: ({ ended, isLost }, instant) =>
    instant.released.notifications.some(({ type, call }) => type === 'end' && call === ended) &&
    (() => !isLost || !tookEffect(instant, ended)),
  waits({ call }, { past, time }) {
    const client = past.calls.get(call)?.client;
    return (
      time > 0 && [...past.calls.values()].some((one) => one.client === client && one.call >= call && !past.outcomes.has(one.call))
    );
  },
  watching: ({ call }, { released }) => released.notifications.some((one) => one.type === 'message' && one.call === call),
  watchEvents: ({ clients }, { past, replaced }) =>
    clients.every(
      (client) =>
        (past.counted.get(client) ?? 0) <= (past.received.get(client) ?? 0) &&
        (!past.pausedClients.has(client) || replaced.some((old) => old.type === 'watchEvents' && old.clients.includes(client))),
    ),
  watchMissed: ({ client, cause }, instant) => {
    const { past, run } = instant;
    if (cause === 'clientPaused') return past.pausedClients.has(client);
    if ((cause === 'clientIsolated') !== (run.kernel.clients.get(client)?.client.isIsolated === true)) return false;
    const newest = Math.max(...instant.after.members.map(({ revision }) => revision));
    const isNewestDown = instant.after.members.every(({ applied }) => applied < highestApplied(instant));
    return watchesOf(instant, client).some(
      ({ call }) => !past.isSafe || isNewestDown || (past.watchedUpTo.get(call) ?? 0) < newest,
    );
  },
  watchBroken: ({ client }, instant) => watchesOf(instant, client).length > 0,
  watchResumed: ({ client, member, revision }, instant) =>
    memberIn(instant.after, member)?.isUp === true &&
    watchesOf(instant, client).some(({ call }) => revision >= (instant.past.watchedUpTo.get(call) ?? 0) || !instant.past.isSafe),
  lock({ id, contender: { key, name } }, { frame, run, past }) {
    const row = changeRowsOf(frame).rows.find((one) => one.id === id);
    const [newest] = [...run.hosts.values()].map(({ member }) => member).sort((a, b) => b.appliedIndex - a.appliedIndex);
    if (row?.type !== 'change' || row.activity.type !== 'lock' || newest === undefined || !past.isSafe) return true;
    const found = range(newest.kv, { ...DEFAULT_RANGE_OPTIONS, key: `${name}/`, rangeEnd: `${name}0` });
    const queue = found.ok ? found.value.kvs.toSorted((a, b) => a.createRevision - b.createRevision) : [];
    const { status } = row.activity;
    // Several entries can be applied at one instant, and the row is as of its own.
    const isLatest = frame.changeList.every((one) => one.type !== 'lock' || one.at < row.at || one.index >= newest.appliedIndex);
    return (
      !isLatest ||
      queue.findIndex((one) => one.key === key) ===
        (status.state === 'waiting' ? status.position : status.state === 'left' ? -1 : 0)
    );
  },
  leasesRestarted({ leader, count, seconds }, { before, after, run, time }) {
    const now = memberIn(after, leader);
    const clock = monotonicTime(machineOf(run.kernel.machines, now?.ordinal ?? 0).clock, time);
    // It may apply grants and revocations at the same instant.
    const old = memberIn(before, leader)?.leases ?? [];
    const kept = [...(now?.deadlines ?? [])].filter(([id]) => old.includes(id));
    const isLeft = seconds === undefined || kept.every(([, at]) => Math.abs(at - clock - seconds * SECOND) < 2);
    return now?.leads === true && isLeft && (`${old}` === `${now.leases}` ? count === kept.length : count >= kept.length);
  },
  leaseExpired: ({ lease, index }, { after, past }) =>
    after.members.some(({ applied, leases }) => applied >= index && !leases.includes(lease)) &&
    ![...past.entries.values()].flat().some((entry) => past.isSafe && entry.index === index && entry.term === past.applied[index]),
  alarm: ({ alarm }, { after }) => after.members.some(({ hasAlarm }) => hasAlarm === (alarm !== undefined)),
  autoCompacted: ({ revision }, { after }) => after.members.some(({ compacted }) => compacted >= revision),
};

export const CHANGE_TYPES = Object.keys(TRUTHS);

/** The real changes of the instant that the list lacks, and the facts of the frame that are wrong. */
function* omissionsOf(instant: Instant): Generator<string> {
  const { before, after, released, past, frame, added } = instant;
  const has = (types: string, name?: string) =>
    added.some(
      (change) => types.split(' ').includes(change.type) && (name === undefined || JSON.stringify(change).includes(`"${name}"`)),
    );
  for (const now of after.members) {
    const { name } = now;
    const old = memberIn(before, name);
    if (old === undefined || !now.isCurrent || !old.isCurrent || after.generation !== before.generation) continue;
    const isSame = old.isUp && now.isUp && old.incarnation === now.incarnation;
    if (now.leads && !old.leads && !has('elected', name)) yield `elected ${name}`;
    if (isSame && old.leads && !now.leads && !has('steppedDown', name)) yield `steppedDown ${name}`;
    if (now.campaigns && now.term > old.term && !has('campaigned', name)) yield `campaigned ${name}`;
    if (!now.isListed || !old.isListed || instant.time === 0) continue;
    if (old.isUp && !now.isUp && !has('stopped exited threw', name)) yield `stopped ${name}`;
    if (!old.isUp && now.isUp && !has('starting follows cutOff elected blocked paused', name)) yield `starting ${name}`;
    if (isSame && now.isPaused && !old.isPaused && !has('paused', name)) yield `paused ${name}`;
    const isOverwritten = isSame && old.terms.some((term, i) => old.first + i >= now.first && termAt(now, old.first + i) !== term);
    if (isOverwritten && now.first === old.first && !has('replaces', name)) yield `replaces ${name}`;
    const isCut = ({ leader, reaches }: State) => leader && !reaches(leader.ordinal, now.ordinal);
    const isPlain = before.isPlain && after.isPlain && past.isSafe && isSame && !now.isPaused;
    if (isPlain && isCut(before) === false && isCut(after) && !has('cutOff', name)) yield `cutOff ${name}`;
    if (
      past.isSafe &&
      now.applied > highestAppliedIn(before) &&
      now.applied >= highestApplied(instant) &&
      isSame &&
      old.applied === highestAppliedIn(before)
    ) {
      const isRevoked = [...past.entries.values()]
        .flat()
        .some(({ index, kind }) => kind !== 'put' && index > old.applied && index <= now.applied);
      const isFirst = !frame.changeList.some((change) => change.type === 'leaseExpired' && change.index > old.applied);
      if (old.leases.some((lease) => !now.leases.includes(lease)) && !isRevoked && isFirst) yield 'leaseExpired';
      const listed = frame.changeList.findLast((change) => change.type === 'alarm');
      if (old.hasAlarm !== now.hasAlarm && (listed?.alarm !== undefined) !== now.hasAlarm) yield 'alarm';
    }
    if (old.deadlines.size === 0 && old.leases.some((lease) => now.deadlines.has(lease)) && !has('leasesRestarted', name))
      yield `leasesRestarted ${name}`;
  }
  if (before.isPlain && after.isPlain && past.isSafe && instant.time > 0 && before.hasMajority !== after.hasMajority)
    if (!has(after.hasMajority ? 'majorityBack' : 'majorityLost')) yield `majority ${after.hasMajority}`;
  const isJoint = after.members.some((member) => member.isJoint);
  if (
    past.isSafe &&
    !isJoint &&
    `${before.voters}/${before.learners}` !== `${after.voters}/${after.learners}` &&
    !has('membership')
  )
    yield 'membership';
  const isForced = released.actions.some(({ action }) => action.type === 'forceNewCluster');
  if (isForced && after.generation > before.generation && !has('newCluster')) yield 'newCluster';
  for (const { action } of released.actions) {
    const last = frame.changeList.findLast(({ type }) => type === 'action');
    const isTyped = action.type === 'call' && /^(?:put|del|get) k/.test(action.text);
    if (isFault(action) && instant.time - (last?.at ?? 0) > 1_000) yield `action ${action.type}`;
    if (isTyped && !added.some((change) => change.type === 'action' && change.call === action.call)) yield `action ${action.text}`;
  }
  for (const each of released.notifications) {
    const action = past.calls.get(each.call);
    if (action === undefined) continue;
    if (
      each.type === 'end' &&
      /^(?:put|del|get) k/.test(action.text) &&
      !added.some((one) => one.type === 'result' && one.ended === each.call)
    )
      yield `result ${action.text}`;
    const { request } = action;
    if (each.type !== 'message' || each.response.type !== 'watch' || request.type !== 'watch' || !action.text.startsWith('watch k'))
      continue;
    // Under a workload, a change from before the watch is not told from the workload's.
    const since = instant.run.kernel.workload === undefined ? 0 : (past.createdAt.get(each.call)?.highest ?? 0);
    // A watch that resumes before its first event repeats the revision at which it was created, and is listed as resumed.
    const own = request.startRevision > 0 ? 0 : (past.createdAt.get(each.call)?.own ?? 0);
    const isNews = each.response.events.some(({ kv }) => /^k\d$/.test(kv.key) && kv.modRevision > Math.max(since, own));
    if (isNews && past.isSafe && !past.pausedClients.has(each.client) && !has('watchEvents watching'))
      yield `watchEvents ${each.client}`;
  }
  for (const ordinal of past.isSafe ? frame.oldData : [])
    if ((past.appliedBy[ordinal] ?? 0) >= highestApplied(instant)) yield `oldData n${ordinal}`;
  const { leader } = after;
  if (leader === undefined || leader.applied < highestApplied(instant) || !past.isSafe) return;
  const stated = frame.leases.filter((lease) => lease.leader === leader.ordinal && lease.term === leader.term);
  const real = [...leader.deadlines].map(([id, endsAt]) => `${id} ${endsAt}`).sort();
  if (`${stated.map(({ id, endsAt }) => `${id} ${endsAt}`).sort()}` !== `${real}`)
    yield `deadlines ${real}, not ${JSON.stringify(stated)}`;
  for (const { id } of frame.leases) if (!leader.leases.includes(id)) yield `leases has ${id}`;
}

const highestAppliedIn = ({ members }: State) => Math.max(...members.map(({ applied }) => applied));

/** Of an entry that a member has applied and compacted at one instant. */
const compactedTerm = (before: State, { name }: RealMember, index: number) => {
  const old = memberIn(before, name);
  return old && termAt(old, index);
};

function remember({ past, released, before, after, run, added, replaced }: Instant): void {
  past.isSafe &&= !run.kernel.hasLostData && after.generation === 0 && !run.kernel.scenario.unsafe?.length;
  for (const { action } of released.actions) {
    if (action.type === 'call') past.calls.set(action.call, action);
    if (action.type === 'pauseClient') past.pausedClients.add(action.client);
    if (action.type === 'resumeClient') past.pausedClients.delete(action.client);
  }
  for (const entry of released.entries)
    if (entry.call > 0 && !isWorkloadCall(entry.call))
      past.entries.set(entry.call, [...(past.entries.get(entry.call) ?? []), entry]);
  for (const member of after.members) {
    past.appliedBy[member.ordinal] = Math.max(past.appliedBy[member.ordinal] ?? 0, member.applied);
    for (let index = past.applied.length; index <= member.applied; index++)
      past.applied[index] = termAt(member, index) ?? compactedTerm(before, member, index);
  }
  const add = (counts: Map<number, number>, client: number, count: number) => counts.set(client, (counts.get(client) ?? 0) + count);
  for (const each of released.notifications) {
    if (each.type === 'end') past.outcomes.set(each.call, each.outcome.type);
    if (each.type !== 'message' || each.response.type !== 'watch') continue;
    const { events } = each.response;
    const highest = Math.max(...after.members.map(({ revision }) => revision));
    if (!past.createdAt.has(each.call)) past.createdAt.set(each.call, { own: each.response.header.revision, highest });
    add(past.received, each.client, events.length);
    if (events.length > 0) past.watchedUpTo.set(each.call, events.at(-1)?.kv.modRevision ?? 0);
  }
  for (const change of [...added, ...replaced])
    if (change.type === 'watchEvents')
      for (const client of change.clients) add(past.counted, client, added.includes(change) ? change.count : -change.count);
}

/** No fact changes at an instant with only such rows. */
const IDLE_ROWS: readonly number[] = [ROW_KIND.send, ROW_KIND.timer, ROW_KIND.lost, ROW_KIND.durable];

export interface Verdict {
  readonly reached: ReadonlySet<string>;
  readonly problems: readonly string[];
}

/** Replays the run, and stops just before and after each instant at which a fact may change or the list has changed. */
export function checkChanges({ scenario, journal, rows, end }: RecordedRun): Verdict {
  const times = new Set(rows.flatMap(({ kind, time }) => (IDLE_ROWS.includes(kind) ? [] : time)));
  const recording = createRecording(scenario.members, scenario);
  const whole = advanceInline(createInlineRun(scenario, { journal }), end);
  record(recording, { ...whole, rows: packRows(whole.rows) }, end);
  const [scout, frames] = [createFrameBuilder(recording, MEMBER_NAMES), createFrameBuilder(recording, MEMBER_NAMES)];
  for (const time of [...times, end - 1]) for (const { at } of project(scout, time).changeList.slice(-20)) times.add(at);

  const run = createInlineRun(scenario, { journal });
  const truths: Readonly<Record<string, (change: never, instant: Instant) => boolean | (() => boolean)>> = TRUTHS;
  const past = createPast();
  const reached = new Set<string>();
  const problems: string[] = [];
  const open: [string, () => boolean][] = [];
  let list: readonly Change[] = [];
  for (const time of [...times].sort((a, b) => a - b)) {
    advanceInline(run, time);
    const before = stateOf(run);
    const released = advanceInline(run, time + 1);
    const frame = project(frames, time);
    const ids = new Set(frame.changeList.map(({ id }) => id));
    const added = frame.changeList.filter(({ id }) => id > (list.at(-1)?.id ?? 0));
    const replaced = list.filter(({ id }) => !ids.has(id) && id > (frame.changeList[0]?.id ?? 0));
    const instant: Instant = { time, run, before, after: stateOf(run), released, past, frame, added, replaced };
    list = frame.changeList;
    remember(instant);
    // The first pass misses a change that is replaced before the next row.
    for (const change of added.filter(({ at }) => times.has(at))) {
      const text = `seed ${scenario.seed}, false ${change.type}: ${JSON.stringify(change)}`;
      const holds = change.at === time && truths[change.type]?.(change as never, instant); // the test of its own type
      reached.add(change.type);
      if (!holds) problems.push(text);
      else if (holds !== true) open.push([text, holds]);
    }
    for (const omission of omissionsOf(instant)) problems.push(`seed ${scenario.seed}, missing ${omission} at ${time}`);
  }
  return { reached, problems: [...problems, ...open.flatMap(([text, holds]) => (holds() ? [] : text))] };
}
