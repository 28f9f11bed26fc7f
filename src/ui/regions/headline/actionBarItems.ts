/** Chooses and orders the quick actions, as a pure function of the frame. Each keeps its place, whatever the faults. */
import {
  cutPairs,
  type Frame,
  highestTermLeader,
  leadersAmong,
  networkOf,
  presentOrdinals,
  recoveryOf,
} from '../../../view/index.ts';
import { isStartable } from '../../core/actions/faultActions.ts';

export type ActionBarItem =
  | { readonly type: 'heal'; readonly what: 'split' | 'link' | 'links' }
  | { readonly type: 'start' | 'resume'; readonly member: number; readonly name: string }
  /** `named`: there are two leaders, so the label must name one. `member` is 0 if there is no leader. */
  | { readonly type: 'stop'; readonly member: number; readonly name: string; readonly named: boolean }
  | { readonly type: 'cut' | 'split' | 'put' | 'startAll' | 'send' };

/**
 * Of several crashed members, the start button targets the most recent one.
 * @param hasPendingWrite one waits for Play
 */
export function actionBarItems(frame: Frame, hasPendingWrite = false): readonly ActionBarItem[] {
  const count = presentOrdinals(frame).length;
  const items: ActionBarItem[] = [];
  const pairs = cutPairs(frame);
  const hasRules = frame.faults.rules.length > 0;
  // Another start would fail too, and the recovery notice says what to do instead.
  const recovery = recoveryOf(frame);
  const refused = recovery?.problem === 'alreadyBootstrapped' ? recovery.member : 0;
  const [stopped, ...others] = frame.members
    .filter((each) => isStartable(each) && each.ordinal !== refused)
    .sort((a, b) => b.since - a.since);
  const paused = frame.members[(frame.faults.paused.at(-1) ?? 0) - 1];
  const leader = highestTermLeader(frame);
  items.push({
    type: 'stop',
    member: leader?.ordinal ?? 0,
    name: leader?.name ?? '',
    named: leadersAmong(frame.members).length > 1,
  });
  if (count > 1) items.push({ type: 'cut' });
  const isPartitioned = ['groups', 'joinedByLink'].includes(networkOf(frame).type);
  if (isPartitioned) items.push({ type: 'heal', what: 'split' });
  else if (count > 2) items.push({ type: 'split' });
  items.push({ type: 'put' });
  if (stopped !== undefined) items.push({ type: 'start', member: stopped.ordinal, name: stopped.name });
  if (others.length > 0) items.push({ type: 'startAll' });
  if (paused !== undefined) items.push({ type: 'resume', member: paused.ordinal, name: paused.name });
  if (!isPartitioned && (pairs > 0 || hasRules)) items.push({ type: 'heal', what: pairs === 1 && !hasRules ? 'link' : 'links' });
  if (hasPendingWrite && leader !== undefined && count > 1) items.push({ type: 'send' });
  return items;
}

/** Heal partition takes the place of Partition. */
export function slotOf(item: ActionBarItem): ActionBarItem['type'] {
  return item.type === 'heal' && item.what === 'split' ? 'split' : item.type;
}

export function undoesFault(item: ActionBarItem): boolean {
  return ['heal', 'start', 'startAll', 'resume'].includes(item.type);
}
