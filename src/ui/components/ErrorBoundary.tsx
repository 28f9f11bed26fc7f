/** Confines an exception to one region, banner or dialog, and shows a notice in its place. React logs it with `console.error`. */
import { Component, createContext, type ReactNode, useContext, useState } from 'react';
import type { Messages } from '../../i18n/index.ts';
import { useMessages } from '../core/appContext.tsx';
import { Banner, BannerText } from './Banner.tsx';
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
  const text = hasSaveFailed ? texts.saveFailed : texts.failed;
  const buttons = (
    <>
      <Button onClick={onRetry}>{texts.retry}</Button>
      {saveRun && <Button onClick={async () => setSaveFailed(!(await saveRun(messages)))}>{texts.save}</Button>}
      {onClose && <Button onClick={onClose}>{texts.close}</Button>}
    </>
  );
  return isBanner ? (
    <Banner role="alert" data-failure="region" buttons={buttons}>
      <BannerText>{text}</BannerText>
    </Banner>
  ) : (
    <div className={styles.region} role="alert" data-failure="region">
      {text}
      {buttons}
    </div>
  );
}
