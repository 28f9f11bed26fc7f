/**
 * Follows a campaign that the user has staged, until it has failed or a leader is elected. Any other failed pre-vote is routine,
 * and is not listed.
 */
import { MESSAGE_CODE, ROW_KIND, type Row, SendRow } from '../../sim/index.ts';
import { isActive, reachesQuorum } from '../availability/index.ts';
import type { Fold } from '../fold/state.ts';
import type { ChangeData } from '../frame/changeTypes.ts';
import { ballotState, canSucceed, isCampaigning, splitVote } from '../selectors/election.ts';
import { mainVoteRejection } from '../selectors/voteRejections.ts';
import type { Instant } from './instant.ts';

export function stageCampaigns({ changeState: { staged }, members }: Fold, ordinals: readonly number[]): void {
  for (const ordinal of ordinals) if (members[ordinal - 1]?.timerAt) staged.set(ordinal, 'pending');
}

/** Returns whether the row may decide a staged campaign. The campaign begins with its member's next request for a vote. */
export function followCampaigns({ changeState: { staged }, members }: Fold, row: Row): boolean {
  if (staged.size === 0) return false;
  if (row.kind === ROW_KIND.role && members[row.a - 1]?.role === 'leader') staged.clear();
  if (row.kind === ROW_KIND.stop) staged.delete(row.a);
  const code = row.kind === ROW_KIND.send ? SendRow.code(row) : undefined;
  if (staged.has(row.a) && (code === MESSAGE_CODE.preVote || code === MESSAGE_CODE.vote)) staged.set(row.a, 'begun');
  return staged.get(row.a) === 'begun' || staged.get(row.b) === 'begun';
}

export function failedCampaigns({ fold, frame: frameOf }: Instant): readonly ChangeData[] {
  const { staged } = fold.changeState;
  return [...staged].flatMap(([ordinal, step]): ChangeData | [] => {
    const frame = step === 'begun' ? frameOf() : undefined;
    const member = frame?.members[ordinal - 1];
    if (frame === undefined || member === undefined || !isActive(frame, member)) return [];
    // The reason is known only once the voters have read the request.
    const isAsking = frame.members.some((voter) => ['asked', 'unasked'].includes(ballotState(frame, member, voter)));
    if (isCampaigning(frame, member) && (isAsking || canSucceed(frame, member))) return [];
    staged.delete(ordinal);
    // A split vote has a row of its own.
    if (splitVote(frame) !== undefined) return [];
    if (!reachesQuorum(frame, member)) return { type: 'notElected', candidate: member.name, cause: 'noQuorum' };
    const refused = mainVoteRejection(frame, member);
    // It has given its vote to a rival, whose election is the outcome.
    if (refused === undefined && member.role === 'follower' && member.leader === 0) return [];
    const interruption = member.leader > 0 ? 'leaderContact' : undefined;
    return { type: 'notElected', candidate: member.name, cause: refused?.type ?? interruption, refused };
  });
}
