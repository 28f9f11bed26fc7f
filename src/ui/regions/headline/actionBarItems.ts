/** Chooses and orders the quick actions, as a pure function of the frame. Each keeps its place, whatever the faults. */
import { cutPairs, type Frame, isPresent, type MemberFrame, presentOrdinals } from '../../../view/index.ts';

export type ActionBarItem =
  | { readonly type: 'heal'; readonly what: 'split' | 'link' | 'links' }
  | { readonly type: 'start'; readonly member: number; readonly name: string }
  /** `named`: there are two leaders, so the label must name one. `member` is 0 if there is no leader. */
  | { readonly type: 'stop'; readonly member: number; readonly name: string; readonly named: boolean }
  | { readonly type: 'cut' }
  | { readonly type: 'split' }
  | { readonly type: 'put' };

/** Of several crashed members, the start button targets the most recent one. */
export function actionBarItems(frame: Frame): readonly ActionBarItem[] {
  const count = presentOrdinals(frame).length;
  const items: ActionBarItem[] = [];
  const pairs = cutPairs(frame);
  const hasRules = frame.faults.rules.length > 0;
  const stopped = lastStopped(frame.members);
  const leaders = frame.members.filter((member) => member.health === 'up' && member.role === 'leader');
  const leader = leaders.sort((a, b) => b.term - a.term)[0];
  items.push({ type: 'stop', member: leader?.ordinal ?? 0, name: leader?.name ?? '', named: leaders.length > 1 });
  if (count > 1) items.push({ type: 'cut' });
  const isPartitioned = frame.walls.length > 0;
  if (isPartitioned) items.push({ type: 'heal', what: 'split' });
  else if (count > 2) items.push({ type: 'split' });
  items.push({ type: 'put' });
  if (stopped !== undefined) items.push({ type: 'start', member: stopped.ordinal, name: stopped.name });
  if (!isPartitioned && (pairs > 0 || hasRules)) items.push({ type: 'heal', what: pairs === 1 && !hasRules ? 'link' : 'links' });
  return items;
}

/** Heal partition takes the place of Partition. */
export function slotOf(item: ActionBarItem): ActionBarItem['type'] {
  return item.type === 'heal' && item.what === 'split' ? 'split' : item.type;
}

export function undoesFault(item: ActionBarItem): boolean {
  return item.type === 'heal' || item.type === 'start';
}

function lastStopped(members: readonly MemberFrame[]): MemberFrame | undefined {
  return members
    .filter((member) => member.health !== 'up' && !member.isDestroyed && isPresent(member))
    .sort((a, b) => b.since - a.since)[0];
}
