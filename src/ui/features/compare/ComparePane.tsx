/** One read-only pane of the run comparison: the run's headline, stage and timeline. */

import { useEffect, useMemo } from 'react';
import { formatHeadline } from '../../../i18n/index.ts';
import { explain } from '../../../view/index.ts';
import type { Run } from '../../../workers/index.ts';
import { UnsafeLabel } from '../../components/unsafe/UnsafeLabel.tsx';
import { AppProvider, createAppServices, useApp, useMessages } from '../../core/appContext.tsx';
import { useDisclosure, useShownSwitches } from '../../core/disclosureContext.tsx';
import { useArrangement, useFrame, useRun } from '../../core/hooks.ts';
import { Stage } from '../../regions/stage/Stage.tsx';
import { TimelineBar } from '../../regions/timeline/TimelineBar.tsx';
import styles from './CompareDialog.module.css';
import type { SyncedPlayback } from './syncedPlayback.ts';

interface ComparePaneProps {
  readonly name: string;
  readonly run: Run;
  readonly playback: SyncedPlayback;
}

export function ComparePane({ name, run, playback }: ComparePaneProps) {
  const pageServices = useApp();
  const phone = useArrangement((shown) => shown.isPhone); // a pane's own arrangement does not follow a resize
  // Each pane has its own stores but shares the page's settings and design tokens.
  const services = useMemo(
    () => ({
      ...createAppServices(document.documentElement, pageServices.settings, run, () => run, true),
      tokens: pageServices.tokens,
    }),
    [pageServices, run],
  );
  useEffect(() => {
    services.scheduler.attach(run);
    const unsubscribe = playback.subscribe(services.scheduler.wake);
    return () => {
      unsubscribe();
      services.scheduler.attach(undefined);
    };
  }, [services, run, playback]);
  return (
    <AppProvider app={services}>
      <PaneContent name={name} phone={phone} />
    </AppProvider>
  );
}

function PaneContent({ name, phone }: { readonly name: string; readonly phone: boolean }) {
  const messages = useMessages();
  const { exampleCalls } = useRun();
  const isWithheld = !useDisclosure().outcomes;
  const sentence = useFrame((frame) => formatHeadline(messages, explain(frame, { exampleCalls, isWithheld })).statement);
  const unsafe = useShownSwitches(useRun().scenario.unsafe);
  const committed = useFrame((frame) => frame.highestCommitIndex);
  return (
    <section className={styles.half} aria-label={name} data-half>
      <header className={styles.head}>
        <h3>
          {name}
          {/* On a phone the members are too small to show their logs. */}
          {phone && <span>{messages.log.committedTo(committed)}</span>}
        </h3>
        <UnsafeLabel names={unsafe} />
        <p>{sentence}</p>
      </header>
      <div className={styles.stage} inert>
        <Stage hasMiniLogs />
      </div>
      {!phone && <TimelineBar isReadOnly />}
    </section>
  );
}
