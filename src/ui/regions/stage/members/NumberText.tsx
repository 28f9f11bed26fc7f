/** The term or the revision inside a member, below its name. The number is a text of its own, so that it can roll. */
import { memo } from 'react';
import { useMessages } from '../../../core/appContext.tsx';
import type { StageLayout } from '../geometry/layout.ts';
import { round } from '../geometry/svgPaths.ts';
import { textWidth } from '../geometry/textWidth.ts';
import { AnimatedChange } from './AnimatedChange.tsx';
import { FittedText } from './FittedText.tsx';
import { termLine } from './LeaderMarkAndName.tsx';
import styles from './MemberNode.module.css';

interface NumberTextProps {
  readonly kind: 'term' | 'revision';
  readonly value: number;
  readonly layout: StageLayout;
}

export const NumberText = memo(function NumberText({ kind, value, layout }: NumberTextProps) {
  const { fontSize, baseline, width } = termLine(layout);
  const font = { ...layout, fontSize };
  const number = String(value);
  const whole = useMessages().stage[kind](value);
  const word = whole.slice(0, -number.length);
  const condensing = Math.min(1, width / textWidth(whole, font));
  const widthOf = (text: string) => textWidth(text, font) * condensing;
  const split = widthOf(word) - widthOf(whole) / 2;
  const part = (text: string) => ({ text, y: baseline, maxWidth: widthOf(text), layout: font });
  return (
    <g className={styles.term} data-member-term={kind === 'term' || undefined}>
      <FittedText x={round(split - widthOf(' '))} textAnchor="end" {...part(word.trim())}>
        {word}
      </FittedText>
      <AnimatedChange key={kind} value={value} keyframes={{ y: [fontSize, 0], opacity: [0, 1] }}>
        <FittedText x={round(split)} fontWeight={700} {...part(number)} />
      </AnimatedChange>
    </g>
  );
});
