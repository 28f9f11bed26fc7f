/** The quorum card for the next commit: which voters have persisted and acknowledged the entry, and how many more are needed. */
import type { DiskState } from '../../../view/index.ts';
import { Dots } from '../log/icons.tsx';
import { Card, Say } from './QuorumCard.tsx';
import type { Fact, FactProps, Said } from './cardProps.ts';
import { JointBars, type Look } from './JointBars.tsx';
import { VotersBar } from './VotersBar.tsx';

export function CommitView({ fact, words }: FactProps<'commit'>) {
  const { index } = fact.entry;
  const { bold, why } = sayCommit(fact, words);
  return (
    <Card
      title={words.commit(index)}
      dots={<Dots have={fact.have} needed={fact.needed} term={fact.entry.term} label={words.dots(fact.have, fact.needed)} />}
      note={words.disks(fact.needed)}
    >
      {fact.joint.length > 0 ? (
        <JointBars halves={fact.joint} term={fact.entry.term} words={words} appearanceOf={diskAppearance} />
      ) : (
        <VotersBar
          term={fact.entry.term}
          needed={fact.needed}
          mark={words.mark(fact.needed)}
          voters={fact.voters.map((voter) => ({ ...voter, ...diskAppearance(voter.state, words) }))}
          learners={fact.learners.map((learner) => ({ ...learner, ...diskAppearance(learner.state, words), words: words.learner }))}
        />
      )}
      <Say bold={bold}>
        {why}
        {fact.joint.length > 0 && ` ${words.jointBold}`}
      </Say>
    </Card>
  );
}

/** The conclusion and explanation for the state of the next commit. Exported for tests. */
export function sayCommit(fact: Fact<'commit'>, words: Said): { readonly bold: string; readonly why: string } {
  const { leader, needed, have, voters } = fact;
  const { index } = fact.entry;
  const missing = needed - have;
  const withState = (...states: readonly DiskState[]) =>
    voters.filter((voter) => states.includes(voter.state)).map((voter) => voter.name);
  const carried = fact.carries === 0 ? '' : ` ${words.carries(index - fact.carries, index - 1, fact.term)}`;
  if (!fact.possible) return { bold: words.tooFew, why: words.tooFewWhy(leader, needed) + carried };
  const [landing] = withState('landsNext');
  const onDisk = withState('ownDisk', 'counted', 'landsNext', 'ackSent', 'onDisk', 'ackLost').length;
  if (missing === 1 && landing !== undefined) {
    const only = onDisk > have + 1 ? `${words.onlyLanded(leader, onDisk, voters.length, index)} ` : '';
    return { bold: words.nextAck, why: only + words.nextAckWhy(leader, landing, index, fact.asked) + carried };
  }
  const leaderWrites = voters.some((voter) => voter.name === leader && voter.state === 'inMemory');
  if (missing === 1 && leaderWrites)
    return { bold: words.ownDisk(leader), why: (voters.length === 1 ? words.ownDiskAlone : words.ownDiskWhy(leader)) + carried };
  // Persisted and acknowledged are counted separately: a copy counts only once the leader has received the acknowledgement.
  const bold = words.moreDisks(needed - onDisk, onDisk);
  const writing = withState('inMemory').filter((name) => name !== leader);
  const flying = withState('landsNext', 'ackSent');
  const sent = withState('appendSent');
  if (onDisk >= needed) {
    return { bold: words.moreAcks(missing), why: words.onlyLanded(leader, onDisk, voters.length, index) + carried };
  }
  if (flying.length > 0) return { bold, why: words.flyingWhy(flying) + carried };
  if (writing.length > 0) return { bold, why: words.writingWhy(writing) + carried };
  if (sent.length > 0) return { bold, why: words.sentWhy(leader, sent) + carried };
  return { bold, why: words.waitingWhy(leader) + carried };
}

const DISK_STYLES = {
  ownDisk: 'full',
  counted: 'full',
  landsNext: 'tint',
  ackSent: 'tint',
  onDisk: 'tint',
  ackLost: 'tint',
  inMemory: 'dashed',
  appendSent: 'open',
  waiting: 'open',
  unreachable: 'off',
  stopped: 'off',
  joining: 'off',
} as const;

function diskAppearance(state: DiskState, words: Said): Look {
  return { words: words.disk[state], look: DISK_STYLES[state] };
}
