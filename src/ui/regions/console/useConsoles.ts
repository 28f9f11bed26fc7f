/**
 * Subscribes to the console sessions of the current run. Creates the console registry on first use and keeps its language current.
 */
import { useEffect, useSyncExternalStore } from 'react';
import { useHouse, useWords } from '../../core/appContext.tsx';
import { hamperedAt } from '../../core/run/pausesAndDelays.ts';
import { useRun } from '../../core/hooks.ts';
import type { ConsoleStore, Consoles } from '../../core/stores/consoles.ts';
import { createConsoleShelf } from '../../core/stores/consoleRegistry.ts';

export function useConsoles(): { readonly store: ConsoleStore; readonly consoles: Consoles } {
  const words = useWords();
  const { branches, consoles: getRegistry, desk, restoring, runs, scheduler, sessions } = useHouse();
  const run = useRun();
  const registry = getRegistry(() =>
    createConsoleShelf({
      followKey: (key) => desk.getState().followKey(key),
      wake: () => scheduler.wake(),
      keeps: (target) => desk.getState().guide?.keeps(target) === true,
      isPaused: (target, member) => hamperedAt(target, target.live()).paused.has(member),
      goOn: (act) =>
        void branches
          .getState()
          .futures()
          .then((futures) => futures?.goOn(() => act(runs.getState().run))),
      offerRestore: (file) => void restoring.getState().take(file),
      kept: sessions,
    }),
  );
  useEffect(() => registry.speak(words), [registry, words]);
  const store = registry.of(run);
  return { store, consoles: useSyncExternalStore(store.subscribe, store.getState) };
}
