/** The banner above an exercise's run, with the way back to practice. */
import { practiceMessages } from '../../../i18n/index.ts';
import { switchesOf } from '../../../workers/index.ts';
import { Button, CloseButton } from '../../components/Button.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useRun } from '../../core/hooks.ts';
import { SCENE } from '../../core/stores/activity.ts';
import styles from '../scenes/SceneTaskBar.module.css';

export function PracticeBar() {
  const { overlay, runs } = useApp();
  const texts = practiceMessages(useMessages());
  const switches = switchesOf(useRun().scenario);
  return (
    <section className={styles.bar} aria-label={texts.title} data-region="practice">
      <p className={styles.text}>
        <b>{texts.runTitle}</b> {switches.includes('no-check-quorum') && texts.noCheckQuorum}
      </p>
      <Button onClick={() => overlay.getState().open('practice')}>{texts.back}</Button>
      <CloseButton label={texts.close} title={texts.close} onClick={() => runs.getState().setActivity(SCENE)} />
    </section>
  );
}
