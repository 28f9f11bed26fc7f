/** Clears the consoles, the finished cards, the marks and the selection. The run, the list and running programs stay. */
import type { AppServices } from '../../core/appContext.tsx';
import { NO_STORE_CHOICES } from '../../core/arrangement/opened.ts';
import { userStateOf } from '../../core/stores/userState.ts';

export function clearScreen({ arrangement, pageState, runs }: AppServices): void {
  const { run } = runs.getState();
  pageState.getState().prompt?.clearAll();
  userStateOf(run).setState({ clearedAt: run.playhead() });
  if (run.state().step !== undefined) run.showStep(undefined, run.playhead());
  arrangement.dispatch({ type: 'set', ...NO_STORE_CHOICES, selected: undefined });
}
