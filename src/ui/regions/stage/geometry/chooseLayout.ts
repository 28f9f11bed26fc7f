/** Chooses the size of the members, and sets the sides of a wall apart if it needs the room. */
import { layoutStage, type StageLayout } from './layout.ts';
import type { RingLayout } from './layoutTypes.ts';
import type { Box } from './primitives.ts';
import type { RingOptions } from './ring.ts';
import { hasRoomForWall, linesAround } from './wallPosition.ts';

/** See `layoutStage`. */
export interface LayoutRequest extends Omit<RingOptions, 'apart'> {
  readonly ordinals: readonly number[];
  /** The neighbours on one side of a wall. */
  readonly side: readonly number[];
  readonly box: Box;
  readonly base: number;
  readonly charWidth: number;
  /** If present, up to three members are drawn larger, as far as this test allows. */
  readonly mayEnlarge?: ((layout: StageLayout) => boolean) | undefined;
}

/** Base radii of an enlarged picture, px, and the share of it that a member must keep. */
const LARGE_BASES = [96, 84, 72, 65];
const MIN_RADIUS_SHARE = 0.6;
/** On a narrower stage, a wall that bends around a member leaves no room for its client, so the ring makes way instead; px. */
const MIN_WIDTH_FOR_BENT_WALL = 420;

export function chooseLayout({ ordinals, side, box, base, charWidth, mayEnlarge, ...options }: LayoutRequest): StageLayout {
  const larger = mayEnlarge && ordinals.length <= 3 ? LARGE_BASES.filter((each) => each > base) : [];
  const size =
    larger.find((each) => {
      const layout = layoutStage(ordinals, box, each, charWidth, options);
      return (
        layout.detail === 'value' && layout.radius >= MIN_RADIUS_SHARE * each * (options.pageScale ?? 1) && mayEnlarge?.(layout)
      );
    }) ?? base;
  const regular = layoutStage(ordinals, box, size, charWidth, options);
  const others = ordinals.filter((member) => !side.includes(member));
  const canBend = box.width >= MIN_WIDTH_FOR_BENT_WALL;
  const [single] = [side, others].find((group) => canBend && group.length === 1) ?? [];
  const isEnough = (ring: RingLayout) =>
    hasRoomForWall(ring, side) || (single !== undefined && linesAround(single, ring) !== undefined);
  return isEnough(regular)
    ? regular
    : layoutStage(ordinals, box, size, charWidth, { ...options, apart: { members: side, isEnough } });
}
