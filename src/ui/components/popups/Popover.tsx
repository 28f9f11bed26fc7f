/** An open card with controls beside an anchor element. Its content takes the focus, and its owner moves it back on close. */
import { Popover as Base } from '@base-ui/react/popover';
import type { ReactNode, RefObject } from 'react';
import { Backdrop, closeUnlessPressed } from './Backdrop.tsx';
import styles from './popup.module.css';
import { containerOf, POSITIONER, type Side } from './popupPlacement.ts';

interface PopoverProps {
  readonly anchor: Element;
  /** The preferred side of the anchor. */
  readonly side: Side;
  readonly label: string;
  /** Omitted: its first control. */
  readonly initialFocus?: RefObject<HTMLElement | null>;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

export function Popover({ anchor, side, label, initialFocus, onClose, children }: PopoverProps) {
  return (
    <Base.Root open onOpenChange={closeUnlessPressed(onClose)}>
      <Base.Portal container={containerOf(anchor)}>
        <Backdrop onClose={onClose}>
          <Base.Positioner {...POSITIONER} anchor={anchor} side={side}>
            <Base.Popup className={styles.card} aria-label={label} initialFocus={initialFocus ?? true} finalFocus={false}>
              {children}
            </Base.Popup>
          </Base.Positioner>
        </Backdrop>
      </Base.Portal>
    </Base.Root>
  );
}
