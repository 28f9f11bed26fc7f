/** Subscribes to the view models of the clients' cards. */
import { deepEqual } from '../../../../base/index.ts';
import { useMessages } from '../../../core/appContext.tsx';
import { useDisclosure } from '../../../core/disclosureContext.tsx';
import { useEarlierCalls, useRun, useTimedFrame } from '../../../core/hooks.ts';
import { useDrawn } from '../../../core/views/drawnContext.ts';
import { type ClientView, clientViews } from './clientViews.ts';

/** The component renders again when the selected plain data changes. @param watchers see `clientViews` */
export function useClientViews<Selected>(
  select: (views: readonly ClientView[]) => Selected,
  watchers?: readonly number[],
): Selected {
  const options = {
    run: useRun(),
    earlierCalls: useEarlierCalls(),
    messages: useMessages(),
    disclosure: useDisclosure(),
    drawn: useDrawn(),
    watchers,
  };
  return useTimedFrame((frame) => select(clientViews(frame, options)), deepEqual);
}
