/** The text of a lesson step, as large as two lines allow, so that it can be read from the back row. */
import { useRef } from 'react';
import type { Mark } from '../../../workers/index.ts';
import said from '../annotations/Annotations.module.css';
import { letters } from '../../components/format/estimateTextWidth.ts';
import { Pointer } from './PointerLine.tsx';
import { Spoken, spokenText } from './InlineMarkup.tsx';
import styles from './StepContent.module.css';

interface TextProps {
  readonly children: string;
  /** The target of its pointer line. */
  readonly of?: Mark['of'] | undefined;
}

export function Text({ children: text, of }: TextProps) {
  const heading = useRef<HTMLHeadingElement>(null);
  const size = { '--letters': Math.max(1, letters(spokenText(text))) } as React.CSSProperties; // a custom property
  return (
    <div className={said.words}>
      <h2 ref={heading} className={`${said.text} ${styles.text}`} style={size}>
        <Spoken>{text}</Spoken>
      </h2>
      {of !== undefined && <Pointer text={heading} topic={of} />}
    </div>
  );
}
