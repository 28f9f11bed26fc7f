/** The embed page, for an iframe in a slide or article: the selected regions, playback controls and a link to the full app. */
import { type ReactNode, useEffect, useState } from 'react';
import { loadRunFormat, switchesOf } from '../../../workers/index.ts';
import { Button } from '../../components/Button.tsx';
import { ErrorBoundary } from '../../components/ErrorBoundary.tsx';
import { Icon } from '../../components/Icon.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useShownSwitches } from '../../core/disclosureContext.tsx';
import { hasVisibleFrame, useRun, useRunState } from '../../core/hooks.ts';
import { isDrill } from '../../core/run/drill.ts';
import { thisCopy } from '../../core/thisCopy.ts';
import { useLatestViolation } from '../../core/useLatestViolation.ts';
import { buildShareLink } from '../../features/share/shareLink.ts';
import { exportToPlayhead } from '../../persistence/importExport/exportRun.ts';
import { runLinkUrl } from '../../persistence/importExport/runLink.ts';
import { ConsolePane } from '../../regions/console/ConsolePane.tsx';
import { Headline } from '../../regions/headline/Headline.tsx';
import { ReplicatedLog } from '../../regions/log/ReplicatedLog.tsx';
import { useViolationTexts } from '../../regions/panels/invariants/useViolationTexts.ts';
import { QuorumStatus } from '../../regions/quorum/QuorumStatus.tsx';
import { Stage } from '../../regions/stage/Stage.tsx';
import { LazyStore } from '../../regions/store/LazyStore.tsx';
import { TimelineBar } from '../../regions/timeline/TimelineBar.tsx';
import { Clock, PlaybackButtons } from '../../regions/topbar/PlaybackControls.tsx';
import styles from './EmbedPage.module.css';
import { type EmbedOptions, type EmbedPart, withDrillParts } from './embedParams.ts';
import { useEmbedBehaviour } from './useEmbedBehaviour.ts';

const PARTS: Readonly<Record<EmbedPart, (props: { readonly parts: readonly EmbedPart[] }) => ReactNode>> = {
  statement: () => <Headline />,
  stage: ({ parts }) => <Stage hasMiniLogs={!parts.includes('log')} hasRevisions={parts.includes('store')} />,
  store: () => <LazyStore />,
  log: () => <ReplicatedLog />,
  needed: QuorumStatus,
  timeline: () => <TimelineBar />,
  console: () => <ConsolePane />,
};

export function EmbedPage({ embed }: { readonly embed: EmbedOptions }) {
  const run = useRun();
  const starting = useRunState(() => !hasVisibleFrame(run));
  const parts = useRunState(() => isDrill(run)) ? withDrillParts(embed.parts) : embed.parts;
  const embedProps = useEmbedBehaviour(true);
  return (
    <div className={styles.page} data-starting={starting}>
      <main
        className={styles.content}
        data-has-stage={parts.includes('stage') || undefined}
        data-has-store={parts.includes('store') || undefined}
        data-has-column={parts.some((part) => ['store', 'log', 'needed'].includes(part)) || undefined}
        {...embedProps}
      >
        {parts.map((part) => {
          const Part = PARTS[part];
          return (
            <div key={part} className={styles.part} data-part={part}>
              <ErrorBoundary>
                <Part parts={parts} />
              </ErrorBoundary>
            </div>
          );
        })}
      </main>
      <ErrorBoundary>
        <ViolationNotice />
      </ErrorBoundary>
      <footer className={styles.bar}>
        <PlaybackButtons />
        <Clock />
        <OpenInAppButton />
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
    <Button kind="quiet" data-action="whole" disabled={isLoading} onClick={open}>
      <Icon name="send" />
      {messages.persistence.openInApp}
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
