/** An exported image: the desktop's own columns, between the text of a task and an excerpt of the timeline. */
import { useMemo } from 'react';
import { UnsafeLabel } from '../../components/unsafe/UnsafeLabel.tsx';
import { DisclosureContext } from '../../core/disclosureContext.tsx';
import { useActivity, useArrangement, usePageState, useRun } from '../../core/hooks.ts';
import { HasInspector } from '../../core/selection/inspectorContext.ts';
import { useSlots } from '../../core/slots.ts';
import { DrawnContext } from '../../core/views/drawnContext.ts';
import { LazyAnnotations } from '../../regions/headline/Headline.tsx';
import { TimelineChart } from '../../regions/timeline/chart/TimelineChart.tsx';
import { Scrubber } from '../../regions/timeline/Scrubber.tsx';
import { AnnotationLabel } from './AnnotationLabel.tsx';
import styles from './ExportLayout.module.css';
import type { ImageLayout } from './imageArrangement.ts';
import { StopCaption } from './StopCaption.tsx';
import { TRAILING_MARGIN, timelineExcerpt } from './timelineExcerpt.ts';

export function ExportLayout({ layout }: { readonly layout: ImageLayout }) {
  const run = useRun();
  const excerpt = useMemo(() => timelineExcerpt(run.timeline()), [run]);
  const { DesktopColumns } = useSlots();
  const { drawn, disclosure, maximized, notes, storeDetails } = useArrangement((shown) => shown);
  const hasChart = layout === 'timeline';
  return (
    <DisclosureContext value={disclosure}>
      <DrawnContext value={drawn}>
        <div className={styles.scene} data-part={layout} data-maximized={maximized} data-one-hue={!drawn.terms || undefined}>
          <UnsafeLabel names={run.scenario.unsafe ?? []} isExplained />
          {!hasChart && layout !== 'log' && <TaskCaption />}
          {/* The Store draws its tables only beside an inspector. */}
          <HasInspector value={storeDetails !== undefined}>
            {!hasChart && <DesktopColumns hasHeadline={layout === 'stage' ? notes.length > 0 : layout !== 'log'} />}
          </HasInspector>
          {(hasChart || (layout === 'whole' && drawn.timeline)) && (
            <div className={styles.time}>
              <AnnotationLabel brief={!hasChart} trailingMargin={hasChart ? 0 : TRAILING_MARGIN} />
              {hasChart ? <TimelineChart form="block" /> : <Scrubber excerpt={excerpt} />}
            </div>
          )}
        </div>
      </DrawnContext>
    </DisclosureContext>
  );
}

/** The text of a lesson's stop, a question or a challenge. The headline has any other note. */
function TaskCaption() {
  const stop = usePageState((page) => page.lessonStop);
  const notes = useArrangement((shown) => shown.notes);
  const isInLesson = useActivity(({ type }) => type === 'lesson');
  const { challenge } = useRun().state().annotations;
  if (stop !== undefined) return <StopCaption stop={stop} />;
  if (!isInLesson && notes.some(({ type }) => type === 'question')) return <LazyAnnotations marks={notes} />;
  if (challenge === undefined) return undefined;
  return <StopCaption stop={{ type: 'caption', mark: { type: 'caption', at: challenge.at, text: challenge.text } }} isUnmarked />;
}
