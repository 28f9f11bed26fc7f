/** Registers the handle through which the rest of the page focuses the console, selects its member and runs commands in it. */
import { useLayoutEffect } from 'react';
import { useApp } from '../../core/appContext.tsx';
import { type ConsoleStore, onCommandFailure } from '../../core/stores/consoles.ts';

/** @param focusInput focuses the input of the active pane */
export function usePromptHandle(store: ConsoleStore, focusInput: () => void): void {
  const { pageState } = useApp();
  // A layout effect, so that the `/` shortcut works from the first paint.
  useLayoutEffect(() => {
    let focusRequest = 0;
    const isSplit = () => store.getState().open && store.getState().panes.length > 1;
    const handle = {
      focus: focusInput,
      activateIdle: (member?: number) => {
        const client = store.getState().activateIdle(member);
        return store.getState().tabs.find((each) => each.client === client)?.member ?? 1;
      },
      submit: (line: string, onFailed?: (message: string) => void) => {
        // The console stays collapsed, so that the user can watch a button's command on the stage.
        cancelAnimationFrame(focusRequest);
        // Switches to an idle session, since a busy one would only queue the command.
        const client = store.getState().activateIdle();
        const command = store.getState().tabs.find((each) => each.client === client)?.session.nextCommand;
        if (onFailed !== undefined && command !== undefined) onCommandFailure(store, client, command, onFailed);
        store.getState().submit(client, line);
      },
      follow: (member: number) => {
        store.getState().activateIdle(member);
        focusRequest = requestAnimationFrame(focusInput);
      },
      split: {
        isOn: isSplit,
        toggle: () => {
          if (isSplit()) store.getState().unsplit();
          else store.getState().activateOtherPane();
          focusRequest = requestAnimationFrame(focusInput);
        },
      },
    };
    pageState.getState().setPrompt(handle);
    return () => {
      cancelAnimationFrame(focusRequest);
      if (pageState.getState().prompt === handle) pageState.getState().setPrompt(undefined);
    };
  }, [pageState, store, focusInput]);
}
