/** The entries of the list of active faults for partitions, isolated members, cut links and slow links. */
import { type CutCause, hasLink, type Links, MILLISECOND } from '../../../sim/index.ts';
import type { ActionDescription, ActiveFault } from '../../frame/faultTypes.ts';
import type { Frame } from '../../frame/frame.ts';
import { groupsAcross, isCut } from '../../frame/links.ts';
import { presentOrdinals } from '../../frame/membership.ts';
import { areTogether } from '../../frame/networkShape.ts';
import { membersOf } from './faultView.ts';

/** A partition or an isolation that has been healed in part is listed link by link. */
export function activeCuts(frame: Frame): readonly ActiveFault[] {
  const walls = frame.walls.map(({ id, links }) => ({ cause: `wall:${id}` as const, links }));
  return [...walls, ...frame.faults.cuts].flatMap(({ cause, links: all }) => {
    const links = all.filter((link) => isCut(frame, ...link));
    const whole = describeWhole(frame, cause, links);
    if (whole !== undefined) return [{ description: whole, undo: [{ type: 'heal', cause, links }] } satisfies ActiveFault];
    return byPair(links).map(
      (pair): ActiveFault => ({
        description: { is: 'cut', text: '', ...namesOf(pair) },
        undo: [{ type: 'heal', cause, links: pair }],
      }),
    );
  });
}

export function activeLatencies(frame: Frame): readonly ActiveFault[] {
  const slowed = Object.entries(frame.faults.latencies);
  return [...new Set(slowed.map(([, latency]) => latency))].flatMap((latency) => {
    const links = slowed.filter(([, each]) => each === latency).map(([link]) => endsOfKey(link));
    const entry = (group: Links, names: ReturnType<typeof namesOf>): ActiveFault => ({
      description: { is: 'slow', text: `${latency / MILLISECOND} ms`, ...names },
      undo: [{ type: 'slow', links: group }],
    });
    const present = presentOrdinals(frame);
    const isEverywhere = present.every((from) => present.every((to) => from === to || hasLink(links, from, to)));
    return isEverywhere ? [entry(links, { members: [] })] : byPair(links).map((pair) => entry(pair, namesOf(pair)));
  });
}

/** Undefined unless the links are exactly those between some groups. A partition in two names its smaller side. */
function describeWhole(frame: Frame, cause: CutCause, links: Links): ActionDescription | undefined {
  const groups = groupsAcross(links, presentOrdinals(frame));
  const [near = [], far] = groups;
  if (far === undefined || links.some((link) => areTogether(groups, ...link))) return undefined;
  if (groups.length > 2) return { is: 'split', members: [], text: String(groups.length) };
  if (cause === 'hand') return undefined;
  if (cause.startsWith('isolate')) return { is: 'isolate', members: [Number(cause.slice('isolate:'.length))], text: '' };
  return { is: 'split', members: far.length < near.length ? far : near, text: '' };
}

/** Groups the two directions of each link. */
function byPair(links: Links): readonly Links[] {
  const pairOf = (link: Links[number]) => membersOf([link]).join();
  return [...new Set(links.map(pairOf))].sort().map((pair) => links.filter((link) => pairOf(link) === pair));
}

function namesOf(pair: Links): Pick<ActionDescription, 'members' | 'variant'> {
  return pair.length === 1 ? { members: pair.flat(), variant: 'oneWay' } : { members: membersOf(pair) };
}

/** @param key `from>to` */
function endsOfKey(key: string): Links[number] {
  const [from = 0, to = 0] = key.split('>').map(Number);
  return [from, to];
}
