/** A line of SVG text that never leaves the width reserved for it, even in a font wider than the one it was shortened for. */
import type { SVGProps } from 'react';
import { textWidth } from '../../../core/format/textWidth.ts';
import { MEMBER_WEIGHT } from '../geometry/fitText.ts';
import type { StageLayout } from '../geometry/layout.ts';
import { round } from '../geometry/svgPaths.ts';

interface FittedTextProps extends SVGProps<SVGTextElement> {
  /** The whole text, also if `children` mark up its parts. */
  readonly text: string;
  readonly maxWidth: number;
  readonly layout: StageLayout;
  readonly translate?: 'no';
}

export function FittedText({ text, maxWidth, layout, children = text, ...attributes }: FittedTextProps) {
  return (
    <text
      fontSize={layout.fontSize}
      textLength={textWidth(text, layout, MEMBER_WEIGHT) > maxWidth ? round(maxWidth) : undefined}
      lengthAdjust="spacingAndGlyphs"
      {...attributes}
    >
      {children}
    </text>
  );
}
