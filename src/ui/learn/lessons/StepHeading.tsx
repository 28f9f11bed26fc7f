/** The text of a lesson step, as large as two lines allow, so that it can be read from the back row. */
import { useRef } from 'react';
import type { Mark } from '../../../workers/index.ts';
import { estimateTextWidth } from '../../core/format/estimateTextWidth.ts';
import texts from '../../regions/annotations/Annotations.module.css';
import { InlineMarkup, stripMarkup } from '../../regions/annotations/InlineMarkup.tsx';
import { PointerLine } from './PointerLine.tsx';
import styles from './StepContent.module.css';

interface TextProps {
  readonly children: string;
  /** The target of its pointer line. */
  readonly topic?: Mark['of'] | undefined;
}

export function StepHeading({ children: text, topic }: TextProps) {
  const heading = useRef<HTMLHeadingElement>(null);
  const size = { '--letters': Math.max(1, estimateTextWidth(stripMarkup(text))) } as React.CSSProperties; // a custom property
  return (
    <div className={texts.messages}>
      <h2 ref={heading} className={`${texts.text} ${styles.text}`} style={size}>
        <InlineMarkup>{text}</InlineMarkup>
      </h2>
      {topic !== undefined && <PointerLine text={heading} topic={topic} />}
    </div>
  );
}
