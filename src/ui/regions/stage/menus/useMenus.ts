/** Tracks which menu of a member, link or message is open on the stage, and restores the focus when it closes. */
import { useCallback, useMemo, useState } from 'react';
import { useApp } from '../../../core/appContext.tsx';
import { useSelection } from '../../../core/hooks.ts';
import type { FlightHit } from '../geometry/flightHitTest.ts';
import { isPlaced, memberPairs, type StageLayout } from '../geometry/layout.ts';
import type { Point } from '../geometry/primitives.ts';
import { type RovingFocus, useRovingFocus } from './useRovingFocus.ts';

export interface LinkMenuTarget {
  readonly a: number;
  readonly b: number;
  readonly at: Point;
}

export interface Menus {
  readonly members: RovingFocus;
  readonly links: RovingFocus;
  /** The link whose menu is open. */
  readonly link: LinkMenuTarget | undefined;
  readonly message: FlightHit | undefined;
  readonly setMessage: (hit: FlightHit | undefined) => void;
  /** Ordinal of the selected member. */
  readonly selectedMember: number | undefined;
  /** The selected member's menu is open. */
  readonly isMemberMenuOpen: boolean;
  readonly openMember: (member: number) => void;
  readonly openLink: (a: number, b: number, x: number, y: number) => void;
  readonly leaveLink: (a: number, b: number) => void;
  /** @param restoreFocus moves the focus back to the member or link */
  readonly close: (restoreFocus: boolean) => void;
}

export function useMenus(layout: StageLayout): Menus {
  const { selection, arrangement } = useApp();
  const selected = useSelection((state) => state.selected);
  const [link, setLink] = useState<LinkMenuTarget | undefined>(undefined);
  const [message, setMessage] = useState<FlightHit>();
  const [isMemberMenuOpen, setMemberMenuOpen] = useState(false);
  const ordinals = layout.members.map((place) => place.ordinal);
  const members = useRovingFocus(ordinals.join(' '));
  const links = useRovingFocus(
    memberPairs(ordinals)
      .map((pair) => pair.join('-'))
      .join(' '),
  );
  const openMember = useCallback(
    (member: number) => {
      setLink(undefined);
      members.setTabStop(String(member));
      setMemberMenuOpen(true);
      selection.getState().select({ type: 'member', member });
    },
    [selection, members.setTabStop],
  );
  const openLink = useCallback(
    (a: number, b: number, x: number, y: number) => {
      selection.getState().select(arrangement.getState().panels.includes('inspector') ? { type: 'link', a, b } : undefined);
      setLink({ a, b, at: { x, y } });
    },
    [selection, arrangement],
  );
  const leaveLink = useCallback(
    (a: number, b: number) => {
      links.setTabStop(`${a}-${b}`);
      setLink(undefined);
    },
    [links.setTabStop],
  );
  const close = useCallback(
    (restoreFocus: boolean) => {
      setLink(undefined);
      setMemberMenuOpen(false);
      // The inspector keeps its subject when a menu closes, or when a click misses a moving message.
      if (link === undefined && !arrangement.getState().panels.includes('inspector')) selection.getState().select(undefined);
      if (!restoreFocus) return;
      if (link === undefined) members.focus(members.tabbable);
      else links.focus(`${link.a}-${link.b}`);
    },
    [link, selection, arrangement, members.focus, members.tabbable, links.focus],
  );
  const selectedMember = selected?.type === 'member' && isPlaced(layout, selected.member) ? selected.member : undefined;
  return useMemo(
    () => ({ members, links, link, message, setMessage, selectedMember, isMemberMenuOpen, openMember, openLink, leaveLink, close }),
    [members, links, link, message, selectedMember, isMemberMenuOpen, openMember, openLink, leaveLink, close],
  );
}
