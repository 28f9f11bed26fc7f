/** The first visit's invitation to the introduction. A desktop shows it in the empty list of changes, and a phone in a banner. */

import { useEffect } from 'react';
import { Banner, BannerText } from '../../components/Banner.tsx';
import { Button } from '../../components/Button.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useArrangement, useClusterKey, usePageState, useRun, useRunState, useSettings } from '../../core/hooks.ts';
import { openLesson } from '../lessons/openLesson.ts';
import styles from './Welcome.module.css';

export function useIsWelcomeShown(): boolean {
  const isPresentationMode = useSettings((settings) => settings.isPresentationMode);
  // A user who has opened another run has found a start.
  const isFirstRun = useClusterKey() === 1;
  return usePageState((page) => page.isWelcomeOpen) && isFirstRun && !isPresentationMode;
}

export function Welcome() {
  const messages = useMessages().topbar.welcome;
  return (
    <section className={styles.welcome} aria-label={messages.label} data-region="welcome">
      <p>{messages.text}</p>
      <WelcomeButtons />
    </section>
  );
}

/** Once the invitation has ended, nothing here is subscribed to the run. */
export function WelcomeBar() {
  return usePageState((page) => page.isWelcomeOpen) && <OpenWelcomeBar />;
}

/** The first paint reserves the banner's height. This component also ends the invitation in both layouts. */
function OpenWelcomeBar() {
  const { chrome, topbar } = useMessages();
  const { pageState } = useApp();
  const isPhone = useArrangement((shown) => shown.isPhone);
  const isOver = useHasFoundStart();
  useEffect(() => {
    if (isOver) pageState.setState({ isWelcomeOpen: false });
  }, [isOver, pageState]);
  if (!useIsWelcomeShown() || !isPhone || isOver) return undefined;
  return (
    <Banner
      variant="welcome"
      aria-label={topbar.welcome.label}
      data-region="welcome"
      buttons={<WelcomeButtons />}
      close={{ label: chrome.dismiss, onClick: () => pageState.setState({ isWelcomeOpen: false }) }}
    >
      <BannerText>{topbar.welcome.text}</BannerText>
    </Banner>
  );
}

/** A banner that left after a tap would move the cluster under the finger, so it stays until the phone shows something else. */
function useHasFoundStart(): boolean {
  const run = useRun();
  const isFirstRun = useClusterKey() === 1;
  const isPhone = useArrangement((shown) => shown.isPhone);
  const hasLeftStage = useArrangement((shown) => shown.isPhone && (shown.isConsoleOpen || shown.phoneTab !== 'stage'));
  const hasActed = useRunState(({ waiting }) => waiting.length > 0 || run.hasActed());
  return !isFirstRun || (isPhone ? hasLeftStage : hasActed);
}

function WelcomeButtons() {
  const messages = useMessages().topbar.welcome;
  const app = useApp();
  // The article is in Chinese.
  const isChinese = useSettings(({ language }) => language === 'zh');
  return (
    <>
      <Button kind="primary" onClick={() => void openLesson(app)}>
        {messages.start}
      </Button>
      {isChinese && (
        <Button onClick={() => app.overlay.getState().open('catalog', { initialTab: 'article' })}>{messages.article}</Button>
      )}
    </>
  );
}
