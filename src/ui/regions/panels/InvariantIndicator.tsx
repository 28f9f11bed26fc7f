/** The indicator of the invariants at the playhead. It is the content of their panel's button, in the rail and in the phone's tab bar. */
import { useState } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
import { type FirstViolation, latestViolation } from '../../../view/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import { usePainter, useRun, useRunState } from '../../core/hooks.ts';
import styles from './InvariantIndicator.module.css';
import { PANEL_TABLE } from './panelTable.ts';
import { OutlineIcon } from './shared/OutlineIcon.tsx';

/** A warning triangle. */
const VIOLATED_ICON = 'M10 2.5l8 14.5h-16zM10 8v4M10 14.5v.1';

/** The latest violation up to the playhead. */
export function useLatestViolation(): FirstViolation | undefined {
  const run = useRun();
  const latest = useRunState(({ violations }) => latestViolation(violations, run.playhead()), shallow);
  const [, forceRender] = useState(0);
  // A seek need not change the run's state.
  usePainter((shown) => {
    const current = latestViolation(shown.state().violations, shown.playhead());
    if (current?.violation !== latest?.violation) forceRender((count) => count + 1);
  });
  return latest;
}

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
