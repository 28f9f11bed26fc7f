/** The text of a lesson step, as large as two lines allow, so that it can be read from the back row. */
import { estimateTextWidth } from '../../core/format/estimateTextWidth.ts';
import texts from '../../regions/annotations/Annotations.module.css';
import { InlineMarkup, stripMarkup } from '../../regions/annotations/InlineMarkup.tsx';
import styles from './StepContent.module.css';

export function StepHeading({ children: text }: { readonly children: string }) {
  const size = { '--letters': Math.max(1, estimateTextWidth(stripMarkup(text))) } as React.CSSProperties; // a custom property
  return (
    <div className={texts.messages}>
      <h2 className={`${texts.text} ${styles.text}`} style={size}>
        <InlineMarkup>{text}</InlineMarkup>
      </h2>
    </div>
  );
}
