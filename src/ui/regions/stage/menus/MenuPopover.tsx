/** The open menu of a member or link, with its icons. An item can replace it with a member picker. */

import { type ReactNode, useState } from 'react';
import { MenuPopup, Popover } from '../../../components/popups/popups.ts';
import type { MenuItem } from '../../../core/menuItem.ts';
import { useWindowSize } from '../../../core/size/useWindowSize.ts';
import type { Point } from '../geometry/primitives.ts';
import { StageAnchor } from '../geometry/StageAnchor.tsx';
import { CLOCK_PATH, DISK_PATH, SWAP_PATH } from '../geometry/svgPaths.ts';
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
    | 'move'
    | 'slow'
    | 'disk'
    | 'clock'
    | 'message'
    | 'loss'
    | 'duplicate'
    | 'reorder'
    | 'wipe'
    | 'put'
    | 'follow'
    | 'inspect'
    | 'leader'
    | 'promote'
    | 'replace'
    | 'remove'
    | 'add'
    | 'more'
    | 'timer'
    | 'timers';
  /** Injects a fault, so its icon is red. */
  readonly fault: boolean;
  readonly act: () => void;
  /** If set, the item opens this member picker in place of the menu, and `act` is not called. */
  readonly choice?: MemberPickerSpec | undefined;
  /** If set, the item opens these groups as a submenu, and `act` is not called. */
  readonly submenu?: readonly (readonly StageMenuItem[])[];
  /** As `choice`, for any other card. */
  readonly picker?: ReactNode;
  /** The expected effect, shown below the text. */
  readonly note?: string | undefined;
  /** Why the item is disabled. Pressing it shows this reason. */
  readonly disabledReason?: string | undefined;
}

interface MenuPopoverProps {
  readonly label: string;
  /** Groups of related items, separated by rules. An item's action closes the menu itself. */
  readonly groups: readonly (readonly StageMenuItem[])[];
  /** The menu opens beside this circle without covering it. */
  readonly center: Point;
  readonly radius: number;
  /** See `MenuPopup`. */
  readonly isFixed?: boolean;
  readonly onClose: () => void;
}

export function MenuPopover({ label, groups, center, radius, isFixed = false, onClose }: MenuPopoverProps) {
  const side = useWindowSize().width < 640 ? 'bottom' : 'right';
  const [pickerId, setPickerId] = useState('');
  const picked = groups
    .flat()
    .flatMap((item) => item.submenu?.flat() ?? item)
    .find(({ id }) => id === pickerId);
  const picker = picked?.choice === undefined ? picked?.picker : <MemberPicker choice={picked.choice} />;
  const itemsOf = (list: MenuPopoverProps['groups']): readonly MenuItem[] =>
    list.flatMap((group) =>
      group.map(
        ({ id, text, note, icon, fault, disabledReason, choice, picker: card, submenu, act }, index): MenuItem => ({
          id,
          action: id,
          text,
          note,
          disabledReason,
          chosen: undefined,
          choose: choice === undefined && card === undefined ? act : () => setPickerId(id),
          icon: (
            <svg className={styles.icon} viewBox="0 0 18 18" aria-hidden="true" data-fault={fault}>
              {ICONS[icon]}
            </svg>
          ),
          ...(submenu !== undefined && { submenu: itemsOf(submenu) }),
          ...(index === 0 && { heading: '' }),
        }),
      ),
    );
  return (
    <StageAnchor center={center} radius={radius}>
      {(anchor) =>
        picker === undefined ? (
          <MenuPopup
            anchor={anchor}
            side={side}
            align="center"
            label={label}
            className={isFixed ? undefined : styles.menu}
            isFixed={isFixed}
            items={itemsOf(groups)}
            onChoose={(item) => item.choose()}
            onClose={onClose}
          />
        ) : (
          <Popover anchor={anchor} side={side} label={label} onClose={onClose}>
            {picker}
          </Popover>
        )
      }
    </StageAnchor>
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
  move: <path d={SWAP_PATH} />,
  slow: <path d="M4.8 2.8H13.2M4.8 15.2H13.2M5.8 2.8C5.8 7 12.2 11 12.2 15.2M12.2 2.8C12.2 7 5.8 11 5.8 15.2" />,
  disk: <path d={DISK_PATH} />,
  clock: <path d={CLOCK_PATH} />,
  message: <path d="M2.5 4.5H15.5V13.5H2.5ZM2.5 4.5L9 10L15.5 4.5" />,
  loss: <path d="M2.5 9H6M12 9H15.5M11.5 3.5L6.5 14.5" />,
  duplicate: <path d="M6.5 6.5H15V15H6.5ZM3 11.5V3H11.5" />,
  reorder: <path d="M2.5 5H5.5L11.5 13H15.5M2.5 13H5.5L11.5 5H15.5M13.5 3L15.5 5L13.5 7M13.5 11L15.5 13L13.5 15" />,
  wipe: <path d="M3 5H15M7 5V3H11V5M4.6 5L5.4 15H12.6L13.4 5M7.6 8V12M10.4 8V12" />,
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
  inspect: <path d="M13 7.8a5.2 5.2 0 1 1-10.4 0a5.2 5.2 0 0 1 10.4 0M11.7 11.7l4 4" />,
  more: <path d="M3.5 9h.1M9 9h.1M14.5 9h.1" strokeWidth={2.6} />,
  follow: <path d="M2.5 3.5L7 8L2.5 12.5M9 13.5H15.5" />,
};
