/** The clients' cards beside the members. */

import { createContext, type ReactNode, useContext, useMemo } from 'react';
import { useMessages } from '../../../core/appContext.tsx';
import { usePhaseRow } from '../../../core/playhead/usePhaseRow.ts';
import { isPlaced } from '../geometry/layout.ts';
import { type Rect, segmentsOf } from '../geometry/primitives.ts';
import { placeSidesNote } from '../plan/partitionLabels.ts';
import { type PlacedTally, placeTally } from '../plan/placeTally.ts';
import type { StagePlan } from '../plan/planStage.ts';
import { Card } from './Card.tsx';
import { CardLines } from './CardLines.tsx';
import { type ClientCard, cardKey, placeClientCards } from './clientCards.ts';
import { useClientViews } from './useClientViews.ts';

interface PlacedCards {
  readonly cards: readonly ClientCard[];
  /** The tally and the note on the move buttons take the room that the cards leave. */
  readonly tally?: PlacedTally | undefined;
  readonly note?: Rect | undefined;
}

const CardsContext = createContext<PlacedCards>({ cards: [] });

type ProviderProps = Readonly<{ plan: StagePlan; hasNote: boolean; children: ReactNode }>;

/** Places the cards once, for their layer and for the labels of messages, without re-rendering the stage. */
export function ClientCardsProvider({ plan, hasNote, children }: ProviderProps) {
  const { stage, phases } = useMessages();
  const outline = usePhaseRow(({ tally }) => tally && { leader: tally.leader, needed: tally.counts.map(({ needed }) => needed) });
  // Beside moving members, a card would find another place in every frame.
  const views = useClientViews((all) => (plan.hasList || plan.layout.isMoving ? [] : all));
  const cards = useMemo(() => placeClientCards(views, plan, stage), [views, plan, stage]);
  const placed = useMemo(() => {
    const lines = cards.flatMap(({ line = [] }) => segmentsOf(line));
    const hasTally = outline !== undefined && isPlaced(plan.layout, outline.leader);
    const tally = hasTally ? placeTally(outline, plan, { rects: cards, lines }, phases.tally) : undefined;
    const note = hasNote ? placeSidesNote(plan.layout, [...plan.walls, ...lines], [...plan.labels, ...cards], stage) : undefined;
    return { cards, tally, note };
  }, [cards, plan, outline, stage, phases, hasNote]);
  return <CardsContext value={placed}>{children}</CardsContext>;
}

export function useClientCards(): PlacedCards {
  return useContext(CardsContext);
}

export function ClientLines({ plan }: { readonly plan: StagePlan }) {
  const { cards, tally = [], note = [] } = useClientCards();
  return <CardLines cards={cards} scene={plan} taken={[tally, note].flat()} />;
}

export function ClientCards() {
  return useClientCards().cards.map((card) => <Card key={cardKey(card)} card={card} />);
}
