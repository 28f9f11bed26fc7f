/** Turns the glossary terms in a text into buttons that show a definition. The text is plain until the glossary has lazy-loaded. */

import { type ReactNode, useEffect, useId, useLayoutEffect, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import type { Language } from '../../../i18n/index.ts';
import { useSettings } from '../../core/hooks.ts';
import { useShortcut } from '../../core/keyboardShortcuts.ts';
import { afterFirstPaint } from '../../core/lazy/afterFirstPaint.ts';
import { useLazyValue } from '../../core/lazy/useLazyValue.ts';
import styles from './GlossaryText.module.css';
import type { GlossaryTerm, PunctuatedSegment } from './glossary.ts';

type Find = (text: string) => readonly PunctuatedSegment[];

/** Cached per language, so that later texts get their terms on the first render. */
const finders = new Map<Language, Find>();

export function GlossaryText({ children: text }: { readonly children: string }): ReactNode {
  const find = useFinder();
  if (find === undefined) return text;
  return find(text).map(({ text, term, before, after }) =>
    term === undefined ? (
      text
    ) : (
      <span key={term.title} className={styles.piece}>
        {before}
        <TermButton text={text} term={term} />
        {after}
      </span>
    ),
  );
}

function useFinder(): Find | undefined {
  const language = useSettings((settings) => settings.language);
  useLazyValue(finders.has(language) ? undefined : language, loadFinder, undefined);
  return finders.get(language);
}

async function loadFinder(language: Language): Promise<Find | undefined> {
  await afterFirstPaint();
  const { createPunctuatedFinder } = await import('./termFinder.ts');
  if (!finders.has(language)) finders.set(language, createPunctuatedFinder(language));
  return finders.get(language);
}

function TermButton({ text, term }: { readonly text: string; readonly term: GlossaryTerm }) {
  const id = useId();
  const button = useRef<HTMLButtonElement>(null);
  const [isOpen, setOpen] = useState(false);
  useShortcut('closeTooltip', () => setOpen(false), isOpen);
  useEffect(() => {
    if (!isOpen) return;
    const close = (event: Event) => {
      if (event.target !== button.current) setOpen(false);
    };
    window.addEventListener('pointerdown', close, true);
    window.addEventListener('scroll', close, true);
    return () => {
      window.removeEventListener('pointerdown', close, true);
      window.removeEventListener('scroll', close, true);
    };
  }, [isOpen]);
  return (
    <>
      <button
        ref={button}
        type="button"
        className={styles.word}
        aria-expanded={isOpen}
        aria-describedby={isOpen ? id : undefined}
        onClick={() => setOpen(!isOpen)}
        onBlur={() => setOpen(false)}
      >
        {text}
      </button>
      {isOpen &&
        button.current !== null &&
        // A modal dialog is in the top layer, so the tooltip must be rendered inside it to be visible.
        createPortal(
          <DefinitionTooltip id={id} term={term} beside={button.current} />,
          button.current.closest('dialog') ?? document.body,
        )}
    </>
  );
}

const VIEWPORT_MARGIN = 8;

function DefinitionTooltip({
  id,
  term,
  beside,
}: {
  readonly id: string;
  readonly term: GlossaryTerm;
  readonly beside: HTMLElement;
}) {
  const tooltip = useRef<HTMLParagraphElement>(null);
  useLayoutEffect(() => {
    const { current } = tooltip;
    if (current === null) return;
    const { left, top, bottom } = beside.getBoundingClientRect();
    const { width, height } = current.getBoundingClientRect();
    const below = bottom + VIEWPORT_MARGIN + height <= window.innerHeight;
    current.style.left = `${Math.max(VIEWPORT_MARGIN, Math.min(left, window.innerWidth - width - VIEWPORT_MARGIN))}px`;
    current.style.top = `${below ? bottom + 4 : top - height - 4}px`;
  }, [beside]);
  return (
    <p ref={tooltip} id={id} role="tooltip" className={styles.meaning}>
      <b>{term.title}</b> {term.definition}
    </p>
  );
}
