/** A dropdown menu button. Arrow keys move through the items; Esc closes it and returns the focus. */
import { type KeyboardEvent, type ReactNode, useEffect, useId, useRef, useState } from 'react';
import controls from './controls.module.css';
import { Icon } from './Icon.tsx';
import styles from './Menu.module.css';
import { useDropdownPosition } from './popupPosition.ts';
import { useDismiss } from './useDismiss.ts';

export interface MenuItem {
  readonly id: string;
  readonly text: string;
  /** Undefined for a plain item. Otherwise the state of a radio item or, with `isToggle`, of a checkbox item. */
  readonly chosen: boolean | undefined;
  readonly isToggle?: boolean;
  readonly choose: () => void;
  /** A description under the label. */
  readonly note?: string | undefined;
  /** Begins a group under this heading. */
  readonly heading?: string;
  /** Makes the item open these items in a submenu. Its `choose` is then not called. */
  readonly submenu?: readonly MenuItem[];
  /** A keyboard shortcut, shown after the label. */
  readonly keys?: string;
}

export interface MenuProps {
  readonly label: string;
  readonly button: ReactNode;
  readonly choices: readonly MenuItem[];
  /** Shown beside `choices` if there is space. They may arrive after the menu has opened. */
  readonly secondColumn?: readonly MenuItem[];
  /** Called when the button is clicked, before the menu opens. */
  readonly onOpen?: () => void;
  readonly kind?: 'quiet' | 'plain';
  readonly iconOnly?: boolean;
  readonly align?: 'start' | 'end';
  /** Name for tests and styles. */
  readonly name: string;
}

export function Menu({
  label,
  button,
  choices,
  secondColumn = [],
  onOpen,
  kind = 'quiet',
  iconOnly = false,
  align = 'start',
  name,
}: MenuProps) {
  const [open, setOpen] = useState(false);
  const holder = useRef<HTMLDivElement>(null);
  const opener = useRef<HTMLButtonElement>(null);
  const list = useRef<HTMLDivElement>(null);
  const id = useId();
  useDropdownPosition(list, opener, open, align === 'end');

  useEffect(() => {
    if (!open) return;
    const items = holder.current?.querySelectorAll<HTMLElement>('[role^="menuitem"]');
    const first = [...(items ?? [])].find((item) => item.getAttribute('aria-checked') === 'true') ?? items?.[0];
    first?.focus();
  }, [open]);
  useDismiss(open, holder, close);

  function close(): void {
    setOpen(false);
    opener.current?.focus();
  }

  function moveFocus(event: KeyboardEvent): void {
    const items = [...(holder.current?.querySelectorAll<HTMLElement>('[role^="menuitem"]') ?? [])];
    const at = items.findIndex((item) => item.matches(':focus'));
    const to = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: items.length - 1 }[event.key];
    if (event.key === 'Tab') setOpen(false);
    else if (to !== undefined) items.at(to % items.length)?.focus();
    if (to !== undefined) event.preventDefault();
    event.stopPropagation(); // Suppress the global shortcuts while a menu is open.
  }

  const itemOf = (choice: MenuItem) => (
    <div key={choice.id} role="none">
      {choice.heading !== undefined && (
        <div className={styles.heading} role="presentation">
          {choice.heading}
        </div>
      )}
      {/* biome-ignore lint/a11y/useAriaPropsSupportedByRole: of the two roles, only a radio gets aria-checked. */}
      <button
        type="button"
        className={styles.choice}
        role={choice.chosen === undefined ? 'menuitem' : choice.isToggle === true ? 'menuitemcheckbox' : 'menuitemradio'}
        aria-checked={choice.chosen}
        tabIndex={-1}
        data-choice={choice.id}
        onClick={() => {
          choice.choose();
          close();
        }}
      >
        <span className={styles.mark}>{choice.chosen === true && <Icon name="check" />}</span>
        <span>
          {choice.text}
          {choice.note !== undefined && <small className={styles.note}>{choice.note}</small>}
        </span>
      </button>
    </div>
  );

  return (
    <div className={styles.holder} ref={holder} data-menu={name}>
      <button
        ref={opener}
        type="button"
        className={controls.button}
        data-kind={kind}
        data-icon={iconOnly ? 'only' : undefined}
        aria-label={label}
        title={label}
        aria-haspopup="menu"
        aria-expanded={open}
        aria-controls={open ? id : undefined}
        onClick={() => {
          onOpen?.();
          setOpen(!open);
        }}
      >
        {button}
      </button>
      {open && (
        <div ref={list} className={styles.list} id={id} role="menu" aria-label={label} tabIndex={-1} onKeyDown={moveFocus}>
          {[choices, secondColumn].map((group, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: two columns in a fixed order
            <div key={i} role="none">
              {group.map(itemOf)}
            </div>
          ))}
        </div>
      )}
    </div>
  );
}
