/** The parts of the invariants panel that are never violations: availability, discarded data, and members' panics. */
import { invariantMessages } from '../../../../i18n/index.ts';
import type { InvariantReport } from '../../../../view/index.ts';
import { useMessages } from '../../../core/appContext.tsx';
import { formatClock } from '../../../core/format/formatTime.ts';
import { useFollowCause } from '../inspector/why/useFollowCause.ts';
import shared from '../shared/List.module.css';
import styles from './Invariants.module.css';
import { useViolationTexts } from './useViolationTexts.ts';

export function Availability({ availability, time }: Pick<InvariantReport, 'availability'> & { readonly time: number }) {
  const texts = invariantMessages(useMessages());
  const { leaderlessFor, leaderlessTotal, leaderlessLongest, oldestWaiting } = availability;
  return (
    <section data-availability>
      <h3 className={shared.heading}>{texts.availability}</h3>
      <dl className={styles.meters}>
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

export function Baselines({ baselines }: Pick<InvariantReport, 'baselines'>) {
  const texts = invariantMessages(useMessages());
  const { fact, wording } = useViolationTexts();
  if (baselines.length === 0) return undefined;
  return (
    <section data-baselines>
      <h3 className={shared.heading}>{texts.baselines}</h3>
      <ul>
        {baselines.map((baseline) => {
          const { cause, member, time, loss } = baseline;
          return (
            <li key={`${time} ${member} ${loss?.fromIndex}`} className={styles.record}>
              <time>{formatClock(time)}</time> {texts.baseline(baseline, member === 0 ? '' : wording.name(member))}{' '}
              {loss === undefined ? cause !== 'restore' && texts.noLoss : <b>{texts.loss(loss)}</b>}
              {loss !== undefined && loss.writeCount > 0 && (
                <ul className={styles.writes}>
                  {loss.writes.map((write) => (
                    <li key={write.entry.index}>{fact(write)}</li>
                  ))}
                  {loss.writeCount > loss.writes.length && <li>{texts.more(loss.writeCount - loss.writes.length)}</li>}
                </ul>
              )}
            </li>
          );
        })}
      </ul>
      <p className={shared.secondary}>{texts.baselinesWhy}</p>
    </section>
  );
}

export function Panics({ panics }: Pick<InvariantReport, 'panics'>) {
  const texts = invariantMessages(useMessages());
  const { name } = useViolationTexts().wording;
  const follow = useFollowCause();
  if (panics.length === 0) return undefined;
  return (
    <section data-panics>
      <h3 className={shared.heading}>{texts.panics}</h3>
      <ul>
        {panics.map(({ member, time, event, message, isBug }) => (
          <li key={event.id} className={styles.record}>
            <time>{formatClock(time)}</time> {(isBug ? texts.threw : texts.panicked)(name(member))}
            <samp>{message}</samp>
            <button type="button" className={styles.link} onClick={() => follow({ type: 'event', ref: event }, time)}>
              {texts.why}
            </button>
          </li>
        ))}
      </ul>
    </section>
  );
}
