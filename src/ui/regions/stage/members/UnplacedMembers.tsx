/** Draws each member without a machine as a small circle with a question mark: dashed for a voter, and dotted for a learner. */
import type { UnplacedMembers as Counts } from '../../../../view/index.ts';
import { useMessages } from '../../../core/appContext.tsx';
import { useDisclosure } from '../../../core/disclosureContext.tsx';
import { round } from '../geometry/svgPaths.ts';
import { CIRCLE_PITCH } from '../plan/placeUnplacedMembers.ts';
import type { StagePlan } from '../plan/planStage.ts';
import styles from './UnplacedMembers.module.css';

/** The text for the tooltip and for screen readers. A challenge withholds the remedy. */
export function useUnplacedText(counts: Counts): string | undefined {
  const { count, cause, remedy } = useMessages().unplacedMembers;
  const { solution } = useDisclosure();
  return counts.voters + counts.learners === 0 ? undefined : [count(counts), cause, ...(solution ? [remedy] : [])].join(' ');
}

export function UnplacedMembers({ plan: { layout, unplaced, unplacedMark } }: { readonly plan: StagePlan }) {
  const text = useUnplacedText(unplaced);
  if (unplacedMark === undefined) return undefined;
  const { x, y, width, caption } = unplacedMark;
  const { fontSize } = layout;
  const pitch = CIRCLE_PITCH * fontSize;
  const count = unplaced.voters + unplaced.learners;
  return (
    <g
      className={styles.mark}
      transform={`translate(${round(x + width / 2)} ${round(y + pitch / 2)})`}
      fontSize={fontSize}
      aria-hidden
      data-unplaced-mark
    >
      <title>{text}</title>
      {Array.from({ length: count }, (_, i) => {
        const cx = round((i - (count - 1) / 2) * pitch);
        return (
          <g key={cx} transform={`translate(${cx} 0)`}>
            <circle r={round(0.44 * pitch)} data-learner={i >= unplaced.voters} />
            <text dy="0.35em">?</text>
          </g>
        );
      })}
      <text y={round(pitch / 2 + fontSize)}>{caption}</text>
    </g>
  );
}
