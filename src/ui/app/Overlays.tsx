/** Lazy-loads the dialogs and banners when the first one is needed. */
import { useArrivals, useBranches, useDesk, useRestoring, useRun, useRunState } from '../core/hooks.ts';
import { onDemand } from '../core/lazy/lazyComponent.tsx';
import { Legend } from '../regions/log/Legend.tsx';
import { ReplicatedLog } from '../regions/log/ReplicatedLog.tsx';
import { Missing } from './OverlayLoadError.tsx';
import { NeededNow } from '../regions/quorum/QuorumStatus.tsx';
import { Stage } from '../regions/stage/Stage.tsx';
import { Statement } from '../regions/headline/Headline.tsx';
import { TimelineBar } from '../regions/timeline/TimelineBar.tsx';

const LateDialogs = onDemand(() => import('./LazyOverlays.tsx').then((module) => module.LateDialogs), Missing);
const PARTS = { Stage, Statement, ReplicatedLog, NeededNow, Legend, TimelineBar };

/** A run that opens later than this may take long to replay, and gets a progress bar. Virtual µs. */
const LONG_REPLAY = 10_000_000;

export function Dialogs() {
  const { openAt } = useRun();
  const isStarting = useRunState((state) => state.phase === 'starting' && openAt > LONG_REPLAY);
  const isOnItsWay = useBranches(({ coming }) => coming !== undefined) || isStarting;
  const needed = [
    useBranches(({ compared }) => compared !== undefined),
    useArrivals(({ dialog, refused }) => dialog !== undefined || refused !== undefined),
    useDesk(({ helpOpen, isClass, tutorial, outside }) => helpOpen || isClass || (tutorial ?? outside) !== undefined),
    useRestoring(({ given }) => given !== undefined),
  ];
  return (isOnItsWay || needed.includes(true)) && <LateDialogs parts={PARTS} isOnItsWay={isOnItsWay} />;
}
