/** The student's view of an assignment: the list of tasks, and handing in. */
import { useState } from 'react';
import type { ChallengeItem, LessonItem } from '../../../assignments/index.ts';
import { assignmentMessages } from '../../../i18n/index.ts';
import { Button } from '../../components/Button.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import { DialogHeader } from '../../components/DialogHeader.tsx';
import content from '../../components/dialogContent.module.css';
import { Icon } from '../../components/Icon.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useLanguage } from '../../core/hooks.ts';
import styles from './Assignments.module.css';
import type { AssignmentSession } from './assignmentSession.ts';
import { useAssignmentSession, useAssignmentState } from './currentAssignment.ts';
import { describeProgress } from './describeItem.ts';
import { HandIn } from './HandIn.tsx';
import { type ItemProgress, statusOf, unfinishedItems } from './progress.ts';
import { QuestionTask } from './QuestionTask.tsx';

export function TaskListDialog() {
  const session = useAssignmentSession();
  return session && <TaskList key={session.digest} session={session} />;
}

function TaskList({ session }: { readonly session: AssignmentSession }) {
  const { overlay } = useApp();
  const texts = assignmentMessages(useMessages());
  const { progress, isStored, challengeAt, selected } = useAssignmentState(session);
  const [isHandingIn, setHandingIn] = useState(false);
  const { title, items } = session.assignment;
  const unfinished = unfinishedItems(session.assignment, progress);
  const close = () => overlay.getState().close('assignmentTasks');
  return (
    // The key reopens the dialog for the other view, which moves the focus and the scroll position to its start.
    <Dialog key={String(isHandingIn)} labelledBy="tasks-title" size="page" onClose={close}>
      <div className={styles.content}>
        <DialogHeader id="tasks-title" title={title || texts.assignment} close={texts.close} onClose={close} />
        {!isStored && (
          <p className={styles.warning} role="alert">
            {texts.notStored}
          </p>
        )}
        {isHandingIn ? (
          <HandIn session={session} onBack={() => setHandingIn(false)} />
        ) : (
          <>
            <p className={content.intro}>
              {texts.rules}
              {items.some(({ type }) => type === 'challenge') && texts.challengeRules}
              {isStored && (session.isAssignmentStored ? texts.progressStored : texts.onlyProgressStored)}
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
                      <RunTask
                        item={item}
                        progress={own}
                        isCurrent={i === challengeAt}
                        isNext={i === unfinished[0]}
                        onOpen={() => void session.openItem(i)}
                      />
                    )}
                  </li>
                );
              })}
            </ol>
            <footer className={styles.foot}>
              <span role="status">{texts.doneCount(items.length - unfinished.length, items.length)}</span>
              <Button kind={unfinished.length === 0 ? 'primary' : undefined} onClick={() => setHandingIn(true)}>
                {texts.handIn}
              </Button>
            </footer>
          </>
        )}
      </div>
    </Dialog>
  );
}

interface RunTaskProps {
  readonly item: LessonItem | ChallengeItem;
  readonly progress: ItemProgress;
  /** Its run is on the page. */
  readonly isCurrent: boolean;
  /** It is the first task that is not done. */
  readonly isNext: boolean;
  readonly onOpen: () => void;
}

function RunTask({ item, progress, isCurrent, isNext, onOpen }: RunTaskProps) {
  const texts = assignmentMessages(useMessages());
  const language = useLanguage();
  const status = statusOf(item, progress);
  const retry = item.type === 'lesson' ? texts.resume : texts.tryAgain;
  const verb = status === 'done' ? texts.reopen : isCurrent ? texts.resume : status === 'open' ? texts.start : retry;
  const name = `${texts.types[item.type]}${item.title[language]}`;
  return (
    <>
      <div className={styles.text}>
        <p className={styles.name}>{name}</p>
        <p className={styles.note}>{describeProgress(texts, item, progress)}</p>
      </div>
      <Button kind={isNext ? 'primary' : undefined} aria-label={`${verb} · ${name}`} onClick={onOpen}>
        {verb}
      </Button>
    </>
  );
}
