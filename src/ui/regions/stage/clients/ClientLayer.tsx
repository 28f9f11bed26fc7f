/** The clients' cards beside the members. */

import { createContext, type ReactNode, useContext, useMemo } from 'react';
import { useMessages } from '../../../core/appContext.tsx';
import { type Rect, segmentsOf } from '../geometry/primitives.ts';
import { placeSidesNote } from '../plan/partitionLabels.ts';
import type { StagePlan } from '../plan/planStage.ts';
import { Card } from './Card.tsx';
import { CardLines } from './CardLines.tsx';
import { type ClientCard, cardKey, placeClientCards } from './clientCards.ts';
import { useClientViews } from './useClientViews.ts';

interface PlacedCards {
  readonly cards: readonly ClientCard[];
  /** The note on the move buttons takes the room that the cards leave. */
  readonly note?: Rect | undefined;
}

const CardsContext = createContext<PlacedCards>({ cards: [] });

type ProviderProps = Readonly<{ plan: StagePlan; hasNote: boolean; children: ReactNode }>;

/** Places the cards once, for their layer and for the labels of messages, without re-rendering the stage. */
export function ClientCardsProvider({ plan, hasNote, children }: ProviderProps) {
  const messages = useMessages().stage;
  // Beside moving members, a card would find another place in every frame.
  const views = useClientViews((all) => (plan.hasList || plan.layout.isMoving ? [] : all));
  const placed = useMemo(() => {
    const cards = placeClientCards(views, plan, messages);
    const lines = [...plan.walls, ...cards.flatMap(({ line = [] }) => segmentsOf(line))];
    return { cards, note: hasNote ? placeSidesNote(plan.layout, lines, [...plan.labels, ...cards], messages) : undefined };
  }, [views, plan, messages, hasNote]);
  return <CardsContext value={placed}>{children}</CardsContext>;
}

export function useClientCards(): PlacedCards {
  return useContext(CardsContext);
}

export function ClientLines() {
  return <CardLines cards={useClientCards().cards} />;
}

export function ClientCards() {
  return useClientCards().cards.map((card) => <Card key={cardKey(card)} card={card} />);
}
