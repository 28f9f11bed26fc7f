/** Subscribes to the console sessions of the current run, and keeps the language of the console registry current. */
import { useEffect } from 'react';
import { deepEqual } from '../../../base/index.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { isUsed } from '../../core/consoles/consolePanes.ts';
import type { ConsoleStore, Consoles } from '../../core/consoles/consoles.ts';
import { useLanguage, useRun, useSelected } from '../../core/hooks.ts';
import { consoleRegistryOf } from './appConsoles.ts';

/** A keystroke renders only the prompt, so the sessions' `input` may be out of date here. */
export function useConsoles(): { readonly store: ConsoleStore; readonly consoles: Consoles } {
  const messages = useMessages();
  const language = useLanguage();
  const run = useRun();
  const registry = consoleRegistryOf(useApp(), messages);
  useEffect(() => registry.setMessages(messages, language), [registry, messages, language]);
  const store = registry.storeFor(run);
  return {
    store,
    consoles: useSelected(
      store.subscribe,
      store.getState,
      (state) => state,
      (a, b) => deepEqual(withoutInput(a), withoutInput(b)),
    ),
  };
}

/** Outside the prompt, the input only decides whether a session counts as used. */
function withoutInput(consoles: Consoles): object {
  return {
    ...consoles,
    tabs: consoles.tabs.map((tab) => ({ ...tab, session: { ...tab.session, input: isUsed(tab) } })),
  };
}
