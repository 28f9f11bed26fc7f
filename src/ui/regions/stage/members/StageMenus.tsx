/** The popover menus of members and links. A lazy-loaded chunk, since they are not needed before the cluster is running. */
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { useFrame, useFrameValue, usePageState, useRun } from '../../../core/hooks.ts';
import type { StageLayout } from '../geometry/layout.ts';
import type { Rect } from '../geometry/primitives.ts';
import { MenuPopover } from './MenuPopover.tsx';
import { linkMenuItems, memberMenuItems, membershipGateKey } from './menuItems.ts';
import type { Menus } from './useMenus.ts';

interface MenuProps {
  readonly layout: StageLayout;
  readonly menus: Menus;
}

/** @param followedKey the key that "Put here" writes */
export function StageMenus({ layout, menus, followedKey }: MenuProps & { readonly followedKey: string }) {
  return (
    <>
      <MemberMenu layout={layout} menus={menus} followedKey={followedKey} />
      <LinkMenu layout={layout} menus={menus} />
    </>
  );
}

function MemberMenu({ layout, menus, followedKey }: MenuProps & { readonly followedKey: string }) {
  const { actions } = useApp();
  const messages = useMessages().stage;
  const run = useRun();
  const prompt = usePageState((desk) => desk.prompt);
  const { chosen, isMemberMenuOpen, link, byKeyboard, close } = menus;
  const open = chosen !== undefined && isMemberMenuOpen && link === undefined;
  const frame = useFrame((current) => (open ? current : undefined));
  // Time alone can make etcd accept a membership change, so re-render when that happens.
  useFrameValue((now) => (open ? membershipGateKey(now, chosen) : ''));
  const member = frame?.members[(chosen ?? 0) - 1];
  return (
    <MenuPopover
      open={open}
      kind="toolbar"
      label={member === undefined ? '' : messages.memberVerbs(member.name)}
      verbs={
        member === undefined
          ? []
          : memberMenuItems(member, {
              frame: run.frame(),
              messages,
              actions,
              run,
              prompt,
              followedKey,
              onDone: () => close(byKeyboard),
            })
      }
      box={layout.box}
      anchor={anchorOf(layout, chosen)}
      takesFocus={byKeyboard}
      onClose={close}
    />
  );
}

function LinkMenu({ layout, menus }: MenuProps) {
  const { actions } = useApp();
  const messages = useMessages().stage;
  const { link, close } = menus;
  const frame = useFrame((current) => (link === undefined ? undefined : current));
  const name = (member: number) => frame?.members[member - 1]?.name ?? '';
  return (
    <MenuPopover
      open={link !== undefined}
      kind="menu"
      label={link === undefined ? '' : messages.linkMenu(name(link.a), name(link.b))}
      verbs={
        link === undefined || frame === undefined
          ? []
          : linkMenuItems(link.a, link.b, {
              frame,
              messages,
              actions,
              onDone: () => close(true),
            })
      }
      box={layout.box}
      anchor={{ x: (link?.at.x ?? 0) - 14, y: (link?.at.y ?? 0) - 14, width: 28, height: 28 }}
      takesFocus={true}
      onClose={close}
    />
  );
}

function anchorOf(layout: StageLayout, member: number | undefined): Rect {
  const place = layout.members.find((each) => each.ordinal === member);
  if (place === undefined) return EMPTY_RECT;
  const r = layout.outer + 6;
  return { x: place.x - r, y: place.y - r, width: 2 * r, height: 2 * r };
}

const EMPTY_RECT: Rect = { x: 0, y: 0, width: 0, height: 0 };
