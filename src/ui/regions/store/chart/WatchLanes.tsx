/** A lane for each watch: a line from its start revision, a dot for each change in view, and its counts in words. */
import { memberName } from '../../../../base/index.ts';
import type { Messages } from '../../../../i18n/index.ts';
import type { StoreChartData, WatchLane } from '../../../../view/index.ts';
import { useMessages } from '../../../core/appContext.tsx';
import { useMarks } from '../../../core/selection/useMention.ts';
import { keyEnds } from '../../log/cellText.ts';
import styles from './ChartFooter.module.css';
import { type ChartColumns, columnSpan, inEm } from './chartLayout.ts';
import { clientFault, joinParts } from './chartTexts.ts';
import { COLUMN_WIDTH } from './columnWidths.ts';

const MAX_CHARS = 44;

interface WatchLanesProps {
  readonly data: StoreChartData;
  readonly columns: ChartColumns;
  readonly maxLanes: number;
}

export function WatchLanes({ data, columns, maxLanes }: WatchLanesProps) {
  const { storeChart, clientName } = useMessages();
  const messages = storeChart.watch;
  const isDrawn = (lane: WatchLane) => Number(lane.call === data.request?.call);
  const lanes = [...data.watches].sort((a, b) => isDrawn(b) - isDrawn(a)).slice(0, maxLanes);
  const marks = useMarks(() => lanes.map(({ client }) => `client ${client}` as const));
  return lanes.map((lane) => {
    const { call, client, member, from, end, pending, unknownFrom, lag } = lane;
    const solidEnd =
      end !== undefined ? lane.deliveredTo + 1 : Math.min(lane.pendingFrom || columns.end, unknownFrom || columns.end);
    const gap =
      end?.cause === 'compacted' ? end : unknownFrom > 0 && pending === 0 && { from: unknownFrom, to: data.compactRevision };
    const missed = gap ? columnSpan(columns, gap.from, gap.to) : undefined;
    const fault = end === undefined && clientFault(storeChart, data, client);
    const name = client > 0 && data.member > 0 ? clientName(client) : 'watch';
    const isRoutine = end === undefined && !fault && !gap && data.watchCount === lanes.length;
    return (
      <div key={call} className={styles.lane} data-lane={call}>
        <div className={styles.track}>
          <b style={inEm({ width: columns.keyWidth - 1.5 })}>
            {marks.includes(`client ${client}`) ? <b data-mentioned>{name}</b> : name}
          </b>
          {from > 0 && <i className={styles.delivered} style={inEm(columnSpan(columns, from, solidEnd))} />}
          {pending > 0 && <i className={styles.pending} style={inEm(columnSpan(columns, solidEnd, columns.end))} />}
          {missed !== undefined && missed.width > 0 && (
            <>
              <i className={styles.pending} style={inEm(missed)} />
              <span className={styles.event} style={inEm({ left: missed.left })}>
                {end && '✕ '}
                {storeChart.compacted}
              </span>
            </>
          )}
          {lane.events.map(({ revision, type, isDelivered }) => {
            const { left, width } = columnSpan(columns, revision, revision + 1);
            return (
              width > 0 && (
                <span key={revision} className={styles.event} style={inEm({ left })} aria-hidden>
                  <EventDot isDelivered={isDelivered} />
                  {width > COLUMN_WIDTH.changed - 0.1 && type}
                </span>
              )
            );
          })}
        </div>
        <p className={styles.summary} data-routine={isRoutine || undefined}>
          <code translate="no">{keyEnds(lane.text, MAX_CHARS)}</code>
          {fault && <b>{messages.clientFault(fault)}</b>}
          <span>
            {joinParts([
              member > 0 &&
                !data.isolatedClients?.includes(client) &&
                messages.on(memberName(member) + (lag ? ` (rev ${lag.revision})` : '')),
              describeStart(messages, lane),
            ])}
          </span>
          <b>
            {lane.delivered > 0 && <EventDot isDelivered />}
            {messages.delivered(lane.delivered)}
          </b>
          {pending > 0 && (
            <b>
              <EventDot isDelivered={false} />
              {(unknownFrom > 0 ? messages.pendingAtLeast : messages.pending)(pending)}
            </b>
          )}
          {unknownFrom > 0 && pending === 0 && <b>{messages.unknown(unknownFrom)}</b>}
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

/** A watch that has ended before its member created it has no start. */
export function describeStart(messages: Messages['storeChart']['watch'], { resumedFrom, text, from, end }: WatchLane): string {
  if (resumedFrom > 0) return messages.resumed(resumedFrom);
  return text.includes('--rev') || (from === 0 && end !== undefined) ? '' : messages.from(from);
}

function describeEnd(messages: Messages['storeChart']['watch'], end: NonNullable<WatchLane['end']>): string {
  if (end.cause === 'canceled') return messages.canceled;
  return end.cause === 'compacted' ? messages.compacted(end.to) : messages.failed(end.message);
}
