/** The caption of up to two lines that replaces a member's label on a small stage. */
import { estimateTextWidth } from '../../../core/format/estimateTextWidth.ts';
import type { StageLayout } from '../geometry/layout.ts';
import { CAPTION, labelAlignment } from '../geometry/memberBounds.ts';
import type { Rect } from '../geometry/primitives.ts';
import { round } from '../geometry/svgPaths.ts';
import styles from './MemberLabel.module.css';

interface CaptionProps {
  readonly layout: StageLayout;
  /** Relative to the member's centre. */
  readonly rect: Rect;
  /** The role name; '' = none. */
  readonly roleText: string;
  /** Shown if the role name leaves a line free; '' = none. */
  readonly term: string;
}

/** The number of Latin characters that fit on a line. */
const LINE_LENGTH = 9;

export function MemberCaption({ layout: { scale, charWidth }, rect, roleText, term }: CaptionProps) {
  const [line, size] = [CAPTION.line * scale, CAPTION.size * scale];
  const lines = [...wrapCaption(roleText), term].filter((text) => text !== '').slice(0, 2);
  const align = labelAlignment(rect);
  const top = rect.y + align.y * (rect.height - lines.length * line);
  return (
    <g className={styles.label} data-caption>
      {lines.map((text, i) => (
        <text
          key={text}
          className={text === term ? styles.term : styles.role}
          x={round(rect.x + align.x * rect.width)}
          y={round(top + i * line + size * 0.92)}
          textAnchor={align.anchor}
          fontSize={size}
          // Condenses a line that is still too long, as in a wide fallback font.
          textLength={estimateTextWidth(text) * charWidth > LINE_LENGTH + 1 ? rect.width : undefined}
          lengthAdjust="spacingAndGlyphs"
        >
          {text}
        </text>
      ))}
    </g>
  );
}

/** Breaks a long text into the two most even lines: after a space, a hyphen or a CJK character. */
export function wrapCaption(text: string): readonly string[] {
  if (estimateTextWidth(text) <= LINE_LENGTH) return [text];
  const widthOf = (lines: readonly string[]) => Math.max(...lines.map(estimateTextWidth));
  return [...text.matchAll(/[ \-\u2e80-\uffff]/g)]
    .map(({ index }) => [text.slice(0, index + 1).trim(), text.slice(index + 1).trim()])
    .reduce((best, lines) => (widthOf(lines) < widthOf(best) ? lines : best), [text]);
}
