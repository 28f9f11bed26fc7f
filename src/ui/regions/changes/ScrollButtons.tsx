/** The buttons that say that the list has earlier or later rows, and scroll to them. */
import { type RefObject, useEffect, useState } from 'react';
import { useMessages } from '../../core/appContext.tsx';
import styles from './Changes.module.css';

interface ScrollButtonsProps {
  /** The element above the first row. */
  readonly head: RefObject<HTMLElement | null>;
  readonly scroller: RefObject<HTMLElement | null>;
  readonly hasLater: boolean;
  readonly onScroll: (direction: number) => void;
}

export function ScrollButtons({ head, scroller, hasLater, onScroll }: ScrollButtonsProps) {
  const { changes } = useMessages();
  const [hasEarlier, setEarlier] = useState(false);
  useEffect(() => {
    // An observer forces no layout. With the margin, a head that ends just above the view still counts as visible.
    const observer = new IntersectionObserver((entries) => setEarlier(entries.at(-1)?.isIntersecting === false), {
      root: scroller.current,
      rootMargin: '4px 0px',
    });
    if (head.current !== null) observer.observe(head.current);
    return () => observer.disconnect();
  }, [head, scroller]);
  return (
    <>
      {hasEarlier && (
        <button type="button" className={styles.scroll} data-control title={changes.earlierTitle} onClick={() => onScroll(-1)}>
          <span aria-hidden="true">↑</span> {changes.earlier}
        </button>
      )}
      {hasLater && (
        <button type="button" className={styles.scroll} data-control title={changes.laterTitle} onClick={() => onScroll(1)}>
          <span aria-hidden="true">↓</span> {changes.later}
        </button>
      )}
    </>
  );
}
