/** The rows that share the scale of the scrubber or of the timeline chart, and that most runs do not need. */
import { useActivity, useArrangement, useRunState } from '../../core/hooks.ts';
import { lazyComponent } from '../../core/lazy/lazyComponent.tsx';

/** Lazy-loaded with the first annotation. */
export const LazyAnnotationRow = lazyComponent(
  () => import('./AnnotationRow.tsx').then((module) => module.AnnotationRow),
  () => undefined,
);

/** Lazy-loaded with the first workload. */
export const LazyWorkloadChart = lazyComponent(
  () => import('./WorkloadChart.tsx').then((module) => module.WorkloadChart),
  () => undefined,
);

/** A lesson presents its annotations step by step, so the timeline must not reveal them. */
export function useHasAnnotations(): boolean {
  const isInLesson = useActivity(({ type }) => type === 'lesson');
  const isProjected = useArrangement((shown) => shown.isProjected);
  return useRunState(({ annotations }) => annotations.marks.length > 0) && !isInLesson && !isProjected;
}
