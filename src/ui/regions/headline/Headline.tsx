/**
 * The headline above the stage: one sentence on the cluster's state, its explanation and the action bar. Captions and lessons
 * replace it.
 */
import { m } from 'framer-motion';
import { type ReactNode, useRef, useState } from 'react';
import { type Explanation, explain, withTimersDue } from '../../../view/index.ts';
import type { Mark } from '../../../workers/index.ts';
import { useWords } from '../../core/appContext.tsx';
import { withPaused } from '../../core/run/pausesAndDelays.ts';
import { hasPicture, PHONE, useDesk, useMedia, usePainter, useRun, useRunState, useVerbs } from '../../core/hooks.ts';
import { onDemand } from '../../core/lazy/lazyComponent.tsx';
import { useHere } from '../../features/annotations/useCurrentAnnotations.ts';
import { useVeil } from '../../features/annotations/useHideExplanation.ts';
import { Glossed } from '../../components/glossary/GlossaryText.tsx';
import { Failures } from './FailureAlerts.tsx';
import styles from './Headline.module.css';
import { useFit } from './useFitText.ts';
import { VerbRow } from './ActionBar.tsx';

/** The captions and questions at the playhead. Lazy-loaded when a run has annotations. */
const LazyCaption = onDemand(() => import('../../features/annotations/Annotations.tsx').then((module) => module.Said), DefaultHeadline, CaptionPlaceholder);

/** The start of the fade-in. It is already readable, in case the animation chunk fails to load. */
const FADE_FROM = { opacity: 0.3, y: 4 };

export function Statement() {
  const words = useWords();
  const explanation = useExplanation();
  const mode = useVerbs((verbs) => verbs.mode);
  const phone = useMedia(PHONE);
  const phase = useRunState((state) => state.phase);
  const run = useRun();
  const first = useRef<string>(undefined);
  const [headline, reason] = [useRef<HTMLHeadingElement>(null), useRef<HTMLParagraphElement>(null)];
  const sentence = words.explain.statement(explanation);
  const why = mode === 'none' ? words.explain.why(explanation.why) : (phone ? words.shell.modesByTouch : words.shell.modes)[mode];
  const hasFrame = useRunState(() => hasPicture(run));
  const hasAnnotations = useRunState(({ about }) => about.marks.length > 0);
  const here = useHere();
  const isWriting = useDesk((desk) => desk.writing !== undefined);
  const guide = useDesk((desk) => desk.guide);
  const showsDefault = hasFrame && !isWriting && (guide === undefined ? here.length === 0 : guide.Words === undefined);
  useFit(headline, showsDefault ? sentence : '', 0.7);
  useFit(reason, showsDefault ? why : '', 0.78);
  if (phase === 'starting' && !hasFrame) {
    return (
      <header className={styles.say} data-region="statement" data-said="starting">
        <h2 className={styles.statement}>{run.isKept ? words.shell.returning : words.shell.starting}</h2>
        <p className={styles.why}>{run.isKept ? words.shell.returningWhy : words.shell.startingWhy}</p>
        <div className={styles.verbsPlace} />
        {/* Preloads the chunk, so that a caption at the opening playhead appears without delay. */}
        {hasAnnotations && (
          <div hidden>
            <LazyCaption marks={[]} page="" verbs={undefined} usual={undefined} />
          </div>
        )}
      </header>
    );
  }
  if (!hasFrame) {
    return (
      <header className={styles.say} data-region="statement" data-said="failed">
        <Failures />
      </header>
    );
  }
  const { said, note } = explanation;
  // A change of leadership fades in. Activity changes at once, because the stage already animates its cause.
  const key = JSON.stringify(said);
  first.current ??= key; // the first headline is not animated
  const verbs = phase !== 'failed' && <VerbRow />;
  const page = mode === 'none' ? sentence : why;
  const usual = (
    <>
      <div className={styles.text}>
        <m.h2
          ref={headline}
          key={key}
          className={styles.statement}
          initial={key === first.current ? false : FADE_FROM}
          animate={{ opacity: 1, y: 0 }}
          transition={{ duration: 0.18, ease: 'easeOut' }}
        >
          <Glossed>{sentence}</Glossed>
        </m.h2>
        <p ref={reason} className={styles.why} data-mode={mode}>
          {mode === 'none' ? <Glossed>{why}</Glossed> : why}
        </p>
      </div>
      {verbs}
    </>
  );
  return (
    <header
      className={styles.say}
      data-region="statement"
      data-said={said.type}
      data-note={note?.type}
      data-why={explanation.why.type}
    >
      {guide && <guide.Head />}
      {showsDefault ? (
        usual
      ) : guide?.Words === undefined || isWriting ? (
        <LazyCaption marks={here} page={page} verbs={verbs} usual={usual} />
      ) : (
        <guide.Words page={page} verbs={verbs} />
      )}
      <Failures />
      <p className="visually-hidden" aria-live="polite">
        {words.explain.said(said)}
      </p>
    </header>
  );
}

interface CaptionFallbackProps {
  readonly marks: readonly Mark[];
  readonly usual: ReactNode;
}

function DefaultHeadline({ usual }: CaptionFallbackProps) {
  return usual;
}

/** Reserves the space while the chunk loads, but hides the headline, which may give away the answer to a question. */
function CaptionPlaceholder({ marks, usual }: CaptionFallbackProps) {
  const place = useRef<HTMLDivElement>(null);
  useVeil(place, marks.some(({ type }) => type === 'question') ? 'marks' : undefined);
  return (
    <div ref={place} className={styles.placeholder}>
      {usual}
    </div>
  );
}

/**
 * The facts behind the headline at the playhead. Recomputed whenever the run state changes or 100 virtual ms pass, since timeouts
 * depend on time alone. React re-renders only if the result differs.
 */
function useExplanation(): Explanation {
  const run = useRun();
  const compute = () => explain(withPaused(withTimersDue(run.frame(), run.state().waiting), run));
  const [explanation, setExplanation] = useState(compute);
  const seen = useRef({ text: '', stamp: '' });
  usePainter((shown) => {
    const stamp = `${shown.state().revision} ${Math.floor(shown.playhead() / 100_000)}`;
    if (stamp === seen.current.stamp && shown.state().playing) return;
    const next = compute();
    const text = JSON.stringify(next);
    if (text !== seen.current.text) setExplanation(next);
    seen.current = { text, stamp };
  });
  return explanation;
}
