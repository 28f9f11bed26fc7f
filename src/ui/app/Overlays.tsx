/** Lazy-loads the dialogs and banners when the first one is needed. */
import { useBranches, useOverlay, usePageState, useRun, useRunState, useSnapshotFile } from '../core/hooks.ts';
import { lazyComponent } from '../core/lazy/lazyComponent.tsx';
import { Headline } from '../regions/headline/Headline.tsx';
import { Legend } from '../regions/log/Legend.tsx';
import { ReplicatedLog } from '../regions/log/ReplicatedLog.tsx';
import { QuorumStatus } from '../regions/quorum/QuorumStatus.tsx';
import { Stage } from '../regions/stage/Stage.tsx';
import { TimelineBar } from '../regions/timeline/TimelineBar.tsx';
import { OverlayLoadError } from './OverlayLoadError.tsx';

const LateDialogs = lazyComponent(() => import('./LazyOverlays.tsx').then((module) => module.LazyOverlays), OverlayLoadError);
const PARTS = { Stage, Statement: Headline, ReplicatedLog, NeededNow: QuorumStatus, Legend, TimelineBar };

/** A run that opens later than this may take long to replay, and gets a progress bar. Virtual µs. */
const LONG_REPLAY = 10_000_000;

export function Overlays() {
  const { openAt } = useRun();
  const isStarting = useRunState((state) => state.phase === 'starting' && openAt > LONG_REPLAY);
  const isOnItsWay = useBranches(({ pending }) => pending !== undefined) || isStarting;
  const needed = [
    useBranches(({ compared }) => compared !== undefined),
    useOverlay(({ dialog, openError }) => dialog !== undefined || openError !== undefined),
    usePageState(
      ({ helpOpen, isClassroom, tutorial, portBridge }) => helpOpen || isClassroom || (tutorial ?? portBridge) !== undefined,
    ),
    useSnapshotFile(({ given }) => given !== undefined),
  ];
  return (isOnItsWay || needed.includes(true)) && <LateDialogs parts={PARTS} isOnItsWay={isOnItsWay} />;
}
