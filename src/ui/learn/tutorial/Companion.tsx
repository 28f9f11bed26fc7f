/** The header, text and buttons of the article's companion, which the layouts place like those of a lesson. */

import { type ReactNode, useEffect, useRef } from 'react';
import { LESSONS } from '../../../lessons/index.ts';
import { Button, IconButton } from '../../components/Button.tsx';
import { Icon } from '../../components/Icon.tsx';
import header from '../../components/TaskHeader.module.css';
import { TaskHeader } from '../../components/TaskHeader.tsx';
import { joinSentences } from '../../core/announcer/announcer.ts';
import { useAnnouncement } from '../../core/announcer/useAnnouncement.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { isBlocked } from '../../core/consoles/consolePanes.ts';
import { isFocusFree } from '../../core/focus/focusRecovery.ts';
import { useActivity, useFrame, useLanguage, useRunState, useStore, useTimedFrame } from '../../core/hooks.ts';
import { useKeptState } from '../../core/keptState.ts';
import { useTitlePart } from '../../core/rendering/useTitlePart.ts';
import { tutorialRowOf } from '../../core/stores/activity.ts';
import { useTextForm } from '../../core/views/textForm.ts';
import { localize } from '../../regions/annotations/annotationHelpers.ts';
import { InlineMarkup, stripMarkup } from '../../regions/annotations/InlineMarkup.tsx';
import { useConsoles } from '../../regions/console/useConsoles.ts';
import { Progress } from '../lessons/LessonHeader.tsx';
import { loadingLessonsOf, openTrackedLesson } from '../lessons/loadingLessons.ts';
import step from '../lessons/StepContent.module.css';
import { StepHeading } from '../lessons/StepHeading.tsx';
import styles from './Companion.module.css';
import { endTutorial, openRow } from './openRow.ts';
import { openingTimeOf } from './preparedRun.ts';
import { isSettled, progressOf } from './rowCommands.ts';
import type { TutorialRow } from './rows/row.ts';
import { ROWS, rowWithId, SECTIONS } from './rows/table.ts';
import { saveFinish } from './storedProgress.ts';
import { useFastForward } from './useFastForward.ts';

function useRow(): TutorialRow | undefined {
  return rowWithId(useActivity(tutorialRowOf));
}

/** The row's text for the moment at the playhead. */
function useTask(row: TutorialRow | undefined): string {
  const language = useLanguage();
  const pausedAt = row?.whilePaused && openingTimeOf(row.opens);
  const isAtPause = useTimedFrame(({ time }) => time === pausedAt);
  return row === undefined ? '' : localize(language, (isAtPause && row.whilePaused) || row.task);
}

/** @param children the layout's buttons */
export function CompanionHeader({ children }: { readonly children: ReactNode }) {
  const messages = useMessages().tutorial;
  const language = useLanguage();
  const app = useApp();
  const row = useRow();
  const section = SECTIONS.find(({ rows }) => rows.some((each) => each === row));
  useTitlePart('tutorial', messages.title);
  return (
    <TaskHeader
      aria-label={messages.title}
      data-region="tutorial"
      data-row-id={row?.ids[0]}
      title={section && messages.section(localize(language, section.title))}
      state={row && <Progress at={ROWS.indexOf(row)} count={ROWS.length} />}
      close={{ label: messages.leave, onClick: () => void endTutorial(app) }}
    >
      {children}
    </TaskHeader>
  );
}

/** @param isBrief only the next command */
export function CompanionText({ isBrief }: { readonly isBrief: boolean }) {
  const messages = useMessages().tutorial;
  const language = useLanguage();
  const app = useApp();
  const form = useTextForm();
  const row = useRow();
  const task = useTask(row);
  useAnnouncement(row && stripMarkup(joinSentences([localize(language, row.claim), task])));
  if (row === undefined) return undefined;
  if (isBrief) return <Commands row={row} isBrief />;
  const related = LESSONS.find(({ id }) => id === row.related);
  return (
    <div className={`${step.step} ${styles.entry}`} data-form={form} data-long>
      <div>
        <StepHeading>{localize(language, row.claim)}</StepHeading>
        <p>
          <InlineMarkup>{task}</InlineMarkup>
        </p>
      </div>
      <Commands row={row} isBrief={form !== 'column'} />
      {row.correction !== undefined && (
        <p className={styles.correction} role="note">
          <b>{messages.correction}</b> <InlineMarkup>{localize(language, row.correction)}</InlineMarkup>
        </p>
      )}
      {related !== undefined && (
        <button type="button" className={styles.related} onClick={() => void openTrackedLesson(app, related.id)}>
          {messages.lesson(localize(language, related.title))}
        </button>
      )}
    </div>
  );
}

/** @param isBrief only the next command, or else the last */
function Commands({ row, isBrief }: { readonly row: TutorialRow; readonly isBrief: boolean }) {
  const messages = useMessages().tutorial;
  const { lines, enteredCount, failed, isBusy } = progressOf(useConsoles().consoles.tabs, row.opens.commands);
  const current = Math.max(0, enteredCount - Number(isBusy));
  const items = lines.map((line, at) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: a command can occur twice
    <li key={at} aria-current={at === current && 'step'}>
      {at < current && failed.includes(line) ? (
        <span role="img" aria-label={messages.failed}>
          <Icon name="close" />
        </span>
      ) : (
        <span>{at < current ? <Icon name="check" /> : at + 1}</span>
      )}
      <code translate="no">{line}</code>
    </li>
  ));
  return items.length > 0 && <ol className={styles.commands}>{isBrief ? (items[current] ?? items.at(-1)) : items}</ol>;
}

export function CompanionNavigation() {
  const messages = useMessages().tutorial;
  const app = useApp();
  const form = useTextForm();
  const row = useRow();
  if (row === undefined) return undefined;
  const showList = () => app.overlay.getState().open('catalog', { initialTab: 'article' });
  const go = (to: TutorialRow | undefined) =>
    to === undefined ? void endTutorial(app).then(() => app.overlay.getState().open('catalog', {})) : void openRow(app, to);
  const [previous, next] = [-1, 1].map((by) => ROWS[ROWS.indexOf(row) + by]);
  const arrow = (icon: 'previous' | 'next', to: TutorialRow | undefined) => (
    <IconButton
      className={header.back}
      icon={icon}
      label={messages[icon]}
      title={messages[icon]}
      aria-disabled={to === undefined}
      onClick={() => to && go(to)}
    />
  );
  return (
    <div className={header.navigation} data-form={form}>
      <Button className={header.takeOver} kind="quiet" onClick={showList}>
        {messages.list}
      </Button>
      {form === 'column' && (
        <Button kind="quiet" onClick={() => go(row)}>
          {messages.restart}
        </Button>
      )}
      {arrow('previous', previous)}
      <PrimaryButton key={row.ids[0]} row={row} doneLabel={next ? messages.continue : messages.finish} onDone={() => go(next)} />
      {arrow('next', next)}
    </div>
  );
}

interface PrimaryButtonProps {
  readonly row: TutorialRow;
  readonly doneLabel: string;
  readonly onDone: () => void;
}

/**
 * Does what the row needs next. It waits for a running command and its effects, so that quick clicks neither reorder commands nor
 * skip a result.
 */
function PrimaryButton({ row, doneLabel, onDone }: PrimaryButtonProps) {
  const { opens } = row;
  const messages = useMessages().tutorial;
  const app = useApp();
  const { arrangement, overlay, pageState, runs } = app;
  const isLessonLoading = useStore(loadingLessonsOf(app)) > 0;
  const { store, consoles } = useConsoles();
  const { lines, enteredCount, isBusy } = progressOf(consoles.tabs, opens.commands);
  const isPlaying = useRunState(({ playing }) => playing);
  const hasResult = useFrame(isSettled) && !isBusy;
  const [exhibit, setExhibit] = useKeptState('companion.exhibit', opens.exhibit);
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (button.current && isFocusFree(button.current.ownerDocument)) button.current.focus({ preventScroll: true });
  }, []);
  const line = isBusy ? undefined : lines[enteredCount];
  function neededAction(): 'open' | 'run' | 'play' | 'done' | 'wait' {
    if (exhibit) return 'open';
    if (line) return 'run';
    if (!isPlaying) return 'play';
    return hasResult ? 'done' : 'wait';
  }
  const needed = neededAction();
  useEffect(() => {
    if (needed === 'done') saveFinish(row);
  }, [needed, row]);
  const fastForward = useFastForward(needed === 'wait');
  const fastForwardAction = needed === 'wait' ? 'skip' : 'wait';
  const action = fastForward === undefined ? needed : fastForwardAction;
  const labels = { ...messages.actions, run: messages.run(enteredCount + 1, lines.length), done: doneLabel };
  function perform(): void {
    if (action === 'done') onDone();
    else runs.getState().run.play();
    if (line) pageState.getState().prompt?.submit(line);
    // A phone shows one console, and the result is in that of the watch.
    const watch = consoles.tabs.find(isBlocked);
    if (line && watch && arrangement.getState().inlineView === 'console') store.getState().activate(watch.client);
    if (exhibit) overlay.getState().open('exhibit', { exhibit });
    setExhibit(undefined);
  }
  return (
    <Button
      ref={button}
      className={header.next}
      kind="primary"
      data-row-action={action}
      aria-disabled={action === 'wait' || isLessonLoading}
      onClick={isLessonLoading ? undefined : (fastForward ?? perform)}
    >
      {labels[action]}
    </Button>
  );
}
