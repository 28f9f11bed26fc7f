/** The switch "Raft log | Store", in the heading of whichever of the two is shown. */
import { useLayoutEffect, useRef } from 'react';
import { useApp, useMessages } from '../core/appContext.tsx';
import styles from './RegionSwitch.module.css';

const REGIONS = ['log', 'store'] as const;

/** The region that React is replacing has the focus. */
let inheritsFocus = false;

export function RegionSwitch({ current }: { readonly current: (typeof REGIONS)[number] }) {
  const { log, workbench } = useMessages();
  const { arrangement } = useApp();
  const pressed = useRef<HTMLButtonElement>(null);
  useLayoutEffect(() => {
    const region = pressed.current?.closest('[data-maximizable]');
    if (inheritsFocus) pressed.current?.focus({ preventScroll: true });
    return () => {
      inheritsFocus = region?.contains(document.activeElement) ?? false;
      queueMicrotask(() => {
        inheritsFocus = false;
      });
    };
  }, []);
  return (
    <fieldset className={styles.switch} aria-label={workbench.regionSwitch} aria-keyshortcuts="S">
      {REGIONS.map((region) => (
        <button
          key={region}
          ref={region === current ? pressed : undefined}
          type="button"
          data-switch-to={region}
          aria-pressed={region === current}
          onClick={() => arrangement.dispatch({ type: 'showRegion', region })}
        >
          {region === 'log' ? log.title : workbench.store}
        </button>
      ))}
    </fieldset>
  );
}
