/** Lays out the page's regions for an exported image, without their interactive controls. */
import { useMemo } from 'react';
import type { Messages } from '../../../i18n/index.ts';
import type { Frame, IndexRange } from '../../../view/index.ts';
import { UnsafeLabel } from '../../components/unsafe/UnsafeLabel.tsx';
import { useMessages } from '../../core/appContext.tsx';
import { isViewShown } from '../../core/arrangement/arrange.ts';
import { useArrangement, usePageState, useRun } from '../../core/hooks.ts';
import { useSlots } from '../../core/slots.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import { isSimplified } from '../../core/views/drawnParts.ts';
import { Changes } from '../../regions/changes/Changes.tsx';
import { Legend } from '../../regions/log/Legend.tsx';
import { ReplicatedLog } from '../../regions/log/ReplicatedLog.tsx';
import type { Box } from '../../regions/stage/geometry/primitives.ts';
import { Stage } from '../../regions/stage/Stage.tsx';
import { LazyStore } from '../../regions/store/LazyStore.tsx';
import { TimelineChart } from '../../regions/timeline/chart/TimelineChart.tsx';
import { Scrubber } from '../../regions/timeline/Scrubber.tsx';
import { AnnotationLabel } from './AnnotationLabel.tsx';
import styles from './ExportLayout.module.css';
import { LOG_WIDTHS, logWidth } from './logRange.ts';
import { StopCaption } from './StopCaption.tsx';
import { StopLayout } from './StopLayout.tsx';
import { TRAILING_MARGIN, timelineExcerpt } from './timelineExcerpt.ts';

export const IMAGE_LAYOUTS = ['stop', 'whole', 'stage', 'log', 'store', 'timeline'] as const;
export type ImageLayout = (typeof IMAGE_LAYOUTS)[number];

/**
 * The viewport for each layout, in px: a slide's size, or the most legible width for regions without a fixed height. A smaller
 * viewport gives larger text on the slide, but below 720×560 the phone layout applies. A long annotation makes the image taller.
 */
const VIEWPORT_SIZES: Readonly<Record<ImageLayout, Box>> = {
  stop: { width: 1152, height: 648 },
  whole: { width: 1152, height: 648 },
  stage: { width: 1024, height: 576 },
  log: { width: 720, height: 640 },
  store: { width: 1024, height: 576 },
  timeline: { width: 1024, height: 640 },
};

/** The viewport of a layout, widened if the log's range needs it. */
export function viewportSize(frame: Frame, messages: Messages, layout: ImageLayout, range: IndexRange): Box {
  const { width, height } = VIEWPORT_SIZES[layout];
  const extra = layout === 'whole' || layout === 'log' ? logWidth(frame, messages, layout, range) - LOG_WIDTHS[layout].min : 0;
  return { width: width + extra, height };
}

export function ExportLayout({ layout, range }: { readonly layout: ImageLayout; readonly range: IndexRange }) {
  const run = useRun();
  const messages = useMessages();
  const excerpt = useMemo(() => timelineExcerpt(run.timeline()), [run]);
  const stop = usePageState((page) => page.lessonStop);
  const { PageText } = useSlots();
  const headline =
    stop === undefined ? (
      <div className={styles.text}>
        <PageText />
      </div>
    ) : (
      <StopCaption stop={stop} />
    );
  const hasAnnotation = useArrangement(({ notes }) => notes).length > 0 || stop !== undefined;
  const drawn = useDrawn();
  const isAboutTimeline = useArrangement(({ subject }) => subject?.region === 'timeline');
  const hasChart = useArrangement((shown) => isViewShown(shown, 'timeline')) || isAboutTimeline || layout === 'timeline';
  const hasTimeline = hasChart || drawn.timeline;
  const switches = run.scenario.unsafe ?? [];
  return (
    <div
      className={styles.scene}
      data-part={layout}
      data-one-hue={!drawn.terms || undefined}
      data-has-label={switches.length > 0 || undefined}
    >
      <UnsafeLabel names={switches} isExplained />
      {layout === 'stop' && (
        <div className={styles.left}>
          {headline}
          <StopLayout size={VIEWPORT_SIZES.stop} />
          {isAboutTimeline && <TimelineChart form="compact" />}
        </div>
      )}
      {layout === 'whole' && (
        <>
          <div className={styles.left}>
            {headline}
            <div className={styles.stage}>
              <Stage />
            </div>
          </div>
          {(drawn.log || drawn.card) && (
            <div className={styles.column} style={{ width: logWidth(run.frame(), messages, layout, range) }}>
              {drawn.log && <ReplicatedLog range={range} />}
              {drawn.card && <Changes isBrief />}
              {!isSimplified(drawn) && <Legend />}
            </div>
          )}
        </>
      )}
      {layout === 'stage' && (
        <div className={styles.left}>
          {hasAnnotation && headline}
          <div className={styles.stage}>
            <Stage hasMiniLogs={drawn.log === true} />
          </div>
        </div>
      )}
      {layout === 'log' && <ReplicatedLog range={range} />}
      {layout === 'store' && (
        <div className={styles.left}>
          {headline}
          <div className={styles.besideStore}>
            <Stage hasRevisions />
            <LazyStore />
          </div>
        </div>
      )}
      {((layout === 'whole' && hasTimeline) || layout === 'timeline') && (
        <div className={styles.time}>
          <AnnotationLabel brief={layout === 'whole'} trailingMargin={hasChart ? 0 : TRAILING_MARGIN} />
          {hasChart ? <TimelineChart form={layout === 'whole' ? 'compact' : 'block'} /> : <Scrubber excerpt={excerpt} />}
        </div>
      )}
    </div>
  );
}
