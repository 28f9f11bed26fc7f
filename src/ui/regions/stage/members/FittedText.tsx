/** A line of SVG text that never leaves the width reserved for it, even in a font wider than the one it was shortened for. */
import type { SVGProps } from 'react';
import type { StageLayout } from '../geometry/layout.ts';
import { round } from '../geometry/svgPaths.ts';
import { tightWidth } from '../geometry/textWidth.ts';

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
      textLength={tightWidth(text, layout) > maxWidth ? round(maxWidth) : undefined}
      lengthAdjust="spacingAndGlyphs"
      {...attributes}
    >
      {children}
    </text>
  );
}
