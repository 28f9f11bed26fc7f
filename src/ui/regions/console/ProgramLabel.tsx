/** On the tab of a hidden session: the name of its program at the playhead, and a word if that has ended unexpectedly. */
import { useMemo } from 'react';
import { useMessages } from '../../core/appContext.tsx';
import type { ConsoleTab } from '../../core/consoles/consoles.ts';
import { usePublishedFrame, useRun } from '../../core/hooks.ts';
import { latestProgram, type SessionProgram } from './hidden/latestProgram.ts';
import styles from './SessionTabs.module.css';

export function ProgramLabel({ tab }: { readonly tab: ConsoleTab }) {
  const program = useMemo(() => latestProgram(tab), [tab]);
  return program && <Label program={program} />;
}

function Label({ program: { name, since, end } }: { readonly program: SessionProgram }) {
  const { outcomes } = useMessages().console;
  const run = useRun();
  const state = usePublishedFrame((frame) => {
    const time = run.state().atLive ? Number.POSITIVE_INFINITY : frame.time;
    if (time < since) return undefined;
    return end !== undefined && time >= end.at ? end.outcome : 'running';
  });
  if (state === undefined) return undefined;
  // The spaces separate the words of the tab's accessible name.
  return (
    <>
      {' '}
      <span className={styles.program} translate="no">
        {name}
      </span>{' '}
      {state !== 'running' && <span className={styles.fault}>{outcomes[state]}</span>}{' '}
    </>
  );
}
