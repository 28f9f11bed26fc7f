/**
 * On a phone, views that share a place, with a button each: the panels without a tab of their own, and the frame for any others.
 */
import type { ReactNode } from 'react';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useArrangement } from '../../core/hooks.ts';
import { hasOwnTab, PANELS } from '../../core/views/viewIds.ts';
import { LazyPanel } from './LazyPanel.tsx';
import styles from './PhoneTabs.module.css';

interface ViewChoiceProps<Id extends string> {
  readonly label: string;
  readonly ids: readonly Id[];
  readonly names: Readonly<Record<Id, string>>;
  readonly chosen: Id;
  readonly onChoose: (id: Id) => void;
  readonly className?: string | undefined;
  /** Leaves the buttons out. */
  readonly isFixed?: boolean;
  /** The chosen view. */
  readonly children: ReactNode;
}

export function ViewChoice<Id extends string>({
  label,
  ids,
  names,
  chosen,
  onChoose,
  className = '',
  isFixed = false,
  children,
}: ViewChoiceProps<Id>) {
  return (
    <div className={`${styles.inspect} ${className}`}>
      <fieldset className={styles.choice} hidden={isFixed} aria-label={label}>
        {ids.map((id) => (
          <button key={id} type="button" className={styles.chip} aria-pressed={id === chosen} onClick={() => onChoose(id)}>
            {names[id]}
          </button>
        ))}
      </fieldset>
      {children}
    </div>
  );
}

const INSPECTED = PANELS.filter((panel) => !hasOwnTab(panel));

export function InspectTab() {
  const { inspect, names } = useMessages().panels;
  const { dispatch } = useApp().arrangement;
  const chosen = useArrangement((shown) => shown.phonePanel);
  return (
    <ViewChoice
      label={inspect}
      ids={INSPECTED}
      names={names}
      chosen={chosen}
      onChoose={(panel) => dispatch({ type: 'showPanel', panel })}
    >
      <LazyPanel key={chosen} panel={chosen} />
    </ViewChoice>
  );
}
