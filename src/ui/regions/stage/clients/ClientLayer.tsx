/** The clients' cards beside the members. */

import { createContext, type ReactNode, useContext, useMemo } from 'react';
import { deepEqual } from '../../../../base/index.ts';
import { cutState, isWalled } from '../../../../view/index.ts';
import { useFrame } from '../../../core/hooks.ts';
import { linkSegment, memberPairs, placedOrdinals } from '../geometry/layout.ts';
import { placeNetwork } from '../geometry/networkPicture.ts';
import { type FaultLabelsProps, usePlacedFaultLabels } from '../links/FaultLabels.tsx';
import { Card } from './Card.tsx';
import { CardLines } from './CardLines.tsx';
import { type ClientCard, cardKey, placeClientCards } from './clientCards.ts';
import { useClientViews } from './useClientViews.ts';

const CardsContext = createContext<readonly ClientCard[]>([]);

interface ProviderProps extends FaultLabelsProps {
  /** The clients are in the list below the members. */
  readonly isListed: boolean;
  readonly children: ReactNode;
}

/** Places the cards once, for their layer and for the labels of messages, without re-rendering the stage. */
export function ClientCardsProvider({ children, isListed, ...stage }: ProviderProps) {
  const { layout, walls, occupied } = stage;
  const faults = usePlacedFaultLabels(stage);
  // Beside moving members, a card would find another place in every frame.
  const views = useClientViews((all) => (isListed || layout.isMoving ? [] : all));
  const cut = useFrame(
    (frame) =>
      memberPairs(placedOrdinals(layout)).filter(
        ([a, b]) => cutState(frame, a, b) !== 'none' && !isWalled(placeNetwork(frame, layout), a, b),
      ),
    deepEqual,
  );
  const cards = useMemo(
    () =>
      placeClientCards(views, {
        layout,
        walls,
        labels: [...occupied, ...faults],
        cutLinks: cut.map(([a, b]) => linkSegment(layout, a, b)),
      }),
    [views, layout, walls, occupied, faults, cut],
  );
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
