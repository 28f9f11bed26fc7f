/**
 * The headline: a large line with the consequence of the latest event, and a small one with its mechanism. A caption at the
 * playhead replaces both. `headlineParts.ts` chooses the parts that are drawn.
 */

import { type ReactNode, useEffect, useState } from 'react';
import type { PhaseRowData } from '../../../view/index.ts';
import { Toasts } from '../../components/Toasts.tsx';
import { useAnnouncement } from '../../core/announcer/useAnnouncement.ts';
import { useMessages } from '../../core/appContext.tsx';
import { useActivity, useArrangement, useRun, useRunState, useStageTool, useToasts } from '../../core/hooks.ts';
import { lazyComponent } from '../../core/lazy/lazyComponent.tsx';
import { usePhaseRow } from '../../core/playhead/usePhaseRow.ts';
import { usePhaseVisit } from '../../core/playhead/usePhaseVisit.ts';
import { isToastDrawn } from '../../core/stores/toasts.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import styles from './Headline.module.css';
import { LargeLine, SmallLine } from './HeadlineLines.tsx';
import { BranchButton, PendingActions, ShowInStoreButton, usePendingActions, WhyButton } from './headlineLinks.tsx';
import {
  FORMS,
  fitParts,
  type HeadlineForm,
  type HeadlineSentences,
  type HeadlineSituation,
  rowStateOf,
  TYPE_STEPS,
  wantedParts,
} from './headlineParts.ts';
import { PhaseRow } from './PhaseRow.tsx';
import { useHeadlineAnnouncement } from './useHeadlineAnnouncement.ts';
import { useOverflowCount } from './useOverflowCount.ts';
import { type HeadlineStatus, useStatus, wordLines } from './useStatus.ts';

/** Lazy-loaded when a run has annotations. */
export const LazyAnnotations = lazyComponent(
  () => import('../annotations/Annotations.tsx').then((module) => module.Annotations),
  () => undefined,
);

export interface HeadlineProps {
  readonly form: HeadlineForm;
  readonly sentences: HeadlineSentences;
  readonly actions?: ReactNode;
  /** The layout has quick actions, here or elsewhere. */
  readonly hasActions?: boolean;
  readonly hasToast?: boolean;
  /** The layout shows an Undo button, so the toast leaves out faults. */
  readonly hasUndo?: boolean;
  /** The list of changes is in view together with the headline. */
  readonly hasList?: boolean;
}

export function Headline(props: HeadlineProps) {
  const { form, actions, hasActions = false, hasToast = false, hasUndo = false, hasList = false } = props;
  const [box, setBox] = useState<HTMLElement | null>(null);
  const [largeLine, setLargeLine] = useState<HTMLElement | null>(null);
  const status = useStatus(!hasList);
  const { explanation } = status;
  const row = usePhaseRow((each) => each);
  const pending = usePendingActions();
  const mode = useStageTool((tool) => tool.mode);
  const atLive = useRunState((state) => state.atLive);

  const situation = useSituation(props, status, {
    largeLine,
    rowStatus: row?.status,
    hasPendingActions: hasActions && atLive && pending !== undefined,
  });
  const wanted = wantedParts(situation);
  const measured = JSON.stringify([status.statement, wanted.smallLine, wanted.typeStepsForRow, pending?.text, atLive]);
  const parts = fitParts(situation, wanted, useOverflowCount(box, measured, wanted.typeStepsForRow + TYPE_STEPS));
  useHeadlineAnnouncement(status, wanted.says);
  useToolAnnouncement();
  useReadingTime();

  const { wraps } = FORMS[form];
  const why = parts.hasWhy && explanation && <WhyButton explanation={explanation} step={status.step} />;
  const activity = wanted.says === 'both' && mode === 'none' && status.step === undefined ? explanation?.activity : undefined;
  return (
    <header
      ref={form === 'box' ? setBox : undefined}
      className={styles.headline}
      data-region="statement"
      data-form={form}
      data-content={wanted.content}
      data-overflows={parts.typeStep}
      data-has-row={parts.hasRow || undefined}
      data-has-toast={situation.hasToast || undefined}
      data-has-actions={Boolean(actions) || undefined}
      data-has-reason={parts.smallLine !== '' || wanted.hasPendingActions || undefined}
      {...factAttributes(status)}
    >
      <div className={styles.firstLine}>
        <Caption isShown={wanted.content === 'caption'} statement={status.statement} />
        {parts.hasStatement && <LargeLine ref={setLargeLine} status={status} />}
        {!wraps && why}
      </div>
      <div className={styles.secondLine}>
        {parts.smallLine !== '' && <SmallLine text={parts.smallLine} status={status} mode={mode} />}
        <div className={styles.links}>
          {wraps && why}
          {wanted.hasPendingActions && pending && <PendingActions {...pending} />}
          {parts.hasLinks && activity?.type === 'result' && <ShowInStoreButton result={activity.result} />}
          {parts.hasLinks && hasActions && <BranchButton />}
          {hasToast && <Toasts className={styles.toast} hasUndo={hasUndo} />}
        </div>
      </div>
      {parts.hasRow && row && <PhaseRow className={styles.phases} row={row} />}
      {/* With a new element, the buttons of a cluster that has started are no layout shift. */}
      {actions && (
        <div key={String(explanation === undefined)} className={styles.actions}>
          {actions}
        </div>
      )}
    </header>
  );
}

interface KnownParts {
  readonly largeLine: HTMLElement | null;
  readonly rowStatus: PhaseRowData['status'] | undefined;
  readonly hasPendingActions: boolean;
}

function useSituation(
  { form, sentences, hasToast = false, hasUndo = false }: HeadlineProps,
  { explanation, statement, reason }: HeadlineStatus,
  { largeLine, rowStatus, hasPendingActions }: KnownParts,
): HeadlineSituation {
  const { chrome, diagnoses } = useMessages();
  const isVisited = usePhaseVisit() !== undefined;
  const row = useRunState(({ playing }) => rowStatus && rowStateOf(rowStatus, isVisited, playing));
  const mode = useStageTool((tool) => tool.mode);
  const hasNotes = useArrangement(({ notes }) => notes.length > 0);
  const isInLesson = useActivity(({ type }) => type === 'lesson');
  const isToastShown = useToasts(({ current }) => hasToast && isToastDrawn(current, hasUndo));
  // The small line repeats a large line that does not fit its box.
  const isCut = useOverflowCount(form === 'box' ? null : largeLine, statement, 1) > 0;
  const toolHints = FORMS[form].isSmall ? chrome.modesByTouch : chrome.modes;
  return {
    form,
    sentences,
    statement,
    reason: isCut ? statement + diagnoses.sentenceSeparator + reason : reason,
    hasNote: hasNotes && !isInLesson && explanation !== undefined,
    toolHint: mode === 'none' ? '' : toolHints[mode],
    hasPendingActions,
    hasToast: isToastShown,
    row,
  };
}

/** Names the types of the facts that the lines state. */
function factAttributes({ explanation, step }: HeadlineStatus): Record<`data-${string}`, string | undefined> {
  return {
    'data-headline': explanation?.leaderStatus.type ?? 'starting',
    'data-step': step && (step.subject.type === 'decision' ? step.subject.alike[0].use.rule : step.subject.reason.type),
    'data-activity': explanation?.activity?.type,
    'data-why': explanation?.why.type,
  };
}

/** Without a caption it draws nothing, but has loaded when the playhead reaches one. */
function Caption({ isShown, statement }: { readonly isShown: boolean; readonly statement: string }) {
  const notes = useArrangement((shown) => shown.notes);
  const isInLesson = useActivity(({ type }) => type === 'lesson');
  const hasAnnotations = useRunState(({ annotations }) => annotations.marks.length > 0);
  return hasAnnotations && !isInLesson && <LazyAnnotations marks={isShown ? notes : []} statement={statement} />;
}

function useToolAnnouncement(): void {
  const { chrome } = useMessages();
  const mode = useStageTool((tool) => tool.mode);
  useAnnouncement(mode !== 'none' && chrome.modes[mode]);
}

/** Tells the run how the lines are worded, so that playback leaves time to read them. */
function useReadingTime(): void {
  const messages = useMessages();
  const run = useRun();
  const drawn = useDrawn();
  useEffect(() => run.setHeadlineWording((each) => wordLines(messages, drawn, each)), [run, messages, drawn]);
}
