/** The desktop's console, with the dock's buttons. */
import { MaximizeButton } from '../../components/MaximizeButton.tsx';
import { useDrawn } from '../../core/views/drawnContext.ts';
import { ConsolePane } from '../console/ConsolePane.tsx';
import { PanelsMenu } from './PanelsMenu.tsx';

export function DockConsole({ canMaximize }: { readonly canMaximize: boolean }) {
  const drawn = useDrawn();
  return (
    <ConsolePane
      tools={
        <>
          {drawn.panels && <PanelsMenu />}
          {canMaximize && <MaximizeButton region="dock" className="" />}
        </>
      }
    />
  );
}
