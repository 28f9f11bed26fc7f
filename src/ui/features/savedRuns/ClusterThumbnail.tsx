/** An SVG thumbnail of a cluster that shows the leader, crashed members and cut links, in the theme's colours. */

import type { ThumbnailData } from '../../core/run/thumbnailData.ts';
import { termHue } from '../../core/theme/termHue.ts';
import { ringPoints } from '../../regions/stage/geometry/ring.ts';
import { leaderMarkPath } from '../../regions/stage/geometry/svgPaths.ts';
import styles from './ClusterThumbnail.module.css';

const WIDTH = 88;
const HEIGHT = 56;
/** The centre and the radii of the ring. */
const RING = { x: WIDTH / 2, y: 32, radiusX: 27, radiusY: 18 };

/** @param members the cluster size, used if there is no `thumbnail` */
export function ClusterThumbnail({
  thumbnail,
  members,
}: {
  readonly thumbnail: ThumbnailData | undefined;
  readonly members: number;
}) {
  const count = thumbnail?.members.length ?? members;
  const radius = count > 5 ? 4.5 : 6;
  const positions = ringPoints(count).map(({ x, y }) => [RING.x + x * RING.radiusX, RING.y + y * RING.radiusY] as const);
  const isCut = (a: number, b: number) => thumbnail?.cut.some(([from, to]) => from === a && to === b) === true;
  const links = positions.flatMap(([x1, y1], a) =>
    positions.slice(a + 1).flatMap(([x2, y2], i) => (isCut(a, a + 1 + i) ? [] : `M${x1} ${y1}L${x2} ${y2}`)),
  );
  return (
    <svg className={styles.thumbnail} viewBox={`0 0 ${WIDTH} ${HEIGHT}`} aria-hidden="true">
      <path className={styles.link} d={links.join('')} />
      {positions.map(([x, y], i) => {
        const { term = 0, is = 'follower' } = thumbnail?.members[i] ?? {};
        return (
          <g key={`${x} ${y}`} className={styles.member} transform={`translate(${x} ${y})`} data-role={is} data-hue={termHue(term)}>
            <circle r={radius} />
            {is === 'leader' && <path d={leaderMarkPath(radius * 1.7)} transform={`translate(0 ${-radius - 1.5})`} />}
          </g>
        );
      })}
    </svg>
  );
}
