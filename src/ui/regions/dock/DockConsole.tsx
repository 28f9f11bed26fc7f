/** The console, with the dock's buttons if the layout has panels. */
import { ConsolePane } from '../console/ConsolePane.tsx';
import { usePanelItems } from './usePanelItems.tsx';

export function DockConsole({ form }: { readonly form?: 'touch' | 'docked' | undefined }) {
  const tools = usePanelItems();
  return <ConsolePane isTouch={form === 'touch'} tools={form === 'docked' ? tools : []} />;
}
