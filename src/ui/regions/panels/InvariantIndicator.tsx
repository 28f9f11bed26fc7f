/** The indicator of the invariants at the playhead. It is the content of their panel's button, in the rail and in the phone's tab bar. */
import { useMessages } from '../../core/appContext.tsx';
import { useIsChecked } from '../../core/useIsChecked.ts';
import { useLatestViolation } from '../../core/useLatestViolation.ts';
import styles from './InvariantIndicator.module.css';
import { PANEL_TABLE } from './panelTable.ts';
import { OutlineIcon } from './shared/OutlineIcon.tsx';

/** A warning triangle. */
const VIOLATED_ICON = 'M10 2.5l8 14.5h-16zM10 8v4M10 14.5v.1';

/** The shield with a dash in place of its tick. */
const UNCHECKED_ICON = 'M10 2l6.5 2.5v5c0 4-2.7 7-6.5 8.5c-3.8-1.5-6.5-4.5-6.5-8.5v-5zM7 10h6';

/** @param isCompact for a label of one line */
export function InvariantIndicator({ isCompact = false }: { readonly isCompact?: boolean }) {
  const { names, invariants: texts } = useMessages().panels;
  const latest = useLatestViolation();
  const isChecked = useIsChecked();
  if (latest === undefined && !isChecked)
    return (
      <span className={styles.indicator} data-invariants="unchecked" data-compact={isCompact}>
        <OutlineIcon path={UNCHECKED_ICON} />
        <span className="visually-hidden">{names.invariants} </span>
        {texts.notChecked}
      </span>
    );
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
