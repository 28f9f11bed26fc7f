/**
 * Classroom mode in the projector window: hides the controls, shows the votes, and offers fallback buttons without a notes window.
 */
import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { Mark } from '../../../workers/index.ts';
import { Button } from '../../components/Button.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useShortcut } from '../../core/keyboardShortcuts.ts';
import { usePageFlag } from '../../core/usePageFlag.ts';
import { plainText } from '../../regions/annotations/annotationHelpers.ts';
import { type ClassroomController, createClassroomController } from './classroomController.ts';
import { openNotes } from './notesWindow.ts';
import styles from './ProjectorView.module.css';
import { loadClass } from './storedClass.ts';
import { VoteBars } from './VoteBars.tsx';
import { VoteCountField } from './VoteCountField.tsx';

type Question = Extract<Mark, { readonly type: 'question' }>;

export function ProjectorView() {
  const app = useApp();
  const [controller, setController] = useState<ClassroomController>();
  useEffect(() => {
    const stored = loadClass();
    if (stored === undefined) return app.overlay.getState().close('projector');
    const opened = createClassroomController(app, stored);
    setController(opened);
    document.documentElement.dataset.class = '';
    return () => {
      delete document.documentElement.dataset.class;
      opened.dispose();
    };
  }, [app]);
  return controller && <Overlays controller={controller} />;
}

function Overlays({ controller }: { readonly controller: ClassroomController }) {
  const messages = useMessages().classroom;
  const { projectorState, hasNotes } = useStore(controller.store);
  useShortcut('classNext', () => controller.execute({ type: 'next' }));
  useShortcut('classBack', () => controller.execute({ type: 'back' }));
  const question = projectorState?.current.find((mark) => mark.type === 'question');
  const isQuestionOpen = question !== undefined && projectorState?.isAnswered === false;
  return (
    <>
      {projectorState !== undefined && question !== undefined && projectorState.rounds.length > 0 && (
        <RegionOverlay region="needed">
          <VoteBars
            answers={question.answers.map(({ text }) => plainText(projectorState.language, text))}
            correctAnswer={projectorState.isAnswered ? question.answers.findIndex(({ isRight }) => isRight) : undefined}
            rounds={projectorState.rounds}
          />
        </RegionOverlay>
      )}
      {!hasNotes && (
        <RegionOverlay region="prompt">
          <div className={styles.emptyState}>
            <span role="status">{messages.notesClosed}</span>
            <Button
              kind="primary"
              onClick={() => controller.execute({ type: projectorState?.isAway ? 'back' : isQuestionOpen ? 'reveal' : 'next' })}
            >
              {projectorState?.isAway
                ? messages.backToLesson
                : isQuestionOpen
                  ? messages.reveal
                  : projectorState?.button
                    ? plainText(projectorState.language, projectorState.button)
                    : messages.advance[projectorState?.forwardAction ?? 'next']}
            </Button>
            <Button onClick={() => openNotes(loadClass()?.name ?? '')}>{messages.reopen}</Button>
            <Button onClick={() => controller.execute({ type: 'end' })}>{messages.end}</Button>
            {isQuestionOpen && <VoteEntry controller={controller} question={question} />}
          </div>
        </RegionOverlay>
      )}
    </>
  );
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

/** Overlays a region that is unused in class: the quorum card while votes are shown, or the console. */
function RegionOverlay({ region, children }: { readonly region: 'needed' | 'prompt'; readonly children: React.ReactNode }) {
  const [rect, setRect] = useState<DOMRect>();
  usePageFlag('quorum-overlay', region === 'needed');
  useEffect(() => {
    const find = () => document.querySelector(`[data-region="${region}"]`);
    const measure = () => setRect(find()?.getBoundingClientRect());
    const observer = new ResizeObserver(measure);
    observer.observe(find() ?? document.body);
    window.addEventListener('resize', measure);
    measure();
    return () => {
      observer.disconnect();
      window.removeEventListener('resize', measure);
    };
  }, [region]);
  // The prompt is at the bottom of the window, so its overlay grows upward.
  const edge = rect && (region === 'prompt' ? { bottom: window.innerHeight - rect.bottom } : { top: rect.top, bottom: 'auto' });
  const style = rect && { ...edge, left: rect.left, width: rect.width, right: 'auto' };
  return (
    <section className={styles.overlay} style={style} data-over={region}>
      {children}
    </section>
  );
}
