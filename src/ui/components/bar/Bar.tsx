/**
 * A row of controls that overflows into a menu. Where the width is short, items take their short form and then move into the menu,
 * in the order of their priorities. The forms are attributes that are written outside React, so measuring renders nothing.
 */
import { type ComponentProps, type ReactNode, useEffectEvent, useLayoutEffect, useRef, useState } from 'react';
import { useMessages } from '../../core/appContext.tsx';
import type { MenuItem } from '../../core/menuItem.ts';
import { observeSizes } from '../../core/rendering/observeSizes.ts';
import { Icon } from '../Icon.tsx';
import { Menu } from '../popups/Menu.tsx';
import styles from './Bar.module.css';
import { type BarPriorities, fitBar, WIDTH_TOLERANCE } from './fitBar.ts';

export interface BarItem extends BarPriorities {
  readonly id: string;
  /** Its short form hides `FullForm` and shows `ShortForm`. Omitted: the item is always in the menu. */
  readonly content?: ReactNode;
  /** Called while the menu is open. Omitted: the item is no action, and the menu does not stand in for it. */
  readonly menuItems?: (() => readonly MenuItem[]) | undefined;
  readonly className?: string | undefined;
}

interface BarProps extends Omit<ComponentProps<'div'>, 'children'> {
  /** `false` stands for an item that does not apply now. */
  readonly items: readonly (BarItem | false | undefined)[];
  /** Names the menu for tests. */
  readonly menuName: string;
  /** Tells this bar's menu from the others. */
  readonly menuSubject?: string;
}

export function Bar({ items: given, menuName, menuSubject, className = '', ...props }: BarProps) {
  const { more, moreOf } = useMessages().chrome;
  const bar = useRef<HTMLDivElement>(null);
  /** The ids of the hidden items, while the menu is open. */
  const [inMenu, setInMenu] = useState<readonly string[]>();
  const items = given.flatMap((item) => item || []);
  const placed = items.filter(({ content }) => content !== undefined);
  const isMenuNeeded = placed.length < items.length;
  const refit = useEffectEvent((element: HTMLElement) => applyFit(element, placed, isMenuNeeded));
  // A hidden item has no size to observe, so the menu's label stands for the language of all labels.
  const itemsKey = [more, ...placed.map(({ id, hideAt, menuItems }) => `${id} ${hideAt} ${menuItems !== undefined}`)].join();
  const fitted = useRef<string>(undefined);

  useLayoutEffect(() => {
    const element = bar.current;
    if (element === null) return;
    const boxes = [element, ...element.children];
    const sizesNow = () => `${itemsKey} ${boxes.map(widthOf)}`;
    function update(): void {
      if (element === null || sizesNow() === fitted.current) return;
      refit(element);
      fitted.current = sizesNow();
    }
    return observeSizes(boxes, update);
  }, [itemsKey]);

  const groups = items.flatMap(({ id, content, menuItems }) =>
    inMenu !== undefined && menuItems !== undefined && (content === undefined || inMenu.includes(id)) ? [menuItems()] : [],
  );
  return (
    <div ref={bar} className={`${styles.bar} ${className}`} {...props}>
      {placed.map(({ id, content, className: itemClass = '' }) => (
        <div key={id} className={`${styles.item} ${itemClass}`} data-bar-item={id}>
          {content}
        </div>
      ))}
      <div className={styles.item} data-form={isMenuNeeded ? undefined : 'hidden'}>
        <Menu
          name={menuName}
          label={menuSubject === undefined ? more : moreOf(menuSubject)}
          button={<Icon name="more" />}
          iconOnly
          align="end"
          // Items without a heading come first, or they would seem to belong to the group above them.
          choices={groups.sort((a, b) => Number(a[0]?.heading !== undefined) - Number(b[0]?.heading !== undefined)).flat()}
          onOpen={() =>
            setInMenu(placed.flatMap(({ id }, i) => (bar.current?.children[i]?.matches('[data-form="hidden"]') ? id : [])))
          }
          onClose={() => setInMenu(undefined)}
        />
      </div>
    </div>
  );
}

/** Takes the free width between two groups of items. */
export function spacer(id: string): BarItem {
  return { id, content: <span />, className: styles.spacer };
}

/** The part of an item's content that its short form leaves out. */
export function FullForm({ children }: { readonly children: ReactNode }) {
  return <span className={styles.full}>{children}</span>;
}

/** The icon that only the short form has. */
export function ShortFormIcon({ children }: { readonly children: ReactNode }) {
  return <span className={styles.short}>{children}</span>;
}

/**
 * The label that only the short form has. It is generated content, so that the item's text is its full label alone.
 * @param among it is as wide as the widest of these labels
 */
export function ShortForm({ children, among = [] }: { readonly children: string; readonly among?: readonly string[] }) {
  return <span className={styles.short} data-label={children} data-labels={among.join('\n')} />;
}

function widthOf(element: Element): number {
  return element.getBoundingClientRect().width;
}

/** A bar that is too narrow keeps asking for its full width, so that it is resized when there is room again. */
function applyFit(bar: HTMLElement, items: readonly BarItem[], isMenuNeeded: boolean): void {
  const boxes = [...bar.children];
  const totalWidth = boxes.reduce((sum, box) => sum + widthOf(box), 0);
  if (bar.style.width === '' && totalWidth <= widthOf(bar) + WIDTH_TOLERANCE) return;

  function measure(form: string): readonly number[] {
    for (const box of boxes) box.setAttribute('data-form', form);
    return boxes.map(widthOf);
  }
  Object.assign(bar.style, { width: '', minWidth: '' });
  bar.toggleAttribute('data-measuring', true);
  const full = measure('full');
  const available = widthOf(bar);
  const short = measure('short');
  bar.toggleAttribute('data-measuring', false);

  const measured = items.map((item, i) => ({
    ...item,
    widths: { full: full[i] ?? 0, short: short[i] ?? 0 },
    hasMenuItems: item.menuItems !== undefined,
  }));
  const fitIn = (width: number) => fitBar(measured, width, short.at(-1) ?? 0, isMenuNeeded);
  const { forms, hasMenu } = fitIn(available);
  for (const [i, box] of boxes.entries()) box.setAttribute('data-form', forms[i] ?? (hasMenu ? 'short' : 'hidden'));
  const fullWidth = fitIn(Number.POSITIVE_INFINITY).width;
  if (fullWidth > available + WIDTH_TOLERANCE)
    Object.assign(bar.style, { width: `${fullWidth}px`, minWidth: `${fitIn(0).width}px` });
}
