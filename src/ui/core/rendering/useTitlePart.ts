/** Composes the document's title from the parts that mounted components supply. */

import { useEffect } from 'react';
import { replaceControlChars } from '../../../base/index.ts';

/** In the order of the title. */
const PARTS = ['switches', 'activity', 'challenge', 'tutorial', 'assignment'] as const;

/** 'default' is the title while no other part has a text. */
type TitlePart = (typeof PARTS)[number] | 'default';

const supplied = new Set<{ readonly part: TitlePart; readonly text: string }>();

export function useTitlePart(part: TitlePart, text: string | undefined): void {
  useEffect(() => {
    if (!text) return;
    const entry = { part, text };
    supplied.add(entry);
    writeTitle();
    return () => {
      supplied.delete(entry);
      writeTitle();
    };
  }, [part, text]);
}

function writeTitle(): void {
  const textOf = (part: TitlePart) => [...supplied].find((entry) => entry.part === part)?.text;
  const texts = PARTS.flatMap((part) => textOf(part) ?? []);
  document.title = texts.length > 0 ? `${replaceControlChars(texts.join(' · '))} – etcdscope` : (textOf('default') ?? 'etcdscope');
}
