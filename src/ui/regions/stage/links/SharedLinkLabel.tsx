/** Names the faults that many links share, in the middle of the ring, under a heading that says how many. */
import type { ReactNode } from 'react';
import { useMessages } from '../../../core/appContext.tsx';
import type { StageLayout } from '../geometry/layout.ts';
import { round } from '../geometry/svgPaths.ts';
import styles from './PeerLink.module.css';
import type { SharedLabels } from './sharedLabels.ts';

/** In px at scale 1. */
const LINE_HEIGHT = 14;

interface SharedLinkLabelProps {
  readonly shared: SharedLabels;
  /** The number of links on the stage. */
  readonly total: number;
  readonly layout: StageLayout;
}

export function SharedLinkLabel({
  shared: { rules, latency },
  total,
  layout: { members, scale },
}: SharedLinkLabelProps): ReactNode {
  const { latency: latencyText, onLinks } = useMessages().stage;
  const labels = latency === undefined ? [...rules] : [...rules, [latencyText(latency.time / 1_000), latency.links] as const];
  const lines = [...new Set(labels.map(([, links]) => links))].flatMap((count) => [
    onLinks(count, total),
    ...labels.filter(([, links]) => links === count).map(([label]) => label),
  ]);
  const x = members.reduce((sum, member) => sum + member.x, 0) / members.length;
  const y = members.reduce((sum, member) => sum + member.y, 0) / members.length;
  return lines.map((line, i) => (
    <text
      key={line}
      className={`${styles.delayLabel} ${styles.shared}`}
      x={round(x)}
      y={round(y + (4 + (i - (lines.length - 1) / 2) * LINE_HEIGHT) * scale)}
      fontSize={12 * scale}
    >
      {line}
    </text>
  ));
}
