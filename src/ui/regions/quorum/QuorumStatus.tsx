/** The quorum region: picks the card that explains what the next commit, election or read is waiting for, as `view` computes it. */
import { sayTroubleNow } from '../../../i18n/index.ts';
import { type Needed, neededNow, type StuckCall, withTimersDue } from '../../../view/index.ts';
import { useWords } from '../../core/appContext.tsx';
import { withPaused } from '../../core/run/pausesAndDelays.ts';
import { useFrame, useRun, useRunState } from '../../core/hooks.ts';
import { Dots } from '../log/icons.tsx';
import { same } from '../log/deepEqual.ts';
import { Card, Say } from './QuorumCard.tsx';
import { CommitView } from './CommitCard.tsx';
import type { FactProps, Said } from './cardProps.ts';
import { JointBars, type Look } from './JointBars.tsx';
import styles from './QuorumStatus.module.css';
import { TwiceView } from './ConflictCard.tsx';
import { VotersBar } from './VotersBar.tsx';
import { TieView, VotesView } from './ElectionCards.tsx';

export function NeededNow() {
  const waiting = useRunState((state) => state.waiting);
  const run = useRun();
  const fact = useFrame((frame) => neededNow(withPaused(withTimersDue(frame, waiting), run)), same);
  const words = useWords().log.needed;
  return (
    <section className={styles.needed} aria-label={words.region} data-region="needed" data-needed={fact.type}>
      <FactView fact={fact} words={words} />
    </section>
  );
}

export function FactView({ fact, words }: FactProps<Needed['type']>) {
  switch (fact.type) {
    case 'commit':
      return <CommitView fact={fact} words={words} />;
    case 'votes':
      return <VotesView fact={fact} words={words} />;
    case 'tie':
      return <TieView fact={fact} words={words} />;
    case 'twice':
      return <TwiceView fact={fact} words={words} />;
    case 'spread':
      return <CommitPropagationCard fact={fact} words={words} />;
    case 'catching':
      return <CatchUpCard fact={fact} words={words} />;
    case 'silence':
      return (
        <Card title={fact.stale === '' ? words.silence : words.silenceStale(fact.stale)} note={words.votes(fact.needed)}>
          <Say bold={words.silenceBold(fact.first)}>{words.silenceWhy}</Say>
        </Card>
      );
    case 'deaf':
      return (
        <Card title={words.silenceStale(fact.leader)}>
          <Say bold={words.deafBold}>{words.deafWhy}</Say>
        </Card>
      );
    case 'noQuorum':
      return <NoQuorumCard fact={fact} words={words} />;
    case 'stuck':
      return <StuckCallCard fact={fact} words={words} />;
    case 'read':
      return <ReadIndexCard fact={fact} words={words} />;
    case 'overwritten':
      return (
        <Card title={words.stuck(describeCall(fact.call, words))}>
          <Say bold={words.overwrittenBold(fact.index)}>{words.overwrittenWhy(fact.term, fact.by)}</Say>
        </Card>
      );
    case 'transfer':
      return (
        <Card title={words.transfer(fact.to)} note={words.transferNote(fact.term + 1)}>
          <Say bold={words.transferBold(fact.leader, fact.to)}>{words.transferWhy}</Say>
        </Card>
      );
    case 'joint':
      return (
        <Card title={words.joint}>
          <JointBars halves={fact.joint} term={fact.term} words={words} appearanceOf={reachAppearance} />
          <Say bold={words.jointBold}>{words.jointWhy}</Say>
        </Card>
      );
    case 'calm':
      return <IdleCard fact={fact} words={words} />;
    case 'starting':
      return (
        <Card title={words.starting}>
          <Say bold={words.startingBold}>{words.startingWhy}</Say>
        </Card>
      );
  }
}

function reachAppearance(state: 'reached' | 'unreachable' | 'stopped' | 'joining', words: Said): Look {
  if (state === 'reached') return { words: '', look: 'full' };
  return { words: words.disk[state], look: 'off' };
}

const SPREAD_STYLES = {
  applied: 'dotted',
  committed: 'full',
  behind: 'tint',
  unreachable: 'off',
  stopped: 'off',
  joining: 'off',
} as const;

function CommitPropagationCard({ fact, words }: FactProps<'spread'>) {
  return (
    <Card
      title={words.spread(fact.entry.index)}
      dots={<Dots have={fact.needed} needed={fact.needed} term={fact.entry.term} label={words.dots(fact.needed, fact.needed)} />}
      note={words.spreadNote}
    >
      <VotersBar
        term={fact.entry.term}
        voters={fact.voters.map((voter) => ({ ...voter, words: words.knows[voter.state], look: SPREAD_STYLES[voter.state] }))}
      />
      <Say bold={words.spreadBold}>{words.spreadWhy(fact.leader)}</Say>
    </Card>
  );
}

function CatchUpCard({ fact, words }: FactProps<'catching'>) {
  const { leader, has, target, snapshot, begins } = fact;
  const [bold, why] = {
    probe: [words.probingBold(leader), words.probingWhy],
    replicate: [words.catchingBold(leader, Math.min(target, has + 1), target), words.catchingWhy],
    snapshot: [words.snapshotBold, words.snapshotWhy(leader, begins, snapshot)],
  }[fact.state];
  return (
    <Card
      title={words.catching(fact.member)}
      note={fact.state === 'snapshot' ? words.snapshotNote(snapshot) : words.catchingNote(has, target)}
    >
      {fact.state !== 'snapshot' && (
        <progress className={styles.progress} value={has} max={target} aria-label={words.catching(fact.member)} />
      )}
      <Say bold={bold ?? ''}>
        {why}
        {fact.isLearner && ` ${words.learnerWhy}`}
        {fact.others > 0 && ` ${words.alsoLate(fact.others)}`}
      </Say>
    </Card>
  );
}

function ReadIndexCard({ fact, words }: FactProps<'read'>) {
  const { leader, member, others, phase } = fact;
  const texts = {
    asks: [words.readAsks(member, leader), words.readAsksWhy],
    confirms: [words.readConfirms(leader), words.readConfirmsWhy(others)],
    answers: [words.readAnswers(member, leader), words.readAnswersWhy],
  } as const;
  const [bold, why] = texts[phase];
  return (
    <Card title={words.stuck(describeCall(fact.call, words))} note={words.readNote}>
      <Say bold={bold}>{why}</Say>
    </Card>
  );
}

function NoQuorumCard({ fact, words }: FactProps<'noQuorum'>) {
  const { needed, have, stopped, split, call, asked } = fact;
  const missing = needed - have;
  const why = split
    ? words.splitWhy(needed, have)
    : missing === 1
      ? words.stoppedWhy(needed, have, stopped)
      : words.stoppedMoreWhy(needed, have, missing);
  return (
    <Card title={words.noQuorum} dots={<Dots have={have} needed={needed} term={0} label={words.dots(have, needed)} />}>
      <Say bold={words.nothingCommits}>
        {why}
        {call !== undefined && ` ${words.callWaits(describeCall(call, words), asked, call.deadline > 0)}`}
      </Say>
    </Card>
  );
}

function StuckCallCard({ fact, words }: FactProps<'stuck'>) {
  const all = useWords();
  const reads = fact.call.kind !== 'put' && fact.call.kind !== 'delete';
  const { trouble, committed } = fact;
  const { hints } = all;
  const open = [reads ? hints.afterRead : fact.isDoomed ? words.doomed : hints.now.afterWrite];
  const after = trouble.is === 'stopped' || committed > 0 ? [] : open;
  const bold = reads ? words.stuckRead(trouble.name) : words.stuckBold(trouble.name);
  return (
    <Card
      title={words.stuck(describeCall(fact.call, words))}
      dots={
        trouble.is === 'quorum' && (
          <Dots have={trouble.reached} needed={trouble.needed} term={0} label={words.dots(trouble.reached, trouble.needed)} />
        )
      }
    >
      <Say bold={committed > 0 ? words.stuckUnaware(committed, trouble.name) : bold}>
        {[sayTroubleNow(all, trouble), ...after].join(hints.gap)}
      </Say>
    </Card>
  );
}

function IdleCard({ fact, words }: FactProps<'calm'>) {
  const { leader, index, agree, members, learners, spare, vital } = fact;
  const title = index === 0 ? words.calmEmpty : agree === members ? words.calm(index) : words.calmSome(agree, members);
  return (
    <Card title={title} note={words.calmNote}>
      <Say bold={words.calmSpare(spare, learners > 0)}>
        {spare === 0 && members > 1 ? words.calmNoneWhy(leader, vital) : words.calmWhy(leader, members)}
      </Say>
    </Card>
  );
}

function describeCall(call: StuckCall, words: Said): string {
  switch (call.kind) {
    case 'put':
      return words.call.put(call.key, call.value);
    case 'get':
      return words.call.get(call.key);
    case 'delete':
      return words.call.delete(call.key);
    default:
      return words.call.other;
  }
}
