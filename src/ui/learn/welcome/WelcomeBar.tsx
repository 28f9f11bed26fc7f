/** The first visit's banner: what the page is, and buttons to the introduction and the article. The first paint reserves its height. */

import { useEffect, useState } from 'react';
import { Banner, BannerText } from '../../components/Banner.tsx';
import { Button } from '../../components/Button.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useClusterKey, usePageState, useRun, useRunState, useSettings } from '../../core/hooks.ts';
import { openLesson } from '../lessons/openLesson.ts';
import { whenPointerRests } from './whenPointerRests.ts';

export function WelcomeBar() {
  return usePageState((page) => page.isWelcomeOpen) && <OpenWelcomeBar />;
}

function OpenWelcomeBar() {
  const messages = useMessages().topbar.welcome;
  const app = useApp();
  // A user who has opened another run has found a start.
  const isFirstRun = useClusterKey() === 1;
  const hasActed = useHasActed();
  useEffect(() => {
    const close = () => app.pageState.setState({ isWelcomeOpen: false });
    if (!isFirstRun) return close();
    // It stays while the page would move under the pointer.
    return hasActed ? whenPointerRests(close) : undefined;
  }, [app, isFirstRun, hasActed]);
  const isPresentationMode = useSettings((settings) => settings.isPresentationMode);
  // The article is in Chinese.
  const isChinese = useSettings(({ language }) => language === 'zh');
  if (!isFirstRun || isPresentationMode) return undefined;
  return (
    <Banner
      variant="welcome"
      aria-label={messages.label}
      data-region="welcome"
      buttons={
        <>
          <Button kind="primary" onClick={() => void openLesson(app)}>
            {messages.start}
          </Button>
          {isChinese && (
            <Button onClick={() => app.overlay.getState().open('catalog', { initialTab: 'article' })}>{messages.article}</Button>
          )}
        </>
      }
    >
      <BannerText>{messages.text}</BannerText>
    </Banner>
  );
}

/** Whether the user has acted on the cluster or clicked one of its views. Choosing a language or a theme does not count. */
function useHasActed(): boolean {
  const run = useRun();
  const [hasClicked, setHasClicked] = useState(false);
  useEffect(() => {
    const onClick = ({ target }: MouseEvent) => target instanceof Element && target.closest('main') && setHasClicked(true);
    window.addEventListener('click', onClick, true);
    return () => window.removeEventListener('click', onClick, true);
  }, []);
  return useRunState(({ waiting }) => waiting.length > 0 || run.hasActed()) || hasClicked;
}
