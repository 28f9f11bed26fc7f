/**
 * A client's card: its name and fault, its command, its state in words, its leases and the keys that it knows. It opens the request
 * in the inspector.
 */
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { useHasInspector } from '../../../core/selection/inspectorContext.ts';
import { useMention } from '../../../core/selection/useMention.ts';
import { termHue } from '../../../core/theme/termHue.ts';
import { useDrawn } from '../../../core/views/drawnContext.ts';
import { lineHeight } from '../geometry/memberBounds.ts';
import { round } from '../geometry/svgPaths.ts';
import { MarkOutline } from '../members/MarkOutline.tsx';
import styles from './Card.module.css';
import { CARD_PADDING, type CardRow, indentOf } from './cardRows.ts';
import type { ClientCard } from './clientCards.ts';
import { describeCard } from './describeCard.ts';
import { UNTRANSLATED } from './EventToken.tsx';

/** The colour behind an event's words reaches this far into the card's padding, px. */
const ARRIVED_PADDING = CARD_PADDING / 2;
/** Head and shoulders, in 16 px. */
const PERSON_PATH = 'M8 1.5a3.2 3.2 0 1 0 .01 0ZM2 15a6 6 0 0 1 12 0Z';

export function Card({ card }: { readonly card: ClientCard }) {
  const { view, rows, font } = card;
  const { console: labels, stage } = useMessages();
  const { inspect } = useApp();
  const drawn = useDrawn();
  const hasInspector = useHasInspector() && drawn.panels;
  const line = lineHeight(font);
  const size = font.fontSize;
  const topOf = (row: number) => (card.height - rows.length * line) / 2 + row * line;
  const keysRow = rows.findIndex(({ kind }) => kind === 'heading');
  const eventRows = view.arrival && view.state === 'event' ? rows.filter(({ kind }) => kind === 'result') : [];
  const isMarked = useMention(`client ${view.ordinal}`);
  const open = () => inspect({ type: 'call', call: view.id });
  const description = describeCard(view, stage);
  const button = {
    role: 'button',
    tabIndex: 0,
    'aria-label': `${labels.inspect} ${description}`,
    onClick: open,
    onKeyDown: (event: React.KeyboardEvent) => {
      if (event.key !== 'Enter' && event.key !== ' ') return;
      event.preventDefault();
      open();
    },
  };
  return (
    <g
      className={styles.client}
      transform={`translate(${round(card.x + CARD_PADDING)} ${round(card.y)})`}
      data-client-at={view.member}
      data-mentioned={isMarked}
      data-state={view.state}
      data-has-fault={view.fault && true}
      data-quiet={view.isQuiet || undefined}
      data-late={view.isLate || undefined}
      data-event={view.arrival && true}
      data-hue={view.arrival && termHue(view.arrival.term)}
      {...(hasInspector && view.id !== 0 ? button : { role: 'img', 'aria-label': description })}
    >
      {isMarked && <MarkOutline x={-CARD_PADDING} y={0} width={card.width} height={card.height} rx={7} />}
      <rect className={styles.card} x={-CARD_PADDING} width={round(card.width)} height={card.height} rx={7} />
      {eventRows[0] !== undefined && (
        <rect
          className={styles.arrived}
          x={-ARRIVED_PADDING}
          y={round(topOf(rows.indexOf(eventRows[0])))}
          width={round(card.width - 2 * (CARD_PADDING - ARRIVED_PADDING))}
          height={eventRows.length * line}
          rx={round(line / 3)}
        />
      )}
      {rows[0]?.name !== undefined && (
        <path d={PERSON_PATH} transform={`translate(0 ${round(topOf(0) + size * 0.08)}) scale(${round(size / 16)})`} />
      )}
      {keysRow >= 0 && <path className={styles.rule} d={`M0 ${topOf(keysRow)}h${round(card.width - 2 * CARD_PADDING)}`} />}
      {rows.map((row, i) => {
        const text = { y: round(topOf(i) + size * 0.92), fontSize: size, ...UNTRANSLATED };
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: rows have no identity
          <g key={i}>
            {row.bar && (
              <g transform={`translate(0 ${round(topOf(i) + line / 2)})`}>
                <LeaseBar {...row.bar} size={size} />
              </g>
            )}
            <text className={styles.row} data-row={row.kind} data-struck={row.isStruck} x={round(indentOf(row, font))} {...text}>
              {row.name && <tspan className={styles.name}>{row.name}</tspan>}
              {row.text}
            </text>
            {row.tag && (
              <text
                className={i === 0 && !view.fault ? styles.member : styles.tag}
                x={round(card.width - 2 * CARD_PADDING)}
                {...text}
              >
                {row.tag}
              </text>
            )}
          </g>
        );
      })}
    </g>
  );
}

/** The bar is centred on the x axis. Without a share it is striped, because an empty bar means that the lease has run out. */
export function LeaseBar({ width, share, size }: NonNullable<CardRow['bar']> & { readonly size: number }) {
  const bar = { y: round(-0.3 * size), height: round(0.6 * size), rx: round(0.3 * size) };
  return (
    <g className={styles.bar} data-lease-bar={share ?? 'none'}>
      <rect {...bar} width={round(width * size)} />
      {share === undefined ? (
        <path d={`M${bar.rx} 0H${round(width * size - bar.rx)}`} strokeWidth={bar.height} />
      ) : (
        <rect {...bar} width={round(share * width * size)} />
      )}
    </g>
  );
}
