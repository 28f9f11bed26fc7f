/** Chooses what the inspector shows for a click on a vote. Lazy-loaded with the first such click. */
import { type Frame, quorumStatusOf } from '../../../view/index.ts';
import type { RunHistory } from '../../../workers/index.ts';
import type { Selectable } from '../stores/selection.ts';

/** The vote request that a voter on the quorum card has decided or is to decide; the voter itself if there is none. */
export async function voteSubject(history: RunHistory, frame: Frame, voter: number): Promise<Selectable> {
  const status = quorumStatusOf(frame);
  const votedFor = status.type === 'splitVote' ? status.voters.find(({ member }) => member === voter)?.vote : undefined;
  const candidate = memberNamed(frame, status.type === 'votes' ? status.candidate : votedFor);
  const events = candidate === undefined ? [] : await history.query('eventsSince', frame.time + 1, campaignStart(candidate));
  const request = events
    .filter((event) => event.kind === 'message')
    .findLast(({ from, to, message }) => from === candidate?.ordinal && to === voter && /^Msg(Pre)?Vote$/.test(message.type));
  return request === undefined ? { type: 'member', member: voter } : { type: 'flight', flight: request.flight, sentAt: request.at };
}

/** A pre-candidate campaigns again without a change of role, but restarts its timer. */
function campaignStart({ role, changedAt, timerFrom }: Frame['members'][number]): number {
  return role === 'preCandidate' ? Math.max(changedAt, timerFrom) : changedAt;
}

function memberNamed(frame: Frame, name: string | undefined) {
  return frame.members.find((member) => member.name === name);
}
