/** The explanation that a list item expands to. */

import { useEffect, useRef } from 'react';
import type { WhySubject } from '../../../../view/index.ts';
import { scrollToShow } from '../../../core/rendering/scrollToShow.ts';
import { Why } from '../../panels/inspector/why/Why.tsx';
import styles from '../../panels/shared/List.module.css';

/** Scrolls into view once, when the historian's answer has arrived, since the item may be at the bottom of its list. */
export function ExpandedWhy({ subject }: { readonly subject: WhySubject }) {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const element = box.current;
    if (element === null) return;
    const observer = new MutationObserver(() => {
      observer.disconnect();
      scrollToShow(element);
    });
    observer.observe(element, { childList: true });
    return () => observer.disconnect();
  }, []);
  return (
    <div ref={box} className={styles.explanation}>
      <Why subject={subject} isAnnounced />
    </div>
  );
}
