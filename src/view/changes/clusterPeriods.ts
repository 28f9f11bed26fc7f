/** Records for the timeline who leads with a quorum, and what keeps each member from taking part, whenever either changes. */
import { deepEqual } from '../../base/index.ts';
import { absenceOf } from '../availability/index.ts';
import { leaderWithQuorum } from '../facts/leader.ts';
import type { ClusterPeriod, LinkCondition, MemberCondition } from '../frame/clusterPeriod.ts';
import type { Frame, MemberFrame } from '../frame/frame.ts';
import { cutLinksAmong } from '../frame/links.ts';
import { membershipStatusOf, presentOrdinals } from '../frame/membership.ts';
import { networkOf } from '../frame/networkShape.ts';
import { tallyOf } from '../frame/quorum.ts';

/** Returns `periods` itself if the frame continues the last one. */
export function withPeriodOf(periods: readonly ClusterPeriod[], frame: Frame): readonly ClusterPeriod[] {
  const leader = leaderWithQuorum(frame);
  const period: ClusterPeriod = {
    from: frame.time,
    hasLeader: leader !== undefined && membershipStatusOf(leader) !== 'removed',
    conditions: frame.members.map((member) => conditionOf(frame, member) ?? 'none'),
    links: frame.members.map(({ ordinal }) => linkConditionOf(frame, ordinal)),
  };
  const last = periods.at(-1);
  return last !== undefined && deepEqual({ ...last, from: period.from }, period) ? periods : [...periods, period];
}

function conditionOf(frame: Frame, member: MemberFrame): MemberCondition | undefined {
  const absence = absenceOf(frame, member);
  if (absence === 'paused' || absence === 'blocked') return absence;
  const status = membershipStatusOf(member);
  return status === 'removed' || status === 'learner' ? status : undefined;
}

const WHOLE: LinkCondition = { type: 'whole' };

function linkConditionOf(frame: Frame, member: number): LinkCondition {
  const shape = networkOf(frame);
  if (shape.type === 'oneWay' && shape.member === member) return { type: shape.canOnly === 'send' ? 'onlySends' : 'onlyReceives' };
  const group = shape.type === 'groups' ? shape.groups.find((each) => each.includes(member)) : undefined;
  if (group !== undefined && !tallyOf(frame.config, group).isMet) return { type: 'cutOff' };
  const isJoined = shape.type === 'joinedByLink' || shape.type === 'joinedByMember';
  const shownCuts = isJoined ? cutLinksAmong(frame.cut, presentOrdinals(frame)) : shape.otherCuts;
  const cuts = shownCuts.filter((link) => link.includes(member));
  const [peer, ...otherPeers] = new Set(cuts.map(([from, to]) => (from === member ? to : from)));
  if (peer === undefined) return WHOLE;
  if (otherPeers.length > 0) return { type: 'someLinks' };
  if (cuts.length > 1) return { type: 'link', peer };
  return { type: cuts[0]?.[0] === member ? 'linkTo' : 'linkFrom', peer };
}
