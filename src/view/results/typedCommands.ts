/** Relates a call to the command that the user typed, which may make several. */

import { isComplete } from '../fold/commandSteps.ts';
import { ordinalsIn } from '../fold/members.ts';
import type { EndedCall } from '../frame/callIndex.ts';
import type { CommandResult } from '../frame/commandResult.ts';
import type { Frame } from '../frame/frame.ts';
import { membershipStatusOf } from '../frame/membership.ts';
import { typedCommandOf } from '../frame/typedCommand.ts';

/**
 * The result of the whole command that an ended call belongs to. Undefined if its console has given up between two requests.
 *
 * @param resultOfCall of a call by itself
 */
export function wholeResultOf(
  frame: Frame,
  call: EndedCall,
  resultOfCall: (call: EndedCall) => CommandResult,
): CommandResult | undefined {
  const calls = frame.callIndex.callsOfCommand.get(call.result.call)?.filter(({ result }) => result.at <= frame.time) ?? [];
  const last = calls.at(-1);
  if (last === undefined) return resultOfCall(call);
  const { result } = last;
  if (!isComplete(calls)) {
    const recent = frame.calls.filter((each) => each.client === result.client && typedCommandOf(frame, each) === result.typed);
    const current = recent.findLast(({ state }) => state === 'open') ?? recent.at(-1);
    return current && { ...result, type: 'running', call: current.id };
  }
  if (last.step?.report === undefined) return resultOfCall(last);
  const reports = calls
    .flatMap(({ step }) => step?.report ?? [])
    .map((report) => (report.member > frame.members.length ? { ...report, member: 0 } : report))
    .sort((a, b) => a.member - b.member);
  const { call: id, member } = (calls.find(({ step }) => step?.report?.failure) ?? last).result;
  return { ...result, type: 'endpoints', reports, call: id, member, range: undefined };
}

/**
 * A response has ids, not ordinals. So the member is the one that the only configuration change during the call is about. A
 * promotion's counts are that change's too, because a follower that forwards it may list the members before it has applied it.
 */
export function changedMember({ callIndex, members }: Frame, { begunAt, at, request }: CommandResult) {
  const { configs, unplacedLearners } = callIndex.log;
  const [after, ...others] = configs.filter((each) => each.at >= begunAt && each.at <= at);
  const before = configs.findLast((each) => each.at < begunAt);
  if (before === undefined || after === undefined || others.length > 0) return undefined;
  const [changed] = ordinalsIn((before.voters ^ after.voters) | (before.learners ^ after.learners));
  const added = request === 'memberAdd' ? members[(changed ?? 0) - 1] : undefined;
  const counts = { voters: ordinalsIn(after.voters).length + after.unplacedVoters, learners: ordinalsIn(after.learners).length };
  const isUnplaced =
    after.unplacedVoters > before.unplacedVoters || [...unplacedLearners.values()].some(({ addedAt }) => addedAt === at);
  return {
    ...(request === 'memberPromote' && counts),
    ...(isUnplaced && request === 'memberAdd' && { isUnplaced }),
    changed,
    awaitsStart: added !== undefined && membershipStatusOf(added) === 'joining',
  };
}
