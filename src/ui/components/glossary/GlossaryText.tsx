/** Makes the glossary terms in a text show their definitions on request. The text is plain until the glossary has lazy-loaded. */

import { type ReactNode, useState } from 'react';
import type { Language } from '../../../i18n/index.ts';
import { useAnnouncement } from '../../core/announcer/useAnnouncement.ts';
import { useLanguage } from '../../core/hooks.ts';
import { afterFirstPaint } from '../../core/lazy/afterFirstPaint.ts';
import { useLazyValue } from '../../core/lazy/useLazyValue.ts';
import { usePopups } from '../popups/usePopups.ts';
import { UserText } from '../UserText.tsx';
import styles from './GlossaryText.module.css';
import type { GlossaryTerm } from './glossary.ts';
import type { TermFinder } from './termFinder.ts';

/** Cached per language, so that later texts get their terms on the first render. */
const finders = new Map<Language, TermFinder>();

interface GlossaryTextProps {
  readonly children: string;
  /** Keys, values and the like that the text quotes. They stay plain. */
  readonly userTexts?: readonly string[];
}

export function GlossaryText({ children: text, userTexts }: GlossaryTextProps): ReactNode {
  const find = useFinder();
  if (find === undefined) return <UserText text={text} quoted={userTexts} />;
  return find(text, userTexts).map(({ text, term, before, after }, i) =>
    term === undefined ? (
      // biome-ignore lint/suspicious/noArrayIndexKey: two plain segments can have the same text, and they hold no state
      <UserText key={i} text={text} quoted={userTexts} />
    ) : (
      <span key={term.title} className={styles.segment}>
        {before}
        <Term text={text} term={term} />
        {after}
      </span>
    ),
  );
}

function useFinder(): TermFinder | undefined {
  const language = useLanguage();
  useLazyValue(finders.has(language) ? undefined : language, loadFinder, undefined);
  return finders.get(language);
}

async function loadFinder(language: Language): Promise<TermFinder | undefined> {
  await afterFirstPaint();
  const { createPunctuatedFinder } = await import('./termFinder.ts');
  if (!finders.has(language)) finders.set(language, createPunctuatedFinder(language));
  return finders.get(language);
}

/** A screen reader would interrupt the sentence to name any role, so the term is focusable text without one. */
function Term({ text, term }: { readonly text: string; readonly term: GlossaryTerm }) {
  /** The term's element, while its definition is shown. */
  const [anchor, setAnchor] = useState<Element | undefined>(undefined);
  const isOpen = anchor !== undefined;
  const popups = usePopups(isOpen);
  const close = () => setAnchor(undefined);
  const toggle = (element: Element) => setAnchor(isOpen ? undefined : element);
  useAnnouncement(isOpen && term.definition);
  return (
    <>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: a role would be spoken in the middle of the sentence */}
      <span
        className={styles.term}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must reach the definition
        tabIndex={0}
        data-glossary-term={isOpen ? 'open' : 'closed'}
        onClick={(event) => toggle(event.currentTarget)}
        onKeyDown={(event) => event.key === 'Enter' && toggle(event.currentTarget)}
        // Not on focus, which a dialog that opens or closes also moves here.
        onKeyUp={(event) => event.key === 'Tab' && setAnchor(event.currentTarget)}
        onBlur={close}
      >
        {text}
      </span>
      {isOpen && popups !== undefined && (
        <popups.Tooltip anchor={anchor} side="bottom" variant="card" onEscape={close} onPressOutside={close}>
          <b className={styles.title}>{term.title}</b> {term.definition}
        </popups.Tooltip>
      )}
    </>
  );
}
