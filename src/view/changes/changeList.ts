/** Appends to the list of changes. Since the latest action, a change takes the place of one that it repeats, extends or settles. */
import { deepEqual } from '../../base/index.ts';
import type { ActionChange, Change, ChangeData, NamedWrites } from '../frame/changeTypes.ts';
import type { ActionDescription } from '../frame/faultTypes.ts';
import type { RaftTiming } from '../frame/frame.ts';

export const MAX_CHANGES = 200;
/** The faults of one line or click take effect within this time, µs. */
export const ONE_ACTION = 1_000;

/** A repeat of these is an action of its own. So is a fault of links or of a client. */
const NOT_MERGED: readonly ActionDescription['is'][] = ['first', 'timeout'];

export function withChanges(
  list: readonly Change[],
  added: readonly ChangeData[],
  at: number,
  timing: RaftTiming,
): readonly Change[] {
  if (added.length === 0) return list;
  const changes = list.slice();
  let id = list.at(-1)?.id ?? 0;
  for (let data of added) {
    const start = changes.findLastIndex(({ type }) => type === 'action');
    const action = changes[start];
    if (data.type === 'action') {
      const merged = action?.type === 'action' && at - action.at < ONE_ACTION ? mergeActions(action, data) : undefined;
      if (merged === undefined) changes.push({ ...data, id: ++id, at });
      else changes[start] = merged;
      continue;
    }
    const splitTerms = new Set<number>();
    for (let i = changes.length - 1; i > start; i--) {
      const earlier = changes[i] as Change; // i is in range
      if (earlier.type === 'splitVote') splitTerms.add(earlier.term);
      // A split vote cannot be understood without all of its candidates.
      if (earlier.type === 'campaigned' && splitTerms.has(earlier.term)) continue;
      const merged: ChangeData | undefined = merge(earlier, data, at - earlier.at, timing);
      if (merged !== undefined) changes.splice(i, 1);
      data = merged ?? data;
    }
    changes.push({ ...data, id: ++id, at });
  }
  return changes.slice(-MAX_CHANGES);
}

/** Returns the change that stands for both, or undefined if both stay in the list. */
function merge(earlier: Change, later: ChangeData, elapsed: number, { electionTimeout }: RaftTiming): ChangeData | undefined {
  if (isSettledBy(earlier, later)) return later;
  const isTogether = elapsed < electionTimeout / 2;
  if ('members' in earlier && 'members' in later && earlier.type === later.type) {
    const { id: _, at: __, ...before } = earlier;
    if (isTogether && deepEqual({ ...before, members: later.members }, later))
      return { ...later, members: union(earlier.members, later.members) };
    const isState = !('index' in later || 'call' in later || later.type === 'dropped');
    return isState && earlier.members.every((name) => later.members.includes(name)) ? later : undefined;
  }
  if (!isTogether) return undefined;
  // A watch that fails at once has never watched.
  if (earlier.type === 'watching' && later.type === 'result' && later.call === earlier.call) return later;
  if (earlier.type === 'majorityLost' && (later.type === 'majorityLost' || later.type === 'majorityBack') && elapsed < ONE_ACTION)
    return later.type === 'majorityLost' ? { ...later, isStill: earlier.isStill } : later;
  if (earlier.type === 'watchEvents' && later.type === 'watchEvents' && earlier.isLate === later.isLate) {
    const resumedCall = earlier.resumedCall ?? later.resumedCall;
    if (deepEqual(earlier.clients, later.clients)) return { ...later, count: earlier.count + later.count, resumedCall };
    if (resumedCall !== undefined) return undefined;
    return earlier.count === later.count ? { ...later, clients: union(earlier.clients, later.clients) } : undefined;
  }
  if (earlier.type === 'leaseExpired' && later.type === 'leaseExpired') {
    const one = earlier.changes.deleted;
    const other = later.changes.deleted;
    const total = one.names.length + one.more + other.names.length + other.more;
    const names = [...one.names, ...other.names].slice(0, total > 2 ? 1 : 2);
    const changes = { ...later.changes, deleted: { names, more: total - names.length } };
    return { ...later, count: earlier.count + later.count, changes };
  }
  return undefined;
}

function isSettledBy(earlier: Change, later: ChangeData): boolean {
  switch (earlier.type) {
    case 'campaigned':
      return later.type === 'elected' && later.term === earlier.term;
    case 'campaignFailed':
      if (later.type === 'oldLog') return earlier.members.every((name) => later.members.includes(name));
      if (later.type === 'notElected') return deepEqual(earlier.members, [later.candidate]);
      return (later.type === 'splitVote' || later.type === 'elected') && later.term === earlier.term;
    case 'transfer':
      return later.type === 'transfer' || (later.type === 'elected' && later.from !== undefined);
    case 'starting':
      return (
        (later.type === 'follows' || later.type === 'exited' || later.type === 'exitedRemoved') &&
        earlier.members.some((name) => later.members.includes(name))
      );
    case 'writeDiscarded':
      return later.type === 'writeLost' && callsOf(earlier).every((call) => callsOf(later).includes(call));
    case 'result':
    case 'watching':
      return later.type === earlier.type && later.call === earlier.call;
    case 'autoCompacted':
      return later.type === earlier.type;
    default:
      return false;
  }
}

function callsOf({ call, later = [] }: NamedWrites): readonly number[] {
  return [call, ...later.map((each) => each.call)];
}

function mergeActions(earlier: Change & ActionChange, { action: other, sources, network }: ActionChange): Change | undefined {
  if (earlier.network || network) return undefined;
  const { id, at, action: one } = earlier;
  // Deliver only this one drops the other copies of a broadcast.
  const isCopy = ({ is, text, members }: ActionDescription) =>
    is === 'dropMessage' && text === one.text && members[0] === one.members[0];
  if (isCopy(one) && isCopy(other) && typeof one.links === 'object' && typeof other.links === 'object') {
    const links = [...one.links, ...other.links];
    const action: ActionDescription = { ...one, members: one.members.slice(0, 1), links, variant: 'outbound' };
    return { ...earlier, action, sources: [...earlier.sources, ...sources] };
  }
  if (one.is !== other.is || one.text !== other.text || one.links || one.members.length === 0 || NOT_MERGED.includes(one.is))
    return undefined;
  const action: ActionDescription = { ...other, members: union(one.members, other.members), variant: 'each' };
  return { type: 'action', id, at, action, sources: [...earlier.sources, ...sources] };
}

function union<Item extends string | number>(one: readonly Item[], other: readonly Item[]): readonly Item[] {
  return [...new Set([...one, ...other])].sort((a, b) => (a < b ? -1 : 1));
}
