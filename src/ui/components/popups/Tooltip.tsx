/** An open tooltip that stays clear of its anchor. Its owner mounts it to show it, so that one instance can serve many elements. */
import { Tooltip as Base } from '@base-ui/react/tooltip';
import { type ReactNode, useMemo } from 'react';
import styles from './popup.module.css';
import { containerOf, POSITIONER, type Side } from './popupPlacement.ts';

interface TooltipProps {
  readonly anchor: Element;
  /** The area to stay clear of, in viewport px. Default: that of the anchor. */
  readonly area?: DOMRect;
  /** The preferred side. */
  readonly side: Side;
  /** 'label': small and inverted; the pointer passes through it. 'card': for sentences. */
  readonly variant: 'label' | 'card';
  /** It repeats the anchor's accessible name, so screen readers skip it. */
  readonly isRedundant?: boolean;
  readonly onEscape: () => void;
  /** Called for a press outside the tooltip and its anchor. */
  readonly onPressOutside?: () => void;
  readonly children: ReactNode;
}

export function Tooltip({ anchor, area, side, variant, isRedundant, onEscape, onPressOutside, children }: TooltipProps) {
  const reference = useMemo(() => (area ? { contextElement: anchor, getBoundingClientRect: () => area } : anchor), [anchor, area]);
  return (
    <Base.Root
      open
      disableHoverablePopup={variant === 'label'}
      onOpenChange={(_isOpen, { reason, event }) => {
        if (reason === 'escape-key') onEscape();
        else if (reason === 'outside-press' && !event.composedPath().includes(anchor)) onPressOutside?.();
      }}
    >
      <Base.Portal container={containerOf(anchor)}>
        <Base.Positioner {...POSITIONER} className={styles.positioner} anchor={reference} side={side} sideOffset={8}>
          <Base.Popup
            role="tooltip"
            aria-hidden={isRedundant}
            className={variant === 'label' ? styles.label : `${styles.card} ${styles.sentences}`}
          >
            {children}
          </Base.Popup>
        </Base.Positioner>
      </Base.Portal>
    </Base.Root>
  );
}
