/** The two-line caption, role above term, that replaces a member's label on a small stage. */
import { CAPTION } from '../geometry/captionSides.ts';
import type { MemberPosition, StageLayout } from '../geometry/layout.ts';
import { round } from '../geometry/svgPaths.ts';
import styles from './MemberLabel.module.css';

interface CaptionProps {
  readonly layout: StageLayout;
  readonly side: MemberPosition['side'];
  /** The role name; '' = none. */
  readonly word: string;
  readonly term: string;
}

export function MemberCaption({ layout, side, word, term }: CaptionProps) {
  const { scale, outer } = layout;
  const [line, size] = [CAPTION.line * scale, CAPTION.size * scale];
  const lines = word === '' ? [term] : [word, term];
  const x = { right: outer + 5, left: -outer - 5, below: 0, above: 0 }[side];
  // At the side the lines are centred vertically; above or below they adjoin the ring.
  const top = {
    right: (-lines.length * line) / 2,
    left: (-lines.length * line) / 2,
    below: outer,
    above: -outer - 15 - lines.length * line,
  }[side];
  return (
    <g className={styles.label} data-caption={side}>
      {lines.map((text, i) => (
        <text
          key={text}
          className={word !== '' && i === 0 ? styles.word : styles.term}
          x={round(x)}
          y={round(top + i * line + size * 0.92)}
          textAnchor={side === 'right' ? 'start' : side === 'left' ? 'end' : 'middle'}
          fontSize={size}
        >
          {text}
        </text>
      ))}
    </g>
  );
}
