/**
 * The headline: a large line with the consequence of the latest event, and a small one with its mechanism. A caption at the
 * playhead replaces both.
 */

import { m } from 'framer-motion';
import { type CSSProperties, type ReactNode, useEffect, useRef, useState } from 'react';
import { estimateTextWidth } from '../../../base/index.ts';
import { GlossaryText } from '../../components/glossary/GlossaryText.tsx';
import { Toasts } from '../../components/Toasts.tsx';
import { Words } from '../../components/Words.tsx';
import { useAnnouncement } from '../../core/announcer/useAnnouncement.ts';
import { useMessages } from '../../core/appContext.tsx';
import { useActivity, useArrangement, useRun, useRunState, useStageTool, useToasts } from '../../core/hooks.ts';
import { useHasInspector } from '../../core/inspectorContext.ts';
import { lazyComponent } from '../../core/lazy/lazyComponent.tsx';
import { isToastDrawn } from '../../core/stores/toasts.ts';
import { usePhaseRow } from '../../core/usePhaseRow.ts';
import { usePhaseVisit } from '../../core/usePhaseVisit.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import styles from './Headline.module.css';
import { BranchButton, PendingActions, ShowInStoreButton, usePendingActions, WhyButton } from './headlineLinks.tsx';
import { PhaseRow } from './PhaseRow.tsx';
import { useHeadlineAnnouncement } from './useHeadlineAnnouncement.ts';
import { useOverflowCount } from './useOverflowCount.ts';
import { useStatus, wordLines } from './useStatus.ts';

/** Lazy-loaded when a run has annotations. */
export const LazyAnnotations = lazyComponent(
  () => import('../annotations/Annotations.tsx').then((module) => module.Annotations),
  () => undefined,
);

/** The requests that the Store draws. */
const STORE_REQUEST = /^(?:put|range|deleteRange|txn|compaction|lease|watch)/;

/** The start of the fade-in. It is already readable, in case the animation chunk fails to load. */
const FADE_FROM = { opacity: 0.3 };

/** The stylesheet has this many smaller sizes of type for a box. */
const TYPE_STEPS = 3;

export interface HeadlineProps {
  /**
   * `box` wraps within the height that the layout gives it. Embeds have `row`, with one large line, or `stack`, with two. `compact`
   * has a phone's type, and `brief` keeps only the statement. These keep their height whatever the sentences are. `column` grows
   * with them.
   */
  readonly form: 'box' | 'row' | 'stack' | 'compact' | 'brief' | 'column';
  /**
   * `statement` leaves the reason out, and `blank` keeps the sentences' space. With `none`, only a tool's hint, the pending actions
   * and the toast are left.
   */
  readonly sentences: 'shown' | 'statement' | 'blank' | 'none';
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
  const { form, sentences, actions, hasActions = false, hasToast = false, hasUndo = false, hasList = false } = props;
  const messages = useMessages();
  const { chrome, diagnoses } = messages;
  const run = useRun();
  const visit = usePhaseVisit();
  const row = usePhaseRow((each) => each);
  const isMoving = useRunState(({ playing }) => playing && row?.status === 'moving');
  const status = useStatus(!hasList, visit);
  const { explanation, userTexts = [] } = status;
  const isBox = form === 'box';
  const [box, setBox] = useState<HTMLElement | null>(null);
  const [largeLine, setLargeLine] = useState<HTMLElement | null>(null);
  // The small line repeats a large line that does not fit its box.
  const repeated =
    useOverflowCount(isBox ? null : largeLine, status.statement, 1) > 0 ? status.statement + diagnoses.sentenceSeparator : '';
  const drawn = useDrawn();
  useEffect(() => run.setHeadlineWording((each) => wordLines(messages, drawn, each)), [run, messages, drawn]);
  const mode = useStageTool((tool) => tool.mode);
  const notes = useArrangement((shown) => shown.notes);
  const isInLesson = useActivity(({ type }) => type === 'lesson');
  const hasAnnotations = useRunState(({ annotations }) => annotations.marks.length > 0);
  const atLive = useRunState((state) => state.atLive);
  const pending = usePendingActions();
  // On a phone, the Store's tab has no headline. They are together only where the Store takes the place of the stage.
  const isStoreShown = useArrangement((shown) => (shown.isPhone ? shown.inlineView === 'store' : shown.view === 'store'));
  const hasInspector = useHasInspector();
  const showsToast = useToasts(({ current }) => hasToast && isToastDrawn(current, hasUndo));
  const isWhyInline = isBox || form === 'column';
  const isSmall = form === 'compact' || form === 'brief';

  const isShown = sentences === 'shown' || sentences === 'statement';
  const hasCaption = isShown && explanation !== undefined && !isInLesson && notes.length > 0;
  const hasLines = sentences !== 'none' && status.statement !== '' && !hasCaption;
  const showsStatus = hasLines && isShown;
  const showsReason = hasLines && sentences === 'shown';
  useHeadlineAnnouncement(status, showsStatus, showsReason);
  useAnnouncement(mode !== 'none' && chrome.modes[mode]);
  const result =
    showsReason && mode === 'none' && explanation?.activity?.type === 'result' ? explanation.activity.result : undefined;
  const pendingText = hasActions && atLive && !(isSmall && mode !== 'none') && pending;
  // A small headline has room for one of a tool's hint, the pending actions and the reason.
  const hasReason = showsReason && !(isSmall && pendingText) && form !== 'brief';
  const toolHints = isSmall ? chrome.modesByTouch : chrome.modes;
  const statusReason = hasReason ? repeated + status.reason : '';
  const wantedReason = mode === 'none' ? statusReason : toolHints[mode];
  const wantsRow = row !== undefined && showsReason && mode === 'none' && !(form === 'brief' && showsToast);

  // A box that is too full takes smaller type, step by step. If the row still does not fit, one of the three lines is left out, and
  // the steps start again. The large line does not shrink for a row that has stopped.
  const isRowActive = visit !== undefined || row?.status === 'moving' || row?.status === 'waiting';
  const stepsWithRow = wantsRow ? (isRowActive ? TYPE_STEPS : 1) : 0;
  const content = JSON.stringify([status.statement, wantedReason, pendingText, atLive, stepsWithRow]);
  const overflowCount = useOverflowCount(box, content, stepsWithRow + TYPE_STEPS);
  const hasRoomForAll = isWhyInline && overflowCount <= stepsWithRow;
  const hidesStatement = wantsRow && visit !== undefined && !hasRoomForAll && (isBox || form === 'compact');
  const hasRoomForBoth = hasRoomForAll || hidesStatement;
  const isLineFree = wantedReason === '' && !pendingText && form !== 'brief';
  const hasRow = wantsRow && (hasRoomForBoth || isMoving || isLineFree);
  const reason = hasRow && !hasRoomForBoth ? '' : wantedReason;
  // A small headline has room for one of the row, the links and, if it is brief, the toast.
  const hasLinks = (hasRoomForBoth || !(isSmall && hasRow)) && !(form === 'brief' && showsToast);

  // A change of leadership fades in. Activity changes at once, because the stage already animates its cause.
  const leadership = JSON.stringify(explanation?.leaderStatus);
  const firstLeadership = useRef<string>(undefined);
  firstLeadership.current ??= leadership;
  // The questions behind Why? come and go with the phases, and on a phone the toast takes its place above the row.
  const hasWhy = showsStatus && form !== 'brief' && !(hasRow && (showsToast || (isMoving && reason === '')));
  const why = hasWhy && hasInspector && drawn.panels && explanation && <WhyButton explanation={explanation} />;

  return (
    <header
      ref={isBox ? setBox : undefined}
      data-overflows={overflowCount > stepsWithRow ? overflowCount - stepsWithRow : overflowCount}
      data-hides-statement={hidesStatement || undefined}
      data-has-row={hasRow || undefined}
      data-has-toast={showsToast || undefined}
      className={styles.headline}
      data-region="statement"
      data-form={form}
      data-content={hasCaption ? 'caption' : hasLines ? 'lines' : 'none'}
      data-has-actions={Boolean(actions) || undefined}
      data-has-reason={reason !== '' || Boolean(pendingText) || undefined}
      data-headline={explanation?.leaderStatus.type ?? 'starting'}
      data-activity={explanation?.activity?.type}
      data-why={explanation?.why.type}
    >
      <div className={styles.firstLine}>
        {/* Without a caption it draws nothing, but has loaded when the playhead reaches one. */}
        {hasAnnotations && !isInLesson && <LazyAnnotations marks={hasCaption ? notes : []} statement={status.statement} />}
        {showsStatus && (
          // The heading keeps its element, because a screen reader caches the page's headings.
          <h2 ref={setLargeLine} className={styles.statement}>
            <m.span
              key={leadership}
              initial={
                leadership === firstLeadership.current || explanation === undefined || run.state().isScrubbing ? false : FADE_FROM
              }
              animate={{ opacity: 1 }}
              transition={{ duration: 0.18, ease: 'easeOut' }}
            >
              <Sentence text={status.statement} userTexts={userTexts} />
            </m.span>
          </h2>
        )}
        {!isWhyInline && why}
      </div>
      <div className={styles.secondLine}>
        {reason !== '' && (
          <p
            style={{ '--letters': estimateTextWidth(reason) } as CSSProperties} // the type omits custom properties
            className={styles.reason}
            data-mode={mode}
            data-step-caption={(mode === 'none' && status.isStepCaption) || undefined}
          >
            {mode === 'none' ? (
              <Sentence text={reason} userTexts={userTexts} />
            ) : (
              <span>
                <Words>{reason}</Words>
              </span>
            )}
          </p>
        )}
        <div className={styles.links}>
          {isWhyInline && why}
          {pendingText && <PendingActions {...pendingText} />}
          {hasLinks && result !== undefined && STORE_REQUEST.test(result.request) && hasInspector && !isStoreShown && (
            <ShowInStoreButton call={result.call} />
          )}
          {hasLinks && hasActions && !atLive && drawn.timeline && <BranchButton />}
          {hasToast && <Toasts className={styles.toast} hasUndo={hasUndo} />}
        </div>
      </div>
      {hasRow && <PhaseRow className={styles.phases} row={row} />}
      {/* With a new element, the buttons of a cluster that has started are no layout shift. */}
      {actions && (
        <div key={String(explanation === undefined)} className={styles.actions}>
          {actions}
        </div>
      )}
    </header>
  );
}

/** A short term in parentheses is kept on one line. */
const PARENTHESIS = /(（[^（）]{1,10}）)/;

function Sentence({ text, userTexts }: { readonly text: string; readonly userTexts: readonly string[] }) {
  return text.split(PARENTHESIS).map((part, i) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: the parts have no other identity
    <span key={i} className={i % 2 === 1 ? styles.unbroken : undefined}>
      <GlossaryText userTexts={userTexts.flatMap((own) => own.split(PARENTHESIS))}>{part}</GlossaryText>
    </span>
  ));
}
