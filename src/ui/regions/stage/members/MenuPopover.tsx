/**
 * The popover that lists the actions of a member or link: positioning, keyboard navigation and icons. Esc or a press outside closes
 * it. On a phone it spans the window's width.
 */
import { AnimatePresence, m, useIsPresent } from 'framer-motion';
import { type KeyboardEvent, type ReactNode, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { clampToWindow, windowSize } from '../../../components/popupPosition.ts';
import { useDismiss } from '../../../components/useDismiss.ts';
import { useApp } from '../../../core/appContext.tsx';
import { useMedia } from '../../../core/hooks.ts';
import type { Box, Point, Rect } from '../geometry/primitives.ts';
import { MemberPicker, type MemberPickerSpec } from './MemberPicker.tsx';
import styles from './MenuPopover.module.css';

export interface StageMenuItem {
  readonly id: string;
  readonly text: string;
  readonly icon:
    | 'stop'
    | 'start'
    | 'pause'
    | 'resume'
    | 'cut'
    | 'heal'
    | 'slow'
    | 'put'
    | 'follow'
    | 'leader'
    | 'promote'
    | 'replace'
    | 'remove'
    | 'add'
    | 'timer'
    | 'timers';
  /** Injects a fault, so its icon is red. */
  readonly fault: boolean;
  readonly act: () => void;
  /** If set, the item opens this member picker in place of the menu, and `act` is not called. */
  readonly choice?: MemberPickerSpec | undefined;
  /** The expected effect, shown below the text. */
  readonly note?: string | undefined;
  /** Why the item is disabled. Pressing it shows this reason. */
  readonly disabledReason?: string | undefined;
}

interface PopoverProps {
  readonly open: boolean;
  readonly label: string;
  /** 'menu' for a link, 'toolbar' for a member. */
  readonly kind: 'menu' | 'toolbar';
  /** Groups of related items, separated by rules. */
  readonly verbs: readonly (readonly StageMenuItem[])[];
  readonly box: Box;
  /** The popover opens beside this rectangle without covering it. */
  readonly anchor: Rect;
  /** Moves the focus to the first item, for a popover opened by keyboard. */
  readonly takesFocus: boolean;
  readonly onClose: (back: boolean) => void;
}

export function MenuPopover(props: PopoverProps) {
  const { open, anchor, box, kind, label, verbs, takesFocus, onClose } = props;
  const { tokens } = useApp();
  return (
    <AnimatePresence>
      {open && (
        <Positioned key={label} box={box} anchor={anchor} duration={tokens.px('--dur-panel') / 1000}>
          <ItemList kind={kind} label={label} verbs={verbs} takesFocus={takesFocus} onClose={onClose} />
        </Positioned>
      )}
    </AnimatePresence>
  );
}

/** Positions its children beside the anchor and inside the window, above all other regions. */
function Positioned({
  box,
  anchor,
  duration,
  children,
}: {
  readonly box: Box;
  readonly anchor: Rect;
  readonly duration: number;
  readonly children: ReactNode;
}) {
  const element = useRef<HTMLDivElement>(null);
  const [at, setAt] = useState<Point>({ x: 0, y: 0 });
  const docks = useMedia('(max-width: 639px)');
  // biome-ignore lint/correctness/useExhaustiveDependencies: a resized stage may also have moved
  useLayoutEffect(() => {
    const { current } = element;
    const stage = current?.closest('[data-region="stage"]')?.getBoundingClientRect();
    if (current === null || stage === undefined) return;
    const beside = { ...anchor, x: anchor.x + stage.x, y: anchor.y + stage.y };
    const reposition = () => {
      const size = { width: current.offsetWidth, height: current.offsetHeight };
      setAt((docks ? positionBelowOrAbove : positionBeside)(beside, size, windowSize()));
    };
    reposition();
    // The size changes when a member picker replaces the menu.
    const observer = new ResizeObserver(reposition);
    observer.observe(current);
    return () => observer.disconnect();
  }, [anchor, box, docks]);
  return (
    <m.div
      ref={element}
      className={styles.popover}
      data-docked={docks || undefined}
      style={docks ? { top: at.y } : { left: at.x, top: at.y }}
      initial={{ opacity: 0 }}
      animate={{ opacity: 1 }}
      exit={{ opacity: 0 }}
      transition={{ duration }}
    >
      {children}
    </m.div>
  );
}

/** Prefers the right of the anchor, then left, below and above. Always inside the window. */
function positionBeside(anchor: Rect, size: Box, window: Box): Point {
  const margin = 8;
  const middleY = anchor.y + anchor.height / 2 - size.height / 2;
  const right = anchor.x + anchor.width + margin;
  if (right + size.width <= window.width - margin) return clampToWindow({ x: right, y: middleY }, size, window);
  const left = anchor.x - margin - size.width;
  if (left >= margin) return clampToWindow({ x: left, y: middleY }, size, window);
  return positionBelowOrAbove(anchor, size, window);
}

/** Below the anchor, or above it where it does not fit. */
function positionBelowOrAbove(anchor: Rect, size: Box, window: Box): Point {
  const margin = 8;
  const x = anchor.x + anchor.width / 2 - size.width / 2;
  const below = anchor.y + anchor.height + margin;
  const fits = below + size.height <= window.height - margin;
  return clampToWindow({ x, y: fits ? below : anchor.y - margin - size.height }, size, window);
}

function ItemList({
  kind,
  label,
  verbs,
  takesFocus,
  onClose,
}: Pick<PopoverProps, 'kind' | 'label' | 'verbs' | 'takesFocus' | 'onClose'>) {
  const list = useRef<HTMLDivElement>(null);
  const [pickerId, setPickerId] = useState('');
  const choice = verbs.flat().find(({ id }) => id === pickerId)?.choice;
  useEffect(() => {
    if (takesFocus) list.current?.querySelector<HTMLElement>('button')?.focus();
  }, [takesFocus]);
  useDismiss(useIsPresent(), list, () => onClose(true));
  const onKeyDown = (event: KeyboardEvent) => {
    const buttons = [...(list.current?.querySelectorAll<HTMLElement>('button') ?? [])];
    const at = buttons.indexOf(document.activeElement as HTMLElement); // any other element yields -1
    const step =
      event.key === 'ArrowDown' || event.key === 'ArrowRight' ? 1 : event.key === 'ArrowUp' || event.key === 'ArrowLeft' ? -1 : 0;
    if (step !== 0) {
      event.preventDefault();
      buttons[(at + step + buttons.length) % buttons.length]?.focus();
    } else if (event.key === 'Tab' && kind === 'menu') onClose(true);
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: its role is `menu` or `toolbar`
    // biome-ignore lint/a11y/useAriaPropsSupportedByRole: both roles have an orientation
    <div ref={list} role={kind} aria-label={label} aria-orientation="vertical" className={styles.card} onKeyDown={onKeyDown}>
      {choice !== undefined && <MemberPicker choice={choice} />}
      {(choice === undefined ? verbs : []).map((group) => (
        // biome-ignore lint/a11y/useSemanticElements: a fieldset would be announced, but the grouping is only visual
        <div key={group[0]?.id} role="group" className={styles.group}>
          {group.map((item) => (
            <button
              key={item.id}
              type="button"
              role={kind === 'menu' ? 'menuitem' : undefined}
              className={styles.verb}
              data-verb={item.id}
              data-fault={item.fault}
              aria-disabled={item.disabledReason !== undefined}
              title={item.disabledReason}
              onClick={() => (item.choice === undefined ? item.act() : setPickerId(item.id))}
            >
              <svg viewBox="0 0 18 18" aria-hidden="true">
                {ICONS[item.icon]}
              </svg>
              <span>
                {item.text}
                {item.note !== undefined && <small className={styles.note}>{item.note}</small>}
              </span>
            </button>
          ))}
        </div>
      ))}
    </div>
  );
}

const ICONS: Readonly<Record<StageMenuItem['icon'], ReactNode>> = {
  stop: <path d="M9 2.5V8.5M5.2 4.8A6 6 0 1 0 12.8 4.8" />,
  start: <path d="M9 2.5V8.5M5.2 4.8A6 6 0 1 0 12.8 4.8" />,
  pause: <path d="M6.2 3.8V14.2M11.8 3.8V14.2" />,
  resume: <path d="M5.4 3.4L14 9L5.4 14.6Z" />,
  cut: (
    <g transform="translate(1 1)">
      <circle cx="3" cy="4.8" r="2" />
      <circle cx="3" cy="11.2" r="2" />
      <path d="M4.4 5.9L14 12.4M4.4 10.1L14 3.6" />
    </g>
  ),
  heal: (
    <>
      <path d="M5.5 9H12.5" />
      <circle cx="3.4" cy="9" r="2.1" />
      <circle cx="14.6" cy="9" r="2.1" />
    </>
  ),
  slow: <path d="M4.8 2.8H13.2M4.8 15.2H13.2M5.8 2.8C5.8 7 12.2 11 12.2 15.2M12.2 2.8C12.2 7 5.8 11 5.8 15.2" />,
  put: (
    <>
      <path d="M3.5 2.8H14.5A1.5 1.5 0 0 1 16 4.3V10.7A1.5 1.5 0 0 1 14.5 12.2H8.5L5 15.6V12.2H3.5A1.5 1.5 0 0 1 2 10.7V4.3A1.5 1.5 0 0 1 3.5 2.8Z" />
      <path d="M6 6.2H12M6 9H12" />
    </>
  ),
  leader: <path d="M3.6 14.4L2.6 6.6L6.2 9.4L9 4.2L11.8 9.4L15.4 6.6L14.4 14.4Z" />,
  promote: (
    <>
      <circle cx="9" cy="9" r="6.2" />
      <path d="M9 12V6.2M6.4 8.6L9 6L11.6 8.6" />
    </>
  ),
  replace: <path d="M2.8 6.4H14.2L11.2 3.4M15.2 11.6H3.8L6.8 14.6" />,
  remove: (
    <>
      <circle cx="9" cy="9" r="6.2" />
      <path d="M6.2 9H11.8" />
    </>
  ),
  add: (
    <>
      <circle cx="9" cy="9" r="6.2" strokeDasharray="0.1 2.9" />
      <path d="M6.2 9H11.8M9 6.2V11.8" />
    </>
  ),
  timer: (
    <>
      <circle cx="9" cy="9.6" r="6" />
      <path d="M9 6.2V9.6L11.2 11M7 1.6H11" />
    </>
  ),
  timers: (
    <>
      <circle cx="6.8" cy="10.4" r="4.8" />
      <path d="M6.8 7.8V10.4L8.4 11.4M9.4 3.4A4.8 4.8 0 1 1 14.2 11.6" />
    </>
  ),
  follow: <path d="M2.5 3.5L7 8L2.5 12.5M9 13.5H15.5" />,
};
