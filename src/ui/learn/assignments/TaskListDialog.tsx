/** The student's view of an assignment: the list of tasks, its exercises, and handing in. */

import type { Item, QuestionItem } from '../../../assignments/index.ts';
import { Button } from '../../components/Button.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import { DialogActions } from '../../components/DialogActions.tsx';
import content from '../../components/dialogContent.module.css';
import { Icon } from '../../components/Icon.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useArrangement, useLanguage } from '../../core/hooks.ts';
import { useKeptState } from '../../core/keptState.ts';
import { useMayEvict } from '../../persistence/useMayEvict.ts';
import practiceStyles from '../practice/Practice.module.css';
import styles from './Assignments.module.css';
import type { AssignmentSession } from './assignmentSession.ts';
import { useAssignmentSession, useAssignmentState } from './currentAssignment.ts';
import { describeItem, describeProgress } from './describeItem.ts';
import { ExercisesTask } from './ExercisesTask.tsx';
import { HandIn } from './HandIn.tsx';
import { type ItemProgress, statusOf, unfinishedItems } from './progress.ts';
import { QuestionTask } from './QuestionTask.tsx';
import { StartOver } from './StartOver.tsx';

export function TaskListDialog() {
  const session = useAssignmentSession();
  return session && <TaskList key={session.digest} session={session} />;
}

function TaskList({ session }: { readonly session: AssignmentSession }) {
  const { overlay } = useApp();
  const texts = useMessages().assignments;
  const { progress, isStored, challengeAt, selected } = useAssignmentState(session);
  const mayEvict = useMayEvict(isStored);
  // A number is the index of a practice item.
  const [view, setView] = useKeptState<'tasks' | 'handIn' | 'startOver' | number>('taskList.view', 'tasks');
  const { title, items } = session.assignment;
  const unfinished = unfinishedItems(session.assignment, progress);
  const shown = typeof view === 'number' ? items[view] : undefined;
  const isExercise = shown !== undefined && progress.isNameFixed === true;
  // Until a task has been opened, the page behind the list is a cluster that the assignment does not use.
  const hasTask = useArrangement((shown) => shown.hasTask);
  const showTasks = () => setView('tasks');
  const close = () => overlay.getState().close('assignmentTasks');
  return (
    // The key reopens the dialog for another view, which moves the focus and the scroll position to its start.
    <Dialog key={view} title={title || texts.assignment} size={isExercise ? 67.5 : 'page'} hidesPage={!hasTask} onClose={close}>
      <div className={isExercise ? `${styles.content} ${practiceStyles.practice}` : styles.content}>
        {!isStored && (
          <p className={styles.warning} role="alert">
            {texts.notStored}
          </p>
        )}
        {view === 'handIn' && <HandIn session={session} onBack={showTasks} />}
        {view === 'startOver' && <StartOver session={session} onBack={showTasks} />}
        {typeof view === 'number' && shown?.type === 'practice' && (
          <ExercisesTask session={session} index={view} item={shown} onBack={showTasks} />
        )}
        {view === 'tasks' && (
          <>
            <p className={content.intro}>
              {texts.rules}
              {items.some(({ type }) => type === 'challenge') && texts.challengeRules}
              {isStored && (session.isAssignmentStored ? texts.progressStored : texts.onlyProgressStored)}
              {isStored && mayEvict && texts.mayEvictProgress}
            </p>
            <ol className={styles.list} aria-label={texts.tasks}>
              {items.map((item, i) => {
                const own = progress.items[i] ?? { answers: [] };
                const status = statusOf(item, own);
                return (
                  // biome-ignore lint/suspicious/noArrayIndexKey: an assignment's items never change
                  <li key={i} className={styles.task} data-status={status}>
                    {/* Beside a question, a check mark would read as a right answer. */}
                    <b className={styles.number}>{status === 'done' && item.type !== 'question' ? <Icon name="check" /> : i + 1}</b>
                    {item.type === 'question' ? (
                      <QuestionTask
                        question={item}
                        selected={selected[i]}
                        committed={own.answers[0]}
                        onSelect={(choice) => session.select(i, choice)}
                        onCommit={(answer) => session.answer(i, 0, answer)}
                      />
                    ) : (
                      <TaskRow
                        item={item}
                        progress={own}
                        isCurrent={i === challengeAt}
                        isNext={i === unfinished[0]}
                        onOpen={() => (item.type === 'practice' ? setView(i) : void session.openItem(i))}
                      />
                    )}
                  </li>
                );
              })}
            </ol>
            <DialogActions>
              <span>{texts.doneCount(items.length - unfinished.length, items.length)}</span>
              <Button kind="quiet" onClick={() => setView('startOver')}>
                {texts.startOver}
              </Button>
              <Button kind={unfinished.length === 0 ? 'primary' : undefined} onClick={() => setView('handIn')}>
                {texts.handIn}
              </Button>
            </DialogActions>
          </>
        )}
      </div>
    </Dialog>
  );
}

interface TaskRowProps {
  readonly item: Exclude<Item, QuestionItem>;
  readonly progress: ItemProgress;
  /** Its run is on the page. */
  readonly isCurrent: boolean;
  /** It is the first task that is not done. */
  readonly isNext: boolean;
  readonly onOpen: () => void;
}

function TaskRow({ item, progress, isCurrent, isNext, onOpen }: TaskRowProps) {
  const messages = useMessages();
  const texts = messages.assignments;
  const language = useLanguage();
  const status = statusOf(item, progress);
  function verb(): string {
    if (status === 'done') return texts.reopen;
    if (isCurrent) return texts.resume;
    if (status === 'open') return texts.start;
    return item.type === 'challenge' ? texts.tryAgain : texts.resume;
  }
  const name = describeItem(messages, item, language);
  return (
    <>
      <div className={styles.text}>
        <p className={styles.name}>{name}</p>
        <p className={styles.note}>{describeProgress(texts, item, progress)}</p>
      </div>
      <Button kind={isNext ? 'primary' : undefined} aria-label={`${verb()} · ${name}`} onClick={onOpen}>
        {verb()}
      </Button>
    </>
  );
}
