/** Keeps the list's search up to date with the run and the playhead. */
import { useEffect, useMemo, useState } from 'react';
import { sequenceOf } from '../../../view/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import { useDisclosedUntil } from '../../core/disclosureContext.tsx';
import { usePainter, useRun } from '../../core/hooks.ts';
import { continueSearch, countUpTo, createSearch, type EventQuery, type EventSearch, isComplete } from './eventSearch.ts';

/** Returns the search, which grows in place, and the position of the last match up to the playhead (-1 if there is none). */
export function useEventSearch({ filter, member, text }: EventQuery): { readonly search: EventSearch; readonly current: number } {
  const run = useRun();
  const messages = useMessages();
  const until = useDisclosedUntil();
  const index = sequenceOf(run.recording());
  const search = useMemo(() => {
    const created = createSearch(index, { filter, member, text, until }, messages);
    continueSearch(created);
    return created;
  }, [index, filter, member, text, until, messages]);

  // A summary of what the list shows, so that it renders only when that changes.
  const [, setProgress] = useState('');
  const update = () => {
    const isReplaced = sequenceOf(run.recording()) !== index;
    continueSearch(search);
    setProgress(`${isReplaced} ${search.next} ${search.ids.length} ${countUpTo(search, run.playhead())}`);
  };
  usePainter(update);
  useEffect(() => {
    if (isComplete(search)) return;
    const timer = setTimeout(update);
    return () => clearTimeout(timer);
  });
  return { search, current: countUpTo(search, run.playhead()) - 1 };
}
