/** A violation: its two facts side by side, the rules that are off, a comparison with those rules restored, and why it is bad. */

import { useEffect, useRef } from 'react';
import type { Fact, FirstViolation } from '../../../../view/index.ts';
import { Button } from '../../../components/Button.tsx';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { useShownSwitches } from '../../../core/disclosureContext.tsx';
import { formatClock } from '../../../core/format/formatTime.ts';
import { useRun, useRunState } from '../../../core/hooks.ts';
import { annotationsAt } from '../../../core/run/annotationNavigation.ts';
import type { Selectable } from '../../../core/stores/selection.ts';
import { compareRestored } from '../../../session/comparison/compareRestored.ts';
import { useFollowCause } from '../inspector/parts/useFollowCause.ts';
import styles from './Invariants.module.css';
import { useViolationTexts } from './useViolationTexts.ts';

export function ViolationView({ first: { invariant, isRisk, violation } }: { readonly first: FirstViolation }) {
  const messages = useMessages();
  const texts = messages.invariants;
  const { names, verdict } = messages.panels.invariants;
  const sentences = useViolationTexts();
  const app = useApp();
  const run = useRun();
  const playing = useRunState((state) => state.playing);
  const showHistory = () => app.arrangement.dispatch({ type: 'showRegion', region: 'history' });
  const unsafe = useShownSwitches(run.scenario.unsafe);
  const root = useRef<HTMLElement>(null);
  useEffect(() => void root.current?.parentElement?.scrollTo(0, 0), []);

  function resume(): void {
    const { isPhone } = app.arrangement.getState();
    if (isPhone) app.arrangement.dispatch({ type: 'set', phoneTab: 'stage' });
    // On a phone the panel has hidden any caption at this time, which is to be read first.
    if (!isPhone || annotationsAt(run.state().annotations.marks, run).length === 0) run.play();
    app.scheduler.wake();
  }

  return (
    <section ref={root} className={styles.violation} data-violation={violation.rule}>
      <h3 className={styles.title}>{sentences.title(violation)}</h3>
      <p>
        <b className={styles.verdict}>{verdict(names[invariant], isRisk)}</b> {texts.requires(texts.statements[invariant])}
      </p>
      {violation.facts !== undefined && (
        <div className={styles.facts}>
          <FactCard fact={violation.facts[0]} />
          <span className={styles.caveat}>{texts.contradicts}</span>
          <FactCard fact={violation.facts[1]} />
        </div>
      )}
      {unsafe.map((name) => {
        const { rule, purpose } = messages.lab.switches[name];
        return (
          <p key={name}>
            <b>{texts.ruleOff(unsafe.length > 1 ? name : undefined)}</b> {[rule, purpose].join(texts.sentenceSeparator)}
          </p>
        );
      })}
      <p className={styles.buttons}>
        {unsafe.length > 0 && (
          <Button kind="primary" onClick={() => void compareRestored(app, violation)}>
            {texts.restore(unsafe.length)}
          </Button>
        )}
        <Button aria-disabled={playing} onClick={resume}>
          {texts.resume}
        </Button>
        {invariant === 'linearizability' && <Button onClick={showHistory}>{texts.openHistory}</Button>}
      </p>
      <p>
        <b>{texts.consequence}</b> {sentences.consequence(violation, invariant)}
      </p>
      {run.scenario.unsafe === undefined && <p>{texts.noRuleOff}</p>}
    </section>
  );
}

function FactCard({ fact }: { readonly fact: Fact }) {
  const texts = useMessages().invariants;
  const sentence = useViolationTexts().fact(fact);
  const follow = useFollowCause();
  return (
    <div className={styles.fact} data-fact={fact.type}>
      <p>{sentence}</p>
      <p className={styles.factFoot}>
        <time>{formatClock(fact.time)}</time>
        <button
          type="button"
          className={styles.link}
          aria-label={texts.whyOf(sentence)}
          onClick={() => follow(subjectOf(fact), fact.time)}
        >
          {texts.why}
        </button>
      </p>
    </div>
  );
}

function subjectOf(fact: Fact): Selectable {
  if (fact.type === 'response' || fact.type === 'acknowledged')
    return { type: 'question', subject: { type: 'response', call: fact.call }, askedAt: fact.time };
  return { type: 'event', ref: fact.event };
}
