/**
 * Classroom mode in the projector window: the votes, the blank screen, and the buttons for a teacher with one screen.
 */
import { useEffect, useState } from 'react';
import { createPortal } from 'react-dom';
import type { Question } from '../../../workers/index.ts';
import { Button } from '../../components/Button.tsx';
import { useModal } from '../../components/useModal.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useArrangement, useClusterKey, useStore } from '../../core/hooks.ts';
import { plainText } from '../../regions/annotations/annotationHelpers.ts';
import { closingLabel, FULL_SCREEN_REQUEST } from './channelProtocol.ts';
import { type ClassroomController, createClassroomController } from './classroomController.ts';
import { openNotes } from './notesWindow.ts';
import styles from './ProjectorView.module.css';
import { classRecord } from './storedClass.ts';
import { useRemote } from './useRemote.ts';
import { VoteBars } from './VoteBars.tsx';
import { VoteCountField } from './VoteCountField.tsx';

export function ProjectorView() {
  const app = useApp();
  const [controller, setController] = useState<ClassroomController>();
  useEffect(() => {
    const stored = classRecord.read();
    if (stored === undefined) return app.overlay.getState().close('projector');
    const opened = createClassroomController(app, stored);
    setController(opened);
    return () => opened.dispose();
  }, [app]);
  return controller && <VotesAndControls controller={controller} />;
}

function VotesAndControls({ controller }: { readonly controller: ClassroomController }) {
  const messages = useMessages().classroom;
  const { projectorState, hasNotes } = useStore(controller.store);
  // Either one remounts the question.
  const clusterKey = useClusterKey();
  const isPhone = useArrangement((shown) => shown.isPhone);
  useRemote(controller.execute, projectorState?.isBlank === true, enterFullScreen);
  useEffect(() => {
    const onMessage = ({ data }: MessageEvent) => data === FULL_SCREEN_REQUEST && enterFullScreen();
    window.addEventListener('message', onMessage);
    return () => window.removeEventListener('message', onMessage);
  }, []);
  const question = projectorState?.current.find((mark) => mark.type === 'question');
  const isQuestionOpen = question !== undefined && projectorState?.isAnswered === false;
  function primaryAction(): { readonly type: 'back' | 'reveal' | 'next'; readonly label: string } {
    if (projectorState?.isAway) return { type: 'back', label: messages.backToLesson };
    if (isQuestionOpen) return { type: 'reveal', label: messages[closingLabel(projectorState)] };
    // If the step names an action, such as a crash, the lesson's own button carries that label.
    return { type: 'next', label: messages.advance[projectorState?.forwardAction ?? 'next'] };
  }
  const primary = primaryAction();
  return (
    <>
      {projectorState !== undefined && question !== undefined && projectorState.rounds.length > 0 && (
        <BelowQuestion key={`${clusterKey} ${isPhone}`}>
          <VoteBars
            answers={question.answers.map(({ text }) => plainText(projectorState.language, text))}
            verdicts={projectorState.isAnswered ? question.answers.map(({ isRight }) => isRight) : undefined}
            rounds={projectorState.rounds}
          />
        </BelowQuestion>
      )}
      {projectorState?.isBlank && <BlankScreen onClick={() => controller.execute({ type: 'blank' })} />}
      <section className={styles.controls} aria-label={messages.title} data-has-notes={hasNotes}>
        <Button kind="primary" onClick={() => controller.execute({ type: primary.type })}>
          {primary.label}
        </Button>
        <Button onClick={() => openNotes(classRecord.read()?.name ?? '')}>{messages.notes}</Button>
        {isQuestionOpen && !hasNotes && <VoteEntry controller={controller} question={question} />}
        <Button onClick={() => controller.execute({ type: 'end' })}>{messages.end}</Button>
      </section>
    </>
  );
}

/** The browser may refuse, and an iPhone lacks the API. */
function enterFullScreen(): void {
  document.documentElement.requestFullscreen?.().catch(() => undefined);
}

/** A modal dialog, so that it covers other dialogs too. */
function BlankScreen({ onClick }: { readonly onClick: () => void }) {
  // biome-ignore lint/a11y/useKeyWithClickEvents: the table of shortcuts handles its keys
  return <dialog ref={useModal()} className={styles.blank} aria-label={useMessages().classroom.blank} onClick={onClick} />;
}

/** The vote field for a teacher with only one screen. */
function VoteEntry({ controller, question }: { readonly controller: ClassroomController; readonly question: Question }) {
  const messages = useMessages().classroom;
  const counted = useStore(controller.store, ({ projectorState }) => projectorState?.rounds.length ?? 0);
  const round = Math.min(counted, messages.voteLabels.length - 1);
  return (
    <VoteCountField
      key={`${question.at} ${round}`}
      label={messages.voteLabels[round] ?? ''}
      answers={question.answers.length}
      votes={undefined}
      onCount={(votes) => controller.execute({ type: 'votes', round, votes })}
    />
  );
}

/** Renders into the layout's text, so that the votes cover no part of the picture. */
function BelowQuestion({ children }: { readonly children: React.ReactNode }) {
  const [text, setText] = useState<Element | null>(null);
  useEffect(() => setText(document.querySelector('[data-region="task"]')), []);
  return text && createPortal(<div className={styles.votes}>{children}</div>, text);
}
