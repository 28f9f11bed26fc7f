/** Draws partitions: the shading and labels of islands, walls with their remove buttons, the one-way arc, and a drag's preview. */

import { AnimatePresence, m } from 'framer-motion';
import { deepEqual, memberName } from '../../../../base/index.ts';
import { type Frame, type IslandAbility, islandAbility } from '../../../../view/index.ts';
import type { Links } from '../../../../workers/index.ts';
import { useMessages } from '../../../core/appContext.tsx';
import { useDisclosure } from '../../../core/disclosureContext.tsx';
import { useFrame } from '../../../core/hooks.ts';
import { linksAcross } from '../../../core/run/linkLists.ts';
import { termHue } from '../../../core/theme/termHue.ts';
import type { StageLayout } from '../geometry/layout.ts';
import { type Point, segmentsOf } from '../geometry/primitives.ts';
import { round, roundedPath, segmentsPath } from '../geometry/svgPaths.ts';
import { useTransitionMs } from '../geometry/useLayoutTransition.ts';
import type { IslandCaption } from '../plan/partitionLabels.ts';
import type { IslandView, OneWayView, WallView } from '../plan/placePartition.ts';
import type { DragPreview } from './useStageDrag.ts';
import styles from './Walls.module.css';

/** Shades the islands that have no quorum. */
export function IslandShading({ islands }: { readonly islands: readonly IslandView[] }) {
  const duration = useTransitionMs() / 1000;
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
              transition={{ duration }}
            />
          ),
      )}
    </AnimatePresence>
  );
}

/**
 * Labels each island with its letter, its quorum dots and, if that is certain, whether it can commit. During an exercise, only the
 * letter is shown.
 */
export function IslandLabels({ islands, layout }: { readonly islands: readonly IslandView[]; readonly layout: StageLayout }) {
  const messages = useMessages().stage;
  const views = useFrame((frame) => islands.map((island) => ({ ...island, ...statusOf(frame, island) })), deepEqual);
  const { explanations } = useDisclosure();
  const isOneOf = (caption: IslandCaption, ...forms: IslandCaption['form'][]) => explanations && forms.includes(caption.form);
  return views.map(
    ({ label, term, hasQuorum, needed, reached, ability, caption }) =>
      caption && (
        <div
          key={label}
          className={styles.island}
          data-island-label={label}
          data-hue={termHue(term)}
          data-quorum={explanations ? hasQuorum : undefined}
          data-form={caption.form}
          style={{ left: caption.x, top: caption.y, width: caption.width, fontSize: layout.fontSize }}
          aria-hidden="true"
        >
          <b>{caption.form === 'name' ? messages.side(label) : label}</b>
          {isOneOf(caption, 'line', 'stacked', 'brief') && (
            <span className={styles.dots}>
              {Array.from({ length: needed }, (_, i) => (
                // biome-ignore lint/suspicious/noArrayIndexKey: dots have no identity other than their position
                <i key={i} data-filled={i < reached} />
              ))}
            </span>
          )}{' '}
          {isOneOf(caption, 'line', 'stacked', 'status') && ability !== 'uncertain' && (
            <b className={styles.capability}>{messages.groupAbility[ability]}</b>
          )}
        </div>
      ),
  );
}

/** The highest term in the island gives its dots their hue. */
function statusOf(frame: Frame, { label, members }: IslandView): { term: number; reached: number; ability: IslandAbility } {
  const island = frame.islands.find((each) => each.label === label);
  const term = Math.max(0, ...members.map((ordinal) => frame.members[ordinal - 1]?.term ?? 0));
  return { term, reached: island?.reached ?? 0, ability: island ? islandAbility(frame, island) : 'uncertain' };
}

export function Walls({ walls, onRemove }: { readonly walls: readonly WallView[]; readonly onRemove: (links: Links) => void }) {
  const messages = useMessages().stage;
  const duration = useTransitionMs() / 1000;
  return (
    <AnimatePresence>
      {walls.map((wall) => {
        const { label } = wall;
        const id = wall.sides
          .map((side) => side.toSorted())
          .sort()
          .join('|');
        return (
          <m.g key={id} data-wall={id} data-wall-grip={wall.isMovable || undefined} exit={{ opacity: 1 }} transition={{ duration }}>
            <m.path
              className={styles.wall}
              d={segmentsPath(wall.pieces)}
              // With the default spacing a second dash starts at the end of the path, where its cap is drawn as a dot.
              initial={{ pathLength: 0, pathSpacing: 1 }}
              animate={{ pathLength: 1, pathSpacing: 1 }}
              exit={{ pathLength: 0 }}
              transition={{ duration, ease: 'easeOut' }}
            />
            {label && (
              <m.g
                className={styles.label}
                role="button"
                data-control
                tabIndex={0}
                aria-label={messages.removeWall(wall.name)}
                initial={{ opacity: 0 }}
                animate={{ opacity: 1 }}
                exit={{ opacity: 0 }}
                transition={{ duration }}
                onClick={() => onRemove(linksAcross(wall.sides))}
                onKeyDown={(event) => {
                  if (event.key !== 'Enter' && event.key !== ' ' && event.key !== 'Delete') return;
                  event.preventDefault();
                  onRemove(linksAcross(wall.sides));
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

/**
 * The invisible area by which a wall is dragged. It lies below the links, so that a link can be clicked where the wall crosses it.
 */
export function WallGrip({ walls: [wall] }: { readonly walls: readonly WallView[] }) {
  return wall?.isMovable && <path className={styles.grip} data-wall-grip d={segmentsPath(wall.pieces)} />;
}

/** The one mark for all that a member cannot send, or cannot receive. */
export function OneWayArc({ pieces, label, fontSize }: OneWayView & { readonly fontSize: number }) {
  const messages = useMessages().stage;
  return (
    <g className={styles.oneWay} data-one-way>
      <path d={segmentsPath(pieces)} />
      {label && (
        <text x={label.x} y={label.y + fontSize} fontSize={fontSize}>
          {messages.oneWay}
        </text>
      )}
    </g>
  );
}

/** The outline that follows the pointer while a member is dragged. */
export function DraggedMember({ ordinal, x, y, radius }: Point & { readonly ordinal: number; readonly radius: number }) {
  return (
    <g className={styles.dragged} transform={`translate(${x} ${y})`} data-dragged-member={ordinal}>
      <circle r={radius} />
      <text fontSize={Math.max(12, 0.7 * radius)}>{memberName(ordinal)}</text>
    </g>
  );
}

/** The walls that a drag would leave, and the path that the pointer has drawn. */
export function DraftWalls({ gesture, trail }: DragPreview) {
  return (
    <>
      <path className={styles.trail} d={segmentsPath(segmentsOf(trail))} />
      {gesture.lines.length > 0 && <path className={styles.draft} data-draft-wall d={segmentsPath(gesture.lines)} />}
    </>
  );
}
