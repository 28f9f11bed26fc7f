/** Draws the labels of link faults. */
import { useMemo } from 'react';
import type { StageLayout } from '../geometry/layout.ts';
import { lineHeight } from '../geometry/memberBounds.ts';
import type { Rect, Segment } from '../geometry/primitives.ts';
import { round } from '../geometry/svgPaths.ts';
import styles from './PeerLink.module.css';
import { placeFaultLabels } from './placeFaultLabels.ts';
import { useFaultLabels } from './useFaultLabels.ts';

export interface FaultLabelsProps {
  readonly layout: StageLayout;
  readonly walls: readonly Segment[];
  /** The labels of walls and islands. */
  readonly occupied: readonly Rect[];
}

export function usePlacedFaultLabels({ layout, walls, occupied }: FaultLabelsProps): ReturnType<typeof placeFaultLabels> {
  const labels = useFaultLabels();
  return useMemo(() => placeFaultLabels(labels, layout, walls, occupied), [labels, layout, walls, occupied]);
}

export function FaultLabels(props: FaultLabelsProps) {
  const { layout } = props;
  return usePlacedFaultLabels(props).map(({ x, y, width, height, text, isSetting }) => (
    <g
      key={`${x} ${y}`}
      className={styles.faultLabel}
      transform={`translate(${round(x)} ${round(y)})`}
      data-fault-label
      data-setting={isSetting}
    >
      <rect width={round(width)} height={round(height)} rx={4} />
      {text.split('\n').map((line, i) => (
        <text key={line} x={round(width / 2)} y={round(i * lineHeight(layout) + layout.fontSize)} fontSize={layout.fontSize}>
          {line}
        </text>
      ))}
    </g>
  ));
}
