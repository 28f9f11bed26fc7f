/** One bar for each majority of a joint configuration; both must reach their quorum. Raft §6. */
import type { Half } from '../../../view/index.ts';
import type { Said } from './cardProps.ts';
import styles from './JointBars.module.css';
import { type BarVoter, VotersBar } from './VotersBar.tsx';

/** The text and style of one voter in a bar. */
export type Look = Pick<BarVoter, 'words' | 'look'>;

export function JointBars<State extends string>({
  halves,
  term,
  words,
  appearanceOf,
  hollow,
}: {
  readonly halves: readonly Half<State>[];
  readonly term: number;
  readonly words: Said;
  readonly appearanceOf: (state: State, words: Said) => Look;
  readonly hollow?: boolean;
}) {
  return (
    <div className={styles.joint} data-joint>
      {halves.map((half) => (
        <div key={half.side} className={styles.half} data-side={half.side} data-have={half.have} data-needed={half.needed}>
          <small>{words.side[half.side]}</small>
          <VotersBar
            term={term}
            needed={half.needed}
            mark={words.mark(half.needed)}
            hollow={hollow ?? false}
            half
            voters={half.voters.map((voter) => ({ ...voter, ...appearanceOf(voter.state, words) }))}
          />
        </div>
      ))}
    </div>
  );
}
