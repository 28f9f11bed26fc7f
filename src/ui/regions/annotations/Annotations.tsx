/** Shows the annotations at the playhead, or their editor, in place of the headline, which continues below in smaller type. */

import { estimateTextWidth } from '../../../base/index.ts';
import { type Mark, switchesOf } from '../../../workers/index.ts';
import { Button } from '../../components/Button.tsx';
import { joinSentences } from '../../core/announcer/announcer.ts';
import { useAnnouncement } from '../../core/announcer/useAnnouncement.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useActivity, useArrangement, useLanguage, usePageState, useRun, useRunState, useRuns } from '../../core/hooks.ts';
import { useKeyHints } from '../../core/keyboard/singleKeyShortcuts.ts';
import { useHasInspector } from '../../core/selection/inspectorContext.ts';
import { canAnnotate } from '../../core/stores/runs.ts';
import { useTextForm } from '../../core/views/textForm.ts';
import { AnnotationEditor } from './AnnotationEditor.tsx';
import { AnnotationQuestion } from './AnnotationQuestion.tsx';
import styles from './Annotations.module.css';
import { localize } from './annotationHelpers.ts';
import { MarkedText } from './MarkedText.tsx';

/** Longer texts are truncated, because a run file may contain any length. */
const MAX_TEXT_LENGTH = 4_000;

interface AnnotationsProps {
  readonly marks: readonly Mark[];
  /** The page's own headline. */
  readonly statement?: string;
  /** The annotation in the editor, which is shown instead. */
  readonly edited?: Mark | 'new' | undefined;
}

export function Annotations({ marks, statement, edited }: AnnotationsProps) {
  const form = useTextForm();
  const hasPanels = useHasInspector();
  const question = marks.find((mark) => mark.type === 'question');
  const canContinue = useCanContinue(marks[0]?.at ?? 0) && hasPanels && question === undefined;
  const language = useLanguage();
  useAnnouncement(
    edited === undefined && joinSentences(marks.map(({ text }) => localize(language, text).slice(0, MAX_TEXT_LENGTH))),
  );
  if (edited !== undefined) return <AnnotationEditor key={edited === 'new' ? edited : edited.at} mark={edited} />;
  if (marks.length === 0) return undefined;
  const captions = marks.filter((mark) => mark.type === 'caption');
  return (
    <div className={styles.current} data-form={form} data-marked={question === undefined ? 'caption' : 'question'}>
      <div className={styles.content} data-can-continue={canContinue || undefined}>
        <div className={styles.texts}>
          <div className={styles.annotationText}>
            {captions.map((mark, i) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: two captions may have the same text
              <AnnotationText key={i} mark={mark} />
            ))}
            {question !== undefined && <AnnotationText mark={question} />}
          </div>
          {question === undefined && (
            <p className={styles.page}>
              <span>{statement}</span>
            </p>
          )}
        </div>
        {canContinue && <ContinueButton />}
        <EditButton mark={marks.at(-1)} />
      </div>
      {question !== undefined && <AnnotationQuestion question={question} />}
    </div>
  );
}

/** Uses the largest font that fits two lines, so that it is legible on a projector. */
function AnnotationText({ mark }: { readonly mark: Mark }) {
  const text = localize(useLanguage(), mark.text).slice(0, MAX_TEXT_LENGTH);
  const answer = usePageState(({ answered }) => answered.get(mark)?.at(-1));
  const isExplained = mark.type === 'question' && mark.answers[answer ?? -1]?.isRight;
  const size = { '--letters': Math.max(1, estimateTextWidth(text)) } as React.CSSProperties; // the type lacks custom properties
  return (
    <h2 className={styles.text} style={size}>
      {isExplained ? text : <MarkedText isPlain>{text}</MarkedText>}
    </h2>
  );
}

/** Whether a later caption follows in a run from the lab, which has no lesson controls. */
function useCanContinue(after: number): boolean {
  const run = useRun();
  const hasNext = useRunState(({ annotations }) => annotations.marks.some(({ at }) => at > after));
  const isInLesson = useActivity(({ type }) => type === 'lesson');
  return hasNext && !isInLesson && switchesOf(run.scenario).length > 0;
}

function ContinueButton() {
  const messages = useMessages().annotations;
  const { scheduler } = useApp();
  const run = useRun();
  return (
    <Button
      className={styles.resume}
      kind="primary"
      onClick={() => {
        run.play();
        scheduler.wake();
      }}
    >
      {messages.resume}
    </Button>
  );
}

function EditButton({ mark }: { readonly mark: Mark | undefined }) {
  const { titleOf } = useKeyHints();
  const messages = useMessages().annotations;
  const { pageState } = useApp();
  const isProjected = useArrangement((shown) => shown.isProjected);
  if (!useRuns(canAnnotate) || isProjected) return undefined;
  return (
    <Button
      kind="quiet"
      data-icon="only"
      data-action="editMark"
      aria-label={messages.edit}
      title={titleOf(messages.edit, 'M')}
      onClick={() => pageState.getState().setEditedAnnotation(mark)}
    >
      <svg viewBox="0 0 16 16" width="16" height="16" aria-hidden="true" focusable="false">
        <path d="M3 13l.7-3L10.5 3.2l2.3 2.3L6 12.3z" fill="none" stroke="currentColor" strokeWidth={1.5} strokeLinejoin="round" />
      </svg>
    </Button>
  );
}
