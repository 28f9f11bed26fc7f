/** The quorum card for the next commit: which voters have persisted and acknowledged the entry, and how many more are needed. */
import { formatReason } from '../../../i18n/index.ts';
import type { DiskState } from '../../../view/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import type { FactProps, QuorumMessages, QuorumStatusOf } from './cardProps.ts';
import { MajorityBars, type VoterAppearance } from './MajorityBars.tsx';
import { CardText, QuorumCard } from './QuorumCard.tsx';
import { OFFLINE_STYLES } from './VotersBar.tsx';

export function CommitCard({ fact, messages }: FactProps<'commit'>) {
  const { index, term } = fact.entry;
  const learners = fact.learners.map((each) => ({ ...each, ...diskAppearance(each.state, messages), label: messages.learner }));
  const { bold, why } = describeCommit(fact, messages);
  const { have, needed, voters, side } = fact.tally.limiting;
  const all = useMessages();
  const obstacle = fact.completes === 'no' && fact.obstacle && formatReason(all, fact.obstacle);
  return (
    <QuorumCard
      title={side === undefined ? messages.commit(index, needed, voters, learners.length > 0) : messages.commitJoint(index)}
      count={{ have, needed, term }}
    >
      <MajorityBars count={fact} term={term} messages={messages} appearanceOf={diskAppearance} learners={learners} />
      <CardText bold={bold} sentences={[obstacle || why, describeOlderEntries(fact, messages)]} />
    </QuorumCard>
  );
}

/** The conclusion and explanation for the state of the next commit. Exported for tests. */
export function describeCommit(fact: QuorumStatusOf<'commit'>, messages: QuorumMessages): Record<'bold' | 'why', string> {
  const { leader, tally } = fact;
  const { needed, have } = tally.limiting;
  const voters = fact.voterLists[tally.counts.indexOf(tally.limiting)] ?? [];
  const { index } = fact.entry;
  const missing = needed - have;
  const withState = (...states: readonly DiskState[]) =>
    voters.filter((voter) => states.includes(voter.state)).map((voter) => voter.name);
  if (fact.completes === 'no') return { bold: messages.stuckBold(leader), why: messages.tooFewWhy(leader, needed) };
  const [nextToSync] = withState('ackNext');
  const onDisk = withState('ownDisk', 'counted', 'ackNext', 'ackSent', 'onDisk', 'ackHeld', 'ackLost').length;
  // During joint consensus the next ack may complete only one of the two majorities.
  const isLastMissing = missing === 1 && tally.counts.filter((half) => half.have < half.needed).length < 2;
  if (isLastMissing && nextToSync !== undefined) {
    const acksNote = onDisk > have + 1 ? `${messages.onlyReceivedAcks(leader, onDisk, index)} ` : '';
    return { bold: messages.nextAck, why: acksNote + messages.nextAckWhy(leader, nextToSync, index, fact.endpoint) };
  }
  const leaderWrites = voters.some((voter) => voter.name === leader && voter.state === 'inMemory');
  if (missing === 1 && leaderWrites)
    return { bold: messages.ownDisk(leader), why: voters.length === 1 ? messages.ownDiskAlone : messages.ownDiskWhy };
  // Persisted and acknowledged are counted separately: a copy counts only once the leader has received the acknowledgement.
  const bold = messages.moreDisks(needed - onDisk, onDisk);
  const writing = withState('inMemory').filter((name) => name !== leader);
  const acksInFlight = withState('ackNext', 'ackSent');
  const sent = withState('appendSent');
  if (onDisk >= needed) {
    return { bold: messages.moreAcks(missing), why: messages.onlyReceivedAcks(leader, onDisk, index) };
  }
  if (acksInFlight.length > 0) return { bold, why: messages.acksInFlightWhy(acksInFlight) };
  if (writing.length > 0) return { bold, why: messages.writingWhy(writing) };
  if (sent.length > 0) return { bold, why: messages.sentWhy(leader, sent) };
  const stopped = withState('appendHeld', 'appendDropped');
  if (stopped.length > 0) return { bold, why: messages.stoppedOnLinkWhy(leader, stopped) };
  return { bold, why: messages.waitingWhy(leader) };
}

/** Exported for tests. */
export function describeOlderEntries({ entry, olderEntries, term }: QuorumStatusOf<'commit'>, messages: QuorumMessages): string {
  return olderEntries === 0 ? '' : messages.commitsOlderEntries(entry.index - olderEntries, entry.index - 1, term);
}

const DISK_STYLES = {
  ownDisk: 'full',
  counted: 'full',
  ackNext: 'tint',
  ackSent: 'tint',
  onDisk: 'tint',
  ackHeld: 'tint',
  ackLost: 'tint',
  inMemory: 'dashed',
  appendSent: 'open',
  appendHeld: 'open',
  appendDropped: 'off',
  waiting: 'open',
  ...OFFLINE_STYLES,
} as const;

function diskAppearance(state: DiskState, messages: QuorumMessages): VoterAppearance {
  return { label: messages.disk[state], appearance: DISK_STYLES[state] };
}
