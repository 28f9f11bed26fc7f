/** Writes a proposed command into the prompt, and brings up the console wherever the user is. It never runs the command. */

import { focusConsole, type PromptStores } from './focusConsole.ts';
import { onNextPrompt } from './onNextPrompt.ts';
import { isTxnSketch, openTxnForm } from './openTxnForm.ts';

/**
 * Call it from an event handler.
 * @param client the session to use unless it is blocked; by default, the active one
 */
export function fillPrompt(app: PromptStores, line: string, client?: number): void {
  const { pageState } = app;
  focusConsole(app);
  if (isTxnSketch(line)) {
    openTxnForm(app, line);
    return;
  }
  pageState.setState({ txnForm: undefined });
  const fill = () => pageState.getState().prompt?.fill?.(line, client);
  if (pageState.getState().prompt !== undefined) {
    fill();
    return;
  }
  // The console is lazy-loaded. It registers during a render, in which it cannot render again.
  onNextPrompt(pageState, () => queueMicrotask(fill));
}
