/**
 * Attributes on the root element that tell the style sheets what is on the page. They take the place of `:has()`, with which the
 * browser searches and restyles large parts of the page after every change of the DOM.
 */
import { useInsertionEffect } from 'react';
import { useApp } from './appContext.tsx';

type PageFlag =
  | 'back-button'
  | 'branch-button'
  | 'challenge'
  | 'console-sheet'
  | 'inline-view'
  | 'lesson'
  | 'short-captions'
  | 'lesson-answers'
  | 'lesson-editor'
  | 'long-step'
  | 'one-hue'
  | 'open-console'
  | 'pending-action'
  | 'pending-request'
  | 'stage-only'
  | 'tutorial';

/** Sets `data-has-<flag>` while the component is mounted and `isOn`. Its value counts the components that set it. */
export function usePageFlag(flag: PageFlag, isOn = true): void {
  const { root } = useApp();
  // An insertion effect runs before the layout effects that measure the page.
  useInsertionEffect(() => {
    if (!isOn) return;
    const name = `data-has-${flag}`;
    const add = (change: number): void => {
      const count = Number(root.getAttribute(name)) + change;
      if (count > 0) root.setAttribute(name, String(count));
      else root.removeAttribute(name);
    };
    add(1);
    return () => add(-1);
  }, [root, flag, isOn]);
}
