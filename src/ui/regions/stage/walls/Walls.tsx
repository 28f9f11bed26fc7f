/** Draws partitions: the shading and labels of islands, and walls with their remove buttons. */
import { AnimatePresence, m } from 'framer-motion';
import type { IslandAbility, WallFrame } from '../../../../view/index.ts';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { useDisclosure } from '../../../core/disclosureContext.tsx';
import { termHue } from '../../../core/theme/termHue.ts';
import type { StageLayout } from '../geometry/layout.ts';
import type { Point, Rect, Segment } from '../geometry/primitives.ts';
import { polygonPath, round, roundedPath } from '../geometry/svgPaths.ts';
import type { IslandArea } from './islandLayout.ts';
import type { IslandCaption } from './partitionLabels.ts';
import styles from './Walls.module.css';

export interface IslandView extends IslandArea {
  readonly label: string;
  readonly members: readonly number[];
  readonly needed: number;
  /** Number of voters in the island that can decide together. */
  readonly reached: number;
  readonly hasQuorum: boolean;
  readonly ability: IslandAbility;
  /** The highest term in the island, which gives its dots their hue. */
  readonly term: number;
  /** Undefined if there is no room for it. */
  readonly caption: IslandCaption | undefined;
}

/** Shades the islands that have no quorum. */
export function IslandShading({ islands }: { readonly islands: readonly IslandView[] }) {
  const { tokens } = useApp();
  return (
    <AnimatePresence>
      {islands.map(
        (island) =>
          !island.hasQuorum &&
          island.polygon !== undefined && (
            <m.path
              key={island.members.join()}
              className={styles.shading}
              data-shading={island.members.join(' ')}
              d={roundedPath(island.polygon, 14)}
              initial={{ opacity: 0 }}
              animate={{ opacity: 1 }}
              exit={{ opacity: 0 }}
              transition={{ duration: tokens.ms('--dur-wall') / 1000 }}
            />
          ),
      )}
    </AnimatePresence>
  );
}

/** Labels each island with its letter, its quorum dots and whether it can commit. */
export function IslandLabels({ islands, layout }: { readonly islands: readonly IslandView[]; readonly layout: StageLayout }) {
  const messages = useMessages().stage;
  if (!useDisclosure().explanations) return undefined;
  return islands.map(
    ({ label, term, hasQuorum, needed, reached, ability, caption }) =>
      caption && (
        <div
          key={label}
          className={styles.island}
          data-island-label={label}
          data-hue={termHue(term)}
          data-quorum={hasQuorum}
          data-form={caption.form}
          style={{ left: caption.x, top: caption.y, width: caption.width, fontSize: layout.fontSize }}
          aria-hidden="true"
        >
          <b>{label}</b>
          {caption.form !== 'status' && (
            <span className={styles.dots}>
              {Array.from({ length: needed }, (_, i) => (
                // biome-ignore lint/suspicious/noArrayIndexKey: dots have no identity other than their position
                <i key={i} data-filled={i < reached} />
              ))}
            </span>
          )}{' '}
          {caption.form !== 'brief' && <b className={styles.capability}>{messages.groupAbility[ability]}</b>}
        </div>
      ),
  );
}

export interface WallView {
  readonly id: number;
  readonly segment: Segment;
  /** The islands that it separates, as `A | B`; '' if none. */
  readonly sides: string;
  readonly links: WallFrame['links'];
  /** Its remove button; undefined if there is no room for one. */
  readonly label: Rect | undefined;
}

export function Walls({ walls, onRemove }: { readonly walls: readonly WallView[]; readonly onRemove: (id: number) => void }) {
  const messages = useMessages().stage;
  const { tokens } = useApp();
  const duration = tokens.ms('--dur-wall') / 1000;
  return (
    <AnimatePresence>
      {walls.map((wall) => {
        const { label } = wall;
        const { from, to } = wall.segment;
        return (
          <m.g key={wall.id} data-wall={wall.id} exit={{ opacity: 1 }} transition={{ duration }}>
            <m.path
              className={styles.wall}
              d={`M${round(from.x)} ${round(from.y)}L${round(to.x)} ${round(to.y)}`}
              initial={{ pathLength: 0 }}
              animate={{ pathLength: 1 }}
              exit={{ pathLength: 0 }}
              transition={{ duration, ease: 'easeOut' }}
            />
            {label && (
              <m.g
                className={styles.label}
                role="button"
                tabIndex={0}
                aria-label={messages.removeWall(wall.sides)}
                initial={{ opacity: 0 }}
                animate={{ opacity: 1 }}
                exit={{ opacity: 0 }}
                transition={{ duration }}
                onClick={() => onRemove(wall.id)}
                onKeyDown={(event) => {
                  if (event.key !== 'Enter' && event.key !== ' ' && event.key !== 'Delete') return;
                  event.preventDefault();
                  onRemove(wall.id);
                }}
              >
                <g transform={`translate(${round(label.x)} ${round(label.y)}) scale(${round(label.width / 24)})`}>
                  <rect width={24} height={24} rx={4} />
                  <path d="M8 8L16 16M8 16L16 8" />
                </g>
              </m.g>
            )}
          </m.g>
        );
      })}
    </AnimatePresence>
  );
}

/** The invisible areas by which walls are dragged. They lie below the links, so that a link can be clicked where a wall crosses it. */
export function WallGrips({ walls }: { readonly walls: readonly WallView[] }) {
  return walls.map(({ id, segment: { from, to } }) => (
    <line key={id} className={styles.grip} data-wall-grip={id} x1={from.x} y1={from.y} x2={to.x} y2={to.y} />
  ));
}

/** The outline that follows the pointer while a member is dragged. */
export function DraggedMember({ ordinal, x, y, radius }: Point & { readonly ordinal: number; readonly radius: number }) {
  return (
    <g className={styles.dragged} transform={`translate(${x} ${y})`} data-dragged-member={ordinal}>
      <circle r={radius} />
      <text fontSize={Math.max(12, 0.7 * radius)}>n{ordinal}</text>
    </g>
  );
}

/** A wall that is being drawn or moved. */
export function DraftWall({ segment }: { readonly segment: Segment }) {
  return <path className={styles.draft} d={polygonPath([segment.from, segment.to]).replace('Z', '')} />;
}
