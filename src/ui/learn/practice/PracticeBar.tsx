/** The banner above an exercise's run, with the way back to practice. */
import { useEffect, useRef } from 'react';
import { Button, CloseButton } from '../../components/Button.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useRun } from '../../core/hooks.ts';
import { useTitlePart } from '../../core/rendering/useTitlePart.ts';
import { SCENE } from '../../core/stores/activity.ts';
import styles from '../scenes/SceneTaskBar.module.css';

export function PracticeBar() {
  const { overlay, runs } = useApp();
  const texts = useMessages().practice;
  const run = useRun();
  useTitlePart('activity', texts.title);
  const back = useRef<HTMLButtonElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each run is opened from the dialog, whose button had the focus
  useEffect(() => back.current?.focus(), [run]);
  return (
    <section className={styles.bar} aria-label={texts.title} data-region="practice">
      <p className={styles.text}>
        <b>{texts.runTitle}</b> {!run.scenario.checkQuorum && texts.noCheckQuorum}
      </p>
      <Button ref={back} onClick={() => overlay.getState().open('practice')}>
        {texts.back}
      </Button>
      <CloseButton label={texts.close} title={texts.close} onClick={() => runs.getState().setActivity(SCENE)} />
    </section>
  );
}
