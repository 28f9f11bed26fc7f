/** Subscribes to the console sessions of the current run, and keeps the language of the console registry current. */
import { useEffect, useSyncExternalStore } from 'react';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useLanguage, useRun } from '../../core/hooks.ts';
import type { ConsoleStore, Consoles } from '../../core/stores/consoles.ts';
import { consoleRegistryOf } from './appConsoles.ts';

export function useConsoles(): { readonly store: ConsoleStore; readonly consoles: Consoles } {
  const messages = useMessages();
  const language = useLanguage();
  const run = useRun();
  const registry = consoleRegistryOf(useApp(), messages);
  useEffect(() => registry.setMessages(messages, language), [registry, messages, language]);
  const store = registry.storeFor(run);
  return { store, consoles: useSyncExternalStore(store.subscribe, store.getState) };
}
