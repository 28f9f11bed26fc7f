/** An open menu beside an anchor element. Its owner mounts it to open it, and moves the focus back when it closes. */
import { Menu } from '@base-ui/react/menu';
import { useCallback, useState } from 'react';
import { isKeyboardFocus } from '../../core/focus/focusOrigin.ts';
import type { MenuItem } from '../../core/menuItem.ts';
import { Icon } from '../Icon.tsx';
import { Backdrop, closeUnlessPressed } from './Backdrop.tsx';
import styles from './MenuPopup.module.css';
import popup from './popup.module.css';
import { containerOf, POSITIONER, type Side } from './popupPlacement.ts';

interface ItemsProps {
  readonly items: readonly MenuItem[];
  /** The menu stays open unless this closes it. */
  readonly onChoose: (item: MenuItem) => void;
  /** Rows have one size whatever their notes, and the menu stays where it opened: in the window, if need be over its anchor. */
  readonly isFixed?: boolean | undefined;
}

interface MenuPopupProps extends ItemsProps {
  readonly anchor: Element;
  /** The preferred side of the anchor. */
  readonly side: Side;
  readonly align: 'start' | 'center' | 'end';
  readonly label: string;
  readonly className?: string | undefined;
  readonly onClose: () => void;
}

/** Base UI's menu popup takes this prop of its popover, but does not declare it. */
const WITHOUT_FOCUS = { initialFocus: false };

export function MenuPopup({
  anchor,
  side,
  align,
  label,
  className = '',
  items,
  onChoose,
  isFixed = false,
  onClose,
}: MenuPopupProps) {
  // An embedded page must not take the focus from its host, whose arrow keys turn the slides.
  const [hasFocus] = useState(() => document.hasFocus());
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new ref moves the focus to items that load after the menu has opened
  const focusRef = useCallback((menu: HTMLElement | null) => takeFocus(menu), [items.length === 0]);
  // Such a menu opens below or above if it fits on neither side, or else covers its anchor. A dropdown scrolls instead.
  const isSideways = side === 'left' || side === 'right';
  return (
    <Menu.Root open modal={false} highlightItemOnHover={hasFocus} onOpenChange={closeUnlessPressed(onClose)}>
      {/* A landmark, since the portal is outside those of the page. */}
      <Menu.Portal container={containerOf(anchor)} role="region" aria-label={label}>
        <Backdrop onClose={onClose}>
          <Menu.Positioner
            {...POSITIONER}
            anchor={anchor}
            side={side}
            align={align}
            collisionAvoidance={{ fallbackAxisSide: isSideways && !isFixed ? 'end' : 'none' }}
            sticky={isFixed || isSideways}
            disableAnchorTracking={isFixed}
          >
            <Menu.Popup
              {...(hasFocus ? { ref: focusRef } : WITHOUT_FOCUS)}
              className={`${popup.card} ${styles.menu} ${className}`}
              aria-label={label}
              finalFocus={false}
              // The browser then moves on from the element that the owner has focused.
              onKeyDown={(event) => event.key === 'Tab' && onClose()}
            >
              <Items items={items} onChoose={onChoose} isFixed={isFixed} />
            </Menu.Popup>
          </Menu.Positioner>
        </Backdrop>
      </Menu.Portal>
    </Menu.Root>
  );
}

/** Focuses the menu or, for a keyboard user, its selected or first item. The items are registered at the end of this commit. */
function takeFocus(menu: HTMLElement | null): void {
  if (menu === null) return;
  queueMicrotask(() => {
    const first = menu.querySelector<HTMLElement>('[data-choice]');
    const selected = first?.parentElement?.querySelector<HTMLElement>('[role="menuitemradio"][aria-checked="true"]');
    (isKeyboardFocus() ? (selected ?? first ?? menu) : menu).focus({ preventScroll: true });
  });
}

function Items({ items, onChoose, isFixed }: ItemsProps) {
  const hasMarks = items.some(({ chosen }) => chosen !== undefined);
  return groupsOf(items).map((group, index) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: a group's first item can change, and a new key would close its submenus
    <Menu.Group key={index} className={styles.group} data-marks={hasMarks || undefined} data-fixed={isFixed || undefined}>
      {group[0]?.heading && <Menu.GroupLabel className={styles.heading}>{group[0].heading}</Menu.GroupLabel>}
      {group.map((item) =>
        item.submenu === undefined ? (
          <Menu.Item
            key={item.id}
            className={styles.item}
            role={item.chosen === undefined ? 'menuitem' : item.isToggle === true ? 'menuitemcheckbox' : 'menuitemradio'}
            aria-checked={item.chosen}
            aria-disabled={item.disabledReason !== undefined}
            title={item.disabledReason}
            data-choice={item.id}
            data-cluster-action={item.action}
            onClick={(event) => {
              // Base UI would close the menu, and move the focus back to the item after the owner has moved it.
              event.preventBaseUIHandler();
              onChoose(item);
            }}
          >
            <ItemContent item={item} />
          </Menu.Item>
        ) : (
          <Submenu key={item.id} item={item} items={item.submenu} onChoose={onChoose} isFixed={isFixed} />
        ),
      )}
    </Menu.Group>
  ));
}

/**
 * Opens beside its item, or below or above it in a narrow window. Pointing at another item closes it, but leaving its own does not:
 * a menu whose items change during playback can move away from a resting pointer.
 */
function Submenu({ item, items, onChoose, isFixed }: ItemsProps & { readonly item: MenuItem }) {
  return (
    <Menu.SubmenuRoot onOpenChange={(isOpen, details) => !isOpen && details.reason === 'trigger-hover' && details.cancel()}>
      <Menu.SubmenuTrigger className={styles.item} data-choice={item.id}>
        <ItemContent item={item} />
        <span className={styles.arrow}>
          <Icon name="down" />
        </span>
      </Menu.SubmenuTrigger>
      <Menu.Portal>
        <Menu.Positioner {...POSITIONER} sticky className={popup.positioner}>
          <Menu.Popup className={`${popup.card} ${styles.menu}`}>
            <Items items={items} onChoose={onChoose} isFixed={isFixed} />
          </Menu.Popup>
        </Menu.Positioner>
      </Menu.Portal>
    </Menu.SubmenuRoot>
  );
}

function ItemContent({ item: { chosen, icon, text, note, keys } }: { readonly item: MenuItem }) {
  return (
    <>
      <span className={styles.mark}>{chosen === true && <Icon name="check" />}</span>
      {icon}
      <span className={styles.text}>
        {text}
        {note !== undefined && <small className={styles.note}>{note}</small>}
      </span>
      {keys !== undefined && (
        // biome-ignore lint/a11y/noAriaHiddenOnFocusable: it is not focusable, and would become part of the item's name
        <kbd translate="no" aria-hidden="true">
          {keys}
        </kbd>
      )}
    </>
  );
}

/** Splits the items before each heading. */
function groupsOf(items: readonly MenuItem[]): readonly (readonly MenuItem[])[] {
  const starts = items.flatMap(({ heading }, index) => (index === 0 || heading !== undefined ? index : []));
  return starts.map((start, group) => items.slice(start, starts[group + 1]));
}
