/** One read-only pane of the run comparison: the run's headline, stage and timeline. */

import { useEffect, useMemo } from 'react';
import { formatHeadline } from '../../../i18n/index.ts';
import { explain } from '../../../view/index.ts';
import type { Run } from '../../../workers/index.ts';
import { UnsafeLabel } from '../../components/unsafe/UnsafeLabel.tsx';
import { AppProvider, createAppServices, useApp, useMessages } from '../../core/appContext.tsx';
import { useDisclosure, useShownSwitches } from '../../core/disclosureContext.tsx';
import { useFrame, useRun } from '../../core/hooks.ts';
import { DrawnContext } from '../../core/views/drawnContext.ts';
import { DEFAULT_DRAWN, type Drawn } from '../../core/views/drawnParts.ts';
import { Stage } from '../../regions/stage/Stage.tsx';
import { type SharedAxis, TimelineChart } from '../../regions/timeline/chart/TimelineChart.tsx';
import { MemberRolesA11y } from '../../regions/timeline/TimelineA11y.tsx';
import styles from './CompareDialog.module.css';
import type { SyncedPlayback } from './syncedPlayback.ts';

/** The members get the room of the clients' cards, because the timeline says how the requests ended. */
const { clients: _clients, ...WITH_DATA }: Drawn = DEFAULT_DRAWN;
const { values: _values, log: _log, ...ROLES_AND_TERMS }: Drawn = WITH_DATA;

/** A phone has room for only one part of each run. */
export type PanePart = 'stage' | 'timeline';

interface ComparePaneProps {
  readonly name: string;
  readonly run: Run;
  readonly playback: SyncedPlayback;
  readonly axis: SharedAxis;
  /** Undefined: both parts. */
  readonly part: PanePart | undefined;
  /** The members also show their values and logs, in which a violation may be seen. */
  readonly showsData: boolean;
}

export function ComparePane({ run, playback, ...content }: ComparePaneProps) {
  const pageServices = useApp();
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
      <PaneContent {...content} />
    </AppProvider>
  );
}

function PaneContent({ name, axis, part, showsData }: Omit<ComparePaneProps, 'run' | 'playback'>) {
  const messages = useMessages();
  const { exampleCalls } = useRun();
  const isWithheld = !useDisclosure().outcomes;
  const sentence = useFrame((frame) => formatHeadline(messages, explain(frame, { exampleCalls, isWithheld })).statement);
  const unsafe = useShownSwitches(useRun().scenario.unsafe);
  const committed = useFrame((frame) => frame.highestCommitIndex);
  return (
    <section className={styles.half} aria-label={name} data-half={part ?? 'both'}>
      <header className={styles.head}>
        <h3>
          {name}
          {/* On a phone the timeline, with the requests' outcomes, is not beside the members. */}
          {part === 'stage' && <span>{messages.log.committedTo(committed)}</span>}
        </h3>
        <UnsafeLabel names={unsafe} />
        {part !== 'timeline' && <p>{sentence}</p>}
      </header>
      {part !== 'timeline' && (
        <div className={styles.stage} inert>
          <DrawnContext value={showsData ? WITH_DATA : ROLES_AND_TERMS}>
            <Stage hasMiniLogs hasRolesOnly={!showsData} />
          </DrawnContext>
        </div>
      )}
      {part !== 'stage' && (
        <div className={styles.timeline}>
          <TimelineChart form="pane" sharedAxis={axis} />
        </div>
      )}
      <MemberRolesA11y />
    </section>
  );
}
