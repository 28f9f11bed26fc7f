/** The page's first Tab stops, which are seen only while they have the focus: the introduction, and the regions on screen. */

import type { MouseEvent } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
import styles from '../../components/outline/outline.module.css';
import { headingOf, shownHeadings } from '../../components/outline/shownHeadings.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useSelected } from '../../core/hooks.ts';
import { openLesson } from '../../learn/lessons/openLesson.ts';

const TARGETS = ['task', 'assignment', 'cluster', 'quickActions', 'log', 'view', 'console'] as const;

export function SkipLinks({ offersIntroduction }: { readonly offersIntroduction: boolean }) {
  const { outline, topbar } = useMessages();
  const app = useApp();
  const targets = useSelected(
    shownHeadings.subscribe,
    shownHeadings.getState,
    (headings) => TARGETS.filter((target) => headingOf(target, headings)),
    shallow,
  );

  function skipTo(target: (typeof TARGETS)[number]): void {
    const { prompt } = app.pageState.getState();
    if (target === 'console' && prompt !== undefined) prompt.focus();
    else headingOf(target)?.focus();
  }

  return (
    <nav aria-label={outline.skipLinks}>
      {offersIntroduction && <SkipLink text={topbar.welcome.start} onFollow={() => void openLesson(app)} />}
      {targets.map((target) => (
        <SkipLink key={target} text={outline.skipTo[target]} onFollow={() => skipTo(target)} />
      ))}
    </nav>
  );
}

function SkipLink({ text, onFollow }: { readonly text: string; readonly onFollow: () => void }) {
  const follow = (event: MouseEvent): void => {
    // The page's fragment is reserved for shared runs, and its history for their replacement.
    event.preventDefault();
    onFollow();
  };
  return (
    // biome-ignore lint/a11y/useValidAnchor: users of screen readers look for skip links among the links
    <a href="#root" className={`visually-hidden ${styles.shownOnFocus}`} onClick={follow}>
      {text}
    </a>
  );
}
