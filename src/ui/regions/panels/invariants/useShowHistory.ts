/** The hook for the link to the client history. */
import { useApp } from '../../../core/appContext.tsx';

export function useShowHistory(): () => void {
  const { arrangement } = useApp();
  return () => {
    arrangement.dispatch({ type: 'showDockTab', tab: 'history' });
  };
}
