/** The groups of members that can affect each other, and whether their configuration may change. */

import { memoize, withHeartbeats } from '../frame/discreteState.ts';
import { entryText } from '../frame/entryTexts.ts';
import type { CallFrame, ConfigFrame, Flight, MemberFrame } from '../frame/frame.ts';
import { logEnd, logTerm } from '../frame/lookup.ts';
import { canRun, configOf } from './members.ts';
import { carries, connects } from './messages.ts';
import type { Model } from './model.ts';

export type Group = readonly MemberFrame[];

/** The members that may run, divided so that no message passes between two groups. */
export const groupsOf = memoize((model: Model): readonly Group[] => {
  let groups: Group[] = [];
  for (const member of model.frame.members.filter((each) => canRun(model, each) !== 'no')) {
    const joined = groups.filter((group) => group.some((other) => connects(model, member.ordinal, other.ordinal) !== 'no'));
    groups = [...groups.filter((group) => !joined.includes(group)), [...joined.flat(), member]];
  }
  return groups;
});

function includes(group: Group, ordinal: number): boolean {
  return group.some((member) => member.ordinal === ordinal);
}

/** Empty if the member cannot run. */
export function groupOf(model: Model, { ordinal }: MemberFrame): Group {
  return groupsOf(model).find((group) => includes(group, ordinal)) ?? [];
}

/** The latest configuration that a member of the group has applied. */
export function latestConfig(model: Model, group: Group): ConfigFrame {
  const applied = group.flatMap(({ config }) => config ?? []);
  return applied.reduce((latest, config) => (config.index > latest.index ? config : latest), applied[0] ?? model.frame.config);
}

export function haveSameVoters(one: ConfigFrame, other: ConfigFrame): boolean {
  const votersOf = (config: ConfigFrame) => `${config.voters}/${config.votersOutgoing}/${config.unplacedVoters}`;
  return one === other || votersOf(one) === votersOf(other);
}

/** Whether a client's request for such a change, which is in no log yet, may still take effect in the group. */
export function hasPendingRequest({ frame }: Model, group: Group, change: CallFrame['changes']): boolean {
  const isPending = ({ changes, state, answer, member, phase }: CallFrame) => {
    if (changes !== change || phase.type === 'appended') return false;
    const holder = 'to' in phase ? phase.to : member;
    if (holder !== 0 && !includes(group, holder)) return false;
    // A request outlives its call in a message, or unread at a paused member.
    const isUnread = frame.faults.paused.includes(holder) || ('to' in phase && frame.flights.some(({ id }) => id === phase.flight));
    return isUnread || (state === 'open' && answer?.ok !== true);
  };
  return (
    frame.calls.some(isPending) || Object.values(frame.failedCalls ?? {}).some((call) => call !== undefined && isPending(call))
  );
}

/**
 * Whether a configuration change has been requested of the group, or is in or on its way to one of its logs, and none of its
 * members has applied it.
 */
export const hasPendingChange = memoize((model: Model, group: Group): boolean => {
  if (hasPendingRequest(model, group, 'members')) return true;
  const { frame } = model;
  const isLatest = group.some((member) => haveSameVoters(configOf(model, member), frame.config));
  const applied = Math.max(latestConfig(model, group).index, ...(isLatest ? frame.members : group).map((one) => one.appliedIndex));
  const hasChange = ({ log, former }: MemberFrame, last: number, term = 0) => {
    for (let index = applied + 1; index <= last; index++)
      if (entryText((former ?? frame).texts, index <= logEnd(log) ? logTerm(log, index) : term, index)?.kind === 'conf')
        return true;
    return false;
  };
  const carriesChange = ({ kind, from, to, term, index, arrivesAt, lostAt }: Flight) => {
    const sender = frame.members[from - 1];
    if (kind !== 'append' || lostAt !== undefined || sender === undefined || !includes(group, to)) return false;
    // The logs of the group are searched anyway.
    if (index <= logEnd(sender.log) && group.includes(sender)) return false;
    return (Number.isFinite(arrivesAt) || carries(model, 'MsgApp', from, to) !== 'no') && hasChange(sender, index, term);
  };
  return group.some((member) => hasChange(member, logEnd(member.log))) || frame.flights.some(carriesChange);
});

/** Whether the group's configuration may change without a further quorum: a pending change may be committed already. */
export function mayLearnOfChange(model: Model, group: Group): boolean {
  const arriving = model.frame.flights.filter(({ to, lostAt }) => lostAt === undefined && includes(group, to));
  const isFromOutside = ({ from, to, lostAt }: Flight) => lostAt === undefined && includes(group, to) && !includes(group, from);
  if (!haveSameVoters(model.frame.config, latestConfig(model, group)) && withHeartbeats(model.frame).flights.some(isFromOutside))
    return true;
  const isBusy = (member: MemberFrame) => member.commitIndex > member.appliedIndex || member.durableIndex < logEnd(member.log);
  return (group.some(isBusy) || arriving.some(({ kind }) => kind === 'ack')) && hasPendingChange(model, group);
}
