/** Opens the invariants panel when playback stops at a violation, and tells screen readers. */
import { useEffect } from 'react';
import { useAnnouncement } from '../core/announcer/useAnnouncement.ts';
import { type AppServices, useApp, useMessages } from '../core/appContext.tsx';
import { useClusterKey, useRunState } from '../core/hooks.ts';
import { useKeptFlag } from '../core/keptState.ts';
import { useLatestViolation } from '../core/playhead/useLatestViolation.ts';

export function ViolationAlert(): undefined {
  const texts = useMessages().panels.invariants;
  const app = useApp();
  const clusterKey = useClusterKey();
  const latest = useLatestViolation();
  const stoppedAt = useRunState((state) => state.stoppedAt);
  const isViolated = useRunState((state) => state.phase === 'ready') && latest?.isRisk === false;
  const [wasShown, markAsShown] = useKeptFlag('violation.wasShown', clusterKey);
  useEffect(() => {
    if (stoppedAt !== undefined) showInvariants(app);
  }, [app, stoppedAt]);
  // A run may open after its violation, and then has no stop.
  useEffect(() => {
    if (!isViolated || wasShown) return;
    markAsShown();
    showInvariants(app);
  }, [app, isViolated, wasShown, markAsShown]);
  const isStopped = latest !== undefined && latest.violation.time === stoppedAt;
  useAnnouncement(isStopped && texts.stopped(texts.names[latest.invariant]));
}

/** Leaves the focus in a text field, or the rest of what the user is typing would act as shortcuts. */
function showInvariants({ arrangement }: AppServices): void {
  arrangement.dispatch({ type: 'showPanel', panel: 'invariants' });
  if (document.activeElement?.matches('input, textarea')) arrangement.dispatch({ type: 'set', focusTarget: undefined });
}
