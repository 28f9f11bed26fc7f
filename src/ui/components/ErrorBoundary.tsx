/** Confines an exception to one region, banner or dialog, and shows a notice in its place. React logs it with `console.error`. */
import { Component, createContext, type ReactNode, useContext, useEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import type { Messages } from '../../i18n/index.ts';
import { useMessages } from '../core/appContext.tsx';
import { Button } from './Button.tsx';
import styles from './errorNotice.module.css';

/** Downloads the current run, and resolves to whether it could. Undefined on a page without a run. */
export const SaveRunContext = createContext<((messages: Messages) => Promise<boolean>) | undefined>(undefined);

interface ErrorBoundaryProps {
  /** Shows the notice above the page, for content that has no area in the layout. */
  readonly isBanner?: boolean;
  /** Adds a Close button. */
  readonly onClose?: () => void;
  readonly children: ReactNode;
}

export class ErrorBoundary extends Component<ErrorBoundaryProps, { readonly hasFailed: boolean }> {
  override state = { hasFailed: false };

  static getDerivedStateFromError(): { readonly hasFailed: boolean } {
    return { hasFailed: true };
  }

  override render(): ReactNode {
    if (!this.state.hasFailed) return this.props.children;
    return <ErrorNotice {...this.props} onRetry={() => this.setState({ hasFailed: false })} />;
  }
}

function ErrorNotice({ isBanner, onClose, onRetry }: ErrorBoundaryProps & { readonly onRetry: () => void }) {
  const messages = useMessages();
  const texts = messages.chrome.regionError;
  const saveRun = useContext(SaveRunContext);
  const [hasSaveFailed, setSaveFailed] = useState(false);
  const notice = useRef<HTMLDivElement>(null);
  useEffect(() => recoverFocus(notice.current), []);
  const leave = (action: () => void) => {
    const parent = notice.current?.parentElement;
    flushSync(action);
    recoverFocus(parent);
  };
  return (
    <div ref={notice} className={isBanner ? styles.banner : styles.region} role="alert" data-failure="region">
      {hasSaveFailed ? texts.saveFailed : texts.failed}
      <Button onClick={() => leave(onRetry)}>{texts.retry}</Button>
      {saveRun && <Button onClick={async () => setSaveFailed(!(await saveRun(messages)))}>{texts.save}</Button>}
      {onClose && <Button onClick={() => leave(onClose)}>{texts.close}</Button>}
    </div>
  );
}

/** Moves the focus into the container if the page has lost it. An embed does not take it from the page around it. */
function recoverFocus(container: Element | null | undefined): void {
  if (document.hasFocus() && document.activeElement === document.body)
    container?.querySelector<HTMLElement>('button:enabled, input:enabled, [tabindex="0"]')?.focus();
}
