/** The answers to the three questions about a figure, each with its evidence. */

import type { Candidacy, Figure, FigureVerdict, Safety } from '../../../figures/index.ts';
import { describeBallot, describeClusterSize, describeVerdict, describeVerdictLimits } from '../../../i18n/index.ts';
import type { FigureKind } from '../../../practice/index.ts';
import { KeptDetails } from '../../components/KeptDetails.tsx';
import { useMessages } from '../../core/appContext.tsx';
import { Stepper } from './Stepper.tsx';
import styles from './Verdicts.module.css';

interface FigureProps {
  readonly figure: Figure;
  readonly names: readonly string[];
}

type Analysis = FigureProps & { readonly verdict: FigureVerdict };

interface VerdictsProps {
  readonly analysis: Analysis | undefined;
  /** Shown while there is no analysis. */
  readonly placeholder: string;
}

export function Verdicts({ analysis, placeholder }: VerdictsProps) {
  const messages = useMessages();
  const verdict = analysis?.verdict;
  return (
    <div className={styles.verdicts}>
      <Occurrence analysis={analysis} placeholder={placeholder} note={verdict && describeVerdictLimits(messages, verdict)} />
      {analysis && verdict?.safety !== undefined && (
        <>
          <Election {...analysis} candidacies={verdict.candidacies} />
          <SafeEntries {...analysis} safety={verdict.safety} />
        </>
      )}
    </div>
  );
}

interface SingleVerdictProps {
  readonly kind: FigureKind;
  readonly analysis: Analysis;
  /** The candidates whose ballots are shown at once. */
  readonly expanded: readonly number[];
}

/** The answer to one of the questions, which the caller has asked already. */
export function SingleVerdict({ kind, analysis, expanded }: SingleVerdictProps) {
  const messages = useMessages();
  const { figure, verdict } = analysis;
  return (
    <div className={`${styles.verdicts} ${styles.single}`}>
      {kind === 'possible' && <Occurrence analysis={analysis} placeholder="" />}
      {kind === 'electable' && verdict.safety !== undefined && (
        <Election {...analysis} expanded={expanded} candidacies={verdict.candidacies} />
      )}
      {kind === 'safe' && verdict.safety !== undefined && <SafeEntries {...analysis} safety={verdict.safety} />}
      {kind !== 'possible' && <p className={styles.note}>{describeClusterSize(messages, figure)}</p>}
    </div>
  );
}

function Occurrence({ analysis, placeholder, note }: VerdictsProps & { readonly note?: string | undefined }) {
  const messages = useMessages();
  const texts = messages.logEditor;
  const verdict = analysis?.verdict;
  return (
    <section>
      <h3>{texts.occurs}</h3>
      <p role="status" className={analysis ? styles.answer : styles.note}>
        {analysis ? describeVerdict(messages, analysis.figure, analysis.verdict) : placeholder}
      </p>
      {note !== undefined && <p className={styles.note}>{note}</p>}
      {analysis && verdict?.possible && verdict.history.length > 0 && (
        <Stepper
          names={analysis.names}
          title={texts.showHistory}
          start={{ logs: analysis.names.map(() => []), caption: texts.emptyStart }}
          steps={verdict.history}
        />
      )}
    </section>
  );
}

interface ElectionProps extends FigureProps {
  readonly candidacies: readonly Candidacy[];
  readonly expanded?: readonly number[];
}

function Election({ names, candidacies, expanded }: ElectionProps) {
  const messages = useMessages();
  const texts = messages.logEditor;
  return (
    <section>
      <h3>{texts.wins}</h3>
      <p className={styles.answer}>{texts.winners(names.filter((_, i) => candidacies[i]?.canWin))}</p>
      {candidacies.map(({ member, ballots, canWin }) => (
        <KeptDetails stateName={`candidacy.isOpen ${member}`} key={member} open={expanded?.includes(member)}>
          <summary>
            <b>{names[member - 1]}</b>{' '}
            {texts.candidacy(canWin, ballots.filter(({ isGranted }) => isGranted).length, ballots.length)}
          </summary>
          <ul className={styles.ballots}>
            {ballots.map((ballot) => (
              <li key={ballot.voter}>
                <span aria-hidden="true">{ballot.isGranted ? '✓' : '✗'}</span>
                {describeBallot(messages, ballot, (voter) => names[voter - 1] ?? '')}
              </li>
            ))}
          </ul>
        </KeptDetails>
      ))}
    </section>
  );
}

function SafeEntries({ figure, names, safety }: FigureProps & { readonly safety: Safety }) {
  const texts = useMessages().logEditor;
  return (
    <section>
      <h3>{texts.safe}</h3>
      <p className={styles.answer}>{texts.safeUpTo(safety.prefix.length)}</p>
      <p className={styles.note}>{texts.safeMeaning}</p>
      {safety.losses.map(({ index, term, future }) => (
        <Stepper
          key={`${index} ${term}`}
          title={texts.showLoss(index, term)}
          names={names}
          start={{ logs: figure.logs, caption: texts.givenStart }}
          steps={future}
          watched={{ index, term }}
        />
      ))}
      {safety.losses.length > 0 && <p className={styles.note}>{texts.laterLost}</p>}
    </section>
  );
}
