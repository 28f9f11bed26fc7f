/** Offers a row's commands at the prompt, and runs them. Progress is read from the sessions' histories, so it survives a reload. */
import type { AppServices } from '../../core/appContext.tsx';
import { isBlocked } from '../../core/consoles/consolePanes.ts';
import type { ConsoleStore, Consoles } from '../../core/consoles/consoles.ts';
import type { RowActions, RowCommand } from './rows/row.ts';

/** How many of the commands have been entered, in their order. Other commands may come between them. */
export function enteredCount({ tabs }: Pick<Consoles, 'tabs'>, commands: readonly RowCommand[]): number {
  const searchFrom = new Map<number, number>();
  for (const [count, { client, line }] of commands.entries()) {
    const history = tabs.find((tab) => tab.client === client)?.session.history ?? [];
    const found = history.indexOf(line, searchFrom.get(client));
    if (found === -1) return count;
    searchFrom.set(client, found + 1);
  }
  return commands.length;
}

/** Types a command into its session's empty prompt. On a phone it stays in the bar, because the console would cover the cluster. */
export function offerCommand(
  { arrangement }: AppServices,
  store: ConsoleStore,
  { commands = [] }: RowActions,
  next: RowCommand,
): void {
  const shell = store.getState().shell(next.client);
  if (arrangement.getState().isPhone || shell === undefined) return;
  const { tabs, panes } = store.getState();
  const usesBoth = tabs.some(isBlocked) || commands.some(({ client }) => client !== next.client);
  if (usesBoth && panes.length === 1) store.getState().activateOtherPane();
  store.getState().activate(next.client);
  store.getState().setOpen(true);
  if (shell.state().input === '') shell.edit(next.line);
}

/** @returns false if the user has closed the command's session */
export function runCommand(
  app: AppServices,
  store: ConsoleStore,
  { readsOutput }: RowActions,
  { client, line }: RowCommand,
): boolean {
  const { activate, setOpen, shell, submit } = store.getState();
  if (shell(client) === undefined) return false;
  activate(client);
  // A paused cluster would only queue the request.
  app.runs.getState().run.play();
  if (readsOutput === true) {
    app.arrangement.dispatch({ type: 'set', phoneTab: 'stage' });
    setOpen(true);
  }
  submit(client, line);
  return true;
}
