/** The menu that selects the member to which a console session sends its requests. */
import { type KeyboardEvent, useEffect, useId, useRef, useState } from 'react';
import { Icon } from '../../components/Icon.tsx';
import { useDropdownPosition } from '../../components/popupPosition.ts';
import { useDismiss } from '../../components/useDismiss.ts';
import { useMessages } from '../../core/appContext.tsx';
import styles from './EndpointMenu.module.css';
import { type MemberSummary, RoleGlyph, roleName } from './RoleGlyph.tsx';

interface EndpointMenuProps {
  readonly standings: readonly MemberSummary[];
  /** Ordinal. */
  readonly member: number;
  readonly onChoose: (member: number) => void;
}

export function EndpointMenu({ standings, member, onChoose }: EndpointMenuProps) {
  const messages = useMessages();
  const [open, setOpen] = useState(false);
  const container = useRef<HTMLDivElement>(null);
  const opener = useRef<HTMLButtonElement>(null);
  const list = useRef<HTMLDivElement>(null);
  const id = useId();
  useDropdownPosition(list, opener, open, false);

  useEffect(() => {
    if (!open) return;
    container.current?.querySelector<HTMLElement>('[aria-checked="true"]')?.focus();
  }, [open]);

  const close = () => {
    setOpen(false);
    opener.current?.focus();
  };
  useDismiss(open, container, close);

  const onKeyDown = (event: KeyboardEvent) => {
    const items = [...(container.current?.querySelectorAll<HTMLElement>('[role="menuitemradio"]') ?? [])];
    const at = document.activeElement instanceof HTMLElement ? items.indexOf(document.activeElement) : -1;
    const to = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: items.length - 1 }[event.key];
    if (to !== undefined) items.at(to % items.length)?.focus();
    else if (event.key === 'Tab') setOpen(false);
    if (to !== undefined) event.preventDefault();
    event.stopPropagation(); // Suppresses the console's shortcuts while the menu is open.
  };

  return (
    <div className={styles.holder} ref={container}>
      <button
        ref={opener}
        type="button"
        className={styles.opener}
        aria-label={messages.console.endpoint(standings[member - 1]?.name ?? '')}
        aria-haspopup="menu"
        aria-expanded={open}
        aria-controls={open ? id : undefined}
        onClick={() => setOpen(!open)}
      >
        <Icon name="down" />
      </button>
      {open && (
        <div
          ref={list}
          className={styles.list}
          id={id}
          role="menu"
          tabIndex={-1}
          aria-label={messages.console.endpoints}
          onKeyDown={onKeyDown}
        >
          {standings.map((status, at) => (
            <button
              key={status.name}
              type="button"
              role="menuitemradio"
              aria-checked={at + 1 === member}
              tabIndex={-1}
              className={styles.choice}
              data-member={at + 1}
              onClick={() => {
                onChoose(at + 1);
                close();
              }}
            >
              <RoleGlyph standing={status} />
              <b>{status.name}</b>
              <span className={styles.role}>{roleName(messages, status)}</span>
              <span className={styles.check}>{at + 1 === member && <Icon name="check" />}</span>
            </button>
          ))}
        </div>
      )}
    </div>
  );
}
