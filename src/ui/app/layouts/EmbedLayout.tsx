/** The embed's layout, for an iframe in a slide or article: the selected regions, playback controls and a link to the full app. */

import { type ReactNode, useEffect, useState } from 'react';
import { loadRunFormat, switchesOf } from '../../../workers/index.ts';
import { Button } from '../../components/Button.tsx';
import { Bar, FullForm, spacer } from '../../components/bar/Bar.tsx';
import { ChunkError } from '../../components/ChunkError.tsx';
import { ErrorBoundary } from '../../components/ErrorBoundary.tsx';
import { Icon } from '../../components/Icon.tsx';
import { RegionHeading } from '../../components/outline/RegionHeading.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useShownSwitches } from '../../core/disclosureContext.tsx';
import { useArrangement, useIsStarting, usePageState, useRun, useRunState } from '../../core/hooks.ts';
import { thisCopy } from '../../core/hosting/thisCopy.ts';
import { lazyComponent } from '../../core/lazy/lazyComponent.tsx';
import { useLatestViolation } from '../../core/playhead/useLatestViolation.ts';
import { isDrill } from '../../core/run/drill.ts';
import { useWindowSize } from '../../core/size/useWindowSize.ts';
import { buildShareLink } from '../../features/share/shareLink.ts';
import { type EmbedOptions, type EmbedPart, withDrillParts } from '../../pages/embed/embedParams.ts';
import { useEmbedBehaviour } from '../../pages/embed/useEmbedBehaviour.ts';
import { exportToPlayhead } from '../../persistence/importExport/exportRun.ts';
import { runLinkUrl } from '../../persistence/importExport/runLink.ts';
import { Changes } from '../../regions/changes/Changes.tsx';
import { ReplicatedLog } from '../../regions/log/ReplicatedLog.tsx';
import { useViolationTexts } from '../../regions/panels/invariants/useViolationTexts.ts';
import { Stage } from '../../regions/stage/Stage.tsx';
import { LazyStore } from '../../regions/store/LazyStore.tsx';
import { TimelineChart } from '../../regions/timeline/chart/TimelineChart.tsx';
import { EventsA11y, MemberRolesA11y } from '../../regions/timeline/TimelineA11y.tsx';
import { usePlaybackItems } from '../../regions/topbar/usePlaybackItems.tsx';
import styles from './EmbedLayout.module.css';
import { Area, Console } from './parts/areas.tsx';
import { PageText } from './parts/texts.tsx';

const HiddenPrompt = lazyComponent(
  () => import('../../regions/console/HiddenPrompt.tsx').then((module) => module.HiddenPrompt),
  ChunkError,
);

export function EmbedLayout({ embed }: { readonly embed: EmbedOptions }) {
  const { chrome } = useMessages();
  const run = useRun();
  const isStarting = useIsStarting();
  const parts = useRunState(() => isDrill(run)) ? withDrillParts(embed.parts) : embed.parts;
  const isPhone = useArrangement((shown) => shown.isPhone);
  const size = useWindowSize();
  const isStacked = size.width < 800 && size.height >= 560;
  const isConsoleOpen = useArrangement((shown) => shown.isConsoleOpen) && parts.includes('console');
  const needsPrompt = usePageState((page) => page.needsPrompt) && !parts.includes('console');
  const embedProps = useEmbedBehaviour(true);
  const { again, buttons, clock, live } = usePlaybackItems(true);
  const isLandscape = size.form === 'landscape';
  const phoneForm = isConsoleOpen ? 'brief' : isLandscape ? 'row' : 'compact';
  const contents: Readonly<Record<Exclude<EmbedPart, 'console'>, ReactNode>> = {
    statement: (
      <PageText form={isPhone ? phoneForm : isStacked || isConsoleOpen ? 'stack' : 'row'} hasList={parts.includes('changes')} />
    ),
    stage: <Stage hasMiniLogs={!parts.includes('log')} hasRevisions={parts.includes('store')} />,
    store: <LazyStore />,
    log: <ReplicatedLog form={isPhone ? 'touch' : parts.includes('changes') ? 'compact' : undefined} />,
    changes: <Changes />,
    timeline: (
      <TimelineChart form="compact">
        <MemberRolesA11y />
        <EventsA11y />
      </TimelineChart>
    ),
  };
  return (
    <div className={styles.page} data-starting={isStarting}>
      <main className={styles.content} data-console={isConsoleOpen || undefined} {...embedProps}>
        <div
          className={styles.parts}
          data-has-stage={parts.includes('stage') || undefined}
          data-has-store={parts.includes('store') || undefined}
          data-has-column={parts.some((part) => ['store', 'log', 'changes'].includes(part)) || undefined}
        >
          {parts.map(
            (part) =>
              part !== 'console' && (
                <Area key={part} className={styles.part} data-part={part}>
                  {part === 'stage' && <RegionHeading region="cluster" />}
                  {part === 'timeline' && <RegionHeading region="timeline" />}
                  {contents[part]}
                </Area>
              ),
          )}
        </div>
        {parts.includes('console') && (
          <Area className={styles.part} data-part="console">
            <RegionHeading region="console" />
            <Console form={isPhone ? 'touch' : undefined} />
          </Area>
        )}
      </main>
      <ErrorBoundary>
        <ViolationNotice />
        {needsPrompt && <HiddenPrompt />}
      </ErrorBoundary>
      <footer>
        <RegionHeading region="playback" />
        <Bar
          className={styles.bar}
          menuName="morePlayback"
          menuSubject={chrome.playback}
          items={[
            buttons,
            again,
            clock,
            parts.includes('changes') && live,
            spacer('end'),
            { id: 'open', shortenAt: clock.hideAt, content: <OpenInAppButton /> },
          ]}
        />
      </footer>
    </div>
  );
}

/** Opens the current state in the full app, in a new tab. */
function OpenInAppButton() {
  const messages = useMessages();
  const { actions, sessions } = useApp();
  const run = useRun();
  const switches = useShownSwitches(switchesOf(run.scenario));
  const [isLoading, setLoading] = useState(true);
  const [format, setFormat] = useState<Awaited<ReturnType<typeof loadRunFormat>>>();
  // Preloaded, because browsers allow `window.open` only during the click itself.
  useEffect(() => {
    void loadRunFormat()
      .then(setFormat, () => undefined) // a click reports the failure
      .then(() => setLoading(false));
  }, []);
  const open = () => {
    if (format === undefined) return actions.reportChunkError();
    const linkWith = (address: string) => runLinkUrl(thisCopy().linkUrl ?? window.location.pathname, address, switches);
    const moment = exportToPlayhead(run, sessions(run), messages);
    window.open(buildShareLink(format, moment, linkWith) ?? window.location.pathname, '_blank', 'noopener');
  };
  return (
    <Button kind="quiet" data-action="whole" aria-label={messages.persistence.openInApp} disabled={isLoading} onClick={open}>
      <Icon name="send" />
      <FullForm>{messages.persistence.openInApp}</FullForm>
    </Button>
  );
}

/** The latest violation as one paragraph. An embed has no invariants panel to say why playback has stopped. */
function ViolationNotice() {
  const violation = useLatestViolation()?.violation;
  const { title, fact } = useViolationTexts();
  if (violation === undefined) return undefined;
  return (
    <p className={styles.violation} data-violation={violation.rule}>
      <b>{title(violation)}</b> {violation.facts?.map(fact).join(' ')}
    </p>
  );
}
