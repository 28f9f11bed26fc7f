/** Derives the view models of islands and walls from the frame, memoized because placing their labels is expensive. */

import { useMemo } from 'react';
import type { Messages } from '../../../../i18n/index.ts';
import { type Frame, islandAbility } from '../../../../view/index.ts';
import { useMessages } from '../../../core/appContext.tsx';
import { useFrame } from '../../../core/hooks.ts';
import { namedIslands } from '../../../core/run/partitionSides.ts';
import { useDrawn } from '../../../core/views/drawnContext.ts';
import { createPlacer, maximizeButtonRect } from '../geometry/labelPlacer.ts';
import { linkSegments, type StageLayout } from '../geometry/layout.ts';
import { placeNetwork } from '../geometry/networkPicture.ts';
import type { Point, Rect, Segment } from '../geometry/primitives.ts';
import { islandArea, separatedIslands } from './islandLayout.ts';
import { islandLabel, oneWayLabel, wallButton } from './partitionLabels.ts';
import type { IslandView, OneWayView, WallView } from './Walls.tsx';

interface PartitionViews {
  readonly islands: readonly IslandView[];
  readonly walls: readonly WallView[];
  /** The straight pieces of all walls. */
  readonly lines: readonly Segment[];
  readonly oneWay: OneWayView | undefined;
  /** Rectangles of the island and wall labels, which other text must avoid. */
  readonly captions: readonly Rect[];
  /** Areas and members of the islands without a quorum, which are shaded. */
  readonly shaded: readonly (readonly Point[])[];
  readonly shadedMembers: ReadonlySet<number>;
  /** The letter of each member's island, by ordinal. Empty if walls separate all islands. */
  readonly letters: ReadonlyMap<number, string>;
}

export function usePartitionViews(layout: StageLayout, hasListBelow: boolean): PartitionViews {
  const messages = useMessages().stage;
  const { quorum = false } = useDrawn();
  const frame = useFrame((current) => current, isSamePartitioning);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the frame changes with every message, and `islandsKey` covers what matters
  const placed = useMemo(
    () => placePartition(frame, layout, messages, quorum, hasListBelow),
    [islandsKey(frame), frame.cut, frame.walls, layout, messages, quorum, hasListBelow],
  );
  return useMemo(() => {
    const islands = placed.islands.map((before): IslandView => {
      const island = frame.islands.find(({ label }) => label === before.label) ?? before;
      const terms = island.members.map((ordinal) => frame.members[ordinal - 1]?.term ?? 0);
      return { ...before, reached: island.reached, ability: islandAbility(frame, island), term: Math.max(0, ...terms) };
    });
    return { ...placed, islands };
  }, [placed, frame]);
}

/** Changes when the labels of islands must be placed again. */
export function islandsKey({ islands }: Frame): string {
  return islands.map(({ label, members, needed, hasQuorum }) => [label, needed, hasQuorum, ...members].join()).join(' ');
}

/** An unpartitioned cluster has no island labels, so changes to its members are ignored. */
function isSamePartitioning(a: Frame, b: Frame): boolean {
  const isWhole = a.islands.length < 2 && b.islands.length < 2;
  return (
    a.walls === b.walls &&
    a.cut === b.cut &&
    (isWhole || (a.islands === b.islands && a.members === b.members && a.faults === b.faults))
  );
}

/** Positions everything that a partition adds to the stage. */
export function placePartition(
  frame: Pick<Frame, 'islands' | 'cut' | 'walls'>,
  layout: StageLayout,
  messages: Pick<Messages['stage'], 'groupAbility' | 'oneWay'>,
  hasIslandLabels = true,
  hasListBelow = false,
) {
  const { shape, walls: placedWalls, cells, oneWayArc } = placeNetwork(frame, layout);
  const groups = namedIslands(frame, shape);
  const lines = placedWalls.flatMap((wall) => wall.pieces);
  const captions: Rect[] = [];
  const placerAmong = (walls: readonly Segment[]) =>
    createPlacer({ ring: layout, links: linkSegments(layout), walls, labels: [maximizeButtonRect(layout), ...captions] });
  // Walls choose first, since their buttons have the fewest positions.
  const walls = placedWalls.map((wall): WallView => {
    const place = placerAmong(lines.filter((line) => !wall.pieces.includes(line)));
    const label = wall.isInnermost ? place(wallButton(wall.pieces, layout)) : undefined;
    if (label !== undefined) captions.push(label);
    const isMovable = shape.type === 'groups' && shape.groups.length === 2 && wall.pieces.length === 1;
    return { ...wall, name: separatedIslands(wall.sides, groups, layout), label, isMovable };
  });
  const oneWay = oneWayArc && {
    ...oneWayArc,
    label: placerAmong(oneWayArc.pieces)(oneWayLabel(oneWayArc, messages.oneWay, layout)),
  };
  if (oneWay?.label !== undefined) captions.push(oneWay.label);
  const withAreas = groups.map((island) => ({ ...island, ...islandArea(island, groups, cells, layout) }));
  const islands = withAreas
    .toSorted((a, b) => a.members.length - b.members.length)
    .map((island) => {
      const areas = withAreas.flatMap((other) =>
        other === island || other.polygon === undefined || (other.hasQuorum && !other.walled) ? [] : [other.polygon],
      );
      const caption = hasIslandLabels
        ? placerAmong(lines)(islandLabel(island, Object.values(messages.groupAbility), areas, layout, hasListBelow))
        : undefined;
      if (caption !== undefined) captions.push(caption);
      return { ...island, caption };
    });
  const shaded = islands.flatMap(({ hasQuorum, polygon, members }) =>
    hasQuorum || polygon === undefined ? [] : [{ polygon, members }],
  );
  const lettered = islands.every((island) => island.walled) ? [] : islands;
  // A stopped member is in no island. Where no wall shows its side, it has the letter of the others there.
  const sides = walls.length === 0 && shape.type === 'groups' ? shape.groups : [];
  const bySide = sides.flatMap((side) =>
    lettered.flatMap(({ label, members }) => (members.some((member) => side.includes(member)) ? { label, members: side } : [])),
  );
  return {
    islands,
    walls,
    lines,
    oneWay,
    captions,
    shaded: shaded.map(({ polygon }) => polygon),
    shadedMembers: new Set(shaded.flatMap(({ members }) => members)),
    letters: new Map([...bySide, ...lettered].flatMap(({ label, members }) => members.map((member) => [member, label] as const))),
  };
}
