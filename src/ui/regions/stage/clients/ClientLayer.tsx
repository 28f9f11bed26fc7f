/** The clients' cards beside the members. */

import { createContext, type ReactNode, useContext, useMemo } from 'react';
import type { StagePlan } from '../planStage.ts';
import { Card } from './Card.tsx';
import { CardLines } from './CardLines.tsx';
import { type ClientCard, cardKey, placeClientCards } from './clientCards.ts';
import { useClientViews } from './useClientViews.ts';

const CardsContext = createContext<readonly ClientCard[]>([]);

/** Places the cards once, for their layer and for the labels of messages, without re-rendering the stage. */
export function ClientCardsProvider({ plan, children }: { readonly plan: StagePlan; readonly children: ReactNode }) {
  // Beside moving members, a card would find another place in every frame.
  const views = useClientViews((all) => (plan.hasList || plan.layout.isMoving ? [] : all));
  const cards = useMemo(() => placeClientCards(views, plan), [views, plan]);
  return <CardsContext value={cards}>{children}</CardsContext>;
}

export function useClientCards(): readonly ClientCard[] {
  return useContext(CardsContext);
}

export function ClientLines() {
  return <CardLines cards={useClientCards()} />;
}

export function ClientCards() {
  return useClientCards().map((card) => <Card key={cardKey(card)} card={card} />);
}
