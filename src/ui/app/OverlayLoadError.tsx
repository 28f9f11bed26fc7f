/** Fallback for an overlay whose chunk failed to load (offline): closes all overlays and shows an error toast. */
import { useEffect } from 'react';
import { useApp } from '../core/appContext.tsx';

export function OverlayLoadError() {
  const { actions, overlay, branches, pageState, snapshotFile } = useApp();
  useEffect(() => {
    pageState.setState({ helpOpen: false, isClassroom: false, tutorial: undefined });
    snapshotFile.getState().dismiss();
    overlay.getState().open(undefined);
    overlay.getState().setOpenError(undefined);
    branches.setState({ compared: undefined });
    actions.reportChunkError();
  }, [actions, overlay, branches, pageState, snapshotFile]);
  return undefined;
}
