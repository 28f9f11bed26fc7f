/**
 * Draws what happens in a seed of `sim --claims`: a workload, and one, two or many kinds of disturbance. These are the faults of
 * Chaos, the faults that it leaves out, and membership changes.
 */
import { below, between, chance, createPrng, memberName, type Prng, pick } from '../../../base/index.ts';
import type { MemberInfo, UnaryRequest } from '../../../engine/server/index.ts';
import {
  type Action,
  CHAOS_KINDS,
  drawChaos,
  type Fault,
  type InlineRun,
  leaderInline,
  linksAmong,
  MAX_MEMBERS,
  MILLISECOND,
  ordinalsUpTo,
  plainPut,
  RAFT_MESSAGE_TYPES,
  SECOND,
  type SimTime,
  shuffled,
} from '../../../sim/index.ts';
import { drawRequest, healAll } from '../randomPlan.ts';
import { callAt, electionTimeoutOf } from './fork.ts';

/** Its actions are chosen when it is due, because they depend on the leader, the membership or the messages in flight. */
export interface PlanStep {
  /** For an election timeout of one second; the run scales it. */
  readonly at: SimTime;
  actions(run: InlineRun): readonly Action[];
}

/** The actions of a disturbance in stages, with random delays between them. */
type Stages = readonly PlanStep['actions'][];

const OTHER_FAULTS = {
  isolate(prng, member) {
    const links = linksAmong(ordinalsUpTo(MAX_MEMBERS)).filter((link) => link.includes(member));
    const cause = `isolate:${member}` as const;
    return [
      () => [{ type: 'cut', cause, links }],
      () => [chance(prng, 1, 2) ? { type: 'heal', cause, links } : healAll(MAX_MEMBERS)],
    ];
  },
  message: (prng) => [
    (run) => faultOfMessageInFlight(prng, run),
    () => [{ type: 'healMessages', links: linksAmong(ordinalsUpTo(MAX_MEMBERS)) }],
  ],
  wipe: (prng, member) => [
    () => [
      { type: 'crash', member },
      { type: 'wipe', member },
    ],
    () => [{ type: pick(prng, ['restart', 'startExisting'] as const), member }],
  ],
  first: (prng, member) => {
    const stages: Stages = [
      () => [{ type: 'timeoutFirst', member }],
      (run) => [{ type: 'crash', member: leaderInline(run) || member }],
    ];
    return shuffled(prng, stages);
  },
  force: (_, member) => [() => [{ type: 'crash', member }], () => [{ type: 'forceNewCluster', member }]],
  restore: () => [
    ({ kernel }) => [
      ...kernel.members.flatMap(({ ordinal: member }) => [{ type: 'crash', member } as const, { type: 'wipe', member } as const]),
      { type: 'restore', size: kernel.scenario.members, bumpRevision: 0 },
    ],
  ],
} satisfies Record<string, (prng: Prng, member: number) => Stages>;

const MEMBERSHIP_CHANGES = {
  add: (prng) => [change(prng, (_, peerUrls) => ({ type: 'memberAdd', peerUrls, isLearner: false })), startAdded],
  learner: (prng) => [
    change(prng, (_, peerUrls) => ({ type: 'memberAdd', peerUrls, isLearner: true })),
    startAdded,
    () => [],
    change(prng, ({ id }) => ({ type: 'memberPromote', id }), true),
  ],
  remove: (prng) => [change(prng, ({ id }) => ({ type: 'memberRemove', id }))],
  replace: (prng) => [replace(prng), startAdded],
  // With a crash at the same instant, the new voters may lack a majority, and the joint configuration lasts.
  joint: (prng, member) => [(run) => [...replace(prng)(run), { type: 'crash', member }], () => [], startAdded],
  transfer: (prng) => [change(prng, ({ id }) => ({ type: 'moveLeader', targetId: id }))],
} satisfies Record<string, (prng: Prng, member: number) => Stages>;

const STAGED: Readonly<Record<string, (prng: Prng, member: number) => Stages>> = { ...OTHER_FAULTS, ...MEMBERSHIP_CHANGES };

/** Clusters that may elect no leader although a quorum is connected, which independent faults hardly ever produce. */
const DEADLOCKS: typeof STAGED = {
  oldLog: (_, member) => [
    (run) => {
      const leader = leaderInline(run) || member;
      return [
        { type: 'cut', cause: 'hand', links: linksAmong([leader, member]) },
        callAt(run, leader, plainPut('a', '1'), SECOND, 1),
      ];
    },
    (run) => [
      { type: 'crash', member: leaderInline(run) || member },
      { type: 'cut', cause: 'hand', links: linksAmong(ordinalsUpTo(MAX_MEMBERS).filter((other) => other !== member)) },
    ],
  ],
  slowVotes: (prng, member) => [
    (run) => [{ type: 'crash', member: leaderInline(run) || member }],
    ({ kernel: { scenario } }) => {
      const latency = (pick(prng, [6, 9, 10, 12, 25]) * electionTimeoutOf(scenario)) / 10;
      return [{ type: 'slow', links: linksAmong(ordinalsUpTo(scenario.members)), latency }];
    },
  ],
};

/** Tests name seeds outside this range, whose runs must not change. */
const hasDeadlock = (seed: number): boolean => seed > 2_000 && seed < 900_000 && seed % 4 === 1;

export const DISTURBANCES: readonly string[] = [...CHAOS_KINDS, ...Object.keys(STAGED)];

/** Disturbances begin in this period. etcd refuses a membership change until a quorum has been connected for five seconds. */
export const START: SimTime = 3 * SECOND;
export const END: SimTime = 11 * SECOND;

/** Crashes and partitions are what users try most, so a third of the seeds have one of them as well. */
export function drawDisturbances(seed: number): readonly string[] {
  const prng = createPrng(seed, 'disturbances');
  const others = DISTURBANCES.filter((name) => name !== 'first');
  const drawn = shuffled(prng, others).slice(0, pick(prng, [1, 2, 2, 2, 3, 6]));
  // One more name in the shuffle would change every seed, including those that the regression tests name.
  if (seed % 13 === 3) drawn[0] = 'first';
  else if (hasDeadlock(seed)) drawn[0] = pick(prng, Object.keys(DEADLOCKS));
  return chance(prng, 1, 3) ? [...new Set([...drawn, pick(prng, ['crash', 'partition'])])] : drawn;
}

/** In time order. */
export function drawSteps(seed: number, size: number, disturbances: readonly string[]): PlanStep[] {
  const prng = createPrng(seed, 'steps');
  const members = ordinalsUpTo(size);
  const kinds = CHAOS_KINDS.filter((kind) => disturbances.includes(kind));
  const chaos = drawChaos({ seed, members, clients: [1, 2], kinds, start: START, end: END }).actions;
  const steps: PlanStep[] = chaos.map(({ at, action }) => ({
    at,
    actions: () => [chance(prng, 1, 3) ? withExtremeValues(prng, action) : action],
  }));
  for (const name of disturbances) {
    for (let round = 0; round < (name in DEADLOCKS ? 1 : 2); round++) {
      let at = between(prng, START, END - 2 * SECOND);
      for (const actions of (STAGED[name] ?? DEADLOCKS[name])?.(prng, pick(prng, members)) ?? []) {
        steps.push({ at, actions });
        at += between(prng, 50 * MILLISECOND, 2 * SECOND);
      }
    }
  }
  if (chance(prng, 1, 3)) steps.push({ at: START, actions: () => [{ type: 'workload', rate: 1, reads: 30, keys: 3 }] });
  for (let at = START / 2; at < END; at += below(prng, 1_500 * MILLISECOND))
    steps.push({ at, actions: (run) => [request(prng, run)] });
  return steps.sort((a, b) => a.at - b.at);
}

/** Users also try values that are beyond those of Chaos. */
function withExtremeValues(prng: Prng, fault: Fault): Fault {
  if (fault.type === 'loss' && fault.percent > 0) return { ...fault, percent: pick(prng, [70, 100]) };
  if (fault.type === 'slow' && fault.latency !== undefined) return { ...fault, latency: pick(prng, [1_500, 6_000]) * MILLISECOND };
  return fault;
}

/** With a quota, the values are large enough to exceed it. */
function request(prng: Prng, run: InlineRun): Action {
  const { scenario, members, journal } = run.kernel;
  const drawn = scenario.quotaBytes ? plainPut('large', 'x'.repeat(4_096)) : drawRequest(prng, journal.length);
  return callAt(run, pick(prng, members).ordinal, drawn, 5 * SECOND, between(prng, 1, 2));
}

function faultOfMessageInFlight(prng: Prng, { kernel }: InlineRun): readonly Fault[] {
  const inFlight = kernel.members.flatMap(({ ordinal, inbox }) =>
    inbox.flatMap(({ from, ref: id, input }) => {
      const message = RAFT_MESSAGE_TYPES.find((type) => input.type === 'message' && type === input.message.type);
      return message === undefined ? [] : { links: [[from, ordinal] as const], message, id };
    }),
  );
  return inFlight.map((target) =>
    pick<Fault>(prng, [
      { type: 'dropMessage', ...target },
      { type: 'duplicateMessage', ...target },
      { type: 'delayMessage', ...target, delay: 2 * SECOND },
    ]),
  );
}

/** A request to the leader about a random member, or a learner, and the peer URLs of the next free slot. */
function change(
  prng: Prng,
  toRequest: (member: MemberInfo, peerUrls: string[]) => UnaryRequest,
  wantsLearner = false,
): PlanStep['actions'] {
  return (run) => {
    const { membership, places } = run.kernel;
    const slot = Math.min(MAX_MEMBERS, Math.max(...places.values()) + 1);
    const member = membership.members.find(({ isLearner }) => wantsLearner && isLearner) ?? pick(prng, membership.members);
    return [callAt(run, leaderInline(run) || 1, toRequest(member, [`http://${memberName(slot)}:2380`]), 5 * SECOND, 1)];
  };
}

function replace(prng: Prng): PlanStep['actions'] {
  return change(prng, ({ id }, peerUrls) => ({ type: 'memberReplace', id, peerUrls }));
}

function startAdded({ kernel: { places, scenario } }: InlineRun): readonly Fault[] {
  return [...places.values()].filter((member) => member > scenario.members).map((member) => ({ type: 'restart', member }));
}
