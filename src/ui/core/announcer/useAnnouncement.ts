/** Hooks that pass a component's text to the announcer. They take the place of live regions. */
import { type RefCallback, useCallback, useEffect, useRef } from 'react';
import { announce, joinSentences } from './announcer.ts';

/** `changed` leaves out the text that the component mounts with, as a live region does. `shown` includes it. */
export type AnnouncedWhen = 'shown' | 'changed';

export function useAnnouncement(text: string | false | undefined, when: AnnouncedWhen = 'shown'): void {
  const previous = useRef(when === 'changed' && text);
  useEffect(() => {
    if (text && text !== previous.current) announce(text);
    previous.current = text;
  }, [text]);
}

/** An element's text must stand this long; ms. A verdict then follows the result of the command that it judges. */
const SETTLE_MS = 300;

/** Returns a ref for an element whose text has markup, or is rendered by other components. It is announced as one string. */
export function useAnnouncedElement(when: AnnouncedWhen = 'shown'): RefCallback<HTMLElement> {
  return useCallback(
    (element: HTMLElement) => {
      let previous = when === 'changed' ? plainTextOf(element) : '';
      function announceChange(): void {
        const text = plainTextOf(element);
        if (text !== previous) announce(text);
        previous = text;
      }
      let timer = setTimeout(announceChange, SETTLE_MS);
      const observer = new MutationObserver(() => {
        clearTimeout(timer);
        timer = setTimeout(announceChange, SETTLE_MS);
      });
      observer.observe(element, { childList: true, characterData: true, subtree: true });
      return () => {
        observer.disconnect();
        clearTimeout(timer);
      };
    },
    [when],
  );
}

const BLOCKS = 'p, div, li, h2, h3, h4, section';

/** The text that a screen reader would read in an element, with each block as a sentence. */
export function plainTextOf(element: Element): string {
  return joinSentences(linesOf(element).split('\n'));
}

function linesOf(node: Node): string {
  if (node instanceof Text) return node.data.replaceAll(/\s+/g, ' ');
  if (!(node instanceof Element) || node.matches('[aria-hidden="true"], [hidden]')) return '';
  const text = [...node.childNodes].map(linesOf).join('');
  return node.matches(BLOCKS) ? `\n${text}\n` : text;
}
