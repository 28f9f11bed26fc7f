/** The views of cuts, partitions and latency. */

import { type FaultOf, hasLink, type Links, MIDDLE_LINE, MILLISECOND } from '../../../sim/index.ts';
import type { ActionDescription } from '../../frame/faultTypes.ts';
import type { Frame } from '../../frame/frame.ts';
import { cutState, groupsAcross, isCut, sidesOfWall } from '../../frame/links.ts';
import { presentOrdinals } from '../../frame/membership.ts';
import { activeCuts, activeLatencies } from './activeLinks.ts';
import { linkKey } from './conditions.ts';
import { endsOf, type FaultViews } from './faultView.ts';

export const LINK_VIEWS: FaultViews<'cut' | 'heal' | 'slow'> = {
  cut: {
    describe({ cause, links }) {
      if (cause.startsWith('wall')) return { is: 'split', members: [] };
      if (cause.startsWith('isolate')) return { is: 'isolate', members: [Number(cause.slice('isolate:'.length))] };
      return { is: 'cut', ...directedEndsOf(links) };
    },
    effect({ cuts }, { cause, links }) {
      for (const key of links.map(linkKey)) cuts.set(key, [...(cuts.get(key) ?? []), cause]);
    },
    isHarmful: () => true,
    fold(fold, { cause, links, wall }, since) {
      // Chaos and the search record a partition without a line.
      const isPartition = () =>
        links.every(([from, to]) => hasLink(links, to, from)) && sidesOfWall(fold.config.voters, { links }) !== undefined;
      const line = wall ?? (cause.startsWith('wall') && isPartition() ? MIDDLE_LINE : undefined);
      const id = Number(cause.slice('wall:'.length));
      const standing = fold.walls.find((each) => each.id === id && cause.startsWith('wall'));
      if (standing !== undefined) fold.walls = fold.walls.map((each) => (each === standing ? withLinks(each, links) : each));
      else if (line !== undefined) fold.walls = [...fold.walls, { id, line, links, originalLinks: links, since }];
      else {
        const earlier = fold.faults.cuts.find((cut) => cut.cause === cause) ?? { cause, links: [] };
        const isSplit = groupsAcross(links, fold.config.voters).length > 1;
        const merged = { ...withLinks(earlier, links), ...(isSplit && { originalLinks: links }) };
        fold.faults = { ...fold.faults, cuts: [...fold.faults.cuts.filter((cut) => cut.cause !== cause), merged] };
      }
    },
    undo({ cause, links }, frame) {
      // All cuts by hand share one cause, so healing a link that was cut before would undo that earlier cut too.
      const added = cause === 'hand' ? links.filter(([from, to]) => !isCut(frame, from, to)) : links;
      return added.length === 0 ? [] : [{ type: 'heal', cause, links: added }];
    },
    active: activeCuts,
  },
  heal: {
    describe: ({ cause, links }) => ({ is: 'heal', members: endsOf(links), ...(cause.startsWith('wall') && { variant: 'split' }) }),
    effect({ cuts }, { cause, links }) {
      for (const key of links.map(linkKey)) {
        const remaining = cuts.get(key)?.filter((other) => cause !== 'all' && other !== cause) ?? [];
        if (remaining.length === 0) cuts.delete(key);
        else cuts.set(key, remaining);
      }
    },
    isHarmful: () => false,
    fold(fold, { cause, links }) {
      const restOf = <Cut extends { readonly links: Links }>(cut: Cut, itsCause: string): readonly Cut[] => {
        if (cause !== 'all' && cause !== itsCause) return [cut];
        const rest = cut.links.filter((link) => !hasLink(links, ...link));
        return rest.length === 0 ? [] : [{ ...cut, links: rest }];
      };
      fold.faults = { ...fold.faults, cuts: fold.faults.cuts.flatMap((cut) => restOf(cut, cut.cause)) };
      fold.walls = fold.walls.flatMap((wall) => restOf(wall, `wall:${wall.id}`));
    },
    undo: ({ cause, links }, frame) =>
      cutsOn(frame, links)
        .filter((cut) => cause === 'all' || cut.cause === cause)
        .map((cut) => (isPartialIsolation(frame, cut) ? { ...cut, cause: 'hand' } : cut)),
  },
  slow: {
    describe({ links, latency }) {
      if (latency === undefined) return { is: 'slow', members: endsOf(links), variant: 'reset' };
      return { is: 'slow', ...directedEndsOf(links), text: `${latency / MILLISECOND} ms` };
    },
    effect({ latencies }, { links, latency }) {
      for (const key of links.map(linkKey)) {
        if (latency === undefined) latencies.delete(key);
        else latencies.set(key, latency);
      }
    },
    isHarmful: ({ latency }) => latency !== undefined,
    fold(fold, { links, latency }) {
      const latencies = { ...fold.faults.latencies };
      for (const [from, to] of links) {
        if (latency === undefined) delete latencies[`${from}>${to}`];
        else latencies[`${from}>${to}`] = latency;
      }
      fold.faults = { ...fold.faults, latencies };
    },
    undo({ links }, { faults }) {
      const latencyOf = ([from, to]: Links[number]) => faults.latencies[`${from}>${to}`];
      return [...new Set(links.map(latencyOf))].map((latency) => ({
        type: 'slow',
        links: links.filter((link) => latencyOf(link) === latency),
        ...(latency !== undefined && { latency }),
      }));
    },
    active: activeLatencies,
  },
};

function directedEndsOf(links: Links): Pick<ActionDescription, 'members' | 'variant'> {
  const [only, another] = links;
  return only !== undefined && another === undefined ? { members: only, variant: 'oneWay' } : { members: endsOf(links) };
}

/** A cut with such a cause is described and exported as `isolate`, which is false while another link of the member works. */
function isPartialIsolation(frame: Frame, { cause }: FaultOf<'cut'>): boolean {
  const present = presentOrdinals(frame);
  const member = present.find((each) => cause === `isolate:${each}`);
  return member !== undefined && present.some((other) => other !== member && cutState(frame, member, other) !== 'both');
}

function withLinks<Cut extends { readonly links: Links }>(cut: Cut, added: Links): Cut {
  return { ...cut, links: [...cut.links, ...added.filter((link) => !hasLink(cut.links, ...link))] };
}

/** The actions that recreate the current cuts on these links, one for each cause. */
export function cutsOn(frame: Frame, links: Links): readonly FaultOf<'cut'>[] {
  const among = (cut: { readonly links: Links }): Links => cut.links.filter((link) => hasLink(links, ...link));
  const walls = frame.walls.map(
    (wall) => ({ type: 'cut', cause: `wall:${wall.id}`, links: among(wall), wall: wall.line }) as const,
  );
  const others = frame.faults.cuts.map((cut) => ({ type: 'cut', cause: cut.cause, links: among(cut) }) as const);
  return [...walls, ...others].filter((cut) => cut.links.length > 0);
}
