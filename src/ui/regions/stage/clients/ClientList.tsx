/** Clients' cards as a list, where they have room for long keys and for the keys that a watcher knows. */
import { useRef } from 'react';
import { useMessages } from '../../../core/appContext.tsx';
import { useDrawn } from '../../../core/views/drawnContext.ts';
import { EDGE } from '../geometry/labelPlacer.ts';
import { useBox } from '../geometry/useBox.ts';
import type { StagePlan } from '../plan/planStage.ts';
import styles from './Card.module.css';
import { Card } from './Card.tsx';
import { CardLines } from './CardLines.tsx';
import { type ClientCard, cardKey } from './clientCards.ts';
import { NO_REQUEST } from './clientViews.ts';
import { knownRows } from './knownRows.ts';
import { type ListedClient, listCards, sideCards, stackCards } from './listCards.ts';
import { useListedClients, useListFont } from './useListedClients.ts';

/** The list stands below the members, or on both sides of them. */
export function ClientList({ plan }: { readonly plan: StagePlan }) {
  const { layout, listHeight: height } = plan;
  const clients = useListedClients();
  const font = useListFont();
  const { knownKeys } = useMessages().stage;
  const cards = height > 0 ? listCards(clients, plan, height, font, knownKeys) : sideCards(clients, plan, font, knownKeys);
  return <Cards clients={clients} cards={cards} width={layout.box.width} plan={plan} />;
}

/** px */
const MARGIN = 5;
const MAX_WATCHERS_HEIGHT = 200;

/**
 * On a phone, the Store takes the place of the stage. These cards below it keep what the Store lacks: the clients' leases, and the
 * keys that watchers know. They leave out the requests.
 */
export function WatchAndLeaseCards() {
  const element = useRef<HTMLDivElement>(null);
  const width = useBox(element)?.width ?? 0;
  // A client's fault explains why it knows outdated keys.
  const showsFaults = useDrawn().knownKeys;
  const clients = useListedClients()
    .filter(({ view, known }) => known || view.leases || (showsFaults && view.fault))
    .map(({ view, known }) => ({ view: { ...view, ...NO_REQUEST }, known }));
  const area = { x: EDGE.x, y: MARGIN, width: width - 2 * EDGE.x, height: MAX_WATCHERS_HEIGHT };
  // The element has no width until it has been measured.
  const cards = stackCards(area.width > 0 ? clients : [], area, useListFont(), useMessages().stage.knownKeys);
  return (
    <div ref={element} data-watcher-cards>
      <Cards clients={clients} cards={cards} width={width} />
    </div>
  );
}

interface CardsProps {
  readonly clients: readonly ListedClient[];
  readonly cards: readonly ClientCard[];
  readonly width: number;
  /** Without a stage, the cards have no lines. */
  readonly plan?: StagePlan;
}

function Cards({ clients, cards, width, plan }: CardsProps) {
  const font = useListFont();
  const { knownKeys, comma } = useMessages().stage;
  const height = Math.max(0, ...cards.map((card) => card.y + card.height + MARGIN));
  return (
    <>
      <svg className={styles.list} width={width} height={height} role="presentation">
        {plan && <CardLines cards={cards} scene={plan} />}
        {cards.map((card) => (
          <Card key={cardKey(card)} card={card} />
        ))}
      </svg>
      {clients.map(({ view, known }) => {
        if (known === undefined) return undefined;
        const rows = knownRows(known, { limit: known.count }, Number.POSITIVE_INFINITY, font, knownKeys);
        return (
          <p key={known.client} className="visually-hidden" data-known-keys translate="no">
            {[view.name, view.fault, ...rows.map(({ text, tag = '' }) => `${text} ${tag}`.trim())].filter(Boolean).join(comma)}
          </p>
        );
      })}
    </>
  );
}
