/** The text of a lesson step. It is the page's heading, but set as prose. */
import { InlineMarkup } from '../../regions/annotations/InlineMarkup.tsx';
import styles from './StepContent.module.css';

export function StepHeading({ children: text }: { readonly children: string }) {
  return (
    <h2 className={styles.text}>
      <InlineMarkup>{text}</InlineMarkup>
    </h2>
  );
}
