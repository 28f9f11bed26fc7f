/** The tally at the leader, which fills as the acknowledgements of a write arrive. The row of phases has its text version. */
import { useMessages } from '../../core/appContext.tsx';
import { usePhaseRow } from '../../core/playhead/usePhaseRow.ts';
import { termHue } from '../../core/theme/termHue.ts';
import { useClientCards } from './clients/ClientLayer.tsx';
import { lineHeight } from './geometry/memberBounds.ts';
import { round } from './geometry/svgPaths.ts';
import { DOT_PITCH, SIDE_WIDTH } from './plan/placeTally.ts';
import styles from './Tally.module.css';

export function Tally({ fontSize }: { readonly fontSize: number }) {
  const texts = useMessages().phases.tally;
  const tally = usePhaseRow((row) => row.tally);
  const place = useClientCards().tally;
  if (tally === undefined || place === undefined) return undefined;
  const { counts, isCommitted } = tally;
  const { width, height, hasWords, anchor } = place;
  const isJoint = counts.length > 1;
  const indent = isJoint ? SIDE_WIDTH * fontSize : 0;
  const left = (width + indent - Math.max(...counts.map(({ needed }) => needed)) * DOT_PITCH * fontSize) / 2;
  const middleOf = (row: number) => 3 + (row + (hasWords ? 1.5 : 0.5)) * lineHeight({ fontSize });
  const textAt = (x: number, row: number) => ({ x: round(x), y: round(middleOf(row) + 0.35 * fontSize), fontSize });
  const needs = isJoint ? texts.needsBoth : texts.needs(counts[0]?.needed ?? 0);
  return (
    <g
      className={styles.tally}
      transform={`translate(${round(place.x)} ${round(place.y)})`}
      aria-hidden
      data-tally={tally.leader}
      data-committed={isCommitted}
      data-hue={termHue(tally.term)}
    >
      <path d={`M${round(anchor.x - place.x)} ${round(anchor.y - place.y)}L${round(width / 2)} ${height / 2}`} />
      <rect width={round(width)} height={height} rx={6} />
      {hasWords && <text {...textAt(width / 2, -1)}>{texts.entry(tally.index)}</text>}
      {counts.map(({ have, needed }, row) => (
        <g key={texts.sides[row]}>
          {isJoint && <text {...textAt(left - indent / 2, row)}>{texts.sides[row]}</text>}
          {Array.from({ length: needed }, (_, i) => {
            const x = round(left + (i + 0.5) * DOT_PITCH * fontSize);
            return <circle key={x} cx={x} cy={middleOf(row)} r={round(0.4 * fontSize)} data-filled={i < have} />;
          })}
        </g>
      ))}
      {hasWords && <text {...textAt(width / 2, counts.length)}>{isCommitted ? texts.committed : needs}</text>}
    </g>
  );
}
