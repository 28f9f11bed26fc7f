/** A lane for each watch: a line from its start revision, a dot for each change in view, and its counts in words. */
import type { Messages } from '../../../../i18n/index.ts';
import type { StoreChartData, WatchLane } from '../../../../view/index.ts';
import { useMessages } from '../../../core/appContext.tsx';
import { keyEnds } from '../../log/cellText.ts';
import styles from './ChartFooter.module.css';
import { type ChartColumns, columnSpan, inEm } from './chartLayout.ts';

const MAX_CHARS = 44;

interface WatchLanesProps {
  readonly data: StoreChartData;
  readonly columns: ChartColumns;
  readonly maxLanes: number;
  readonly nameOf: (member: number) => string;
}

export function WatchLanes({ data, columns, maxLanes, nameOf }: WatchLanesProps) {
  const { watch: messages, compacted } = useMessages().storeChart;
  const isDrawn = (lane: WatchLane) => Number(lane.call === data.request?.call);
  const lanes = [...data.watches].sort((a, b) => isDrawn(b) - isDrawn(a)).slice(0, maxLanes);
  return lanes.map((lane) => {
    const { call, member, from, end, pending, lag } = lane;
    const solidEnd = end !== undefined ? lane.deliveredTo + 1 : lane.pendingFrom || columns.end;
    const missed = end?.cause === 'compacted' ? columnSpan(columns, end.from, end.to) : undefined;
    return (
      <div key={call} className={styles.lane} data-lane={call}>
        <div className={styles.track}>
          <b>{messages.name(member === 0 ? undefined : nameOf(member) + (lag ? ` (rev ${lag.revision})` : ''))}</b>
          {from > 0 && <i className={styles.delivered} style={inEm(columnSpan(columns, from, solidEnd))} />}
          {pending > 0 && <i className={styles.pending} style={inEm(columnSpan(columns, solidEnd, columns.end))} />}
          {missed !== undefined && missed.width > 0 && (
            <>
              <i className={styles.pending} style={inEm(missed)} />
              <span className={styles.event} style={inEm({ left: missed.left })}>
                ✕ {compacted}
              </span>
            </>
          )}
          {eventsInView(data, call).map(({ revision, type, isDelivered }) => (
            <span
              key={revision}
              className={styles.event}
              style={inEm({ left: columnSpan(columns, revision, revision).left })}
              aria-hidden
            >
              <EventDot isDelivered={isDelivered} />
              {type}
            </span>
          ))}
        </div>
        <p className={styles.summary}>
          <code translate="no">{keyEnds(lane.text, MAX_CHARS)}</code>
          {lane.resumedFrom > 0 ? (
            <span>{messages.resumed(lane.resumedFrom)}</span>
          ) : (
            !lane.text.includes('--rev') && <span>{messages.from(from)}</span>
          )}
          <b>
            {lane.delivered > 0 && <EventDot isDelivered />}
            {messages.delivered(lane.delivered)}
          </b>
          {pending > 0 && (
            <b>
              <EventDot isDelivered={false} />
              {messages.pending(pending)}
            </b>
          )}
          {end !== undefined && <b>{describeEnd(messages, end)}</b>}
          {lane === lanes.at(-1) && data.watchCount > lanes.length && <span>{messages.more(data.watchCount - lanes.length)}</span>}
        </p>
      </div>
    );
  });
}

export function EventDot({ isDelivered }: { readonly isDelivered: boolean }) {
  return <i className={styles.dot} data-delivered={isDelivered} />;
}

/** One per revision. It has no type if it stands for both puts and deletes. */
function eventsInView({ rows, columns }: StoreChartData, call: number) {
  const bars = rows.flatMap((row) => row.bars).filter(({ dots }) => dots.some((dot) => dot.call === call));
  return columns.flatMap(({ revision }) => {
    const changes = bars.filter(({ from }) => from === revision);
    const [type, other] = new Set(changes.map(({ kind }) => (kind === 'value' ? 'PUT' : 'DELETE')));
    const isDelivered = changes.every(({ dots }) => dots.some((dot) => dot.call === call && dot.isDelivered));
    return type === undefined ? [] : { revision, type: other === undefined ? type : '', isDelivered };
  });
}

function describeEnd(messages: Messages['storeChart']['watch'], end: NonNullable<WatchLane['end']>): string {
  if (end.cause === 'canceled') return messages.canceled;
  return end.cause === 'compacted' ? messages.compacted(end.to) : messages.failed(end.message);
}
