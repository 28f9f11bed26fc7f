/**
 * The log editor. The draft's text is the only state of the figure: the grid and the fields show it parsed, and write it back
 * formatted.
 */

import { useMemo, useRef, useState } from 'react';
import {
  type Cell,
  cellVerdictOf,
  FIGURE_7,
  FIGURE_8,
  type Figure,
  formatFigure,
  MAX_INDEX,
  MAX_MEMBERS,
  parseFigure,
} from '../../../figures/index.ts';
import { describeFigureError, namesOf } from '../../../i18n/index.ts';
import { Button } from '../../components/Button.tsx';
import controls from '../../components/controls.module.css';
import { Dialog } from '../../components/Dialog.tsx';
import content from '../../components/dialogContent.module.css';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import { useRuns, useStore } from '../../core/hooks.ts';
import { useKeptState } from '../../core/keptState.ts';
import { draftOf, isAnswerShown } from './draft.ts';
import { EditableGrid, type FigureEditor, parseTerm } from './EditableGrid.tsx';
import { ExamTools } from './ExamTools.tsx';
import { withMemberAdded, withPasted, withUnknownLog } from './edits.ts';
import { FieldInput } from './FieldInput.tsx';
import styles from './LogEditorDialog.module.css';
import { MarkLegend } from './LogTable.tsx';
import { RunFromHere } from './RunFromHere.tsx';
import { figureOfFrame } from './runs.ts';
import { useVerdict } from './useVerdict.ts';
import { Verdicts } from './Verdicts.tsx';

export function LogEditorDialog() {
  const { overlay } = useApp();
  const texts = useMessages().logEditor;
  // The menus do not offer the editor in these cases, but a link can still open it.
  const isInAssignment = useRuns((runs) => runs.isInAssignment);
  const isInDrill = !useDisclosure().internals;
  const refusal = isInAssignment ? texts.notInAssignment : isInDrill ? texts.notInDrill : undefined;
  const close = () => overlay.getState().close('logEditor');
  return (
    <Dialog title={texts.title} size={refusal === undefined ? 126 : 'text'} onClose={close}>
      {refusal === undefined ? <LogEditor /> : <p className={content.note}>{refusal}</p>}
    </Dialog>
  );
}

function LogEditor() {
  const app = useApp();
  const messages = useMessages();
  const texts = messages.logEditor;
  const draft = useStore(draftOf(app));
  const parsed = useMemo(() => parseFigure(draft.text), [draft.text]);
  const figure = parsed.ok ? parsed.value : undefined;
  const outcome = useVerdict(figure);
  const verdict = outcome?.ok ? outcome.value : undefined;

  // While the text is invalid, the grid keeps the last valid figure, so that the text field does not jump.
  const [shown, setShown] = useState<Figure>(figure ?? { logs: [[]] });
  if (figure !== undefined && figure !== shown) setShown(figure);
  const names = namesOf(shown);
  const analysis = figure && verdict && { figure, verdict };
  const hidesAnswers = draft.revealed !== undefined;

  const [wantsCommands, setWantsCommands] = useKeptState<boolean | undefined>('logEditor.wantsCommands', undefined);
  const showsCommands = wantsCommands ?? shown.commands !== undefined;
  /** Why the last input was refused. It lasts until the text changes. */
  const [problem, setProblem] = useState<{ readonly text: string; readonly message: string }>();
  const refuse = (message: string) => setProblem({ text: draft.text, message });

  /** Saves the figure's text, or shows why it could not be read back. */
  function apply(edited: Figure | undefined, save: (text: string) => void): boolean {
    const text = edited && formatFigure(edited);
    const read = text === undefined ? undefined : parseFigure(text);
    if (text === undefined || !read?.ok) {
      refuse(read?.ok === false ? describeFigureError(messages, read.error) : texts.badTerm);
      return false;
    }
    setProblem(undefined);
    save(text);
    return true;
  }

  const editor: FigureEditor = {
    edit: (edited) => apply(edited, draft.edit),
    replace: (replacement) => apply(replacement, draft.replace),
    paste(text, cell) {
      const pasted = parseFigure(text);
      if (pasted.ok) editor.replace(withPasted(shown, cell, pasted.value));
      else refuse(describeFigureError(messages, pasted.error));
    },
    clearProblem: () => setProblem(undefined),
  };

  function loadRun(): void {
    const loaded = figureOfFrame(app.runs.getState().run.frame());
    if (loaded.ok) editor.replace(loaded.value);
    else if (loaded.error.cause === 'compacted') refuse(texts.runCompacted(loaded.error.name));
    else refuse(texts.runTooLong(loaded.error.name, loaded.error.length, MAX_INDEX));
  }

  /** A paste, or typing over a selection, is an undo step of its own. */
  function editText(text: string): void {
    if (Math.abs(text.length - draft.text.length) > 1) draft.replace(text);
    else draft.edit(text);
  }

  function editTerm(text: string): boolean {
    const term = parseTerm(text);
    return editor.edit(term === undefined && text.trim() !== '' ? undefined : { ...shown, term });
  }

  const examTools = useRef<HTMLElement>(null);
  function showExamTools(): void {
    examTools.current?.focus({ preventScroll: true });
    examTools.current?.scrollIntoView({ block: 'nearest' });
  }

  const failure = outcome?.ok === false ? `${texts.failed} ${texts.retry} (${outcome.error.failure.split('\n')[0]})` : undefined;
  function markOf(cell: Cell) {
    const mark = cellVerdictOf(shown, verdict, cell);
    return isAnswerShown(draft, mark === 'broken' ? 'occurs' : 'safe') ? mark : undefined;
  }
  const marks = new Set(shown.logs.flatMap((log, row) => log.flatMap((_, i) => markOf({ member: row + 1, index: i + 1 }) ?? [])));
  function problemText() {
    if (problem?.text === draft.text) return problem.message;
    if (!parsed.ok) return describeFigureError(messages, parsed.error);
    return !draft.isStored && texts.notStored;
  }
  return (
    <div className={styles.editor}>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: it only observes the focus of the fields in it */}
      <div className={styles.figure} onFocus={draft.endEdit}>
        <div className={styles.bar}>
          <span>{texts.startFrom}</span>
          <Button onClick={loadRun}>{texts.currentRun}</Button>
          <Button onClick={() => editor.replace(FIGURE_7)}>{texts.figure(7)}</Button>
          <Button onClick={() => editor.replace(FIGURE_8)}>{texts.figure(8)}</Button>
          <Button kind="quiet" aria-disabled={draft.earlier.length === 0} onClick={draft.undo}>
            {texts.undo}
          </Button>
          <Button kind="quiet" aria-disabled={draft.later.length === 0} onClick={draft.redo}>
            {texts.redo}
          </Button>
          <label>
            <input type="checkbox" checked={hidesAnswers} onChange={({ target }) => draft.setHidesAnswers(target.checked)} />{' '}
            {texts.hideAnswers}
          </label>
        </div>
        <div className={styles.cells} inert={figure === undefined}>
          <EditableGrid figure={shown} names={names} showsCommands={showsCommands} markOf={markOf} editor={editor} />
          <div className={styles.bar}>
            <Button
              aria-disabled={names.length >= MAX_MEMBERS}
              onClick={() => names.length < MAX_MEMBERS && editor.replace(withMemberAdded(shown))}
            >
              {texts.addMember}
            </Button>
            <Button
              aria-disabled={names.length >= MAX_MEMBERS}
              onClick={() => names.length < MAX_MEMBERS && editor.replace(withUnknownLog(withMemberAdded(shown), names.length + 1))}
            >
              {texts.addUnknown}
            </Button>
            <label htmlFor="log-editor-term">{texts.term}</label>
            <FieldInput
              id="log-editor-term"
              className={`${controls.field} ${styles.term}`}
              inputMode="numeric"
              placeholder={texts.anyTerm}
              value={String(shown.term ?? '')}
              onText={editTerm}
              onLeave={editor.clearProblem}
            />
            <label>
              <input type="checkbox" checked={showsCommands} onChange={({ target }) => setWantsCommands(target.checked)} />{' '}
              {texts.commands}
            </label>
            <MarkLegend marks={[...marks]} />
          </div>
          <p id="log-editor-grid-hint" className={styles.hint}>
            {texts.gridHint}
          </p>
        </div>
        <p id="log-editor-problem" role="alert" className={styles.problem}>
          {problemText()}
        </p>
        <div className={styles.text}>
          <label htmlFor="log-editor-rows">{texts.rows}</label>
          <textarea
            id="log-editor-rows"
            rows={Math.min(MAX_MEMBERS + 1, Math.max(3, draft.text.split('\n').length))}
            wrap="off"
            spellCheck={false}
            autoCapitalize="off"
            aria-invalid={!parsed.ok}
            aria-describedby="log-editor-problem log-editor-rows-hint"
            value={draft.text}
            onChange={({ target }) => editText(target.value)}
          />
          <p id="log-editor-rows-hint" className={styles.hint}>
            {texts.rowsHint}
          </p>
        </div>
      </div>
      <div className={styles.answers}>
        <Verdicts
          figure={shown}
          names={names}
          verdict={verdict}
          hidesAnswers={hidesAnswers}
          placeholder={failure ?? (figure === undefined ? texts.noFigure : texts.checking)}
        />
        <section ref={examTools} className={styles.exam} tabIndex={-1} aria-label={texts.examTools}>
          <ExamTools figure={figure} verdict={verdict} hidesAnswers={hidesAnswers} />
        </section>
      </div>
      <RunFromHere analysis={analysis}>
        <Button className={styles.toExam} onClick={showExamTools}>
          {texts.examTools}
        </Button>
      </RunFromHere>
    </div>
  );
}
