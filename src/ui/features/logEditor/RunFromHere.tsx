/** The log editor's actions: the button that starts the engine with a figure's logs, and what to know before pressing it. */
import type { ReactNode } from 'react';
import { type Figure, type FigureVerdict, hasUnknownLog } from '../../../figures/index.ts';
import { describeBrokenRule } from '../../../i18n/index.ts';
import { MAX_PRESET_TERM, openSavedRun } from '../../../workers/index.ts';
import { Button } from '../../components/Button.tsx';
import { DialogActions } from '../../components/DialogActions.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useRun, useStore } from '../../core/hooks.ts';
import { replaceRun } from '../../session/replaceRun.ts';
import { draftOf, isAnswerShown } from './draft.ts';
import styles from './LogEditorDialog.module.css';
import { scenarioOfFigure, unstartedRun } from './runs.ts';

interface RunFromHereProps {
  readonly analysis: { readonly figure: Figure; readonly verdict: FigureVerdict } | undefined;
  /** The dialog's other buttons. */
  readonly children: ReactNode;
}

export function RunFromHere({ analysis, children }: RunFromHereProps) {
  const app = useApp();
  const messages = useMessages();
  const texts = messages.logEditor;
  const { seed } = useRun().scenario;
  const draft = useStore(draftOf(app));
  const scenario = analysis && scenarioOfFigure(analysis.figure, analysis.verdict, seed);

  function warningOf(): string | undefined {
    if (analysis === undefined || scenario === undefined) return undefined;
    const { verdict } = analysis;
    if (scenario.ok) return verdict.possible ? undefined : verdict.possible === false ? texts.runImpossible : texts.runUndecided;
    if (scenario.error === 'unknownLog') return texts.runNeedsEveryLog;
    if (scenario.error === 'termTooHigh') return texts.cannotRun(texts.termTooHigh(MAX_PRESET_TERM));
    return texts.cannotRun(verdict.possible === false ? describeBrokenRule(messages, verdict.rule) : '');
  }
  // A warning about known logs says whether they can occur. While that answer is hidden, the first press reveals it.
  const isWithheld =
    analysis !== undefined && !hasUnknownLog(analysis.figure) && warningOf() !== undefined && !isAnswerShown(draft, 'occurs');
  const warning = isWithheld ? undefined : warningOf();
  const notes = analysis?.figure.commands === undefined ? [texts.differences] : [texts.differences, texts.commandsReplaced];
  const note = warning === undefined && messages.figures.sentences(notes);

  function start(): void {
    if (!scenario?.ok) return;
    app.overlay.getState().close('logEditor');
    const run = openSavedRun(unstartedRun(scenario.value, texts.runTitle));
    replaceRun(app, { run, toast: (current) => current.logEditor.started });
  }

  return (
    <>
      <p id="log-editor-run-note" className={`${styles.hint} ${styles.noteInBody}`}>
        {note}
      </p>
      <DialogActions>
        <p className={styles.hint}>
          <strong id="log-editor-run-warning" aria-live="polite">
            {warning}
          </strong>{' '}
          <span className={styles.noteInActions}>{note}</span>
        </p>
        {children}
        <Button
          kind="primary"
          aria-disabled={!isWithheld && !scenario?.ok}
          aria-describedby="log-editor-run-warning log-editor-run-note"
          onClick={isWithheld ? () => draft.reveal('occurs') : start}
        >
          {scenario?.ok && warning !== undefined ? texts.runAnyway : texts.run}
        </Button>
      </DialogActions>
    </>
  );
}
