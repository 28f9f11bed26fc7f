/**
 * Subscribes to the console sessions of the current run. Creates the console registry on first use and keeps its language current.
 */
import { useEffect, useSyncExternalStore } from 'react';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { PHONE, useRun } from '../../core/hooks.ts';
import { createConsoleRegistry } from '../../core/stores/consoleRegistry.ts';
import type { ConsoleStore, Consoles } from '../../core/stores/consoles.ts';
import { useLanguage } from '../../features/annotations/useLanguage.ts';
import { offerRestore } from '../../persistence/importExport/snapshotFile.ts';

export function useConsoles(): { readonly store: ConsoleStore; readonly consoles: Consoles } {
  const messages = useMessages();
  const { branches, consoles: getRegistry, media, overlay, pageState, runs, scheduler, sessions } = useApp();
  const language = useLanguage();
  const run = useRun();
  const registry = getRegistry(() =>
    createConsoleRegistry(
      {
        followKey: (key) => pageState.getState().followKey(key),
        wake: () => scheduler.wake(),
        canSplit: () => !media(PHONE).matches,
        isReadOnly: (target) => pageState.getState().guide?.isReadOnly(target) === true,
        runInNewBranch: (act) =>
          void branches
            .getState()
            .loadManager()
            .then((futures) => futures?.startBranch(() => act(runs.getState().run))),
        offerRestore: (file) => void offerRestore(overlay, file),
        initialSessions: sessions,
      },
      messages,
    ),
  );
  useEffect(() => registry.setMessages(messages, language), [registry, messages, language]);
  const store = registry.storeFor(run);
  return { store, consoles: useSyncExternalStore(store.subscribe, store.getState) };
}
