/** Subscribes to the view models of the clients' cards. */
import { shallow } from 'zustand/vanilla/shallow';
import { deepEqual } from '../../../../base/index.ts';
import type { Frame } from '../../../../view/index.ts';
import { useMessages } from '../../../core/appContext.tsx';
import { useDisclosure } from '../../../core/disclosureContext.tsx';
import { useClearedAt, useExampleCalls, useRun, useRunState, useTimedFrame } from '../../../core/hooks.ts';
import { useDrawn } from '../../../core/views/drawnContext.ts';
import { type ClientView, clientViews } from './clientViews.ts';

/** The stage's layout and its cards select from the same views, and each does so again when it renders. */
const cache = new WeakMap<Frame, { readonly options: object; readonly views: readonly ClientView[] }>();

/** The component renders again when the selected plain data changes. @param watchers see `clientViews` */
export function useClientViews<Selected>(
  select: (views: readonly ClientView[]) => Selected,
  watchers?: readonly number[],
): Selected {
  const options = {
    run: useRun(),
    exampleCalls: useExampleCalls(),
    clearedAt: useClearedAt(),
    messages: useMessages(),
    disclosure: useDisclosure(),
    drawn: useDrawn(),
    isPlaying: useRunState((state) => state.playing),
    watchers,
    annotations: useRunState((state) => state.annotations),
  };
  return useTimedFrame((frame) => {
    const known = cache.get(frame);
    const views = known && shallow(known.options, options) ? known.views : clientViews(frame, options);
    cache.set(frame, { options, views });
    return select(views);
  }, deepEqual);
}
