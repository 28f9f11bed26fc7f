/** Registers the handle through which the rest of the page focuses the console, selects its member and runs commands in it. */

import { useLayoutEffect } from 'react';
import { flushSync } from 'react-dom';
import { useApp } from '../../core/appContext.tsx';
import { type ConsoleStore, onCommandFailure } from '../../core/consoles/consoles.ts';
import { selectFirstPlaceholder } from './selectPlaceholder.ts';

/** @param focusInput focuses the input of the active pane. Undefined: no console is drawn, so the handle only runs commands. */
export function usePromptHandle(store: ConsoleStore, focusInput: (() => void) | undefined): void {
  const { arrangement, pageState, runs } = useApp();
  // A layout effect, so that the `/` shortcut works from the first paint.
  useLayoutEffect(() => {
    let focusRequest = 0;
    const isSplit = () => arrangement.getState().isConsoleOpen && store.getState().panes.length > 1;
    const commands = {
      focus: () => focusInput?.(),
      submitIn: store.getState().submit,
      clearAll: () => {
        for (const { client } of store.getState().tabs) store.getState().shell(client)?.clear();
      },
      activateIdle: (member?: number) => {
        const client = store.getState().activateIdle(member);
        return store.getState().tabs.find((each) => each.client === client)?.member ?? 1;
      },
      submit: (line: string, onFailed?: (message: string) => void) => {
        // The console stays collapsed, so that the user can watch a button's command on the stage.
        cancelAnimationFrame(focusRequest);
        // Switches to an idle session, since a busy one would only queue the command.
        const client = store.getState().activateIdle();
        const session = store.getState().tabs.find((each) => each.client === client)?.session;
        if (onFailed !== undefined && session !== undefined) onCommandFailure(store, client, session.nextCommand, onFailed);
        // etcdctl refuses a flag whose variable is set, so a button's endpoint then overrides the variable.
        const isExported = session?.env.ETCDCTL_ENDPOINTS !== undefined;
        store.getState().submit(client, isExported ? line.replace(/^--endpoints=(\S+)/, 'ETCDCTL_ENDPOINTS=$1 etcdctl') : line);
      },
    };
    const controls = focusInput && {
      fill: (line: string, client = store.getState().active) => {
        // Renders at once, because a phone opens its keyboard only during the tap.
        flushSync(() => writeLine(store, line, client, runs.getState().run.state().atLive));
        focusInput();
        if (document.activeElement instanceof HTMLInputElement) selectFirstPlaceholder(document.activeElement);
        runs.getState().run.setTyping(true);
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
    const handle = { ...commands, ...controls };
    pageState.getState().setPrompt(handle);
    return () => {
      cancelAnimationFrame(focusRequest);
      if (pageState.getState().prompt === handle) pageState.getState().setPrompt(undefined);
    };
  }, [arrangement, pageState, runs, store, focusInput]);
}

function writeLine(store: ConsoleStore, line: string, preferred: number, isLive: boolean): void {
  const { activate, activateForInput, add, setOpen, shell } = store.getState();
  const last = shell(preferred)?.state().lines.at(-1);
  // A put that waits for its missing value has sent nothing, and its correction takes its place.
  if (isLive && last?.kind === 'hint' && last.hint.code === 'missingValue') shell(preferred)?.interrupt();
  if (shell(preferred) !== undefined) activate(preferred);
  activateForInput();
  // The line must not continue an unfinished command.
  if (shell(store.getState().active)?.pendingLines() !== '') add();
  setOpen(true);
  shell(store.getState().active)?.edit(line);
}
