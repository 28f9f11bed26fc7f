/** The long form of an answer: every reason with its time and rule, and the chain of causes from the user's action on. */

import { type ReactNode, useState } from 'react';
import type { WhyAnswer, WhyStatement, WhyStep, WhySubject } from '../../../../../view/index.ts';
import { Button } from '../../../../components/Button.tsx';
import { formatClock } from '../../../../core/format/formatTime.ts';
import { Pending } from '../parts/Pending.tsx';
import { useFollowCause } from '../parts/useFollowCause.ts';
import { useAnswerAt } from './useAnswer.ts';
import { useWhyTexts } from './useWhyTexts.ts';
import styles from './Why.module.css';

export function AllCauses({ subject, time }: { readonly subject: WhySubject; readonly time: number }): ReactNode {
  const texts = useWhyTexts();
  const answer = useAnswerAt(subject, time, true);
  if (!answer) return <Pending isMissing={answer === null} />;
  return (
    <div className={styles.why}>
      {answer.statements.map((statement) => (
        <p key={JSON.stringify(statement)}>
          {texts.explanation(statement)}{' '}
          {'occurredAt' in statement.reason && <time className={styles.rule}>{formatClock(statement.reason.occurredAt)}</time>}{' '}
          <RuleCitation rule={statement.rule} />
        </p>
      ))}
      {answer.chain.length > 0 && (
        <ol className={styles.events} aria-label={texts.labels.chain}>
          {answer.chain.toReversed().map((step) => (
            <Step key={step.ref.id} step={step} />
          ))}
        </ol>
      )}
    </div>
  );
}

export function RuleCitation({ rule }: Pick<WhyStatement, 'rule'>): ReactNode {
  const texts = useWhyTexts();
  if (rule === undefined) return null;
  const { title, label } = texts.rule(rule);
  return (
    <cite className={styles.rule} title={title}>
      {label}
    </cite>
  );
}

/** A cause, as a link that moves the playhead to it. */
function Step({ step: { ref, reason } }: { readonly step: WhyStep }) {
  const texts = useWhyTexts();
  const follow = useFollowCause();
  return (
    <li>
      <button
        type="button"
        className={styles.step}
        title={texts.labels.follow}
        onClick={() => follow({ type: 'event', ref }, ref.at)}
      >
        <time>{formatClock(ref.at)}</time> <span>{texts.summary(reason)}</span>
      </button>
    </li>
  );
}

/** "Why did n3 win and not …": a button for each other member, and the answer for the chosen one. */
export function OtherCandidates({
  election,
  time,
}: {
  readonly election: NonNullable<WhyAnswer['election']>;
  readonly time: number;
}) {
  const { term, winner, others } = election;
  const texts = useWhyTexts();
  const [chosen, setChosen] = useState(0);
  return (
    <>
      <div className={styles.otherCandidates}>
        <span aria-hidden="true">{texts.whyNot(winner, term)}</span>
        {others.map((other) => (
          <Button
            key={other}
            kind={other === chosen ? 'primary' : undefined}
            aria-label={texts.question({ type: 'election', term, winner, other })}
            aria-expanded={other === chosen}
            onClick={() => setChosen(other === chosen ? 0 : other)}
          >
            {texts.name(other)}
          </Button>
        ))}
      </div>
      <div className={styles.nested}>
        {chosen !== 0 && <AllCauses key={chosen} subject={{ type: 'election', term, other: chosen }} time={time} />}
      </div>
    </>
  );
}
