/** Draws one bar for each majority that a decision needs. A joint configuration has two. Raft §6. */
import type { ListedVoters } from '../../../view/index.ts';
import type { QuorumMessages } from './cardProps.ts';
import styles from './MajorityBars.module.css';
import { type BarVoter, VotersBar, type VotersBarProps } from './VotersBar.tsx';

/** The text and style of one voter in a bar. */
export type VoterAppearance = Pick<BarVoter, 'label' | 'appearance'>;

interface BarsProps<State> extends Pick<VotersBarProps, 'term' | 'hollow' | 'isElection' | 'learners'> {
  readonly count: ListedVoters<State>;
  readonly messages: QuorumMessages;
  readonly appearanceOf: (state: State, messages: QuorumMessages) => VoterAppearance;
}

export function MajorityBars<State extends string>({ count, messages, appearanceOf, learners = [], ...style }: BarsProps<State>) {
  const { counts } = count.tally;
  const barOf = (half: number) => {
    const needed = counts[half]?.needed ?? 0;
    const voters = (count.voterLists[half] ?? []).map((voter) => ({ ...voter, ...appearanceOf(voter.state, messages) }));
    return { ...style, needed, mark: messages.mark(needed), voters };
  };
  if (counts.length === 1) return <VotersBar {...barOf(0)} learners={learners} />;
  return (
    <div className={styles.joint} data-joint>
      {counts.map(({ side }, half) => (
        <div key={side} className={styles.half} data-side={side}>
          <small>{side && messages.side[side]}</small>
          <VotersBar {...barOf(half)} half />
        </div>
      ))}
    </div>
  );
}
