/** The menus of members and links. A lazy-loaded chunk, since they are not needed before the cluster is running. */

import { useState } from 'react';
import { type Frame, frameAfter } from '../../../../view/index.ts';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { useDrawn } from '../../../core/drawn/drawnContext.ts';
import { isKeyboardFocus } from '../../../core/focusOrigin.ts';
import { useFollowedKey } from '../../../core/followedKey.ts';
import { useFrame, useFrameValue, usePageState, useRun, useRunState } from '../../../core/hooks.ts';
import { useHasInspector } from '../../../core/inspectorContext.ts';
import type { StageLayout } from '../geometry/layout.ts';
import { MenuPopover, type StageMenuItem } from './MenuPopover.tsx';
import { fullMemberMenu, linkMenuItems, membershipGateKey, shortMemberMenu } from './menuItems.ts';
import type { LinkMenuTarget, Menus } from './useMenus.ts';

interface MenuProps {
  readonly layout: StageLayout;
  readonly menus: Menus;
}

export function StageMenus({ layout, menus }: MenuProps) {
  const { link, selectedMember, isMemberMenuOpen, close } = menus;
  if (link !== undefined) return <LinkMenu key={`${link.a}-${link.b}`} link={link} onClose={close} />;
  if (selectedMember === undefined || !isMemberMenuOpen) return undefined;
  return <MemberMenu key={selectedMember} ordinal={selectedMember} layout={layout} onClose={close} />;
}

/** The frame after the actions that wait for playback. They do not apply to the past. */
function useMenuFrame(isSame?: (a: Frame, b: Frame) => boolean): Frame {
  const run = useRun();
  useFrame((frame) => frame, isSame);
  const waiting = useRunState((state) => (state.atLive ? state.waiting : undefined));
  return frameAfter(run.frame(), waiting ?? []);
}

/** Compares all that the basic items of a short menu depend on. */
function hasSameFaults(a: Frame, b: Frame): boolean {
  const healthOf = ({ members }: Frame) =>
    members.map(({ health, isDestroyed, isLearner }) => [health, isDestroyed, isLearner]).join();
  return a.faults === b.faults && a.cut === b.cut && a.config === b.config && healthOf(a) === healthOf(b);
}

interface MemberMenuProps {
  readonly ordinal: number;
  readonly layout: StageLayout;
  readonly onClose: Menus['close'];
}

function MemberMenu({ ordinal, layout, onClose }: MemberMenuProps) {
  const app = useApp();
  const { panels } = useDrawn();
  const [isExpanded, setExpanded] = useState(false);
  const isFull = panels || isExpanded;
  const allowed = usePageState((page) => page.challengeActions?.allowed);
  const isBasic = !isFull && allowed === undefined;
  const inspect = useHasInspector() && panels ? app.inspect : undefined;
  const messages = useMessages().stage;
  const run = useRun();
  const followedKey = useFollowedKey();
  const prompt = usePageState((state) => state.prompt);
  const frame = useMenuFrame(isBasic ? hasSameFaults : undefined);
  const member = frame.members[ordinal - 1];
  // Time alone can make etcd accept a membership change, so re-render when that happens.
  useFrameValue((now) => (isBasic ? '' : membershipGateKey(now, ordinal)));
  const center = layout.members.find((place) => place.ordinal === ordinal);
  if (member === undefined || center === undefined) return undefined;
  const onDone = () => onClose(isKeyboardFocus());
  const context = { frame, messages, actions: app.actions, run, prompt, followedKey, inspect, onDone };
  const more: StageMenuItem = { id: 'more', text: messages.moreActions, icon: 'more', fault: false, act: () => setExpanded(true) };
  return (
    <MenuPopover
      // A new menu takes the focus, which was on "More".
      key={String(isFull)}
      label={messages.memberActions(member.name)}
      groups={isFull ? fullMemberMenu(member, context) : [shortMemberMenu(member, context, allowed), [more]]}
      center={center}
      radius={layout.outer + 10}
      onClose={() => onClose(true)}
    />
  );
}

function LinkMenu({ link: { a, b, at }, onClose }: { readonly link: LinkMenuTarget; readonly onClose: Menus['close'] }) {
  const { actions } = useApp();
  const messages = useMessages().stage;
  const frame = useMenuFrame();
  const name = (member: number) => frame.members[member - 1]?.name ?? '';
  const onDone = () => onClose(true);
  return (
    <MenuPopover
      label={messages.linkMenu(name(a), name(b))}
      groups={linkMenuItems(a, b, { frame, messages, actions, onDone })}
      center={at}
      radius={18}
      onClose={onDone}
    />
  );
}
