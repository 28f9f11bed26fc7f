/** The hook for the link to the client history. */
import { useApp } from '../../../core/appContext.tsx';
import { PHONE } from '../../../core/hooks.ts';

export function useShowHistory(): () => void {
  const { media, pageState, workbench } = useApp();
  return () => {
    workbench.getState().showDockTab('history');
    if (media(PHONE).matches) pageState.getState().setTab('time');
  };
}
