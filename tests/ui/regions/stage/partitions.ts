/** Builds partitioned networks for the stage's tests. */
import { linksAcross } from '../../../../src/ui/core/run/linkLists.ts';
import type { Frame, Groups } from '../../../../src/view/index.ts';
import { MIDDLE_LINE } from '../../../../src/workers/index.ts';
import { cutLinks, islandOf } from '../../../view/buildFrame.ts';

export const upTo = (count: number) => Array.from({ length: count }, (_, i) => i + 1);

/** Reads groups such as '12|345'. */
export const parseGroups = (text: string): Groups => text.split('|').map((group) => [...group].map(Number));

/** Every way to divide the members into two or more groups. */
export function allPartitions(count: number, maxGroups = count): Groups[] {
  let partitions: Groups[] = [[]];
  for (const member of upTo(count)) {
    partitions = partitions.flatMap((groups) => [
      ...groups.map((group, i) => groups.with(i, [...group, member])),
      ...(groups.length < maxGroups ? [[...groups, [member]]] : []),
    ]);
  }
  return partitions.filter((groups) => groups.length > 1);
}

/** The network after one action has partitioned it. */
export function partitionFrame(groups: Groups, line = MIDDLE_LINE): Pick<Frame, 'islands' | 'cut' | 'walls'> {
  const links = linksAcross(groups);
  return {
    islands: groups.map((members, i) => islandOf('ABCDEFGHI'.charAt(i), members, groups.flat().length, 0)),
    cut: cutLinks(...links),
    walls: [{ id: 1, since: 0, line, links, originalLinks: links }],
  };
}
