/** The Links submenu of a member: faults on all of its links at once, and a cut of each one. */
import { cutState, isCut, isPresent, type MemberFrame } from '../../../../view/index.ts';
import type { Fault, Links } from '../../../../workers/index.ts';
import type { StageMenuItem } from './MenuPopover.tsx';
import type { MenuContext } from './menuContext.ts';

export function memberLinkItems(member: MemberFrame, context: MenuContext): readonly StageMenuItem[] {
  const peers = context.frame.members.filter((other) => isPresent(other) && other.ordinal !== member.ordinal);
  if (peers.length === 0) return [];
  const submenu = [peers.map((peer) => singleLinkItem(member, peer, context)), allLinkItems(member, peers, context)];
  return [{ id: 'links', text: context.messages.memberLinks, icon: 'cut', fault: true, act: () => {}, submenu }];
}

/** Cuts or heals one link, since the links of a large cluster lie too close together for a finger. */
function singleLinkItem(member: MemberFrame, peer: MemberFrame, { frame, messages, actions, onDone }: MenuContext): StageMenuItem {
  const a = Math.min(member.ordinal, peer.ordinal);
  const b = Math.max(member.ordinal, peer.ordinal);
  const kind = cutState(frame, a, b) === 'none' ? 'cut' : 'heal';
  const act = () => {
    if (kind === 'cut') actions.cutLink(a, b);
    else actions.healLink(a, b);
    onDone();
  };
  return {
    id: `${kind}-${a}-${b}`,
    text: messages.toggleLink[kind](member.name, peer.name),
    icon: kind,
    fault: kind === 'cut',
    act,
  };
}

/**
 * Cuts one direction of every link, or drops the member's AppendEntries. A fault that is in effect on every link offers its repair.
 */
function allLinkItems(
  { ordinal }: MemberFrame,
  peers: readonly MemberFrame[],
  { frame, messages: { allLinks: texts }, actions, onDone }: MenuContext,
): readonly StageMenuItem[] {
  const incoming: Links = peers.map((peer) => [peer.ordinal, ordinal]);
  const outgoing: Links = peers.map((peer) => [ordinal, peer.ordinal]);
  const item = (id: string, text: string, icon: StageMenuItem['icon'], fault: Fault): StageMenuItem => ({
    id,
    text,
    icon,
    fault: icon !== 'heal',
    act() {
      actions.inject(fault);
      onDone();
    },
  });
  const cutItem = (direction: 'incoming' | 'outgoing', links: Links) =>
    links.every((link) => isCut(frame, ...link))
      ? item(`heal-${direction}`, texts.heal[direction], 'heal', { type: 'heal', cause: 'all', links })
      : item(`cut-${direction}`, texts.cut[direction], 'cut', { type: 'cut', cause: 'hand', links });
  const appends = { links: outgoing, message: 'MsgApp' } as const;
  const dropping = frame.faults.rules.flatMap((rule) => (rule.type === 'drop' && rule.message === 'MsgApp' ? rule.links : []));
  return [
    cutItem('incoming', incoming),
    cutItem('outgoing', outgoing),
    peers.every((peer) => dropping.some(([from, to]) => from === ordinal && to === peer.ordinal))
      ? item('release-appends', texts.release, 'heal', { type: 'release', ...appends })
      : { ...item('drop-appends', texts.drop, 'message', { type: 'drop', ...appends }), note: texts.dropNote },
  ];
}
