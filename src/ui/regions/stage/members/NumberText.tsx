/** The term or the revision inside a member, below its name. The number is a text of its own, so that it can roll. */
import { memo } from 'react';
import { clamp } from '../../../../base/index.ts';
import { AnimatedChange } from '../../../components/AnimatedChange.tsx';
import { useMessages } from '../../../core/appContext.tsx';
import { textWidth } from '../../../core/format/textWidth.ts';
import { fits } from '../geometry/fitText.ts';
import type { StageLayout } from '../geometry/layout.ts';
import { round } from '../geometry/svgPaths.ts';
import { termLine } from './LeaderMarkAndName.tsx';
import styles from './MemberNode.module.css';

/** For a long number in a small member. */
export const ABBREVIATIONS = { term: 'T', revision: 'r' } as const;

/** The letters of a text that would touch the ring move closer together by up to this much, em. */
const MAX_TIGHTENING = 0.06;

interface NumberTextProps {
  readonly kind: 'term' | 'revision';
  readonly value: number;
  readonly layout: StageLayout;
}

export const NumberText = memo(function NumberText({ kind, value, layout }: NumberTextProps) {
  const { fontSize, baseline, width } = termLine(layout);
  const font = { ...layout, fontSize };
  const number = String(value);
  const full = useMessages().stage[kind](value);
  const maxTightening = MAX_TIGHTENING * fontSize;
  const whole = fits(full, width + maxTightening * full.length, font) ? full : ABBREVIATIONS[kind] + number;
  const word = whole.slice(0, -number.length);
  const spacing = clamp((width - textWidth(whole, font, 500)) / whole.length, -maxTightening, 0);
  const widthOf = (text: string): number => textWidth(text, font, 500) + spacing * text.length;
  const start = -widthOf(whole) / 2;
  const endOf = (text: string) => round(start + widthOf(text));
  return (
    <g className={styles.term} letterSpacing={round(spacing)} data-member-term={kind === 'term' || undefined}>
      <text x={endOf(word.trim())} y={baseline} fontSize={fontSize} textAnchor="end">
        {word}
      </text>
      <AnimatedChange key={kind} value={value} keyframes={{ y: [fontSize, 0], opacity: [0, 1] }}>
        <text x={endOf(word)} y={baseline} fontSize={fontSize} fontWeight={700}>
          {number}
        </text>
      </AnimatedChange>
    </g>
  );
});
