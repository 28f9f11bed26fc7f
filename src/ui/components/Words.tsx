/**
 * Makes Chinese text wrap between words, where browsers would break it after any character. The style forbids breaks between
 * characters, and a `wbr` allows one. It adds no character, so the text that is copied, searched or spoken stays the same.
 */
import { Fragment, memo, type ReactNode } from 'react';
import { canSplitWords, splitWords } from '../core/format/splitWords.ts';
import { isolateBidiControls } from './isolateBidiControls.tsx';
import styles from './Words.module.css';

export const Words = memo(function Words({ children: text }: { readonly children: string }): ReactNode {
  if (!canSplitWords(text)) return isolateBidiControls(text);
  return (
    <span className={styles.words}>
      {splitWords(text).map((word, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a sentence can have the same word twice, and the parts hold no state
        <Fragment key={i}>
          {i > 0 && <wbr />}
          {isolateBidiControls(word)}
        </Fragment>
      ))}
    </span>
  );
});
