/** The parts that several layouts place. */

import type { ComponentProps, ReactNode } from 'react';
import { ChunkError } from '../../../components/ChunkError.tsx';
import { ErrorBoundary } from '../../../components/ErrorBoundary.tsx';
import { RegionHeading } from '../../../components/outline/RegionHeading.tsx';
import { useActivity, useArrangement, useIsStarting, useMentions, useRun, useRunState } from '../../../core/hooks.ts';
import { lazyComponent } from '../../../core/lazy/lazyComponent.tsx';
import { RegionContext } from '../../../core/selection/useMention.ts';
import type { SubjectRegion } from '../../../core/views/subject.ts';
import styles from './areas.module.css';

/** Lazy-loaded: the shell and etcdctl are large, and are not needed until the cluster is on screen. */
export const Console = lazyComponent(
  () => import('../../../regions/console/ConsolePane.tsx').then((module) => module.ConsolePane),
  ChunkError,
  // Tells `focusConsole` to wait.
  () => <span hidden data-console-loading />,
);

const LazyKindLabel = lazyComponent(
  () => import('../../../features/clusterKind/KindLabel.tsx').then((module) => module.KindLabel),
  () => undefined,
);

interface AreaProps extends ComponentProps<'div'> {
  /** It is outlined while a text speaks of this region, and marks nothing in it. */
  readonly region?: SubjectRegion | undefined;
}

/** A region's box. It confines the region's errors. */
export function Area({ region, children, ...props }: AreaProps) {
  const isOutlined = useArrangement(({ outlined }) => region !== undefined && outlined === region);
  const hasMarks = useMentions(({ marked }) => marked.some((each) => each.region === region));
  return (
    <div data-outlined={(isOutlined && !hasMarks) || undefined} {...props}>
      <RegionContext value={region}>
        <ErrorBoundary>{children}</ErrorBoundary>
      </RegionContext>
    </div>
  );
}

/** The stage's box. Only a cluster that elects differently from etcd is labelled, and a lesson explains its own settings. */
export function StageArea({ children }: { readonly children: ReactNode }) {
  const { preVote, checkQuorum } = useRun().scenario;
  const isInLesson = useActivity(({ type }) => type === 'lesson');
  const isStarting = useIsStarting();
  const hasFailed = useRunState(({ phase }) => phase === 'failed');
  return (
    <Area region="stage" className={styles.stage} inert={isStarting} hidden={isStarting && hasFailed}>
      <RegionHeading region="cluster" />
      {!(preVote && checkQuorum) && !isInLesson && (
        <div className={styles.kind}>
          <LazyKindLabel />
        </div>
      )}
      {children}
    </Area>
  );
}
