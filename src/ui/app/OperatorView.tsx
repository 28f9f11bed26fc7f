/** The layout of a drill until it is revealed: the task, the console and the server logs. No other region is mounted. */

import { Fragment, useLayoutEffect } from 'react';
import { ErrorBoundary } from '../components/ErrorBoundary.tsx';
import { ProposedCommand } from '../components/proposal/ProposedCommand.tsx';
import { Toasts } from '../components/Toasts.tsx';
import { onNextPrompt } from '../core/actions/onNextPrompt.ts';
import { useApp, useMessages } from '../core/appContext.tsx';
import { hasVisibleFrame, PHONE, useMedia, useRun, useRunState } from '../core/hooks.ts';
import { usePageFlag } from '../core/usePageFlag.ts';
import { useEmbedBehaviour } from '../pages/embed/useEmbedBehaviour.ts';
import { ConsolePane } from '../regions/console/ConsolePane.tsx';
import { useConsoles } from '../regions/console/useConsoles.ts';
import { FailureAlerts } from '../regions/headline/FailureAlerts.tsx';
import headline from '../regions/headline/Headline.module.css';
import { LazyPanel } from '../regions/panels/LazyPanel.tsx';
import { PhoneTransport } from '../regions/phone/PhoneBars.tsx';
import { TopBar } from '../regions/topbar/TopBar.tsx';
import { ActivityHeader } from './ActivityViews.tsx';
import layout from './App.module.css';
import styles from './OperatorView.module.css';

/** @param isEmbedded an embed has playback controls, but no top bar */
export function OperatorView({ isEmbedded }: { readonly isEmbedded: boolean }) {
  const phone = useMedia(PHONE);
  const run = useRun();
  const isStarting = useRunState(() => !hasVisibleFrame(run));
  useConsoleHandover();
  usePageFlag('inline-view', phone);
  const embedProps = useEmbedBehaviour(isEmbedded);
  const serverLog = !isStarting && <LazyPanel panel="memberLog" />;
  return (
    <div
      className={phone ? layout.phone : layout.desktop}
      data-starting={isStarting}
      data-has-stage={phone || undefined}
      data-region="operator"
    >
      {isEmbedded ? (
        <div />
      ) : (
        <ErrorBoundary>
          <TopBar />
        </ErrorBoundary>
      )}
      {phone ? (
        <main className={layout.tab} {...embedProps}>
          <section className={layout.stage}>
            <Task isStarting={isStarting} />
            <div className={`${layout.cluster} ${styles.log}`} data-picture data-inline-view="memberLog">
              {serverLog}
            </div>
            <div className={layout.prompt} data-sheet-slot>
              <ErrorBoundary>
                <ConsolePane isSheet />
              </ErrorBoundary>
            </div>
          </section>
        </main>
      ) : (
        <main className={styles.columns} {...embedProps}>
          <Task isStarting={isStarting} />
          <div className={styles.console}>
            {!isStarting && (
              <ErrorBoundary>
                <ConsolePane />
              </ErrorBoundary>
            )}
          </div>
          <div className={styles.log}>{serverLog}</div>
        </main>
      )}
      {!phone && <Toasts isAtTop />}
      {(phone || isEmbedded) && <PhoneTransport>{phone && <Toasts />}</PhoneTransport>}
    </div>
  );
}

/**
 * When the full layout takes over, a user who is typing keeps the prompt, or the rest of the line would act as shortcuts. After Reveal
 * the console collapses, which leaves the height to the cluster diagram.
 */
function useConsoleHandover(): void {
  const { pageState } = useApp();
  const { store } = useConsoles();
  useLayoutEffect(() => {
    return () => {
      const focused = document.activeElement;
      // In an embed, a click does not focus the button.
      if (document.querySelector('[data-challenge]:focus-within, [data-challenge] button:hover')) store.getState().setOpen(false);
      if (!(focused instanceof HTMLInputElement) || focused.value === '' || !focused.closest('[data-region="prompt"]')) return;
      onNextPrompt(pageState, (prompt) => prompt.focus());
    };
  }, [pageState, store]);
}

function Task({ isStarting }: { readonly isStarting: boolean }) {
  const messages = useMessages();
  const allowed = useRunState(({ annotations }) => annotations.challenge?.allowed);
  const faults = (['stop', 'start'] as const).filter((kind) => allowed?.includes(kind));
  return (
    <header className={`${headline.headline} ${styles.task}`}>
      {isStarting ? <h2 className={headline.statement}>{messages.chrome.starting}</h2> : <ActivityHeader />}
      <p className={styles.tools}>
        {messages.challenge.operatorTools} <ProposedCommand line="curl n1:2379/metrics" />
        {faults.map((kind) => (
          <Fragment key={kind}>
            {' · '}
            <ProposedCommand line={`fault ${kind} 2`} />
          </Fragment>
        ))}
      </p>
      <FailureAlerts />
    </header>
  );
}
