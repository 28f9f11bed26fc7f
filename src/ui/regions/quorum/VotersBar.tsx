/** A row of voters, those that count first, with a line at the quorum size and each voter's state below it. */
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useHasInspector } from '../../core/selection/inspectorContext.ts';
import { termHue } from '../../core/theme/termHue.ts';
import styles from './VotersBar.module.css';

export interface BarVoter {
  readonly member: number;
  readonly name: string;
  readonly state: string;
  readonly label: string;
  /** Only 'full' and 'dotted' are drawn filled. */
  readonly appearance: 'full' | 'dotted' | 'tint' | 'dashed' | 'open' | 'crossed' | 'off';
}

export const OFFLINE_STYLES = { unreachable: 'off', blocked: 'off', paused: 'off', stopped: 'off', joining: 'off' } as const;

export interface VotersBarProps {
  readonly voters: readonly BarVoter[];
  /** Drawn dotted after the voters; they do not count towards the quorum. */
  readonly learners?: readonly BarVoter[];
  /** The term that gives the bar its hue. */
  readonly term: number;
  /** The quorum line is drawn after this many voters; undefined = no line. */
  readonly needed?: number;
  readonly mark?: string;
  /** Outlines instead of fills, for PreVote. */
  readonly hollow?: boolean;
  /** One of the two bars of a joint configuration, which hide their text when space is short. */
  readonly half?: boolean;
  /** The bar shows an election, so each voter is a button that opens its vote in the inspector. */
  readonly isElection?: boolean;
}

export function VotersBar({ voters, learners = [], term, needed, mark, hollow = false, half = false, isElection }: VotersBarProps) {
  const app = useApp();
  const { selection } = app;
  const messages = useMessages().panels;
  const hasButtons = useHasInspector() && isElection;
  const inspectVote = (voter: number) => {
    const frame = app.runs.getState().run.frame();
    import('../../core/selection/inspectorSubjects.ts')
      .then(async ({ voteSubject }) => app.inspect(await voteSubject(app.runs.getState().run, frame, voter)))
      .catch(app.actions.reportChunkError);
  };
  const count = voters.length + learners.length;
  return (
    <ol
      className={styles.bar}
      data-hue={termHue(term)}
      data-hollow={hollow || undefined}
      data-half={half || undefined}
      data-many={count > 7 || undefined}
      data-crowded={count > 5 || undefined}
    >
      {[...voters, ...learners].map((voter, at) => (
        <li
          key={voter.member}
          className={styles.voter}
          data-member={voter.member}
          data-state={voter.state}
          data-look={voter.appearance}
          data-learner={at >= voters.length || undefined}
          title={`${voter.name}: ${voter.label}`}
          onPointerEnter={() => selection.getState().hover({ type: 'member', member: voter.member })}
          onPointerLeave={() => selection.getState().hover(undefined)}
        >
          <span className={styles.box}>
            <span>{voter.name}</span>
          </span>
          <span className={styles.text}>{voter.label}</span>
          {hasButtons && (
            <button
              type="button"
              className={styles.inspect}
              aria-label={messages.inspectVote(voter.name)}
              onClick={() => inspectVote(voter.member)}
            />
          )}
          {at + 1 === needed && at < voters.length && <i className={styles.mark} role="img" aria-label={mark} />}
        </li>
      ))}
    </ol>
  );
}
