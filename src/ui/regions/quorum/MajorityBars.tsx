/** Draws one bar for each majority that a decision needs. A joint configuration has two. Raft §6. */
import type { Half, VoterTally } from '../../../view/index.ts';
import type { QuorumMessages } from './cardProps.ts';
import styles from './MajorityBars.module.css';
import { type BarVoter, VotersBar, type VotersBarProps } from './VotersBar.tsx';

/** The text and style of one voter in a bar. */
export type VoterAppearance = Pick<BarVoter, 'label' | 'appearance'>;

interface BarsProps<State> extends Pick<VotersBarProps, 'term' | 'hollow' | 'isElection' | 'learners'> {
  readonly count: Pick<VoterTally<State>, 'joint'> & Partial<VoterTally<State>>;
  readonly messages: QuorumMessages;
  readonly appearanceOf: (state: State, messages: QuorumMessages) => VoterAppearance;
}

export function MajorityBars<State extends string>({ count, messages, appearanceOf, learners = [], ...style }: BarsProps<State>) {
  const barOf = ({ needed = 0, voters = [] }: Partial<Half<State>>) => ({
    ...style,
    needed,
    mark: messages.mark(needed),
    voters: voters.map((voter) => ({ ...voter, ...appearanceOf(voter.state, messages) })),
  });
  if (count.joint.length === 0) return <VotersBar {...barOf(count)} learners={learners} />;
  return (
    <div className={styles.joint} data-joint>
      {count.joint.map((half) => (
        <div key={half.side} className={styles.half} data-side={half.side} data-have={half.have} data-needed={half.needed}>
          <small>{messages.side[half.side]}</small>
          <VotersBar {...barOf(half)} half />
        </div>
      ))}
    </div>
  );
}
