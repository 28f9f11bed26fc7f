/** The text of a lesson step. It is the page's heading, but set as prose. */
import { InlineMarkup } from '../../regions/annotations/InlineMarkup.tsx';
import { MarkedText } from '../../regions/annotations/MarkedText.tsx';
import styles from './StepContent.module.css';

export function StepHeading({ children: text, isMarked = false }: { readonly children: string; readonly isMarked?: boolean }) {
  return <h2 className={styles.text}>{isMarked ? <MarkedText>{text}</MarkedText> : <InlineMarkup>{text}</InlineMarkup>}</h2>;
}
