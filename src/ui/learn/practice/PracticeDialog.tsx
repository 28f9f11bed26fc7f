/** Free practice: one exercise after another, of the kinds that the student has chosen in the catalog. */

import { useEffect } from 'react';
import { deepEqual, truncate } from '../../../base/index.ts';
import { EXERCISE_KINDS, GENERATOR_1_KINDS, isRightAnswer, type RaftExercise } from '../../../practice/index.ts';
import { Button } from '../../components/Button.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import { type AppServices, useApp, useMessages } from '../../core/appContext.tsx';
import { useStore } from '../../core/hooks.ts';
import { unstartedRun } from '../../features/logEditor/runs.ts';
import { openSaved } from '../../session/importRun.ts';
import { ExerciseCard } from './ExerciseCard.tsx';
import styles from './Practice.module.css';
import { PrerequisiteLink } from './PrerequisiteLink.tsx';
import { MAX_SEED_DIGITS, practiceOf, scoreOf } from './state/practiceStore.ts';
import { useExercise } from './useExercise.tsx';

const MAX_QUOTED_LENGTH = 30;

export function PracticeDialog() {
  const app = useApp();
  const texts = useMessages().practice;
  const practice = useStore(practiceOf(app));
  const { kinds, current, choice, results, badLink } = practice;
  const { exercise, placeholder } = useExercise(current);
  const kindNames = deepEqual(kinds, GENERATOR_1_KINDS) ? texts.raftKinds : kinds.map((kind) => texts.kinds[kind]).join(' · ');
  const close = () => app.overlay.getState().close('practice');
  useEffect(() => app.pageState.setState({ isPracticePaused: false }), [app]);
  function pause(): void {
    app.pageState.setState({ isPracticePaused: true });
    close();
  }
  return (
    <Dialog title={texts.title} size={67.5} isTopAligned onClose={close}>
      <div className={styles.practice}>
        {badLink !== undefined && (
          <p className={styles.warning} role="alert">
            {texts.badLink(truncate(badLink, MAX_QUOTED_LENGTH), MAX_SEED_DIGITS, EXERCISE_KINDS)}
          </p>
        )}
        <div className={styles.settings}>
          <p>{kinds.length === EXERCISE_KINDS.length ? texts.allKinds : kindNames}</p>
          <Button onClick={() => app.overlay.getState().open('catalog', { initialTab: 'practice' })}>{texts.otherKinds}</Button>
          <PrerequisiteLink kind={current.kind} onLeave={pause} />
          {results.length > 0 && <p className={styles.score}>{texts.score(...scoreOf(results))}</p>}
        </div>
        {exercise === undefined ? (
          placeholder
        ) : (
          <ExerciseCard
            exercise={exercise}
            choice={choice}
            onAnswer={(answer) => practice.answer(answer, isRightAnswer(exercise, answer))}
          >
            {'run' in exercise && <Button onClick={() => showInRun(app, exercise, texts.runTitle)}>{texts.showInRun}</Button>}
            <Button kind="primary" onClick={practice.next}>
              {texts.next}
            </Button>
          </ExerciseCard>
        )}
      </div>
    </Dialog>
  );
}

/** Opens the exercise's run, paused just after the member's decision, which the Rules panel shows. */
export function showInRun(app: AppServices, { run: { scenario, journal, at }, decision }: RaftExercise, title: string): void {
  const end = at + 1;
  app.overlay.getState().close('practice');
  const saved = { ...unstartedRun(scenario, title), journal, end, place: { at: end, isPlaying: false } };
  const activity = { type: 'practice', member: decision.member, event: decision.ref } as const;
  openSaved(app, saved, { activity });
}
