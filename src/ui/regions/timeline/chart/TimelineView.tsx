/** The Timeline view: the chart with its zoom buttons, and on a phone the list of events below it. */
import { useContext } from 'react';
import { IconButton } from '../../../components/Button.tsx';
import { ToolsSlot, ViewHeader } from '../../../components/ViewHeader.tsx';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { useDisclosure } from '../../../core/disclosureContext.tsx';
import { formatClock } from '../../../core/format/formatTime.ts';
import { useArrangement, useRun } from '../../../core/hooks.ts';
import { useKeptField } from '../../../core/keptState.ts';
import { movePlayhead } from '../../../core/run/movePlayhead.ts';
import { MemberRolesA11y, useListedEvents } from '../TimelineA11y.tsx';
import { seekTimeOf } from '../useScrubbing.tsx';
import { chartScaleOf, zoomBy } from './chartScale.ts';
import { disclosedFrame } from './disclosedSummary.ts';
import styles from './TimelineChart.module.css';
import { TimelineChart } from './TimelineChart.tsx';

const ZOOM_STEP = 3;

export function TimelineView() {
  const messages = useMessages();
  const isPhone = useArrangement((shown) => shown.isPhone);
  const hasTabs = useContext(ToolsSlot) !== undefined;
  useKeptField('timeline.zoom', chartScaleOf(useRun().recording()), 'zoomed');
  if (isPhone)
    return (
      <TimelineChart form="phone">
        <MemberRolesA11y />
        <div className={styles.heading}>
          <h2>{messages.chrome.events}</h2>
          <ZoomButtons />
        </div>
        <EventButtons />
      </TimelineChart>
    );
  return (
    <TimelineChart form="view">
      {hasTabs && (
        <ViewHeader title={messages.workbench.tabs.timeline} className={styles.tools}>
          <ZoomButtons />
        </ViewHeader>
      )}
    </TimelineChart>
  );
}

function ZoomButtons() {
  const texts = useMessages().timeline;
  const run = useRun();
  const { scheduler } = useApp();
  const disclosure = useDisclosure();
  function zoom(factor: number): void {
    zoomBy(chartScaleOf(run.recording()), factor, run.playhead(), disclosedFrame(run, disclosure).time);
    scheduler.invalidate();
  }
  return (
    <>
      <IconButton icon="minus" kind="quiet" label={texts.zoomOut} title={texts.zoomOut} onClick={() => zoom(ZOOM_STEP)} />
      <IconButton icon="plus" kind="quiet" label={texts.zoomIn} title={texts.zoomIn} onClick={() => zoom(1 / ZOOM_STEP)} />
    </>
  );
}

/** The newest event comes first. */
function EventButtons() {
  const run = useRun();
  const { scheduler } = useApp();
  const events = useListedEvents();
  return (
    <ol data-twin="events">
      {events.toReversed().map((event) => (
        <li key={event.key} data-kind={event.kind} data-fault={event.fault} data-time={event.time}>
          <button type="button" className={styles.event} onClick={() => movePlayhead(run, scheduler, seekTimeOf(event))}>
            <span className={styles.eventTime}>{formatClock(event.time)}</span>
            {event.label}
          </button>
        </li>
      ))}
    </ol>
  );
}
