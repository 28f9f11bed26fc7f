/** The quorum region: picks the card that explains what the next commit, election or read is waiting for, as `view` computes it. */

import { deepEqual } from '../../../base/index.ts';
import { formatHeadline, formatRemedies } from '../../../i18n/index.ts';
import { type QuorumStatusData, quorumStatusOf } from '../../../view/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import { useArrangement, useFrame } from '../../core/hooks.ts';
import { CommitCard } from './CommitCard.tsx';
import { ConflictCard } from './ConflictCard.tsx';
import type { FactProps, QuorumMessages } from './cardProps.ts';
import { ElectionCard, SplitVoteCard } from './ElectionCards.tsx';
import { MajorityBars, type VoterAppearance } from './MajorityBars.tsx';
import { CardText, QuorumCard, useAdvice } from './QuorumCard.tsx';
import styles from './QuorumStatus.module.css';
import { describeCall, RequestCard } from './RequestCard.tsx';
import { quorumMessagesFor } from './unsafeMessages.ts';
import { OFFLINE_STYLES, VotersBar } from './VotersBar.tsx';

export function QuorumStatus() {
  const { explanations } = useDisclosure();
  const fact = useFrame((frame) => (explanations ? quorumStatusOf(frame) : undefined), deepEqual);
  const messages = useQuorumMessages();
  const isPhone = useArrangement((shown) => shown.isPhone);
  return (
    <section
      className={styles.needed}
      data-phone={isPhone || undefined}
      aria-label={messages.region}
      data-region="needed"
      data-needed={fact?.type}
    >
      {fact && <FactCard fact={fact} messages={messages} />}
    </section>
  );
}

function useQuorumMessages(): QuorumMessages {
  const unsafe = useFrame((frame) => frame.unsafe);
  return quorumMessagesFor(useMessages(), unsafe, useDisclosure().switches);
}

export function FactCard({ fact, messages }: FactProps<QuorumStatusData['type']>) {
  switch (fact.type) {
    case 'commit':
      return <CommitCard fact={fact} messages={messages} />;
    case 'votes':
      return <ElectionCard fact={fact} messages={messages} />;
    case 'splitVote':
      return <SplitVoteCard fact={fact} messages={messages} />;
    case 'logConflict':
      return <ConflictCard fact={fact} messages={messages} />;
    case 'commitPropagation':
      return <CommitPropagationCard fact={fact} messages={messages} />;
    case 'noQuorum':
      return <NoQuorumCard fact={fact} messages={messages} />;
    case 'request':
      return <RequestCard fact={fact} messages={messages} />;
    case 'catchUp':
      return <CatchUpCard fact={fact} messages={messages} />;
    case 'transfer':
      return (
        <QuorumCard title={messages.transfer(fact.to)}>
          <CardText bold={messages.transferBold(fact.leader, fact.to)} sentences={[messages.transferWhy]} />
        </QuorumCard>
      );
    case 'joint':
      return (
        <QuorumCard title={messages.joint}>
          <MajorityBars count={fact} term={fact.term} messages={messages} appearanceOf={reachAppearance} />
          <CardText bold={messages.jointBold} sentences={[messages.jointWhy]} />
        </QuorumCard>
      );
    case 'idle':
      return <IdleCard fact={fact} messages={messages} />;
    case 'condition':
      return <ConditionCard fact={fact} messages={messages} />;
  }
}

function ConditionCard({ fact }: FactProps<'condition'>) {
  const { statement, reason } = formatHeadline(useMessages(), fact);
  return (
    <QuorumCard title={statement.replace(/[.。]$/, '')}>
      <CardText bold="" sentences={[reason]} />
    </QuorumCard>
  );
}

function reachAppearance(state: 'reached' | keyof typeof OFFLINE_STYLES, messages: QuorumMessages): VoterAppearance {
  if (state === 'reached') return { label: '', appearance: 'full' };
  return { label: messages.disk[state], appearance: 'off' };
}

const PROPAGATION_STYLES = { applied: 'dotted', committed: 'full', behind: 'tint', ...OFFLINE_STYLES } as const;

function CommitPropagationCard({ fact, messages }: FactProps<'commitPropagation'>) {
  return (
    <QuorumCard
      title={messages.commitPropagation(fact.entry.index)}
      count={{ have: fact.needed, needed: fact.needed, term: fact.entry.term }}
    >
      <VotersBar
        term={fact.entry.term}
        voters={fact.voters.map((voter) => ({
          ...voter,
          label: messages.propagation[voter.state],
          appearance: PROPAGATION_STYLES[voter.state],
        }))}
      />
      <CardText bold={messages.commitPropagationBold} sentences={[messages.commitPropagationWhy(fact.leader)]} />
    </QuorumCard>
  );
}

function CatchUpCard({ fact, messages }: FactProps<'catchUp'>) {
  const { leader, member, matchIndex, target, snapshot } = fact;
  if (fact.claims.length === 0)
    return (
      <QuorumCard title={messages.behind(member)} note={messages.catchUpNote(matchIndex, target)}>
        <CardText bold={messages.catchUpBold(member, matchIndex + 1, target)} sentences={[messages.faults(fact.faults)]} />
      </QuorumCard>
    );
  function wording() {
    if (snapshot) return { bold: messages.snapshotBold(snapshot), why: messages.snapshotWhy };
    if (fact.isProbing) return { bold: messages.probingBold(leader), why: messages.probingWhy };
    return { bold: messages.catchUpBold(member, matchIndex + 1, target), why: messages.catchUpWhy };
  }
  const { bold, why } = wording();
  return (
    <QuorumCard title={messages.catchUp(fact.member)} note={messages.catchUpNote(matchIndex, target)}>
      {snapshot === undefined && (
        <progress className={styles.progress} value={matchIndex} max={target} aria-label={messages.catchUp(fact.member)} />
      )}
      <CardText
        bold={bold}
        sentences={[why, fact.isLearner && messages.learnerWhy, fact.others > 0 && messages.othersBehind(fact.others)]}
      />
    </QuorumCard>
  );
}

function NoQuorumCard({ fact, messages }: FactProps<'noQuorum'>) {
  const all = useMessages();
  const { obstacle, remedies, faults, request } = fact;
  const cause = all.diagnoses.electionObstacle(obstacle, false);
  const advice = formatRemedies(all, useAdvice(remedies));
  const help = remedies.length > 0 ? advice : messages.faults(faults);
  if (obstacle.type !== 'tooFew')
    return (
      <QuorumCard title={obstacle.claims.length > 0 ? messages.noElection : messages.noQuorum}>
        <CardText bold={cause} sentences={[help]} />
      </QuorumCard>
    );
  const shortage = obstacle.cause.endsWith('Disk') ? messages.waitsForDisk : messages.tooFew;
  return (
    <QuorumCard title={messages.noQuorum} count={obstacle}>
      <CardText bold={fact.claims.length > 0 ? messages.nothingCommits : shortage} sentences={[cause, help]}>
        {request && (
          <span translate="no">
            {all.diagnoses.sentenceSeparator}
            {messages.callWaits(describeCall(request, messages), request.member, request.call.deadline > 0)}
          </span>
        )}
      </CardText>
    </QuorumCard>
  );
}

function IdleCard({ fact, messages }: FactProps<'idle'>) {
  const { leader, index, upToDate, members, learners, tolerated, critical } = fact;
  const title = index === 0 ? messages.idleEmpty : messages.idle(index, upToDate, members, learners > 0);
  if (tolerated === undefined)
    return (
      <QuorumCard title={title}>
        <CardText bold={fact.isBlocked ? messages.nothingCommits : ''} sentences={[messages.faults(fact.faults)]} />
      </QuorumCard>
    );
  return (
    <QuorumCard title={title}>
      <CardText
        bold={messages.faultTolerance(tolerated, learners > 0)}
        sentences={[
          tolerated === 0 && members > 1 ? messages.noFaultToleranceWhy(critical) : messages.faultToleranceWhy(leader, members),
        ]}
      />
    </QuorumCard>
  );
}
