/**
 * The Client history tab: the checker's verdict, the operations as bars on a canvas, controls and a caption. The canvas is a
 * listbox for screen readers.
 */

import { useCallback, useId, useMemo, useRef, useState } from 'react';
import { firstWhere } from '../../../base/index.ts';
import { type HistoryOperation, latestResult, operationState } from '../../../view/index.ts';
import { Button } from '../../components/Button.tsx';
import controls from '../../components/controls.module.css';
import { TextWithProposals } from '../../components/proposal/ProposedCommand.tsx';
import { useAnnouncedElement } from '../../core/announcer/useAnnouncement.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import { useFrame, usePainter, useRun, useSelection, useSequenceView, useTimedFrame } from '../../core/hooks.ts';
import { markedCallOf } from '../../core/stores/selection.ts';
import { QueryPending } from '../panels/shared/QueryPending.tsx';
import diagram from '../sequence/SequenceDiagram.module.css';
import { useDiagramSurface } from '../sequence/useDiagramSurface.ts';
import { ZoomButtons } from '../sequence/ZoomButtons.tsx';
import styles from './ClientHistory.module.css';
import { createHistoryController } from './historyController.ts';
import { historyTexts } from './historyTexts.ts';
import { useShownHistory } from './useShownHistory.ts';

/** The listbox has this many options on either side of the selected operation or the playhead. */
const OPTION_REACH = 10;

export function ClientHistory() {
  const app = useApp();
  const announceVerdict = useAnnouncedElement('changed');
  const run = useRun();
  const messages = useMessages();
  const historyMessages = messages.clientHistory;
  const hidesOutcomes = !useDisclosure().outcomes;
  // biome-ignore lint/correctness/useExhaustiveDependencies: another run starts with a new viewport
  const controller = useMemo(() => createHistoryController(app), [app, run]);
  const [centre, setCentre] = useState<number>();
  const { shown, conflict, verdict, toggleOnlyConflict } = useShownHistory(centre);
  const operations = shown?.operations ?? [];
  const resultsKey = useFrame((frame) =>
    JSON.stringify([
      frame.members.length,
      frame.lastLedTerm,
      latestResult(frame),
      operations.map((operation) => operationState(frame, operation, hidesOutcomes)),
    ]),
  );
  // biome-ignore lint/correctness/useExhaustiveDependencies: new texts lay out the chart again, so not every frame makes them
  const texts = useMemo(() => historyTexts(messages, run.frame(), hidesOutcomes), [messages, run, resultsKey, hidesOutcomes]);
  const key = useSequenceView((view) => view.historyKey);
  const canvas = useRef<HTMLCanvasElement>(null);
  const id = useId();
  const tooltipOf = useCallback((operation?: HistoryOperation) => (operation ? texts.describe(operation) : ''), [texts]);
  const { surface, size, hasCaption, rootAttributes, onKeyDown } = useDiagramSurface('history', controller, tooltipOf);
  usePainter(() => {
    if (canvas.current !== null && shown !== undefined) controller.paint(canvas.current, size.current, shown, texts);
    setCentre(controller.centre());
  }, 'second');

  const selectedCall = useSelection(markedCallOf);
  const selected = operations.find(({ call }) => call === selectedCall);
  const calledCount = useTimedFrame(({ time }) => firstWhere(operations.length, (i) => (operations[i]?.called ?? 0) > time));
  const middle = selected === undefined ? calledCount : operations.indexOf(selected);
  const start = Math.max(0, middle - OPTION_REACH);
  const isConflicting = ({ call }: HistoryOperation) => conflict?.calls.includes(call) === true;
  const describe = (operation: HistoryOperation) =>
    historyMessages.sentences([
      texts.describe(operation),
      ...(isConflicting(operation) ? [historyMessages.conflict.partOfViolation] : []),
    ]);
  const showsConflict = conflict !== undefined && (selected === undefined || isConflicting(selected));
  const latest = operations[calledCount - 1];
  const captioned = selected ?? (latest !== undefined && texts.isStale(latest) ? latest : undefined);
  const description = showsConflict ? texts.conflict(conflict) : captioned && describe(captioned);

  const verdictTexts = verdict && texts.verdict(verdict);
  const scope = key === '' || shown?.isOnlyConflict ? [] : [historyMessages.allKeys];
  const emptyText = key === '' ? <TextWithProposals text={historyMessages.none} /> : historyMessages.noneForKey(key);
  return (
    <section
      className={`${diagram.diagram} ${styles.history}`}
      data-region="history"
      {...rootAttributes}
      aria-label={messages.workbench.tabs.history}
    >
      <p className={styles.verdict} ref={announceVerdict} data-verdict={verdict?.type}>
        {verdictTexts && (
          <>
            <strong>{verdictTexts.title}</strong> {historyMessages.sentences([verdictTexts.sentence, ...scope])}
          </>
        )}
      </p>
      <div
        ref={surface}
        className={diagram.surface}
        role="listbox"
        tabIndex={0}
        aria-label={messages.workbench.tabs.history}
        aria-orientation="horizontal"
        aria-describedby={`${id}-help`}
        aria-activedescendant={selected && `${id}-${selected.call}`}
        data-arrows="own"
        onKeyDown={onKeyDown}
      >
        <canvas ref={canvas} className={diagram.canvas} hidden={operations.length === 0} />
        {operations.slice(start, middle + OPTION_REACH + 1).map((operation, i) => (
          // biome-ignore lint/a11y/useFocusableInteractive lint/a11y/useKeyWithClickEvents: the listbox has the focus and the keys
          <div
            key={operation.call}
            id={`${id}-${operation.call}`}
            className="visually-hidden"
            role="option"
            aria-selected={operation === selected}
            aria-posinset={start + i + 1}
            aria-setsize={shown?.hasEarlier || shown?.hasLater ? -1 : operations.length}
            onClick={() => controller.select(operation)}
          >
            {describe(operation)}
          </div>
        ))}
      </div>
      {operations.length === 0 && <p className={styles.empty}>{shown === undefined ? <QueryPending /> : emptyText}</p>}
      <div className={`${diagram.tools} ${styles.tools}`} data-control>
        <ZoomButtons controller={controller} showAllLabel={historyMessages.fit} />
        <input
          className={controls.field}
          type="search"
          value={key}
          placeholder={historyMessages.keyFilter}
          aria-label={historyMessages.keyFilter}
          disabled={shown?.isOnlyConflict}
          spellCheck={false}
          autoComplete="off"
          autoCapitalize="off"
          onChange={(event) => app.sequence.setState({ historyKey: event.target.value })}
        />
        {conflict !== undefined && (
          <Toggle text={historyMessages.onlyConflict} isOn={shown?.isOnlyConflict === true} toggle={toggleOnlyConflict} />
        )}
        {!shown?.isOnlyConflict && (
          <Toggle
            text={historyMessages.follow}
            isOn={centre === undefined}
            toggle={() => (centre === undefined ? controller.pan(0) : controller.showLatest())}
          />
        )}
      </div>
      <div className={`${diagram.caption} ${styles.caption}`}>
        <p data-described={description !== undefined}>{description ?? historyMessages.hint}</p>
        {hasCaption && selected !== undefined && (
          <Button className={diagram.inspect} onClick={() => app.inspect()}>
            {messages.sequence.inspect}
          </Button>
        )}
      </div>
      <p id={`${id}-help`} hidden>
        {historyMessages.keys}
      </p>
    </section>
  );
}

function Toggle({ text, isOn, toggle }: { readonly text: string; readonly isOn: boolean; toggle(): void }) {
  return (
    <label className={styles.toggle}>
      <input type="checkbox" checked={isOn} onChange={toggle} />
      {text}
    </label>
  );
}
