/** Fallback for an overlay whose chunk failed to load (offline): closes all overlays and shows an error toast. */
import { useEffect } from 'react';
import { useHouse } from '../core/appContext.tsx';

export function Missing() {
  const { acts, arrivals, branches, desk, restoring } = useHouse();
  useEffect(() => {
    desk.setState({ helpOpen: false, isClass: false, tutorial: undefined });
    restoring.getState().dismiss();
    arrivals.getState().open(undefined);
    arrivals.getState().refuse(undefined);
    branches.setState({ compared: undefined });
    acts.missPart();
  }, [acts, arrivals, branches, desk, restoring]);
  return undefined;
}
