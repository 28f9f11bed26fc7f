/** Draws the labels of link faults. Screen readers find the same facts in the names of the links. */
import { lineHeight } from '../geometry/memberBounds.ts';
import { round } from '../geometry/svgPaths.ts';
import type { StagePlan } from '../plan/planStage.ts';
import styles from './PeerLink.module.css';

export function FaultLabels({ plan: { layout, faultLabels } }: { readonly plan: StagePlan }) {
  return faultLabels.map(({ x, y, width, height, text, isSetting }) => (
    <g
      key={`${x} ${y}`}
      className={styles.faultLabel}
      transform={`translate(${round(x)} ${round(y)})`}
      aria-hidden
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
