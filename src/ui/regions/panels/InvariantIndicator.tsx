/** The indicator of the invariants at the playhead. It is the content of their panel's button, in the rail and in the phone's tab bar. */
import { useMessages } from '../../core/appContext.tsx';
import { useLatestViolation } from '../../core/useLatestViolation.ts';
import styles from './InvariantIndicator.module.css';
import { PANEL_TABLE } from './panelTable.ts';
import { OutlineIcon } from './shared/OutlineIcon.tsx';

/** A warning triangle. */
const VIOLATED_ICON = 'M10 2.5l8 14.5h-16zM10 8v4M10 14.5v.1';

/** @param isCompact for a label of one line */
export function InvariantIndicator({ isCompact = false }: { readonly isCompact?: boolean }) {
  const { names, invariants: texts } = useMessages().panels;
  const latest = useLatestViolation();
  if (latest === undefined)
    return (
      <span className={styles.indicator} data-invariants="hold">
        <OutlineIcon path={PANEL_TABLE.invariants.icon} />
        {isCompact ? names.invariants : texts.hold}
      </span>
    );
  const { invariant, isRisk } = latest;
  return (
    <span className={styles.indicator} data-invariants="violated">
      <OutlineIcon path={VIOLATED_ICON} />
      <span aria-hidden="true">{isCompact ? texts.state(isRisk) : texts.hyphenate(texts.names[invariant])}</span>
      <span className="visually-hidden">{texts.verdict(texts.names[invariant], isRisk)}</span>
    </span>
  );
}
