/** Writes a proposed command into the prompt, and brings up the console wherever the user is. It never runs the command. */

import { focusConsole, type PromptStores } from './focusConsole.ts';
import { isTxnSketch, openTxnForm } from './openTxnForm.ts';

/**
 * Call it from an event handler.
 * @param client the session to use unless it is blocked; by default, the active one
 */
export function fillPrompt(app: PromptStores, line: string, client?: number): void {
  const { pageState } = app;
  if (isTxnSketch(line)) {
    focusConsole(app, () => openTxnForm(app, line));
    return;
  }
  focusConsole(app, () => {
    pageState.setState({ txnForm: undefined });
    pageState.getState().prompt?.fill?.(line, client);
  });
}
