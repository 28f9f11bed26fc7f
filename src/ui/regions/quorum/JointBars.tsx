/** One bar for each majority of a joint configuration; both must reach their quorum. Raft §6. */
import type { Half } from '../../../view/index.ts';
import type { QuorumMessages } from './cardProps.ts';
import styles from './JointBars.module.css';
import { type BarVoter, VotersBar } from './VotersBar.tsx';

/** The text and style of one voter in a bar. */
export type VoterAppearance = Pick<BarVoter, 'label' | 'appearance'>;

export function JointBars<State extends string>({
  halves,
  term,
  messages,
  appearanceOf,
  hollow,
  isElection = false,
}: {
  readonly halves: readonly Half<State>[];
  readonly term: number;
  readonly messages: QuorumMessages;
  readonly appearanceOf: (state: State, messages: QuorumMessages) => VoterAppearance;
  readonly hollow?: boolean;
  readonly isElection?: boolean;
}) {
  return (
    <div className={styles.joint} data-joint>
      {halves.map((half) => (
        <div key={half.side} className={styles.half} data-side={half.side} data-have={half.have} data-needed={half.needed}>
          <small>{messages.side[half.side]}</small>
          <VotersBar
            term={term}
            needed={half.needed}
            mark={messages.mark(half.needed)}
            hollow={hollow ?? false}
            half
            isElection={isElection}
            voters={half.voters.map((voter) => ({ ...voter, ...appearanceOf(voter.state, messages) }))}
          />
        </div>
      ))}
    </div>
  );
}
