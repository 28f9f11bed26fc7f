/** Hooks for the list of clients: whether the stage has one, its font, and its clients with the keys that they know. */

import { useCallback, useMemo } from 'react';
import { memberName } from '../../../../base/index.ts';
import { type KnownKeys, withoutMarks } from '../../../../view/index.ts';
import { useApp } from '../../../core/appContext.tsx';
import { useDisclosure } from '../../../core/disclosureContext.tsx';
import { fontStore } from '../../../core/fonts/fontStore.ts';
import type { TextFont } from '../../../core/format/textWidth.ts';
import { useRun, useRunState, useStore } from '../../../core/hooks.ts';
import { useHistoryQuery } from '../../../core/playhead/useHistoryQuery.ts';
import { useDrawn } from '../../../core/views/drawnContext.ts';
import { baseRadiusOf } from '../geometry/ring.ts';
import type { ListedClient } from './listCards.ts';
import { watchActions } from './namedClients.ts';
import { useClientViews } from './useClientViews.ts';

const MAX_CLIENTS_BESIDE_STORE = 2;

export function useListFont(): TextFont {
  const { tokens } = useApp();
  const fontSize = Math.round(tokens.scale() * Math.max(13, Math.round(baseRadiusOf(tokens) / 5) + 4));
  const charWidth = useStore(fontStore, () => tokens.fontWidthFactor());
  return useMemo(() => ({ fontSize, charWidth }), [fontSize, charWidth]);
}

/**
 * Whether the run's clients are listed, wherever they would fit. A run that draws known keys at any stop has the list at all of
 * them.
 */
export function useWantsList(isBesideStore: boolean): boolean {
  const drawn = useDrawn();
  const clients = useRunState(({ annotations }) => annotations.clients?.length ?? 0);
  const hasKnownKeys = useRunState(({ annotations }) => annotations.marks.some(({ draw }) => draw?.includes('knownKeys')));
  return drawn.clients === true && (drawn.knownKeys || hasKnownKeys || (isBesideStore && clients > MAX_CLIENTS_BESIDE_STORE));
}

export function useListedClients(): readonly ListedClient[] {
  const known = useKnownKeys(useDrawn().knownKeys === true, !useDisclosure().outcomes);
  const watchers = useMemo(() => known?.map(({ client }) => client), [known]);
  const views = useClientViews((all) => all, watchers);
  // A client with requests at several members has a card for each, and its keys on the first.
  return views.map((view) => ({
    view: view.member === 0 ? view : { ...view, endpoint: `→ ${memberName(view.member)}` },
    known: known?.find(({ client }) => view === views.find(({ ordinal }) => ordinal === client)),
  }));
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
