/** The last step of a lesson: any tasks to try, its summary, the score, and what to do next. */

import { INTRO_ID, type PathId } from '../../../lessons/index.ts';
import { Button } from '../../components/Button.tsx';
import { Icon } from '../../components/Icon.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useLanguage } from '../../core/hooks.ts';
import { useTextForm } from '../../core/views/textForm.ts';
import { localize } from '../../regions/annotations/annotationHelpers.ts';
import { InlineMarkup } from '../../regions/annotations/InlineMarkup.tsx';
import { ContinueButton } from '../challenge/ContinueButton.tsx';
import { EntryPaths } from './EntryPaths.tsx';
import { endingActions } from './endingActions.ts';
import { LessonScore } from './LessonScore.tsx';
import { isHandedOver, type LessonState } from './player/lessonState.ts';
import { exerciseKindsOf } from './prerequisites.ts';
import styles from './StepContent.module.css';
import { nextLessonAfter, pathChoice } from './storedPath.ts';
import { useLessonPlayer } from './useLessonPlayer.ts';

/** @param isBrief only the tasks */
export function LessonEnd({ current, isBrief }: { readonly current: LessonState; readonly isBrief: boolean }) {
  const messages = useMessages().lessons;
  const language = useLanguage();
  const player = useLessonPlayer();
  const { lesson, doneTaskCount } = current;
  const { summary } = lesson;
  const actions = endingActions(current, player);
  // The header has the primary action in place of Next, unless the cluster was handed over.
  const ownActions = isHandedOver(current) ? actions : actions.slice(1);
  const isFinished = lesson.try?.[doneTaskCount]?.done === undefined;
  const isCompact = useTextForm() === 'compact';
  const isHalfDone = !isFinished && doneTaskCount > 0;
  // A review resets the cluster. The introduction's tasks allow for that, but those of another lesson may build on each other.
  const canReview = !isHalfDone || lesson.id === INTRO_ID;
  const isShortOfRoom = isCompact ? !isFinished : isHalfDone;

  function startPath(path: PathId): void {
    pathChoice.write(path);
    nextLessonAfter(lesson.id, player.open).run?.();
  }

  if (isBrief) return <Tasks current={current} />;
  return (
    <div className={styles.ending} data-marked="end" data-is-ongoing={isHandedOver(current)} tabIndex={-1}>
      {lesson.try !== undefined && <Tasks current={current} />}
      {isFinished && <p className={styles.finished}>{messages.ended(localize(language, lesson.title))}</p>}
      {isFinished && summary !== undefined && (
        <p className={styles.summary}>
          <InlineMarkup>{localize(language, summary)}</InlineMarkup>
        </p>
      )}
      <LessonScore current={current} canReview={canReview} isCollapsed={isShortOfRoom} />
      {ownActions.length > 0 && (
        <div className={styles.actions}>
          <PracticeButton lessonId={lesson.id} />
          {ownActions.map((action) =>
            lesson.id === INTRO_ID && action.id === 'nextLesson' ? (
              <EntryPaths key={action.id} isBrief={!isFinished} onChoose={startPath} />
            ) : (
              <ContinueButton key={action.id} next={action} isPrimary={isFinished && action === actions[0]} />
            ),
          )}
        </div>
      )}
    </div>
  );
}

function PracticeButton({ lessonId }: { readonly lessonId: string }) {
  const app = useApp();
  const messages = useMessages().lessons;
  const kinds = exerciseKindsOf(lessonId);
  if (kinds.length === 0) return undefined;
  function open(): void {
    import('../practice/state/practiceStore.ts').then(({ openPractice }) => openPractice(app, kinds), app.actions.reportChunkError);
  }
  return (
    <Button data-action="practiseLesson" onClick={open}>
      {messages.practise}
    </Button>
  );
}

/** Lists the current task below the one that was done last. If the current task has no condition, the rest are listed with it. */
function Tasks({ current: { lesson, assigned, doneTaskCount } }: { readonly current: LessonState }) {
  const messages = useMessages().lessons;
  const language = useLanguage();
  const tasks = lesson.try ?? [];
  const remaining = tasks.slice(doneTaskCount);
  const open = remaining[0]?.done === undefined ? remaining : remaining.slice(0, 1);
  const lastDone = tasks[doneTaskCount - 1];
  const shown = lastDone !== undefined && open.length > 0 ? [lastDone, ...open] : open;
  return (
    <div className={styles.tasks}>
      <h2>{assigned ? messages.ungradedTasks : messages.tasks(doneTaskCount, tasks.length)}</h2>
      <ol>
        {shown.map((task) => (
          <li key={task.en} className={styles.text} data-task={task === lastDone ? 'done' : 'open'}>
            {task === lastDone && <Icon name="check" />}
            <span>
              <InlineMarkup>{localize(language, task)}</InlineMarkup>
            </span>
          </li>
        ))}
      </ol>
    </div>
  );
}
