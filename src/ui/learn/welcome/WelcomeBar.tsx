/** The first visit's banner: what the page is, and three ways to start. The first paint reserves its height. */

import { useEffect } from 'react';
import { Banner, BannerText } from '../../components/Banner.tsx';
import { Button } from '../../components/Button.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useClusterKey, usePageState, useSettings } from '../../core/hooks.ts';
import { openLesson } from '../lessons/openLesson.ts';

export function WelcomeBar() {
  const messages = useMessages().topbar.welcome;
  const app = useApp();
  const isOpen = usePageState((page) => page.isWelcomeOpen);
  // A user who has opened another run has found a start.
  const isFirstRun = useClusterKey() === 1;
  useEffect(() => {
    if (!isFirstRun) app.pageState.setState({ isWelcomeOpen: false });
  }, [app, isFirstRun]);
  const isPresentationMode = useSettings((settings) => settings.isPresentationMode);
  if (!isOpen || !isFirstRun || isPresentationMode) return undefined;

  const starts = {
    lesson: () => openLesson(app),
    tutorial: () => app.overlay.getState().open('tutorial'),
    explore: () => undefined,
  };
  return (
    <Banner
      variant="welcome"
      aria-label={messages.label}
      data-region="welcome"
      buttons={(['lesson', 'tutorial', 'explore'] as const).map((start) => (
        <Button
          key={start}
          data-start={start}
          onClick={() => {
            app.pageState.setState({ isWelcomeOpen: false });
            void starts[start]();
          }}
        >
          {messages[start]}
        </Button>
      ))}
    >
      <BannerText>{messages.text}</BannerText>
    </Banner>
  );
}
