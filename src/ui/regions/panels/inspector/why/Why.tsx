/** Explains a subject as of the playhead: the reason, the rule, and the chain of causes from the user's action on. */

import { type ReactNode, useId, useState } from 'react';
import type { WhyAnswer, WhyStatement, WhyStep, WhySubject } from '../../../../../view/index.ts';
import { Button } from '../../../../components/Button.tsx';
import { ChunkError } from '../../../../components/ChunkError.tsx';
import { Disclosed } from '../../../../core/disclosureContext.tsx';
import { formatClock } from '../../../../core/format/formatTime.ts';
import { useRunState, useTimedFrame } from '../../../../core/hooks.ts';
import { useHistoryQuery } from '../../../../core/useHistoryQuery.ts';
import { OptionEffects } from './OptionEffects.tsx';
import { useFollowCause } from './useFollowCause.ts';
import { useWhyTexts } from './useWhyTexts.ts';
import styles from './Why.module.css';

interface WhyProps {
  readonly subject: WhySubject;
  /** For a view that shows them once for several answers. */
  readonly hidesOptionEffects?: boolean;
}

/** Renders its own heading, which is the question, and nothing while there is no answer. */
export function Why(props: WhyProps): ReactNode {
  // The key discards the previous subject's answer and its open questions.
  return (
    <Disclosed reveals="explanations">
      <Explanation key={JSON.stringify(props.subject)} {...props} />
    </Disclosed>
  );
}

function Explanation({ subject, hidesOptionEffects = false, isNested = false }: WhyProps & { readonly isNested?: boolean }) {
  const texts = useWhyTexts();
  const headingId = useId();
  const [showsChain, setShowsChain] = useState(false);
  const answer = useAnswer(subject, showsChain);
  const isPartMissing = useRunState((state) => state.isPartMissing);
  if (answer === undefined) return isPartMissing ? <ChunkError /> : null;
  const Heading = isNested ? 'h5' : 'h4';
  return (
    <section className={isNested ? styles.nested : styles.why} aria-labelledby={headingId} data-why={subject.type}>
      <Heading id={headingId}>{texts.question(answer.question)}</Heading>
      {answer.statements.map((statement) => (
        <Statement
          key={
            ['faultInEffect', 'notRunning', 'decided'].includes(statement.reason.type)
              ? JSON.stringify(statement.reason)
              : statement.reason.type
          }
          statement={statement}
        />
      ))}
      {answer.chain.length > 0 && (
        <div className={styles.causes}>
          <ol aria-label={texts.labels.chain}>
            {answer.chain.toReversed().map((step) => (
              <Step key={JSON.stringify(step.ref)} step={step} />
            ))}
          </ol>
          {answer.hasMoreCauses && (
            <button type="button" className={styles.unfold} aria-expanded={showsChain} onClick={() => setShowsChain(!showsChain)}>
              {showsChain ? texts.labels.hideChain : texts.labels.showChain}
            </button>
          )}
        </div>
      )}
      {!hidesOptionEffects && <OptionEffects effects={answer.optionEffects} isNested />}
      {answer.election !== undefined && <OtherCandidates key={answer.election.term} election={answer.election} />}
    </section>
  );
}

/** Queries again when the answer can have changed. The previous answer stays until the next one has arrived. */
function useAnswer(subject: WhySubject, wholeChain: boolean): WhyAnswer | undefined {
  const isFixed = ['event', 'election', 'lease', 'watchEvent'].includes(subject.type);
  const revision = useRunState((state) => (isFixed ? 0 : state.revision));
  // Messages arrive without a discrete change of the frame.
  const time = useTimedFrame((frame) => (subject.type === 'flight' || subject.type === 'call' ? frame.time : 0));
  return useHistoryQuery(`${revision} ${time} ${wholeChain}`, (run, now) => run.query('why', now, subject, wholeChain));
}

function Statement({ statement }: { readonly statement: WhyStatement }) {
  const texts = useWhyTexts();
  const { reason } = statement;
  const rule = statement.rule && texts.rule(statement.rule);
  return (
    <p>
      {texts.explanation(statement)}{' '}
      <span className={styles.rule}>
        {'occurredAt' in reason && <time>{formatClock(reason.occurredAt)}</time>}
        {rule !== undefined && <cite title={rule.title}>{rule.label}</cite>}
      </span>
    </p>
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
function OtherCandidates({ election: { term, winner, others } }: { readonly election: NonNullable<WhyAnswer['election']> }) {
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
      <div aria-live="polite">
        {chosen !== 0 && (
          <Explanation key={chosen} subject={{ type: 'election', term, other: chosen }} hidesOptionEffects isNested />
        )}
      </div>
    </>
  );
}
