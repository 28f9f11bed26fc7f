/** Maximizes a region of the desktop layout, or restores the layout. The region's element has `data-maximizable`. */
import { useApp, useMessages } from '../core/appContext.tsx';
import { useDrawn } from '../core/drawn/drawnContext.ts';
import { useWorkbench } from '../core/hooks.ts';
import type { MaximizableRegion } from '../core/stores/workbench.ts';
import { useIsUsed } from '../core/useIsUsed.ts';
import { Icon } from './Icon.tsx';
import styles from './MaximizeButton.module.css';

interface MaximizeButtonProps {
  readonly region: MaximizableRegion;
  /** Positions the button. Default: the region's top right corner. */
  readonly className?: string | undefined;
}

export function MaximizeButton({ region, className = styles.corner }: MaximizeButtonProps) {
  const messages = useMessages().workbench;
  const { workbench } = useApp();
  const isMaximized = useWorkbench((state) => state.maximized === region);
  // Until then, the View menu and the F key maximize a region.
  const hasUsedPanels = useIsUsed('panels');
  const drawn = useDrawn();
  if (!(hasUsedPanels && drawn.panels) && !isMaximized) return undefined;
  const label = isMaximized ? messages.restore : messages.maximize[region];
  return (
    <button
      type="button"
      className={`${styles.button} ${className}`}
      data-action="maximize"
      data-active={isMaximized || undefined}
      aria-label={label}
      title={`${label} (${isMaximized ? 'Esc' : 'F'})`}
      onClick={() => workbench.getState().toggleMaximized(region)}
    >
      <Icon name={isMaximized ? 'restore' : 'maximize'} />
    </button>
  );
}
