/** An SVG thumbnail of a cluster that shows the leader, crashed members and cut links, in the theme's colours. */

import type { ThumbnailData } from '../../core/stores/thumbnailData.ts';
import { termHue } from '../../core/theme/termHue.ts';
import { arrangements } from '../../regions/stage/geometry/memberArrangements.ts';
import { crownPath } from '../../regions/stage/geometry/svgPaths.ts';
import styles from './ClusterThumbnail.module.css';

const WIDTH = 88;
const HEIGHT = 56;
const MARGIN = { side: 16, top: 15, bottom: 10 };

/** @param members the cluster size, used if there is no `sketch` */
export function ClusterThumbnail({ sketch, members }: { readonly sketch: ThumbnailData | undefined; readonly members: number }) {
  const count = sketch?.members.length ?? members;
  const radius = count > 5 ? 4.5 : 6;
  const positions = (arrangements(count, false)[0] ?? []).map(
    ([x, y]) => [MARGIN.side + x * (WIDTH - 2 * MARGIN.side), MARGIN.top + y * (HEIGHT - MARGIN.top - MARGIN.bottom)] as const,
  );
  const isCut = (a: number, b: number) => sketch?.cut.some(([from, to]) => from === a && to === b) === true;
  const links = positions.flatMap(([x1, y1], a) =>
    positions.slice(a + 1).flatMap(([x2, y2], i) => (isCut(a, a + 1 + i) ? [] : `M${x1} ${y1}L${x2} ${y2}`)),
  );
  return (
    <svg className={styles.stamp} viewBox={`0 0 ${WIDTH} ${HEIGHT}`} aria-hidden="true">
      <path className={styles.link} d={links.join('')} />
      {positions.map(([x, y], i) => {
        const { term = 0, is = 'follower' } = sketch?.members[i] ?? {};
        return (
          <g key={`${x} ${y}`} className={styles.member} transform={`translate(${x} ${y})`} data-is={is} data-hue={termHue(term)}>
            <circle r={radius} />
            {is === 'leader' && <path d={crownPath(radius * 1.7)} transform={`translate(0 ${-radius - 1.5})`} />}
          </g>
        );
      })}
    </svg>
  );
}
