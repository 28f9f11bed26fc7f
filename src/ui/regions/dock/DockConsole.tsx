/** The dock's Console tab. Keeps `open` of the run's console store and the workbench store equal. */
import { useLayoutEffect } from 'react';
import { useApp } from '../../core/appContext.tsx';
import { ConsolePane } from '../console/ConsolePane.tsx';
import { useConsoles } from '../console/useConsoles.ts';

export function DockConsole() {
  const { workbench } = useApp();
  const { store } = useConsoles();
  useLayoutEffect(() => {
    workbench.getState().setConsoleOpen(store.getState().open);
    const subscriptions = [
      store.subscribe(({ open }) => {
        if (open !== workbench.getState().isConsoleOpen) workbench.getState().setConsoleOpen(open);
      }),
      workbench.subscribe(({ isConsoleOpen }) => {
        if (isConsoleOpen !== store.getState().open) store.getState().setOpen(isConsoleOpen);
      }),
    ];
    return () => {
      for (const unsubscribe of subscriptions) unsubscribe();
    };
  }, [store, workbench]);
  return <ConsolePane />;
}
