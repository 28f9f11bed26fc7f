/** Names the newest message rule of a link. It runs along the link, because horizontal labels of neighbouring links would overlap. */
import { estimateTextWidth } from '../../../core/format/estimateTextWidth.ts';
import type { StageLayout } from '../geometry/layout.ts';
import { along, type Segment } from '../geometry/primitives.ts';
import { round } from '../geometry/svgPaths.ts';
import { lengthOf } from './LinkLine.tsx';
import styles from './PeerLink.module.css';

/** The average width of a character of the label, px at scale 1. */
const CHAR_WIDTH = 6.6;

interface RuleLabelProps {
  /** As in `LinkView`. */
  readonly rules: string;
  readonly segment: Segment;
  readonly layout: StageLayout;
}

export function RuleLabel({ rules, segment, layout: { scale, glyph, box } }: RuleLabelProps) {
  const labels = rules.split('\n');
  const newest = labels.at(-1) ?? '';
  const more = labels.length > 1 ? ` +${labels.length - 1}` : '';
  const fits = estimateTextWidth(newest + more) * CHAR_WIDTH * scale <= lengthOf(segment);
  const { from, to } = segment;
  const { x, y } = along(segment, 0.5);
  // Between -90° and 90°, so that it is never upside down.
  const angle = Math.atan((to.y - from.y) / (to.x - from.x || 1e-6));
  // On the outer side, clear of passing messages and of the latency label.
  const isBelow = (x - box.width / 2) * -Math.sin(angle) + (y - box.height / 2) * Math.cos(angle) > 0;
  return (
    <text
      className={styles.delayLabel}
      transform={`translate(${round(x)} ${round(y)}) rotate(${round((angle * 180) / Math.PI)})`}
      y={round(isBelow ? glyph / 2 + 11 * scale : -glyph / 2 - 3 * scale)}
      fontSize={12 * scale}
    >
      {(fits ? newest : newest.split(' ')[0]) + more}
    </text>
  );
}
