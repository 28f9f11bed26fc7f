/** The indicator of the invariants at the playhead. It is the content of their panel's button, in the row of tabs. */
import { useMessages } from '../../core/appContext.tsx';
import { useRunState } from '../../core/hooks.ts';
import { useIsMonitored } from '../../core/playhead/useIsMonitored.ts';
import { useInvariantCaveat, useLatestViolation } from '../../core/playhead/useLatestViolation.ts';
import styles from './InvariantIndicator.module.css';
import { OutlineIcon } from './shared/OutlineIcon.tsx';

/** A warning triangle. */
const VIOLATED_ICON = 'M10 2.5l8 14.5h-16zM10 8v4M10 14.5v.1';

const SHIELD = 'M10 2l6.5 2.5v5c0 4-2.7 7-6.5 8.5c-3.8-1.5-6.5-4.5-6.5-8.5v-5z';

/** The shield with a dash, an exclamation mark or a question mark in place of its tick. */
const QUALIFIED_ICONS = {
  unchecked: `${SHIELD}M7 10h6`,
  excused: `${SHIELD}M10 6v4.5M10 13.5v.1`,
  undecided: `${SHIELD}M8 8a2 2 0 1 1 3 1.7c-.7.4-1 .7-1 1.3M10 13.5v.1`,
};

/** Whether an invariant is violated, holds only with a qualification, or can no longer be checked. */
export function useHasInvariantReport(): boolean {
  const latest = useLatestViolation();
  const exception = useInvariantCaveat();
  // The monitor is also off while a run starts, which needs no report.
  const hasStopped = useRunState(({ phase, replayCheck }) => phase === 'failed' || replayCheck === 'differs');
  return latest !== undefined || exception !== undefined || hasStopped;
}

export function InvariantIndicator() {
  const { names, invariants: texts } = useMessages().panels;
  const latest = useLatestViolation();
  const exception = useInvariantCaveat();
  const qualified = useIsMonitored() ? exception : 'unchecked';
  if (latest === undefined && qualified !== undefined)
    return (
      <span className={styles.indicator} data-invariants={qualified}>
        <OutlineIcon path={QUALIFIED_ICONS[qualified]} />
        <span className="visually-hidden">{names.invariants} </span>
        {texts.compact[qualified]}
      </span>
    );
  if (latest === undefined)
    return (
      <span className={styles.indicator} data-invariants="hold">
        <OutlineIcon path={`${SHIELD}M7 10l2.2 2.2L13.2 8`} />
        {names.invariants}
      </span>
    );
  const { invariant, isRisk } = latest;
  return (
    <span className={styles.indicator} data-invariants="violated">
      <OutlineIcon path={VIOLATED_ICON} />
      <span aria-hidden="true">{texts.state(isRisk)}</span>
      <span className="visually-hidden">{texts.verdict(texts.names[invariant], isRisk)}</span>
    </span>
  );
}
