/** The menus of members, links and messages. A lazy-loaded chunk, since they are not needed before the cluster is running. */

import { useState } from 'react';
import { memberName } from '../../../../base/index.ts';
import type { Frame } from '../../../../view/index.ts';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { isKeyboardFocus } from '../../../core/focus/focusOrigin.ts';
import { useArrangement, useFrame, usePageState, useRun, useRunState, useTimedFrame } from '../../../core/hooks.ts';
import { frameAfterPending } from '../../../core/run/frameAfterPending.ts';
import { useFollowedKey } from '../../../core/selection/followedKey.ts';
import { isSimpleView, useHasInspector } from '../../../core/selection/inspectorContext.ts';
import type { StageLayout } from '../geometry/layout.ts';
import { MenuPopover } from './MenuPopover.tsx';
import { MessageMenu } from './MessageMenu.tsx';
import { linkMenuItems } from './menuItems.ts';
import { heldRows, memberMenu, offeredItems } from './menuRows.ts';
import type { LinkMenuTarget, Menus } from './useMenus.ts';

interface MenuProps {
  readonly layout: StageLayout;
  readonly menus: Menus;
}

export function StageMenus({ layout, menus }: MenuProps) {
  const { link, message, setMessage, selectedMember, isMemberMenuOpen, close } = menus;
  if (message !== undefined) return <MessageMenu key={message.flight.id} hit={message} onClose={() => setMessage(undefined)} />;
  if (link !== undefined) return <LinkMenu key={`${link.a}-${link.b}`} link={link} onClose={close} />;
  if (selectedMember === undefined || !isMemberMenuOpen) return undefined;
  return <MemberMenu key={selectedMember} ordinal={selectedMember} layout={layout} onClose={close} />;
}

function useMenuFrame(): Frame {
  const run = useRun();
  useFrame((frame) => frame);
  // The items read the exact frame, so their deadlines do not replace the discrete one.
  useTimedFrame((frame) => frame.time);
  useRunState((state) => (state.atLive ? state.waiting : undefined));
  return frameAfterPending(run);
}

interface MemberMenuProps {
  readonly ordinal: number;
  readonly layout: StageLayout;
  readonly onClose: Menus['close'];
}

function MemberMenu({ ordinal, layout, onClose }: MemberMenuProps) {
  const app = useApp();
  const mayInspect = useArrangement((shown) => shown.drawn.panels || isSimpleView(shown));
  const challenge = usePageState((page) => page.challengeActions);
  const inspect = useHasInspector() && mayInspect ? app.inspect : undefined;
  const messages = useMessages().stage;
  const run = useRun();
  const followedKey = useFollowedKey();
  const prompt = usePageState((state) => state.prompt);
  const frame = useMenuFrame();
  const member = frame.members[ordinal - 1];
  const onDone = () => onClose(isKeyboardFocus());
  const context = { frame, messages, actions: app.actions, run, prompt, followedKey, inspect, onDone };
  const groups = member === undefined ? [] : memberMenu(member, context, challenge);
  const [opened] = useState({
    groups,
    center: layout.members.find((place) => place.ordinal === ordinal),
    radius: layout.outer + 10,
  });
  if (member === undefined || opened.center === undefined) return undefined;
  return (
    <MenuPopover
      label={messages.memberActions(member.name)}
      groups={heldRows(opened.groups, groups, context)}
      center={opened.center}
      radius={opened.radius}
      isFixed
      onClose={() => onClose(true)}
    />
  );
}

function LinkMenu({ link: { a, b, at }, onClose }: { readonly link: LinkMenuTarget; readonly onClose: Menus['close'] }) {
  const { actions } = useApp();
  const messages = useMessages().stage;
  const frame = useMenuFrame();
  const challenge = usePageState((page) => page.challengeActions);
  const onDone = () => onClose(true);
  return (
    <MenuPopover
      label={messages.linkMenu(memberName(a), memberName(b))}
      groups={offeredItems(linkMenuItems(a, b, { frame, messages, actions, onDone }), challenge)}
      center={at}
      radius={18}
      onClose={onDone}
    />
  );
}
