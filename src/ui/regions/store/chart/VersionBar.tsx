/** One version of a key, or the gap after its deletion, as a cell of the chart's table. */
import type { StoreBar } from '../../../../view/index.ts';
import { useMessages } from '../../../core/appContext.tsx';
import { EM, textWidth } from '../../../core/format/textWidth.ts';
import { termHue } from '../../../core/theme/termHue.ts';
import { useDrawn } from '../../../core/views/drawnContext.ts';
import { type ChartColumns, columnCentre, columnSpan, inEm } from './chartLayout.ts';
import { type BarContext, barDetail, barTitle, joinParts } from './chartTexts.ts';
import { BAR_PADDING, labelStart } from './columnWidths.ts';
import styles from './VersionGrid.module.css';
import { EventDot } from './WatchLanes.tsx';

/** Between a value and its detail on one line, em. */
const DETAIL_GAP = 0.7;
/** The font size of a value in a high row, em. */
const LARGE_FONT = 1.2;

interface VersionBarProps extends BarContext {
  readonly id: string | undefined;
  readonly bar: StoreBar;
  readonly columns: ChartColumns;
  /** The log entry that wrote it, if known. */
  readonly entry: { readonly term: number; readonly index: number } | undefined;
  /** The revision of the request's line. */
  readonly marked: number;
  readonly isOneLine: boolean;
  readonly compactRevision: number;
  readonly isSelected: boolean;
  readonly isNew: boolean;
  readonly onClick: () => void;
  readonly onHover: ((revision: number | undefined) => void) | undefined;
}

export function VersionBar({
  id,
  bar,
  columns,
  entry,
  marked,
  isOneLine,
  compactRevision,
  isSelected,
  isNew,
  onClick,
  onHover,
  ...rest
}: VersionBarProps) {
  const allMessages = useMessages();
  const messages = allMessages.storeChart;
  const drawn = useDrawn();
  const revisionField = drawn.createRevisions ? 'create' : drawn.modRevisions ? 'mod' : undefined;
  const context: BarContext = { ...rest, hidesVersion: !drawn.storeDetails, revisionField };
  const { left, width } = columnSpan(columns, bar.from, bar.to);
  const compacted = columnSpan(columns, bar.from, Math.min(bar.to, compactRevision)).width;
  const isCut = bar.from < columns.first;
  const lineX = bar.kind === 'value' && marked > bar.from && marked < bar.to ? columnCentre(columns, marked) : undefined;
  const since = bar.lock?.since ?? 0;
  const waited = since < columns.end ? columnSpan(columns, bar.from, since).width : 0;
  const lock: StoreBar['lock'] = bar.lock && since >= columns.end ? { ...bar.lock, state: 'waited', since: 0 } : bar.lock;
  const indent = columnSpan(columns, bar.from, labelStart(bar, compactRevision, columns.end)).width;
  const room = width - indent;
  const title = barTitle(allMessages, { ...bar, lock }, room);
  const detailRoom = isOneLine ? room - textWidth(title) - DETAIL_GAP : room;
  const detail = barDetail(allMessages, bar, context, detailRoom, isCut);
  const pending = bar.dots.filter(({ isDelivered }) => !isDelivered).length;
  const label = joinParts([
    barTitle(allMessages, bar, Number.POSITIVE_INFINITY),
    barDetail(allMessages, bar, context, Number.POSITIVE_INFINITY),
    `${messages.revision} ${bar.from}`,
    drawn.storeDetails && entry && `${messages.raftIndex} ${entry.index}`,
    bar.emphasis && messages.roles[bar.emphasis],
    bar.dots.length > 0 && `watch: ${pending > 0 ? messages.watch.pending(pending) : messages.watch.delivered(bar.dots.length)}`,
  ]);
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents lint/a11y/useAriaPropsSupportedByRole: a cell of a grid, which handles the keys
    <td
      id={id}
      className={styles.bar}
      style={inEm({ left, width: width - 0.15 })}
      title={label}
      aria-selected={isSelected}
      data-bar={bar.from}
      data-gap={bar.kind !== 'value' || undefined}
      data-hue={termHue(entry?.term ?? 0)}
      data-emphasis={bar.emphasis}
      data-lock={lock?.state}
      data-compared={(context.compare !== undefined && bar.lock === undefined) || undefined}
      data-cut={isCut || undefined}
      data-new={isNew || undefined}
      onClick={onClick}
      onPointerEnter={() => onHover?.(bar.from)}
      onPointerLeave={() => onHover?.(undefined)}
    >
      {waited > 0 && (
        <i className={styles.waited} style={inEm({ width: waited })} aria-hidden="true" data-waited>
          {compacted === 0 && textWidth(messages.waited, EM, 400) <= waited - BAR_PADDING && messages.waited}
        </i>
      )}
      {compacted > 0 && <i className={styles.compacted} style={inEm({ width: compacted })} />}
      {lineX !== undefined && <i className={styles.crossing} style={inEm({ left: lineX - left })} />}
      <span className={styles.texts} style={inEm({ marginLeft: indent, columnGap: DETAIL_GAP })} aria-hidden="true">
        <b translate="no" data-large={(bar.kind === 'value' && textWidth(title) * LARGE_FONT <= room - BAR_PADDING) || undefined}>
          {title}
        </b>
        {detail !== '' && (!isOneLine || textWidth(detail, EM, 400) <= detailRoom - BAR_PADDING) && <span>{detail}</span>}
      </span>
      {context.clock?.type === 'running' && (
        <i className={styles.timeLeft} style={inEm({ left: indent, width: context.clock.share * (room - 0.4) })} />
      )}
      {bar.dots.length > 0 && !isCut && <EventDot isDelivered={pending === 0} />}
      <span className="visually-hidden">{label}</span>
    </td>
  );
}
