/** The popover menus of members and links. A lazy-loaded chunk, since they are not needed before the cluster is running. */
import { useHouse, useWords } from '../../../core/appContext.tsx';
import { hamperedAt } from '../../../core/run/pausesAndDelays.ts';
import { useDesk, useFrame, useMoment, useRun } from '../../../core/hooks.ts';
import type { StageLayout } from '../geometry/layout.ts';
import type { Rect } from '../geometry/primitives.ts';
import { Popover } from './MenuPopover.tsx';
import type { Menus } from './useMenus.ts';
import { changesOpen, linkVerbs, memberVerbs } from './menuItems.ts';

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
  const { acts } = useHouse();
  const words = useWords().stage;
  const run = useRun();
  const prompt = useDesk((desk) => desk.prompt);
  const { chosen, verbsOpen, link, byKeyboard, close } = menus;
  const open = chosen !== undefined && verbsOpen && link === undefined;
  const frame = useFrame((current) => (open ? current : undefined));
  // Time alone can make etcd accept a membership change, so re-render when that happens.
  useMoment((now) => (open ? changesOpen(now, chosen) : ''));
  const member = frame?.members[(chosen ?? 0) - 1];
  return (
    <Popover
      open={open}
      kind="toolbar"
      label={member === undefined ? '' : words.memberVerbs(member.name)}
      verbs={
        member === undefined
          ? []
          : memberVerbs(member, {
              frame: run.frame(),
              words,
              acts,
              hampered: hamperedAt(run, run.playhead()),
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
  const { acts } = useHouse();
  const words = useWords().stage;
  const run = useRun();
  const { link, close } = menus;
  const frame = useFrame((current) => (link === undefined ? undefined : current));
  const name = (member: number) => frame?.members[member - 1]?.name ?? '';
  return (
    <Popover
      open={link !== undefined}
      kind="menu"
      label={link === undefined ? '' : words.linkMenu(name(link.a), name(link.b))}
      verbs={
        link === undefined || frame === undefined
          ? []
          : linkVerbs(link.a, link.b, {
              frame,
              words,
              acts,
              hampered: hamperedAt(run, run.playhead()),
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
