/** Scrolls a console's output. Only the user's own input brings a reader back from earlier lines. */
import { useLayoutEffect, useMemo, useRef } from 'react';
import type { ConsoleTab } from '../../../core/consoles/consoles.ts';
import { type FollowedBox, useFollowEnd } from '../../../core/rendering/useFollowEnd.ts';
import { lineHeightOf, restingTop } from './restingPosition.ts';

const FOLLOW_OPTIONS = { rowSelector: ':scope > div', resizingAttributes: ['data-folded'], limitOf: restingTop };

export interface OutputScroll extends FollowedBox {
  /** The number of the command that was running, or was next, at the user's latest input. */
  readonly submittedFrom: number | undefined;
  scrollByPage(direction: 1 | -1): void;
}

export function useOutputScroll({ session, begun }: Pick<ConsoleTab, 'session' | 'begun'>, client = 0): OutputScroll {
  const followed = useFollowEnd(FOLLOW_OPTIONS);
  const { box, setMode } = followed;
  const interrupted = session.finished.findLast(({ exit }) => exit.signal !== undefined)?.command;
  /** By client, as of the previous render. */
  const commandsBefore = useRef(new Map<number, number>());
  useLayoutEffect(() => {
    commandsBefore.current.set(client, session.running?.command ?? session.nextCommand);
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: each submission replaces the history, also one by a button or a paste
  const submission = useMemo(() => ({ from: commandsBefore.current.get(client) }), [session.history, begun, interrupted]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs for each submission
  useLayoutEffect(() => setMode('limit'), [setMode, submission]);
  return {
    ...followed,
    submittedFrom: submission.from,
    scrollByPage(direction) {
      const log = box.current;
      if (log === null) return;
      // One line stays in view, as in a pager.
      const lineHeight = lineHeightOf(log);
      log.scrollBy({ top: direction * Math.max(lineHeight, log.clientHeight - lineHeight) });
    },
  };
}
