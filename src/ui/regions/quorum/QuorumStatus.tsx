/** The quorum region: picks the card that explains what the next commit, election or read is waiting for, as `view` computes it. */

import { deepEqual } from '../../../base/index.ts';
import { formatDiagnosis, formatRemedies } from '../../../i18n/index.ts';
import { type QuorumStatusData, quorumStatusOf, type StuckCall } from '../../../view/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import { useArrangement, useFrame } from '../../core/hooks.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import { CommitCard } from './CommitCard.tsx';
import { ConflictCard } from './ConflictCard.tsx';
import type { FactProps, QuorumMessages } from './cardProps.ts';
import { ElectionCard, SplitVoteCard } from './ElectionCards.tsx';
import { MajorityBars, type VoterAppearance } from './MajorityBars.tsx';
import { CardText, QuorumCard } from './QuorumCard.tsx';
import styles from './QuorumStatus.module.css';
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
    case 'catchUp':
      return <CatchUpCard fact={fact} messages={messages} />;
    case 'noLeader':
      return (
        <QuorumCard title={fact.stale === '' ? messages.noLeader : messages.staleLeader(fact.stale)}>
          <CardText bold={messages.timesOutFirst(fact.first)}>{messages.noLeaderWhy}</CardText>
        </QuorumCard>
      );
    case 'hearsNoQuorum':
      return <OneWayLeaderCard fact={fact} messages={messages} />;
    case 'fsync':
      return <FsyncCard fact={fact} messages={messages} />;
    case 'noQuorum':
      return <NoQuorumCard fact={fact} messages={messages} />;
    case 'stuck':
      return <StuckCallCard fact={fact} messages={messages} />;
    case 'read':
      return <ReadIndexCard fact={fact} messages={messages} />;
    case 'overwritten':
      return <LostCallCard fact={fact} messages={messages} />;
    case 'transfer':
      return (
        <QuorumCard title={messages.transfer(fact.to)}>
          <CardText bold={messages.transferBold(fact.leader, fact.to)}>{messages.transferWhy}</CardText>
        </QuorumCard>
      );
    case 'joint':
      return (
        <QuorumCard title={messages.joint}>
          <MajorityBars count={fact} term={fact.term} messages={messages} appearanceOf={reachAppearance} />
          <CardText bold={messages.jointBold}>{messages.jointWhy}</CardText>
        </QuorumCard>
      );
    case 'idle':
      return <IdleCard fact={fact} messages={messages} />;
    case 'breach':
    case 'splitBrain':
    case 'starting':
      return (
        <QuorumCard title={messages[fact.type]}>
          <CardText bold={messages[`${fact.type}Bold`]}>{messages[`${fact.type}Why`]}</CardText>
        </QuorumCard>
      );
  }
}

/** Joins the sentences that apply. */
function useSentences(...sentences: readonly (string | false)[]): string {
  return sentences.filter(Boolean).join(useMessages().diagnoses.sentenceSeparator);
}

/** The card gives no advice at a stop without a prompt, because the story decides what happens next. */
function useAdvice<T>(advice: readonly T[]): readonly T[] {
  return useDrawn().prompt ? advice : [];
}

function OneWayLeaderCard({ fact, messages }: FactProps<'hearsNoQuorum'>) {
  const why = useSentences(
    messages.hearsNoQuorumWhy,
    fact.claims.length > 0 ? messages.stepsDown : !fact.checkQuorum && messages.staysLeader,
  );
  return (
    <QuorumCard title={messages.staleLeader(fact.leader)}>
      <CardText bold={messages.hearsNoQuorumBold}>{why}</CardText>
    </QuorumCard>
  );
}

function FsyncCard({ fact: { members, effect, remedies }, messages }: FactProps<'fsync'>) {
  const lacksQuorum = effect === 'noQuorum' || effect === 'slow';
  const advice = formatRemedies(useMessages(), useAdvice(remedies));
  const consequence = lacksQuorum ? 'noQuorum' : effect;
  const why = useSentences(messages.fsyncWhy[consequence === 'noHeartbeats' ? 'election' : consequence], advice);
  return (
    <QuorumCard title={messages.fsync(members)}>
      <CardText bold={messages.fsyncBold[effect]}>{why}</CardText>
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
      <CardText bold={messages.commitPropagationBold}>{messages.commitPropagationWhy(fact.leader)}</CardText>
    </QuorumCard>
  );
}

function CatchUpCard({ fact, messages }: FactProps<'catchUp'>) {
  const { leader, member, matchIndex, target, snapshot } = fact;
  if (fact.claims.length === 0)
    return (
      <QuorumCard title={messages.behind(member)} note={messages.catchUpNote(matchIndex, target)}>
        <CardText bold={messages.catchUpBold(member, matchIndex + 1, target)}>{messages.faults(fact.faults)}</CardText>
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
      <CardText bold={bold}>
        {why}
        {fact.isLearner && ` ${messages.learnerWhy}`}
        {fact.others > 0 && ` ${messages.othersBehind(fact.others)}`}
      </CardText>
    </QuorumCard>
  );
}

function ReadIndexCard({ fact, messages }: FactProps<'read'>) {
  const { leader, member, others, phase, claims } = fact;
  const unconfirmed = useMessages().diagnoses.request({ type: 'readIndex', member: leader, leader });
  const texts = {
    asks: [messages.readAsks(member, leader), messages.readAsksWhy],
    confirms: [claims.length > 0 ? messages.readConfirms(leader) : unconfirmed, messages.readConfirmsWhy(others)],
    answers: [messages.readAnswers(member, leader), messages.readAnswersWhy],
  } as const;
  const [bold, why] = texts[phase];
  return (
    <QuorumCard hasUserData title={messages.read(describeCall(fact.call, messages))}>
      <CardText bold={bold}>{why}</CardText>
    </QuorumCard>
  );
}

function NoQuorumCard({ fact, messages }: FactProps<'noQuorum'>) {
  const all = useMessages();
  const { obstacle, remedies, faults, call, endpoint } = fact;
  const cause = all.diagnoses.electionObstacle(obstacle, false);
  const advice = formatRemedies(all, useAdvice(remedies));
  const why = useSentences(obstacle.type === 'tooFew' && cause, remedies.length > 0 ? advice : messages.faults(faults));
  if (obstacle.type !== 'tooFew')
    return (
      <QuorumCard title={obstacle.claims.length > 0 ? messages.noElection : messages.noQuorum}>
        <CardText bold={cause}>{why}</CardText>
      </QuorumCard>
    );
  return (
    <QuorumCard title={messages.noQuorum} count={obstacle}>
      <CardText bold={fact.claims.length > 0 ? messages.nothingCommits : messages.tooFew}>
        {why}
        {call && (
          <span translate="no">
            {all.diagnoses.sentenceSeparator}
            {messages.callWaits(describeCall(call, messages), endpoint, call.deadline > 0)}
          </span>
        )}
      </CardText>
    </QuorumCard>
  );
}

function LostCallCard({ fact, messages }: FactProps<'overwritten'>) {
  const [, sentence, detail] = useMessages().diagnoses.wordRequest(fact.state);
  return (
    <QuorumCard hasUserData title={messages.lost(describeCall(fact.call, messages))}>
      <CardText bold={sentence}>{detail}</CardText>
    </QuorumCard>
  );
}

function StuckCallCard({ fact, messages }: FactProps<'stuck'>) {
  const all = useMessages();
  const { call, diagnosis, fails, outcome } = fact;
  const { member, request, obstacle } = diagnosis;
  const { diagnoses } = all;
  const writes = call.kind === 'put' || call.kind === 'delete' || call.kind === 'txn';
  const failure = writes && obstacle?.type !== 'fsync' ? messages.stuckBold(member) : messages.stuckRead(member);
  const isStateFirst = request !== undefined && (!fails || request.type === 'committed');
  const isResponding = obstacle?.type !== 'stopped' && obstacle?.type !== 'paused' && obstacle?.type !== 'fsync';
  const after = writes ? diagnoses.pendingWrite[outcome] : call.kind === 'get' ? diagnoses.afterRead : '';
  const advice = useAdvice(diagnosis.advice);
  const why = useSentences(formatDiagnosis(all, { ...diagnosis, advice, request: undefined }, false), isResponding && after);
  return (
    <QuorumCard
      hasUserData
      title={messages.stuck(describeCall(call, messages))}
      count={obstacle?.type === 'quorum' ? obstacle : undefined}
    >
      <CardText bold={isStateFirst ? diagnoses.request(request, false) : failure}>{why}</CardText>
    </QuorumCard>
  );
}

function IdleCard({ fact, messages }: FactProps<'idle'>) {
  const { leader, index, upToDate, members, learners, tolerated, critical } = fact;
  const title = index === 0 ? messages.idleEmpty : messages.idle(index, upToDate, members, learners > 0);
  if (tolerated === undefined)
    return (
      <QuorumCard title={title}>
        <CardText bold={fact.isBlocked ? messages.nothingCommits : ''}>{messages.faults(fact.faults)}</CardText>
      </QuorumCard>
    );
  return (
    <QuorumCard title={title}>
      <CardText bold={messages.faultTolerance(tolerated, learners > 0)}>
        {tolerated === 0 && members > 1 ? messages.noFaultToleranceWhy(critical) : messages.faultToleranceWhy(leader, members)}
      </CardText>
    </QuorumCard>
  );
}

/** Names a request as it would be typed, which is the same in every language. */
function describeCall({ kind, key, value }: StuckCall, messages: QuorumMessages): string {
  const typed: Partial<Record<typeof kind, string>> = {
    put: `put ${key} ${value}`,
    get: `get ${key}`,
    delete: `del ${key}`,
    txn: 'txn',
  };
  return typed[kind] ?? messages.otherRequest;
}
