/** A figure of logs in the page's text colour, with a text alternative. A wide one scrolls. */
import { useMemo } from 'react';
import type { QuestionFigure } from '../../../assignments/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import { createMeasure, drawFigure } from './drawFigure.ts';
import styles from './FigurePicture.module.css';

export function FigurePicture({ figure }: { readonly figure: QuestionFigure }) {
  const messages = useMessages();
  const { width, height, parts, title } = useMemo(() => drawFigure(messages, createMeasure(), figure), [messages, figure]);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reachable by keyboard.
    <div className={styles.picture} role="img" aria-label={title} tabIndex={0}>
      <svg width={width} height={height} aria-hidden="true">
        {parts.map((part) =>
          part.type === 'shape' ? (
            <path key={part.d} d={part.d} />
          ) : (
            <text
              key={`${part.x} ${part.y}`}
              x={part.x}
              y={part.y}
              textAnchor={part.anchor}
              fontFamily={part.font.family}
              fontSize={part.font.size}
            >
              {part.text}
            </text>
          ),
        )}
      </svg>
    </div>
  );
}
