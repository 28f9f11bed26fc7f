/** A view's title and tools. Under the desktop's tabs, the selected tab is the title, and the tools move into the row of tabs. */
import { createContext, type ReactNode, useContext } from 'react';
import { createPortal } from 'react-dom';
import styles from './ViewHeader.module.css';

/** The element in the row of tabs that takes the tools. It is null until it is mounted, and undefined where there are no tabs. */
export const ToolsSlot = createContext<HTMLElement | null | undefined>(undefined);

interface ViewHeaderProps {
  readonly title: ReactNode;
  readonly titleId?: string;
  /** Only screen readers get the title. */
  readonly hidesTitle?: boolean;
  readonly className?: string | undefined;
  readonly children: ReactNode;
}

export function ViewHeader({ title, titleId, hidesTitle = false, className = '', children }: ViewHeaderProps) {
  const slot = useContext(ToolsSlot);
  const heading = (
    <h2 id={titleId} className={slot === undefined && !hidesTitle ? styles.title : 'visually-hidden'}>
      {title}
    </h2>
  );
  if (slot === undefined)
    return (
      <header className={`${styles.header} ${className}`}>
        {heading}
        {children}
      </header>
    );
  return (
    <>
      {heading}
      {slot && createPortal(<div className={`${styles.tools} ${className}`}>{children}</div>, slot)}
    </>
  );
}
