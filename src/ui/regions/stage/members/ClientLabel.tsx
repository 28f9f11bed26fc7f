/**
 * The clients beside the members. Each has its request, and below it a speech bubble with the member's name and the result, or
 * with a watch's latest event. The request opens the inspector.
 */

import { createContext, memo, type ReactNode, useCallback, useContext, useMemo } from 'react';
import { deepEqual } from '../../../../base/index.ts';
import type { CallFrame, Frame } from '../../../../view/index.ts';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { useDrawn } from '../../../core/drawn/drawnContext.ts';
import { useFrame, useRun } from '../../../core/hooks.ts';
import { useHasInspector } from '../../../core/inspectorContext.ts';
import { useIsQuestionOpen } from '../../annotations/useHideExplanation.ts';
import { maximizeButtonRect } from '../geometry/labelPlacer.ts';
import type { StageLayout } from '../geometry/layout.ts';
import { lineHeight } from '../geometry/memberBounds.ts';
import { round } from '../geometry/svgPaths.ts';
import { type FaultLabelsProps, usePlacedFaultLabels } from '../links/FaultLabels.tsx';
import { AnimatedChange } from './AnimatedChange.tsx';
import { CARD_PADDING, type ClientCard, ICON_WIDTH, placeClientCards } from './clientCards.ts';
import { clientViews } from './clientViews.ts';
import styles from './MemberLabel.module.css';

/** React's types lack this attribute for SVG. */
const UNTRANSLATED = { translate: 'no' };
/** Head and shoulders, in 16 px. */
const PERSON_PATH = 'M8 1.5a3.2 3.2 0 1 0 .01 0ZM2 15a6 6 0 0 1 12 0Z';

const CardsContext = createContext<readonly ClientCard[]>([]);

/** Places the cards once, for their layer and for the labels of messages, without re-rendering the stage. */
export function ClientCardsProvider({ children, ...stage }: FaultLabelsProps & { readonly children: ReactNode }) {
  const { layout, walls, occupied } = stage;
  const messages = useMessages();
  const isQuestionOpen = useIsQuestionOpen();
  const run = useRun();
  const drawn = useDrawn();
  const faults = usePlacedFaultLabels(stage);
  const select = useCallback(
    (frame: Frame) =>
      drawn.clients ? layout.members.map(({ ordinal }) => clientViews(frame, ordinal, run, messages, isQuestionOpen, drawn)) : [],
    [layout, run, messages, isQuestionOpen, drawn],
  );
  const views = useFrame(select, deepEqual);
  const cards = useMemo(
    () =>
      placeClientCards(
        views,
        layout,
        walls.map(({ segment }) => segment),
        [maximizeButtonRect(layout), ...occupied, ...faults],
      ),
    [views, layout, walls, occupied, faults],
  );
  return <CardsContext value={cards}>{children}</CardsContext>;
}

export function useClientCards(): readonly ClientCard[] {
  return useContext(CardsContext);
}

export function ClientLabels({ layout }: { readonly layout: StageLayout }) {
  const cards = useClientCards();
  return layout.members.map(({ ordinal }) => (
    <MemberCards key={ordinal} cards={cards.filter(({ member }) => member === ordinal)} layout={layout} />
  ));
}

const MemberCards = memo(function MemberCards({
  cards,
  layout,
}: {
  readonly cards: readonly ClientCard[];
  readonly layout: StageLayout;
}) {
  // The first slot stays mounted, so that an event that fills it is animated.
  return [cards[0], ...cards.slice(1)].map((card, slot) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: clients move through fixed slots
    <AnimatedChange key={slot} value={card?.view.eventAt} keyframes={{ scale: [0.6, 1.12, 1], opacity: [0, 1, 1] }}>
      {card?.line && (
        <line className={styles.line} x1={card.line.from.x} y1={card.line.from.y} x2={card.line.to.x} y2={card.line.to.y} />
      )}
      {card && <Card card={card} layout={layout} />}
    </AnimatedChange>
  ));
}, deepEqual);

function Card({ card, layout }: { readonly card: ClientCard; readonly layout: StageLayout }) {
  const { view, title, request, result } = card;
  const labels = useMessages().console;
  const { inspect } = useApp();
  const drawn = useDrawn();
  const hasInspector = useHasInspector() && drawn.panels;
  const [line, size] = [lineHeight(layout), layout.fontSize];
  const iconAt = (row: number) => `translate(1 ${round(row * line + size * 0.1)}) scale(${round(size / 16)})`;
  const textAt = (row: number, indent: number, lines: readonly string[], className?: string) =>
    lines.map((text, i) => (
      <text
        // biome-ignore lint/suspicious/noArrayIndexKey: lines have no identity
        key={i}
        className={className}
        x={round(indent * size)}
        y={round((row + i) * line + size * 0.92)}
        fontSize={size}
        {...UNTRANSLATED}
      >
        {text}
      </text>
    ));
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
      data-named={view.isNamed}
      {...(hasInspector && view.id !== 0 ? button : { 'aria-hidden': true })}
    >
      <rect className={styles.card} x={-CARD_PADDING} width={round(card.width)} height={card.height} rx={4} />
      {title.length > 0 && (
        <g className={styles.clientName}>
          <path d={PERSON_PATH} transform={iconAt(0)} />
          {textAt(0, ICON_WIDTH, title)}
        </g>
      )}
      {textAt(title.length, 0, request, styles.request)}
      <g transform={iconAt(title.length + request.length)}>
        {view.state !== 'idle' && <ClientMark state={view.state === 'event' ? 'ok' : view.state} />}
      </g>
      {textAt(title.length + request.length, ICON_WIDTH, result, styles.result)}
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
