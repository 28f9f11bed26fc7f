/** The parts of the invariants panel that are never violations: exceptions, availability, discarded data, and members' panics. */

import { memberName } from '../../../../base/index.ts';
import type { InvariantReport } from '../../../../view/index.ts';
import { useMessages } from '../../../core/appContext.tsx';
import { formatClock } from '../../../core/format/formatTime.ts';
import { useFollowCause } from '../inspector/parts/useFollowCause.ts';
import shared from '../shared/List.module.css';
import styles from './Invariants.module.css';
import { useViolationTexts } from './useViolationTexts.ts';

export function Availability({ availability, time }: Pick<InvariantReport, 'availability'> & { readonly time: number }) {
  const texts = useMessages().invariants;
  const { leaderlessFor, leaderlessTotal, leaderlessLongest, oldestWaiting } = availability;
  return (
    <section data-availability>
      <h3 className={shared.heading}>{texts.availability}</h3>
      <dl className={styles.labelledMetrics}>
        <dt>{texts.leaderlessNow}</dt>
        <dd>{leaderlessFor === undefined ? texts.hasLeader : texts.duration(leaderlessFor)}</dd>
        <dt>{texts.leaderlessTotal}</dt>
        <dd>{texts.total(leaderlessTotal, leaderlessLongest)}</dd>
        <dt>{texts.oldestRequest}</dt>
        <dd>{oldestWaiting === undefined ? texts.none : texts.duration(Math.max(0, time - oldestWaiting.since))}</dd>
      </dl>
      <p className={shared.secondary}>{texts.availabilityWhy}</p>
    </section>
  );
}

/** Lists the excused damage with its facts, and the undecided checks. */
export function Exceptions({ excused, invariants }: Pick<InvariantReport, 'excused' | 'invariants'>) {
  const messages = useMessages();
  const texts = messages.invariants;
  const { names } = messages.panels.invariants;
  const { fact } = useViolationTexts();
  const undecided = invariants.filter((status) => status.undecided > 0);
  return (
    <section data-exceptions aria-label={texts.exceptions}>
      <ul>
        {excused.map((exception) => {
          const { kind, cause, member, invariant, time, count, facts } = exception;
          return (
            <li key={`${kind} ${cause} ${member}`} className={styles.record}>
              <time>{formatClock(time)}</time> <b>{texts.damage(exception, memberName(member), names[invariant])}</b>
              <ul className={styles.writes}>
                {[...new Set(facts.map(fact))].map((sentence) => (
                  <li key={sentence}>{sentence}</li>
                ))}
                {kind === 'lostWrite' && count > facts.length && <li>{texts.more(count - facts.length)}</li>}
              </ul>
            </li>
          );
        })}
      </ul>
      {excused.length > 0 && <p className={shared.secondary}>{texts.excusedWhy}</p>}
      <ul>
        {undecided.map((status) => (
          <li key={status.invariant} className={styles.record}>
            <b>{texts.undecidedChecks(status.undecided, names[status.invariant])}</b>
          </li>
        ))}
      </ul>
      {undecided.length > 0 && <p className={shared.secondary}>{texts.undecidedWhy}</p>}
    </section>
  );
}

export function Baselines({ baselines }: Pick<InvariantReport, 'baselines'>) {
  const texts = useMessages().invariants;
  if (baselines.length === 0) return undefined;
  return (
    <section data-baselines>
      <h3 className={shared.heading}>{texts.baselines}</h3>
      <ul>
        {baselines.map((baseline) => {
          const { cause, member, time, loss } = baseline;
          return (
            <li key={`${time} ${member} ${loss?.fromIndex}`} className={styles.record}>
              <time>{formatClock(time)}</time> {texts.baseline(baseline, memberName(member))}{' '}
              {loss === undefined ? cause !== 'restore' && texts.noLoss : texts.loss(loss)}
            </li>
          );
        })}
      </ul>
      <p className={shared.secondary}>{texts.baselinesWhy}</p>
    </section>
  );
}

export function Panics({ panics }: Pick<InvariantReport, 'panics'>) {
  const texts = useMessages().invariants;
  const follow = useFollowCause();
  if (panics.length === 0) return undefined;
  return (
    <section data-panics>
      <h3 className={shared.heading}>{texts.panics}</h3>
      <ul>
        {panics.map(({ member, time, event, message, isBug }) => (
          <li key={event.id} className={styles.record}>
            <time>{formatClock(time)}</time> {(isBug ? texts.threw : texts.panicked)(memberName(member))}
            <samp translate="no">{message}</samp>
            <button type="button" className={styles.link} onClick={() => follow({ type: 'event', ref: event }, time)}>
              {texts.why}
            </button>
          </li>
        ))}
      </ul>
    </section>
  );
}
