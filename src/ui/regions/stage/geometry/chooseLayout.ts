/** Chooses the size of the members and the room for named clients, which take precedence over revisions and mini logs. */
import { layoutStage, type StageLayout } from './layout.ts';
import { CLIENT_LINES } from './memberBounds.ts';
import type { Box } from './primitives.ts';
import { hasRoomForWall } from './ring.ts';

/** See `layoutStage`. */
interface LayoutRequest {
  readonly ordinals: readonly number[];
  /** The neighbours on one side of a wall. */
  readonly side: readonly number[];
  readonly box: Box;
  readonly base: number;
  readonly charWidth: number;
  readonly hasMiniLogs: boolean;
  readonly hasRevisions: boolean;
  /** Up to three members are drawn larger, if there is room. */
  readonly isEnlarged: boolean;
  /** The most named clients that one member has at a time. */
  readonly namedClients: number;
  /** The clients are listed below the box, and need no room in it. */
  readonly hasClientList: boolean;
}

/** Base radii of an enlarged picture, px, and the share of it that a member must keep. */
const LARGE_BASES = [96, 84, 72, 65];
const MIN_RADIUS_SHARE = 0.6;

/** On a crowded ring, a small side lies too near its neighbours for a straight wall, and is set apart. */
export function chooseLayout(request: LayoutRequest): StageLayout {
  const regular = chooseSizes(request, []);
  return hasRoomForWall(regular, request.side) ? regular : chooseSizes(request, request.side);
}

function chooseSizes(request: LayoutRequest, apart: readonly number[]): StageLayout {
  const { ordinals, box, base, charWidth, hasMiniLogs, hasRevisions, isEnlarged, namedClients } = request;
  if (request.hasClientList) return layoutStage(ordinals, box, base, charWidth, hasMiniLogs, false, 0, apart);
  const attempt = (size: number, lines: number) =>
    layoutStage(
      ordinals,
      box,
      size,
      charWidth,
      hasMiniLogs,
      hasRevisions && namedClients === 0,
      Math.max(CLIENT_LINES.plain, namedClients * lines),
      apart,
    );
  // An enlarged picture has no mini logs.
  if (isEnlarged && ordinals.length <= 3 && !hasMiniLogs)
    for (const size of LARGE_BASES.filter((each) => each > base)) {
      const layout = attempt(size, CLIENT_LINES.named);
      if (layout.detail === 'role' && layout.radius >= MIN_RADIUS_SHARE * size) return layout;
    }
  if (namedClients > 0) {
    const roomy = attempt(base, CLIENT_LINES.named);
    if (['full', 'role', 'narrow'].includes(roomy.detail) && !roomy.small) return roomy;
    const compact = attempt(base, CLIENT_LINES.plain);
    if (['full', 'role', 'narrow', 'client'].includes(compact.detail)) return compact;
  }
  return attempt(base, 0);
}
