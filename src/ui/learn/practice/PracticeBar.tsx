/** The banners above an exercise's run and above its lesson, with the way back to practice. */
import { useEffect, useRef } from 'react';
import { Banner, BannerText } from '../../components/Banner.tsx';
import { Button } from '../../components/Button.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useRun } from '../../core/hooks.ts';
import { useTitlePart } from '../../core/rendering/useTitlePart.ts';
import { SCENE } from '../../core/stores/activity.ts';
import { showPractice } from '../../session/openRequests.ts';

export function PracticeBar() {
  const app = useApp();
  const texts = useMessages().practice;
  const run = useRun();
  useTitlePart('activity', texts.title);
  const back = useRef<HTMLButtonElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each run is opened from the dialog, whose button had the focus
  useEffect(() => back.current?.focus(), [run]);
  return (
    <Banner
      aria-label={texts.title}
      data-region="practice"
      buttons={
        <Button ref={back} onClick={() => showPractice(app)}>
          {texts.back}
        </Button>
      }
      close={{ label: texts.close, onClick: () => app.runs.getState().setActivity(SCENE) }}
    >
      <BannerText>
        <b>{texts.runTitle}</b> {!run.scenario.checkQuorum && texts.noCheckQuorum}
      </BannerText>
    </Banner>
  );
}

export function PausedPracticeBar() {
  const app = useApp();
  const texts = useMessages().practice;
  return (
    <Banner
      variant="compact"
      aria-label={texts.title}
      data-region="practice"
      buttons={<Button onClick={() => showPractice(app)}>{texts.back}</Button>}
      close={{ label: texts.close, onClick: () => app.pageState.setState({ isPracticePaused: false }) }}
    >
      <BannerText>{texts.paused}</BannerText>
    </Banner>
  );
}
