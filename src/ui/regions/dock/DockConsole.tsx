/** The desktop's console. Keeps `open` of the run's console store and the workbench store equal. */
import { useLayoutEffect } from 'react';
import { MaximizeButton } from '../../components/MaximizeButton.tsx';
import { useApp } from '../../core/appContext.tsx';
import { useDrawn } from '../../core/drawn/drawnContext.ts';
import { ConsolePane } from '../console/ConsolePane.tsx';
import { useConsoles } from '../console/useConsoles.ts';
import { PanelsMenu } from './PanelsMenu.tsx';

export function DockConsole({ hasView, isAlone }: { readonly hasView: boolean; readonly isAlone: boolean }) {
  const { workbench } = useApp();
  const { store, consoles } = useConsoles();
  const drawn = useDrawn();
  const isConsoleSplit = consoles.panes.length > 1;
  useLayoutEffect(() => workbench.setState({ isConsoleSplit }), [workbench, isConsoleSplit]);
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
  // Collapsed, it would leave an empty column.
  const fillsColumn = isAlone && drawn.prompt && !hasView;
  useLayoutEffect(() => {
    if (fillsColumn) store.getState().setOpen(true);
  }, [store, fillsColumn]);
  return (
    <ConsolePane
      tools={
        <>
          {drawn.panels && <PanelsMenu />}
          {consoles.open && !hasView && <MaximizeButton region="dock" className="" />}
        </>
      }
    />
  );
}
