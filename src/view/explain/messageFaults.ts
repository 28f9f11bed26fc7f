/** Corrects a headline for the message rules in effect: it names the rule that blocks what the headline is waiting for. */
import type { MessageRule } from '../../sim/index.ts';
import type { Frame } from '../frame/frame.ts';
import { topLeader } from '../frame/lookup.ts';
import {
  blockingRule,
  describeMessageFault,
  ruleAgainstAnyElection,
  ruleAgainstCall,
  ruleAgainstElection,
  ruleAgainstQuorum,
} from '../frame/messageRules.ts';
import type { Explanation, Rationale } from './explanation.ts';

export function withMessageFaults(frame: Frame, explanation: Explanation): Explanation {
  const { rules } = frame.faults;
  const newest = rules.at(-1);
  if (newest === undefined) return explanation;
  const { leaderStatus, activity, why } = explanation;
  const blocking = ruleBehind(frame, explanation);
  if (blocking !== undefined) {
    const stalled = activity?.type === 'catchesUp' ? ({ type: 'fallsBehind', member: activity.member } as const) : activity;
    return { leaderStatus, activity: stalled, why: rationaleOf(frame, blocking, 0, true) };
  }
  // The usual statement of fault tolerance assumes that every open link delivers.
  if (why.type !== 'idle' && why.type !== 'faultTolerance') return explanation;
  return { leaderStatus, activity: activity ?? { type: 'unreliable' }, why: rationaleOf(frame, newest, rules.length - 1, false) };
}

function ruleBehind(frame: Frame, { leaderStatus, activity, why }: Explanation): MessageRule | undefined {
  const { rules } = frame.faults;
  const named = (name: string | undefined) => frame.members.find((member) => member.name === name);
  const leader = topLeader(frame);
  if (why.type === 'preVote' || why.type === 'votes') {
    const candidate = named(why.candidate);
    return candidate && ruleAgainstElection(frame, candidate);
  }
  if (leaderStatus.type === 'noLeader' || leaderStatus.type === 'noLeaderYet') return ruleAgainstAnyElection(frame);
  if (leader === undefined) return undefined;
  const asked = frame.members[(frame.calls.findLast(({ state, kind }) => state === 'open' && kind !== 'watch')?.member ?? 0) - 1];
  switch (why.type) {
    case 'counting':
    case 'firstEntry':
      return ruleAgainstQuorum(frame, leader, 'MsgApp');
    case 'readChecks':
      return asked && ruleAgainstCall(frame, asked, leader, true);
    case 'forwarded':
      return asked && blockingRule(rules, 'MsgProp', asked.ordinal, leader.ordinal);
    case 'onMajority':
      return activity?.type === 'committed' && asked !== undefined && asked.commitIndex < why.index
        ? blockingRule(rules, 'MsgApp', leader.ordinal, asked.ordinal)
        : undefined;
    case 'lags':
      return blockingRule(rules, 'MsgApp', leader.ordinal, named(why.member)?.ordinal ?? 0);
    case 'snapshot':
      return blockingRule(rules, 'MsgSnap', leader.ordinal, named(why.member)?.ordinal ?? 0);
    case 'transfer':
      return blockingRule(rules, 'MsgTimeoutNow', leader.ordinal, named(why.to)?.ordinal ?? 0);
    default:
      return undefined;
  }
}

function rationaleOf(frame: Frame, rule: MessageRule, others: number, isBlocking: boolean): Rationale {
  const { members, ...description } = describeMessageFault(rule);
  const names = members.map((member) => frame.members[member - 1]?.name ?? `n${member}`);
  const subject = { ...description, names, who: names[0] ?? '', link: names.length === 2 ? names.join('–') : '' };
  return { type: 'messageRule', rule: rule.type, subject, others, isBlocking };
}
