/** Derives the view models of islands and walls from the frame, memoized because placing their labels is expensive. */
import { useMemo } from 'react';
import { type Frame, type Island, islandPower } from '../../../../view/index.ts';
import { useMessages } from '../../../core/appContext.tsx';
import { useFrame } from '../../../core/hooks.ts';
import type { StageLayout } from '../geometry/layout.ts';
import type { Point, Rect } from '../geometry/primitives.ts';
import { placeWall } from '../geometry/wallPosition.ts';
import { type IslandArea, islandAreas, separatedIslands, wallLabelPosition, wallLabelSize } from './islandLayout.ts';
import type { IslandView, WallView } from './Walls.tsx';

export interface PartitionViews {
  readonly islands: readonly IslandView[];
  readonly walls: readonly WallView[];
  /** Rectangles of the island and wall labels, which other text must avoid. */
  readonly captions: readonly Rect[];
  /** Areas and members of the islands without a quorum, which are shaded. */
  readonly sunk: readonly (readonly Point[])[];
  readonly sunkMembers: ReadonlySet<number>;
}

export function usePartitionViews(layout: StageLayout): PartitionViews {
  const messages = useMessages().stage;
  const frame = useFrame((current) => current, isSamePartitioning);
  const areas = useIslandAreas(frame, layout);
  const islands = useIslands(frame, areas);
  const walls = useWalls(frame, layout, areas, messages.wall, messages.split);
  return useMemo(() => {
    const withoutQuorum = islands.filter((island) => !island.hasQuorum);
    return {
      islands,
      walls,
      captions: [...islands.map((island) => island.ground.name), ...walls.map((wall) => wall.label)],
      sunk: withoutQuorum.map((island) => island.ground.polygon),
      sunkMembers: new Set(withoutQuorum.flatMap((island) => island.members)),
    };
  }, [islands, walls]);
}

/** An unpartitioned cluster has no island labels, so changes to its members are ignored. */
function isSamePartitioning(a: Frame, b: Frame): boolean {
  const isWhole = a.islands.length < 2 && b.islands.length < 2;
  return a.walls === b.walls && (isWhole || (a.islands === b.islands && a.members === b.members && a.cut === b.cut));
}

type IslandsWithArea = readonly (Island & { readonly ground: IslandArea })[];

/** Recomputed only when the islands' composition changes, since `frame.members` changes with every message. */
function useIslandAreas({ islands, walls }: Frame, layout: StageLayout): IslandsWithArea {
  const islandsKey = islands
    .map(({ label, members, needed, hasQuorum }) => [label, needed, hasQuorum, ...members].join())
    .join(' ');
  // biome-ignore lint/correctness/useExhaustiveDependencies: `islandsKey` covers the fields of `islands` that matter here
  return useMemo(() => {
    if (islands.length < 2) return [];
    const lines = walls.map((wall) => placeWall(wall, layout));
    return islandAreas(islands, lines, layout).map((ground, i) => ({ ...(islands[i] as Island), ground })); // same order
  }, [islandsKey, walls, layout]);
}

function useIslands({ islands, members, cut, config }: Frame, areas: IslandsWithArea): readonly IslandView[] {
  return useMemo(
    () =>
      areas.map(({ ground, ...before }): IslandView => {
        const island = islands.find(({ label }) => label === before.label) ?? before;
        const terms = island.members.map((ordinal) => members[ordinal - 1]?.term ?? 0);
        return {
          label: island.label,
          members: island.members,
          needed: island.needed,
          reached: island.reached,
          hasQuorum: island.hasQuorum,
          power: islandPower({ members, cut, config }, island),
          term: Math.max(0, ...terms),
          ground,
        };
      }),
    [islands, areas, members, cut, config],
  );
}

function useWalls(
  frame: Frame,
  layout: StageLayout,
  islands: IslandsWithArea,
  plain: string,
  split: (sides: string) => string,
): readonly WallView[] {
  const { walls } = frame;
  return useMemo(() => {
    const captions = islands.map((island) => island.ground.name);
    return walls.map((wall): WallView => {
      const segment = placeWall(wall, layout);
      const sides = separatedIslands(segment, islands, layout);
      const size = wallLabelSize(sides === '' ? plain : split(sides), layout);
      const label = wallLabelPosition(segment, size, captions, layout);
      captions.push(label);
      return { id: wall.id, segment, sides, scale: layout.scale, label };
    });
  }, [walls, layout, islands, plain, split]);
}
