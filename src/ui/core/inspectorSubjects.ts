/** Chooses what the inspector shows for a click on the headline's "Why?" or on a vote. Lazy-loaded with the first such click. */
import { type Explanation, explain, type Frame, isPresent, quorumStatusOf, topLeader } from '../../view/index.ts';
import type { RunHistory } from '../../workers/index.ts';
import type { Selectable } from './stores/selection.ts';

/** The request, entry or member that the headline describes. */
export function headlineSubject(frame: Frame): Selectable | undefined {
  const explanation = explain(frame);
  const { activity, why } = explanation;
  if (activity !== undefined && 'work' in activity) {
    const requests = frame.calls.filter(({ kind }) => REQUEST_KINDS.includes(kind));
    const call = requests.findLast(({ state }) => state === 'open') ?? requests.at(-1);
    if (call !== undefined) return { type: 'call', call: call.id };
  }
  if (why.type === 'overwrites') {
    const status = quorumStatusOf(frame);
    const claim = status.type === 'logConflict' ? status.entries.find(({ holders }) => !holders.includes(why.leader)) : undefined;
    if (claim !== undefined) return { type: 'entry', term: claim.entry.term, index: claim.entry.index };
  }
  const member =
    memberNamed(frame, nameIn(explanation)) ??
    topLeader(frame) ??
    frame.members[frame.lastLeader - 1] ??
    frame.members.find(isPresent);
  return member && { type: 'member', member: member.ordinal };
}

/** The candidate, the stale leader, the member blocked in fsync or the crashed leader, if the headline names one. */
function nameIn({ leaderStatus, activity, why }: Explanation): string | undefined {
  if (activity !== undefined && 'candidate' in activity) return activity.candidate;
  if (activity !== undefined && 'candidates' in activity) return activity.candidates[0];
  if (why.type === 'stepsDown' || why.type === 'learnsNewTerm') return why.old;
  if (why.type === 'waitsForSync') return why.members[0];
  return leaderStatus.type === 'noLeader' ? leaderStatus.stopped : undefined;
}

const REQUEST_KINDS: readonly string[] = ['put', 'get', 'delete', 'txn'];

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
