/** The log editor's actions: the button that starts the engine with a figure's logs, and what to know before pressing it. */
import type { ReactNode } from 'react';
import type { Figure, FigureVerdict } from '../../../figures/index.ts';
import { describeBrokenRule } from '../../../i18n/index.ts';
import { MAX_PRESET_TERM, openSavedRun } from '../../../workers/index.ts';
import { Button } from '../../components/Button.tsx';
import { DialogActions } from '../../components/DialogActions.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useRun } from '../../core/hooks.ts';
import { replaceRun } from '../../session/replaceRun.ts';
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
  const scenario = analysis && scenarioOfFigure(analysis.figure, analysis.verdict, seed);

  function warningOf(): string | undefined {
    if (analysis === undefined || scenario === undefined) return undefined;
    const { verdict } = analysis;
    if (scenario.ok) return verdict.possible ? undefined : verdict.possible === false ? texts.runImpossible : texts.runUndecided;
    if (scenario.error === 'unknownLog') return texts.runNeedsEveryLog;
    if (scenario.error === 'termTooHigh') return texts.cannotRun(texts.termTooHigh(MAX_PRESET_TERM));
    return texts.cannotRun(verdict.possible === false ? describeBrokenRule(messages, verdict.rule) : '');
  }
  const warning = warningOf();
  const note = scenario?.ok !== false && texts.differences;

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
          <strong id="log-editor-run-warning">{warning}</strong> <span className={styles.noteInActions}>{note}</span>
        </p>
        {children}
        <Button
          kind="primary"
          aria-disabled={!scenario?.ok}
          aria-describedby="log-editor-run-warning log-editor-run-note"
          onClick={start}
        >
          {scenario?.ok && warning !== undefined ? texts.runAnyway : texts.run}
        </Button>
      </DialogActions>
    </>
  );
}
