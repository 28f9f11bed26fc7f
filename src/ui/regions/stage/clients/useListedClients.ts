/** Hooks for the list of clients: whether the stage has one, its font, and its clients with the keys that they know. */

import { useCallback, useMemo } from 'react';
import { deepEqual } from '../../../../base/index.ts';
import { type Frame, type KnownKeys, presentOrdinals, withoutMarks } from '../../../../view/index.ts';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { useDisclosure } from '../../../core/disclosureContext.tsx';
import type { TextFont } from '../../../core/format/textWidth.ts';
import { useFrame, useRun, useRunState } from '../../../core/hooks.ts';
import { useHistoryQuery } from '../../../core/useHistoryQuery.ts';
import { useDrawn } from '../../../core/views/drawnContext.ts';
import { clientViews } from './clientViews.ts';
import { type ListedClient, listHeight } from './listCards.ts';
import { watchActions } from './namedClients.ts';

/** Beside the Store, the members' labels have no room for more. */
const MAX_CLIENTS_IN_LABELS = 2;

export function useListFont(): TextFont {
  const { tokens } = useApp();
  const fontSize = Math.max(13, Math.round(tokens.px('--member-radius') / 5) + 4);
  const charWidth = tokens.fontWidthFactor();
  return useMemo(() => ({ fontSize, charWidth }), [fontSize, charWidth]);
}

/** 0 if the cards stand in the members' labels. A run that draws known keys at any stop has the list at all of them. */
export function useListHeight(stageHeight: number, isBesideStore: boolean): number {
  const drawn = useDrawn();
  const font = useListFont();
  const clients = useRunState(({ annotations }) => annotations.clients?.length ?? 0);
  const hasKnownKeys = useRunState(({ annotations }) => annotations.marks.some(({ draw }) => draw?.includes('knownKeys')));
  const needsList = drawn.knownKeys || hasKnownKeys || (isBesideStore && clients > MAX_CLIENTS_IN_LABELS);
  return drawn.clients && needsList ? listHeight(stageHeight, clients, font) : 0;
}

export function useListedClients(): readonly ListedClient[] {
  const run = useRun();
  const drawn = useDrawn();
  const messages = useMessages();
  const hidesOutcomes = !useDisclosure().outcomes;
  const known = useKnownKeys(drawn.knownKeys === true, hidesOutcomes);
  const select = useCallback(
    (frame: Frame) => {
      const watchers = known?.map(({ client }) => client);
      const all = presentOrdinals(frame).flatMap((member) =>
        clientViews(frame, member, run, messages, hidesOutcomes, drawn, watchers).map((view) => ({
          view: view.hasNoMember ? view : { ...view, endpoint: `→ ${frame.members[member - 1]?.name}` },
          member,
        })),
      );
      // A client with requests at several members has a card for each, and its keys on the first.
      return all.map((each) => ({
        ...each,
        known: known?.find(({ client }) => each === all.find(({ view }) => view.ordinal === client)),
      }));
    },
    [run, messages, hidesOutcomes, drawn, known],
  );
  return useFrame(select, deepEqual);
}

function useKnownKeys(isDrawn: boolean, hidesOutcomes: boolean): readonly KnownKeys[] | undefined {
  const run = useRun();
  // Changes when a resumed run has been backfilled.
  const replayCheck = useRunState((state) => state.replayCheck);
  const frameKey = useCallback(() => `${run.playhead()}`, [run]);
  const found = useHistoryQuery(
    JSON.stringify([isDrawn, hidesOutcomes, replayCheck]),
    async (_, time) => (isDrawn ? run.query('knownKeys', time, watchActions(run), hidesOutcomes) : undefined),
    isDrawn ? frameKey : undefined,
  );
  // The previous result stays until the next one has arrived.
  const known = useMemo(() => (hidesOutcomes ? found?.map(withoutMarks) : found), [found, hidesOutcomes]);
  return isDrawn ? known : undefined;
}
