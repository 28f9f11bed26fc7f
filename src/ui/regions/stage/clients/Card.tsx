/**
 * A client's card: its name and fault, its request, a speech bubble with the result or a watch's latest event, and the keys that it
 * knows. It opens the request in the inspector.
 */

import type { CallFrame } from '../../../../view/index.ts';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import type { TextFont } from '../../../core/format/textWidth.ts';
import { useHasInspector } from '../../../core/inspectorContext.ts';
import { useDrawn } from '../../../core/views/drawnContext.ts';
import { lineHeight } from '../geometry/memberBounds.ts';
import { round } from '../geometry/svgPaths.ts';
import styles from './Card.module.css';
import { CARD_PADDING, indentOf } from './cardRows.ts';
import type { ClientCard } from './clientCards.ts';

/** React's types lack this attribute for SVG. */
const UNTRANSLATED = { translate: 'no' };
/** Head and shoulders, in 16 px. */
const PERSON_PATH = 'M8 1.5a3.2 3.2 0 1 0 .01 0ZM2 15a6 6 0 0 1 12 0Z';

/** The lines from cards to their members. They are drawn first, so that they pass behind labels. */
export function CardLines({ cards }: { readonly cards: readonly ClientCard[] }) {
  return cards.map(
    ({ line, member, view }) =>
      line &&
      !view.hasNoMember && (
        <path
          key={`${member} ${view.ordinal}`}
          className={styles.line}
          data-client-line={member}
          data-cut={view.isIsolated}
          d={line.map(({ x, y }, i) => `${i === 0 ? 'M' : 'L'}${round(x)},${round(y)}`).join(' ')}
        />
      ),
  );
}

export function Card({ card, font }: { readonly card: ClientCard; readonly font: TextFont }) {
  const { view, rows } = card;
  const labels = useMessages().console;
  const { inspect } = useApp();
  const drawn = useDrawn();
  const hasInspector = useHasInspector() && drawn.panels;
  const [line, size] = [lineHeight(font), font.fontSize];
  const topOf = (row: number) => (card.height - rows.length * line) / 2 + row * line;
  const iconAt = (row: number) => `translate(1 ${round(topOf(row) + size * 0.1)}) scale(${round(size / 16)})`;
  const resultRow = rows.findIndex(({ kind }) => kind === 'result');
  const keysRow = rows.findIndex(({ kind }) => kind === 'note');
  const open = () => inspect({ type: 'call', call: view.id });
  const button = {
    role: 'button',
    tabIndex: 0,
    'aria-label': `${labels.inspect} ${view.request}`,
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
      data-client-at={card.member}
      data-state={view.state}
      data-has-fault={view.fault && true}
      data-named={view.isNamed}
      {...(hasInspector && view.id !== 0 ? button : { 'aria-hidden': true })}
    >
      <rect className={styles.card} x={-CARD_PADDING} width={round(card.width)} height={card.height} rx={4} />
      {rows[0]?.name !== undefined && <path d={PERSON_PATH} transform={iconAt(0)} />}
      {resultRow >= 0 && view.state !== 'idle' && (
        <g transform={iconAt(resultRow)}>
          <ClientMark state={view.state === 'event' ? 'ok' : view.state} />
        </g>
      )}
      {keysRow >= 0 && <path className={styles.rule} d={`M0 ${topOf(keysRow)}h${round(card.width - 2 * CARD_PADDING)}`} />}
      {rows.map((row, i) => {
        const text = { y: round(topOf(i) + size * 0.92), fontSize: size, ...UNTRANSLATED };
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: rows have no identity
          <g key={i}>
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

/** A speech bubble of 16 px: with dots while the request is open, then with a tick or a cross. */
export function ClientMark({ state }: { readonly state: CallFrame['state'] }) {
  const sign =
    state === 'open' ? 'M4.5 6.5h.1M8 6.5h.1M11.5 6.5h.1' : state === 'ok' ? 'M5 6.5l2 2.2 4-4.4' : 'M6 4.5l4 4m0-4l-4 4';
  return (
    <g className={styles.mark} data-state={state}>
      <path d="M3 1h10a2 2 0 0 1 2 2v7a2 2 0 0 1-2 2H7l-3 3v-3H3a2 2 0 0 1-2-2V3a2 2 0 0 1 2-2Z" />
      <path d={sign} />
    </g>
  );
}
