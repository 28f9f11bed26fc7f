/** A dropdown menu. While it is closed it is only a button: Base UI's menu is mounted when it opens. */
import { type ReactNode, useEffect, useState } from 'react';
import type { MenuItem } from '../../core/menuItem.ts';
import controls from '../controls.module.css';
import styles from './Menu.module.css';
import { preloadPopups, usePopups } from './usePopups.ts';

export type { MenuItem };

export interface MenuProps {
  readonly label: string;
  readonly button: ReactNode;
  /** The name of a button that shows the current choice. It must contain the button's text. */
  readonly buttonLabel?: string;
  readonly choices: readonly MenuItem[];
  /** Called before the menu opens. */
  readonly onOpen?: () => void;
  readonly onClose?: () => void;
  readonly kind?: 'quiet' | 'plain';
  readonly iconOnly?: boolean;
  /** Replaces the standard look of the button. */
  readonly buttonClass?: string | undefined;
  readonly align?: 'start' | 'end';
  /** Choosing an item does not close the menu, so that several can be toggled. */
  readonly staysOpen?: boolean;
  /** Name for tests and styles. */
  readonly name: string;
}

export function Menu({
  label,
  button,
  buttonLabel = label,
  choices,
  onOpen,
  onClose,
  kind = 'quiet',
  iconOnly = false,
  buttonClass = controls.button,
  align = 'start',
  staysOpen = false,
  name,
}: MenuProps) {
  /** The button, while the menu is open. */
  const [anchor, setAnchor] = useState<HTMLElement | undefined>(undefined);
  const popups = usePopups(anchor !== undefined);
  useEffect(preloadPopups, []);

  function open(opener: HTMLElement): void {
    onOpen?.();
    setAnchor(opener);
  }

  /** Moves the focus synchronously, so that a dialog opened by an item returns it to the button. */
  function close(): void {
    onClose?.();
    setAnchor(undefined);
    anchor?.focus();
  }

  return (
    <div className={styles.container} data-menu={name}>
      <button
        type="button"
        className={buttonClass}
        data-kind={kind}
        data-icon={iconOnly ? 'only' : undefined}
        aria-label={buttonLabel}
        title={label}
        aria-haspopup="menu"
        aria-expanded={anchor !== undefined}
        onClick={(event) => (anchor === undefined ? open(event.currentTarget) : close())}
        onKeyDown={(event) => {
          if (event.key !== 'ArrowDown') return;
          event.preventDefault();
          open(event.currentTarget);
        }}
      >
        {button}
      </button>
      {anchor !== undefined && popups !== undefined && (
        <popups.MenuPopup
          anchor={anchor}
          side="bottom"
          align={align}
          label={label}
          items={choices}
          onChoose={(item) => {
            if (!staysOpen) close();
            item.choose();
          }}
          onClose={close}
        />
      )}
    </div>
  );
}
