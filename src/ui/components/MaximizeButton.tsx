/** Maximizes a region of the desktop layout, or restores the layout. The region's element has `data-maximizable`. */

import { useApp, useMessages } from '../core/appContext.tsx';
import { useArrangement } from '../core/hooks.ts';
import { useKeyHints } from '../core/keyboard/singleKeyShortcuts.ts';
import { useDrawn } from '../core/views/drawnContext.ts';
import type { MaximizableRegion } from '../core/views/viewIds.ts';
import { Icon } from './Icon.tsx';
import styles from './MaximizeButton.module.css';

interface MaximizeButtonProps {
  readonly region: MaximizableRegion;
  /** The button floats in the region's top right corner, instead of standing in a row. */
  readonly isInCorner?: boolean;
}

export function MaximizeButton({ region, isInCorner = false }: MaximizeButtonProps) {
  const messages = useMessages().workbench;
  const { arrangement } = useApp();
  const isMaximized = useArrangement((shown) => shown.maximized === region);
  // The tabs and the console always have the button. Simple leaves out those in the corners of the picture.
  const isOffered = useDrawn().panels || !isInCorner;
  const { titleOf } = useKeyHints();
  if (!isOffered && !isMaximized) return undefined;
  const label = isMaximized ? messages.restore : messages.maximize[region];
  return (
    <button
      type="button"
      className={`${styles.button} ${isInCorner ? styles.corner : ''}`}
      data-action="maximize"
      data-active={isMaximized || undefined}
      aria-label={label}
      title={titleOf(label, isMaximized ? 'Esc' : 'F')}
      onClick={() => arrangement.dispatch({ type: 'toggleMaximized', region })}
    >
      <Icon name={isMaximized ? 'restore' : 'maximize'} />
    </button>
  );
}
