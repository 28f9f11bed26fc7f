/** The frame of every view of the inspector: a title, the main content, and a footer with links and folds. */

import { createContext, type ReactNode, useContext, useLayoutEffect, useRef } from 'react';
import { createPortal } from 'react-dom';
import { useArrangement } from '../../../../core/hooks.ts';
import { useKeptState } from '../../../../core/keptState.ts';
import styles from './InspectorView.module.css';
import { Section } from './parts.tsx';

/** The element in the panel's header that takes the title. It is null until it is mounted. */
export const TitleSlot = createContext<HTMLElement | null>(null);

interface Fold {
  readonly id: string;
  readonly title: string;
  /** Mounted only while the fold is open. */
  readonly content: ReactNode;
}

interface InspectorViewProps {
  readonly title: ReactNode;
  /** A few words beside the title. */
  readonly subtitle?: ReactNode;
  /** The start of the footer. */
  readonly links?: ReactNode;
  /** A `false` stands for a fold that does not apply. */
  readonly folds?: readonly (Fold | false)[];
  /** The id of the fold that is open at first. */
  readonly initialFold?: string | undefined;
  /** What follows the folds' buttons, such as a citation or buttons that change the run. */
  readonly trailing?: ReactNode;
  /** Links to answers. They arrive late and change their text, so they end the footer, where they move nothing. */
  readonly questions?: ReactNode;
  readonly children?: ReactNode;
}

export function InspectorView(props: InspectorViewProps) {
  const { title, subtitle, links, folds = [], initialFold, trailing, questions, children } = props;
  const slot = useContext(TitleSlot);
  const isMaximized = useArrangement(({ maximized }) => maximized === 'panel');
  const [openId, setOpenId] = useKeptState('inspector.fold', initialFold);
  const scroller = useRef<HTMLDivElement>(null);
  const footer = useRef<HTMLDivElement>(null);
  const offered = folds.filter((fold) => fold !== false);
  const opened = offered.filter(({ id }) => isMaximized || id === openId);

  // `scrollIntoView` would also scroll an embedding page.
  useLayoutEffect(() => {
    if (scroller.current === null || footer.current === null) return;
    scroller.current.scrollTop = openId === undefined || isMaximized ? 0 : footer.current.offsetTop;
  }, [openId, isMaximized]);

  const heading = (
    <>
      <h3 className={styles.title}>{title}</h3> {subtitle && <p className={styles.subtitle}>{subtitle}</p>}
    </>
  );
  const foldButtons = offered.map((fold) => (
    <button
      key={fold.id}
      type="button"
      className={styles.foldButton}
      aria-expanded={fold.id === openId}
      onClick={() => setOpenId(fold.id === openId ? undefined : fold.id)}
    >
      {fold.title}
    </button>
  ));
  return (
    <div ref={scroller} className={styles.view} data-inspector-view>
      {slot && title && createPortal(heading, slot)}
      <div className={styles.front}>
        <div className={styles.main}>{children}</div>
        <div ref={footer} className={styles.footer}>
          {links}
          {!isMaximized && foldButtons}
          {trailing}
          {questions}
        </div>
      </div>
      {opened.length > 0 && (
        <div className={styles.folds}>
          {opened.map((fold) => (
            <Section key={fold.id} title={fold.title} hidesTitle={!isMaximized}>
              {fold.content}
            </Section>
          ))}
        </div>
      )}
    </div>
  );
}
