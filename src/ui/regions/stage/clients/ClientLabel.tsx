/** The clients' cards beside the members. */
import { createContext, memo, type ReactNode, useCallback, useContext, useMemo } from 'react';
import { deepEqual } from '../../../../base/index.ts';
import { cutState, type Frame } from '../../../../view/index.ts';
import { AnimatedChange } from '../../../components/AnimatedChange.tsx';
import { useMessages } from '../../../core/appContext.tsx';
import { useDisclosure } from '../../../core/disclosureContext.tsx';
import { useFrame, useRun } from '../../../core/hooks.ts';
import { useDrawn } from '../../../core/views/drawnContext.ts';
import { maximizeButtonRect } from '../geometry/labelPlacer.ts';
import { linkSegment, memberPairs, placedOrdinals, type StageLayout } from '../geometry/layout.ts';
import { type FaultLabelsProps, usePlacedFaultLabels } from '../links/FaultLabels.tsx';
import { Card, CardLines } from './Card.tsx';
import { type ClientCard, placeClientCards } from './clientCards.ts';
import { clientViews } from './clientViews.ts';

const CardsContext = createContext<readonly ClientCard[]>([]);

/** Places the cards once, for their layer and for the labels of messages, without re-rendering the stage. */
export function ClientCardsProvider({ children, ...stage }: FaultLabelsProps & { readonly children: ReactNode }) {
  const { layout, walls, occupied } = stage;
  const messages = useMessages();
  const hidesOutcomes = !useDisclosure().outcomes;
  const run = useRun();
  const drawn = useDrawn();
  const faults = usePlacedFaultLabels(stage);
  const select = useCallback(
    (frame: Frame) =>
      drawn.clients && layout.clientLines > 0
        ? layout.members.map(({ ordinal }) => clientViews(frame, ordinal, run, messages, hidesOutcomes, drawn))
        : [],
    [layout, run, messages, hidesOutcomes, drawn],
  );
  const views = useFrame(select, deepEqual);
  const cut = useFrame(
    (frame) => memberPairs(placedOrdinals(layout)).filter(([a, b]) => cutState(frame, a, b) !== 'none'),
    deepEqual,
  );
  const cards = useMemo(
    () =>
      placeClientCards(
        views,
        layout,
        walls.map(({ segment }) => segment),
        [maximizeButtonRect(layout), ...occupied, ...faults],
        cut.map(([a, b]) => linkSegment(layout, a, b)),
      ),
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
      {card && <Card card={card} font={layout} />}
    </AnimatedChange>
  ));
}, deepEqual);
