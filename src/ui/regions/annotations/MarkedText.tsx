/** Renders the text of a stop or a note, and marks the words whose targets the picture has marked. */
import { Fragment, type ReactNode, useLayoutEffect } from 'react';
import { deepEqual } from '../../../base/index.ts';
import type { Frame } from '../../../view/index.ts';
import { useApp, useClientName } from '../../core/appContext.tsx';
import { useFrame, useMentions, useRunState } from '../../core/hooks.ts';
import { hasTarget, register } from '../../core/stores/mentions.ts';
import { findMentions, type RunContents } from './findMentions.ts';
import { InlineMarkup, plain } from './InlineMarkup.tsx';

/** A note is shown as it was typed, so it `isPlain`. A lesson's text has inline markup. */
export function MarkedText({ children: text, isPlain }: Readonly<{ children: string; isPlain?: boolean }>): ReactNode {
  const { mentions: store } = useApp();
  const nameOf = useClientName();
  const clients = useRunState(({ annotations }) => annotations.clients)?.map(({ client }) => ({ client, name: nameOf(client) }));
  const mentions = useFrame((frame) => findMentions(text, contentsOf(frame, clients)), deepEqual);
  useLayoutEffect(() => {
    const named = mentions.flatMap(({ targets }) => targets.map((target, i) => ({ target, next: targets[i + 1] })));
    return register(store, 'named', named);
  }, [store, mentions]);
  const shown = useMentions(
    ({ marked }) => mentions.filter(({ targets }) => targets.some((each) => hasTarget(marked, each))),
    deepEqual,
  );

  function decorate(from: number, to: number, render: (part: string) => ReactNode): ReactNode {
    const inside = shown.filter(({ start, end }) => start >= from && end <= to);
    const cuts = [from, ...inside.flatMap(({ start, end }) => [start, end])];
    return cuts.map((cut, i) => {
      const Part = i % 2 === 0 ? Fragment : Mark;
      return <Part key={`${cut} ${cuts[i + 1]}`}>{render(text.slice(cut, cuts[i + 1] ?? to))}</Part>;
    });
  }
  return isPlain ? decorate(0, text.length, plain) : <InlineMarkup decorate={decorate}>{text}</InlineMarkup>;
}

const Mark = ({ children }: { readonly children: ReactNode }): ReactNode => <mark data-mention>{children}</mark>;

/** The table of changes also has the keys that are written after the playhead, which are left out. */
function contentsOf(frame: Frame, clients: RunContents['clients'] = []): RunContents {
  const { members, changes, initialStore, lastPutKey } = frame;
  const lastIndex = Math.max(...members.map(({ log }) => log.end - 1));
  const written = [...changes].flatMap(([key, [first]]) => (first && first.index <= frame.highestCommitIndex ? key : []));
  const keys = new Set([...initialStore.values.keys(), ...written, ...(lastPutKey ? [lastPutKey] : [])]);
  return { memberCount: members.length, lastIndex, keys: [...keys], clients };
}
