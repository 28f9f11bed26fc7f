/** Turns the operation of a step into plain journal actions, given the cluster's state. */

import { chance, formatHex, type Id64, type Prng, pick, toId64, ZERO_ID } from '../../base/index.ts';
import { DEFAULT_RANGE_OPTIONS } from '../../engine/kv/index.ts';
import { type ApiRequest, quorumOf } from '../../engine/server/index.ts';
import { drawLinks, shuffled } from '../chaos/targets.ts';
import { type InlineRun, leaderInline } from '../driver/inlineDriver.ts';
import { isLinkCut, linkOf } from '../environment/network.ts';
import type { Action, CutCause } from '../run/action.ts';
import { callText } from '../run/callText.ts';
import { type LinkMessageType, type Links, linksAmong, linksWithRules } from '../run/messageFaults.ts';
import { plainPut } from '../run/plainPut.ts';
import { addressOf, MILLISECOND, SECOND } from '../run/scenario.ts';
import type { ScheduleOperation } from './schedule.ts';

export interface OperationContext {
  readonly run: InlineRun;
  readonly prng: Prng;
  /** The ordinals of all members, including one that has been added. */
  readonly members: readonly number[];
  readonly member: number;
}

/** One key is enough, and makes every read depend on every write. */
const KEY = 'x';
const LEASE = toId64(1);
/** Seconds. */
const LEASE_TTL = 3;
export const CALL_TIMEOUT = 5 * SECOND;
const MESSAGES: readonly LinkMessageType[] = ['MsgApp', 'MsgApp', 'MsgAppResp', 'MsgHeartbeat', 'MsgVote', 'MsgVoteResp'];

export const OPERATIONS: Readonly<Record<ScheduleOperation, (context: OperationContext) => Action[]>> = {
  put: (context) => call(context, context.member, plainPut(KEY, `${nextCall(context)}`)),
  get: (context) =>
    call(context, context.member, { type: 'range', key: KEY, rangeEnd: '', serializable: false, ...DEFAULT_RANGE_OPTIONS }),
  /** Grants the lease the first time, and renews it afterwards. */
  lease(context) {
    const isGranted = hasRequested(context, 'leaseGrant');
    return call(
      context,
      context.member,
      isGranted ? { type: 'leaseKeepAlive', id: LEASE } : { type: 'leaseGrant', id: LEASE, ttl: LEASE_TTL },
    );
  },
  isolate: (context) => replaceCuts(context, `isolate:${context.member}`, [context.member]),
  partition: (context) => replaceCuts(context, 'wall:1', [context.member, anotherMember(context)]),
  cut: ({ prng, members }) => [{ type: 'cut', cause: 'hand', links: drawLinks(prng, members) }],
  heal,
  crash: ({ member }) => [{ type: 'crash', member }],
  restart,
  reboot: ({ member }) => reboot([member]),
  rebootAll: ({ members }) => reboot(members),
  /** Pauses the member, or resumes it if it is paused. */
  pause: ({ run, member }) => [{ type: run.kernel.members[member - 1]?.isPaused ? 'resume' : 'pause', member }],
  /** Stalls the member's disk, or repairs it if it is stalled. */
  stall: (context) => [{ type: 'disk', member: context.member, ...(!isStalled(context, context.member) && { syncTime: 'stall' }) }],
  clock: ({ prng, member }) => [{ type: 'clock', member, rate: pick(prng, [0.1, 0.25, 4]) }],
  electionTimeout: (context) => [
    { type: 'electionTimeout', members: chance(context.prng, 1, 2) ? [context.member] : [context.member, anotherMember(context)] },
  ],
  drop(context) {
    const rule = { links: someLinks(context), message: pick(context.prng, MESSAGES) };
    return [chance(context.prng, 1, 2) ? { type: 'drop', ...rule } : { type: 'dropNext', ...rule }];
  },
  hold: (context) => [{ type: 'hold', links: someLinks(context), message: pick(context.prng, MESSAGES) }],
  reorder: (context) => [{ type: 'reorder', links: someLinks(context), delay: pick(context.prng, [50, 200]) * MILLISECOND }],
  duplicate: (context) => [{ type: 'duplicate', links: someLinks(context), percent: 50 }],
  /** Replaces a follower with a new member. */
  replace(context) {
    const { kernel } = context.run;
    const slot = kernel.scenario.members + 1;
    const leader = leaderInline(context.run) || context.member;
    const id = idOf(context, anotherMember({ ...context, member: leader }));
    return call(context, leader, { type: 'memberReplace', id, peerUrls: addressOf(kernel.scenario, slot).peerUrls });
  },
  moveLeader: (context) =>
    call(context, leaderInline(context.run) || context.member, { type: 'moveLeader', targetId: idOf(context, context.member) }),
  /** Ends every fault but those of clocks. */
  repair(context) {
    const { run, members } = context;
    const hasRules = run.kernel.messageFaults.rules.length > 0;
    return [
      ...heal(context),
      ...(hasRules ? [{ type: 'healMessages', links: linksAmong(members) } as const] : []),
      ...members.filter((member) => isStalled(context, member)).map((member) => ({ type: 'disk', member }) as const),
      ...run.kernel.members.filter(({ isPaused }) => isPaused).map(({ ordinal }) => ({ type: 'resume', member: ordinal }) as const),
      ...restart(context),
    ];
  },
  campaign: ({ member }) => [{ type: 'electionTimeout', members: [member] }],
  /** Partitions the cluster so that the member is in the smallest majority, or in the largest minority. */
  keepMajority: (context) => replaceCuts(context, 'wall:1', groupOf(context, quorumOf(context.members.length))),
  keepMinority: (context) => replaceCuts(context, 'wall:1', groupOf(context, quorumOf(context.members.length) - 1)),
  /** Cuts the member off from one other, in place of all earlier cuts. The rest still hear both. */
  cutPair: (context) => [...heal(context), { type: 'cut', cause: 'hand', links: linksAmong(groupOf(context, 2)) }],
  holdAppends: ({ members, member }) => [
    { type: 'hold', links: linksAmong(members).filter(([from]) => from === member), message: 'MsgApp' },
  ],
  holdVotes: ({ members, member }) => [
    { type: 'hold', links: linksAmong(members).filter(([, to]) => to === member), message: 'MsgVoteResp' },
  ],
  release,
  /** Repairs the smallest majority and the links within it, and takes the other members down. */
  repairMajority(context) {
    const majority = { ...context, members: groupOf(context, quorumOf(context.members.length)) };
    const others = context.members.filter((member) => !majority.members.includes(member) && context.run.hosts.has(member));
    return [
      ...others.map((member): Action => ({ type: 'crash', member })),
      ...heal(majority),
      ...release(majority),
      ...restart(majority),
    ];
  },
};

/** The request as an etcdctl command, with the arguments that `callText` leaves out. */
export function commandOf(request: ApiRequest): string {
  switch (request.type) {
    case 'leaseGrant':
      return `${callText(request)} ${request.ttl}`;
    case 'leaseKeepAlive':
      return `${callText(request)} --once ${formatHex(request.id)}`;
    case 'moveLeader':
      return `${callText(request)} ${formatHex(request.targetId)}`;
    default:
      return callText(request);
  }
}

/** Each member has its own client, with the member's number. */
function call(context: OperationContext, member: number, request: ApiRequest): Action[] {
  const options = { timeout: CALL_TIMEOUT, requireLeader: false, text: commandOf(request) };
  return [{ type: 'call', client: member, call: nextCall(context), endpoints: [member], request, ...options }];
}

function nextCall({ run }: OperationContext): number {
  return 1 + run.kernel.journal.filter(({ action }) => action.type === 'call').length;
}

function hasRequested({ run }: OperationContext, type: ApiRequest['type']): boolean {
  return run.kernel.journal.some(({ action }) => action.type === 'call' && action.request.type === type);
}

/** By the journal, which also has the actions of this instant. */
function isStalled({ run }: OperationContext, member: number): boolean {
  const last = run.kernel.journal.findLast(({ action }) => action.type === 'disk' && action.member === member)?.action;
  return last?.type === 'disk' && last.syncTime !== undefined;
}

function idOf({ run }: OperationContext, member: number): Id64 {
  return run.kernel.members[member - 1]?.id ?? ZERO_ID;
}

function anotherMember({ prng, members, member }: OperationContext): number {
  return shuffled(prng, members).find((other) => other !== member) ?? member;
}

/** The member and random others. */
function groupOf({ prng, members, member }: OperationContext, count: number): number[] {
  return [member, ...shuffled(prng, members).filter((other) => other !== member)].slice(0, count);
}

/** The links from the member, those to it, one of them, or all links. */
function someLinks({ prng, members, member }: OperationContext): Links {
  if (chance(prng, 1, 4)) return linksAmong(members);
  const end = pick(prng, [0, 1]);
  const links = linksAmong(members).filter((link) => link[end] === member);
  return chance(prng, 1, 2) ? links : shuffled(prng, links).slice(0, 1);
}

/** Cuts a group off from the other members, in place of all earlier cuts. */
function replaceCuts(context: OperationContext, cause: CutCause, group: readonly number[]): Action[] {
  const links = linksAmong(context.members).filter(([from, to]) => group.includes(from) !== group.includes(to));
  return links.length === 0 ? [] : [...heal(context), { type: 'cut', cause, links }];
}

function heal({ run, members }: OperationContext): Action[] {
  const links = linksAmong(members).filter((link) => isLinkCut(linkOf(run.kernel.network, ...link)));
  return links.length === 0 ? [] : [{ type: 'heal', cause: 'all', links }];
}

function release({ run, members }: OperationContext): Action[] {
  const links = linksWithRules(linksAmong(members), run.kernel.messageFaults.rules);
  return links.length === 0 ? [] : [{ type: 'release', links }];
}

function restart({ run, members }: OperationContext): Action[] {
  return members.filter((member) => !run.hosts.has(member)).map((member) => ({ type: 'restart', member }));
}

function reboot(members: readonly number[]): Action[] {
  return (['crash', 'restart'] as const).flatMap((type) => members.map((member) => ({ type, member })));
}
