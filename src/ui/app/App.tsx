/** The root component: applies theme and language, and picks the layout (desktop with all regions, phone with tabs, embed, or a drill's operator view). */

import { LazyMotion, MotionConfig } from 'framer-motion';
import { type CSSProperties, memo, useEffect, useLayoutEffect, useMemo, useState } from 'react';
import { type Messages, withClientNames, withNeutralRules } from '../../i18n/index.ts';
import { ChunkError } from '../components/ChunkError.tsx';
import { ErrorBoundary, SaveRunContext } from '../components/ErrorBoundary.tsx';
import { MaximizeButton } from '../components/MaximizeButton.tsx';
import { FillPromptContext } from '../components/proposal/ProposedCommand.tsx';
import { useApplyRegionSizes } from '../components/ResizeHandle.tsx';
import { Toasts } from '../components/Toasts.tsx';
import { fillPrompt } from '../core/actions/fillPrompt.ts';
import { AppProvider, type AppServices, MessagesProvider, useApp } from '../core/appContext.tsx';
import { PageDisclosure, useDisclosure, useIsOperatorView } from '../core/disclosureContext.tsx';
import {
  hasVisibleFrame,
  PHONE,
  useActivity,
  useArrangement,
  useClusterKey,
  useFrame,
  useLanguage,
  useMedia,
  useRun,
  useRunState,
  useSettings,
} from '../core/hooks.ts';
import { HasInspector } from '../core/inspectorContext.ts';
import { useKeyboardShortcuts } from '../core/keyboardShortcuts.ts';
import { lazyComponent } from '../core/lazy/lazyComponent.tsx';
import { useLoadedMessages } from '../core/lazy/useLoadedMessages.ts';
import { useTitlePart } from '../core/rendering/useTitlePart.ts';
import { type Slots, SlotsContext } from '../core/slots.ts';
import { applyFontWidth, applyTheme } from '../core/theme/applyTheme.ts';
import { DARK, FORCED_COLORS } from '../core/theme/mediaQueries.ts';
import { useClickGuard } from '../core/useClickGuard.ts';
import { usePageFlag } from '../core/usePageFlag.ts';
import { useDrawn } from '../core/views/drawnContext.ts';
import { isSimplified } from '../core/views/drawnParts.ts';
import { viewOfSubject } from '../core/views/subject.ts';
import { UnsafeBanner } from '../learn/lab/UnsafeBanner.tsx';
import { WelcomeBar } from '../learn/welcome/WelcomeBar.tsx';
import { Dock } from '../regions/dock/Dock.tsx';
import { PhoneTimeTab } from '../regions/dock/PhoneTimeTab.tsx';
import { Headline } from '../regions/headline/Headline.tsx';
import { Legend } from '../regions/log/Legend.tsx';
import { ReplicatedLog } from '../regions/log/ReplicatedLog.tsx';
import { LazyPanel } from '../regions/panels/LazyPanel.tsx';
import { InspectTab } from '../regions/panels/PhoneTabs.tsx';
import { Sidebar } from '../regions/panels/sidebar/Sidebar.tsx';
import { PhoneTabBar, PhoneTransport } from '../regions/phone/PhoneBars.tsx';
import { QuorumStatus } from '../regions/quorum/QuorumStatus.tsx';
import { Stage } from '../regions/stage/Stage.tsx';
import { LazyStore } from '../regions/store/LazyStore.tsx';
import { TimelineBar } from '../regions/timeline/TimelineBar.tsx';
import { SharedTimelineScale } from '../regions/timeline/timelineScale.tsx';
import { TopBar } from '../regions/topbar/TopBar.tsx';
import { ActivityBanners, ActivityHeader, LessonStep } from './ActivityViews.tsx';
import styles from './App.module.css';
import { DrawnParts } from './DrawnParts.tsx';
import desktop from './desktop/Desktop.module.css';
import { FileDropTarget } from './files/FileDropTarget.tsx';
import { openUserFiles } from './files/openUserFiles.ts';
import { Overlays } from './Overlays.tsx';
import { PhonePicture } from './PhonePicture.tsx';
import { readUrlParams } from './urlParams.ts';
import { usePhoneLesson } from './usePhoneLesson.ts';
import { ViolationAlert } from './ViolationAlert.tsx';

/** Lazy-loaded: the shell and etcdctl are large, and are not needed until the cluster is on screen. */
const ConsolePane = lazyComponent(
  () => import('../regions/console/ConsolePane.tsx').then((module) => module.ConsolePane),
  ChunkError,
);

/** Lazy-loaded: few pages are embedded. */
const EmbedPage = lazyComponent(() => import('../pages/embed/EmbedPage.tsx').then((module) => module.EmbedPage), ChunkError);

const OperatorView = lazyComponent(() => import('./OperatorView.tsx').then((module) => module.OperatorView), ChunkError);

const LazyKindLabel = lazyComponent(
  () => import('../features/clusterKind/KindLabel.tsx').then((module) => module.KindLabel),
  () => undefined,
);

const SLOTS: Slots = { ActivityHeader, LessonStep, loadMenus: () => import('./commands/menuItems.ts'), openFiles: openUserFiles };

/** Loads framer-motion's animation features after the first paint. */
const loadMotion = () => import('../core/lazy/motionFeatures.ts').then((module) => module.domAnimation);

/** @param messages in the user's language, or in English if those failed to load */
export function App({ app, messages }: { readonly app: AppServices; readonly messages: Messages }) {
  const saveRun = (current: Messages) =>
    import('./files/downloadRun.ts').then(({ downloadRun }) => downloadRun(app, current)).catch(() => false);
  return (
    <AppProvider app={app}>
      <SlotsContext value={SLOTS}>
        <SaveRunContext value={saveRun}>
          <MessagesProvider messages={messages}>
            <ErrorBoundary>
              <PageDisclosure>
                <Layout initialMessages={messages} />
              </PageDisclosure>
            </ErrorBoundary>
          </MessagesProvider>
        </SaveRunContext>
      </SlotsContext>
    </AppProvider>
  );
}

/** Applies the settings and installs the global listeners, then renders the layout that fits the window. */
function Layout({ initialMessages }: { readonly initialMessages: Messages }) {
  const language = useLanguage();
  const loaded = useLoadedMessages(language, initialMessages);
  const { switches } = useDisclosure();
  const clients = useRunState(({ annotations }) => annotations.clients);
  const messages = useMemo(() => {
    const names = new Map(clients?.map(({ client, name }) => [client, typeof name === 'string' ? name : name[language]]));
    return withClientNames(switches ? loaded : withNeutralRules(loaded), names);
  }, [loaded, switches, clients, language]);
  useTitlePart('default', messages.chrome.pageTitle);
  useAppliedTheme();
  useWindowSize();
  useApplyRegionSizes();
  useKeyboardShortcuts();
  useClickGuard();
  const phone = useArrangement((shown) => shown.isPhone);
  const [embed] = useState(() => readUrlParams(window.location.search).embed);
  // Used as a key, so that a new cluster remounts the layout and resets all component state.
  const clusterKey = useClusterKey();
  const isOperatorView = useIsOperatorView();
  const fill = usePromptFiller(embed === undefined || embed.parts.includes('console') || isOperatorView);
  return (
    <MessagesProvider messages={messages}>
      <FillPromptContext value={fill}>
        <LazyMotion features={loadMotion} strict>
          <MotionConfig reducedMotion="user">
            {switches && (
              <ErrorBoundary isBanner>
                <UnsafeBanner hasLab={embed === undefined} />
              </ErrorBoundary>
            )}
            <ErrorBoundary isBanner>
              <WelcomeBar />
            </ErrorBoundary>
            <ErrorBoundary key={clusterKey}>
              <DrawnParts>
                {isOperatorView ? (
                  <OperatorView isEmbedded={embed !== undefined} />
                ) : embed !== undefined ? (
                  <EmbedPage embed={embed} />
                ) : (
                  <HasInspector value>{phone ? <Phone /> : <Desktop />}</HasInspector>
                )}
              </DrawnParts>
            </ErrorBoundary>
            {!isOperatorView && (
              <ErrorBoundary isBanner>
                <ViolationAlert />
              </ErrorBoundary>
            )}
            <ActivityBanners />
            <Overlays />
            <FileDropTarget />
          </MotionConfig>
        </LazyMotion>
      </FillPromptContext>
    </MessagesProvider>
  );
}

function usePromptFiller(hasConsole: boolean): ((line: string) => void) | undefined {
  const app = useApp();
  return useMemo(() => (hasConsole ? (line) => fillPrompt(app, line) : undefined), [app, hasConsole]);
}

const Desktop = memo(function Desktop() {
  const starting = useStarting();
  const maximized = useArrangement((shown) => shown.maximized);
  const drawn = useDrawn();
  const isConsoleOpen = useArrangement((shown) => shown.isConsoleOpen);
  const memberCount = useFrame(({ members }) => members.length);
  const layout = useArrangement((shown) => shown.desktop);
  const { column, isLogBelowStage, dockView: view } = layout;
  const style = { '--rows': memberCount } as CSSProperties; // the type omits custom properties
  return (
    <SharedTimelineScale>
      <div
        className={styles.desktop}
        data-starting={starting}
        data-maximized={maximized}
        data-hides-controls={!drawn.panels || undefined}
      >
        <ErrorBoundary>
          <TopBar />
        </ErrorBoundary>
        {/* The regions are the same elements in every grid, so they keep their focus and state. */}
        <main
          className={desktop.grid}
          style={style}
          data-grid={layout.grid}
          data-text={layout.text}
          data-column={column}
          data-panels={layout.panels}
          data-console={isConsoleOpen || undefined}
          data-view={view}
          data-wide-stage={(memberCount > 3 && drawn.headline && !drawn.card) || undefined}
        >
          <ErrorBoundary>
            <Headline isColumn={layout.text !== undefined} />
          </ErrorBoundary>
          <div className={desktop.stage} data-maximizable="stage" data-has-log={isLogBelowStage || undefined} inert={starting}>
            <StageKindLabel />
            <ErrorBoundary>
              <Stage hasMiniLogs={maximized === 'stage'} hasRevisions={column === 'store' || column === 'largeStore'} />
            </ErrorBoundary>
            <ErrorBoundary>{isLogBelowStage && <ReplicatedLog />}</ErrorBoundary>
            <MaximizeButton region="stage" />
          </div>
          <ErrorBoundary>{column !== undefined && <Sidebar layout={layout} />}</ErrorBoundary>
          <ErrorBoundary>
            <Dock view={view} />
          </ErrorBoundary>
        </main>
        <Toasts />
        <ErrorBoundary>
          <Scrubber hasLanes={view === 'timeline'} />
        </ErrorBoundary>
      </div>
    </SharedTimelineScale>
  );
});

/** Only a cluster that elects differently from etcd is labelled. A lesson explains its own settings. */
function StageKindLabel() {
  const { preVote, checkQuorum } = useRun().scenario;
  const isInLesson = useActivity(({ type }) => type === 'lesson');
  if ((preVote && checkQuorum) || isInLesson) return undefined;
  return (
    <div className={styles.kind}>
      <LazyKindLabel />
    </div>
  );
}

/** The annotations move from the scrubber to the lanes while those are visible. */
function Scrubber({ hasLanes }: { readonly hasLanes: boolean }) {
  if (!useDrawn().timeline && !hasLanes) return undefined;
  return <TimelineBar form="scrubber" hidesAnnotations={hasLanes} />;
}

const Phone = memo(function Phone() {
  const tab = useArrangement((shown) => shown.phoneTab);
  const starting = useStarting();
  const drawn = useDrawn();
  const lessonClasses = usePhoneLesson();
  return (
    <div className={`${styles.phone} ${lessonClasses}`} data-starting={starting} data-has-stage={tab === 'stage' || undefined}>
      <ErrorBoundary>
        <TopBar />
      </ErrorBoundary>
      <main className={styles.container}>
        <div className={styles.tab} data-tab={tab} role="tabpanel" id="tab-panel" aria-labelledby={`tab-${tab}`}>
          {tab === 'stage' && <PhoneStageTab />}
          {tab === 'log' && (
            <section className={styles.column}>
              <ErrorBoundary>
                <ReplicatedLog />
              </ErrorBoundary>
              <ErrorBoundary>{drawn.card && <QuorumStatus />}</ErrorBoundary>
              {!isSimplified(drawn) && <Legend />}
            </section>
          )}
          {tab === 'time' && (
            <ErrorBoundary>
              <PhoneTimeTab />
            </ErrorBoundary>
          )}
          {tab === 'store' && (
            <ErrorBoundary>
              <LazyStore />
            </ErrorBoundary>
          )}
          {tab === 'invariants' && <LazyPanel panel={tab} />}
          {tab === 'inspect' && (
            <ErrorBoundary>
              <InspectTab />
            </ErrorBoundary>
          )}
        </div>
      </main>
      <PhoneTransport>
        <Toasts />
      </PhoneTransport>
      <PhoneTabBar />
    </div>
  );
});

function PhoneStageTab() {
  const starting = useStarting();
  const view = useArrangement(({ subject }) => viewOfSubject(subject));
  usePageFlag('inline-view', view !== undefined);
  return (
    <section className={styles.stage}>
      <ErrorBoundary>
        <Headline />
      </ErrorBoundary>
      <div className={styles.cluster} data-picture data-inline-view={view} inert={starting}>
        {view === undefined && <StageKindLabel />}
        <PhonePicture />
      </div>
      {view !== 'console' && (
        <div className={styles.prompt} data-sheet-slot>
          <ErrorBoundary>
            <ConsolePane isSheet />
          </ErrorBoundary>
        </div>
      )}
    </section>
  );
}

/**
 * True until the first trace rows arrive, which may never happen. Meanwhile the members are drawn but inert, and the other regions
 * are empty.
 */
function useStarting(): boolean {
  const run = useRun();
  return useRunState(() => !hasVisibleFrame(run));
}

function useAppliedTheme(): void {
  const theme = useSettings((settings) => settings.theme);
  const isPresentationMode = useSettings((settings) => settings.isPresentationMode);
  const phone = useMedia(PHONE);
  const prefersDark = useMedia(DARK);
  const hasForcedColors = useMedia(FORCED_COLORS);
  const { tokens, scheduler } = useApp();
  // biome-ignore lint/correctness/useExhaustiveDependencies: the applied theme also depends on the media queries
  useEffect(() => {
    applyTheme(document.documentElement, { theme, isPresentationMode }, tokens);
    applyFontWidth(document.documentElement, tokens);
    scheduler.invalidate();
  }, [theme, isPresentationMode, phone, prefersDark, hasForcedColors, tokens, scheduler]);
}

/** The arrangement and the size tokens depend on the window's width and height. */
function useWindowSize(): void {
  const { arrangement, tokens, scheduler } = useApp();
  useLayoutEffect(() => {
    const onResize = () => {
      arrangement.refresh(true);
      tokens.refresh();
      scheduler.invalidate();
    };
    arrangement.refresh(true);
    window.addEventListener('resize', onResize);
    return () => window.removeEventListener('resize', onResize);
  }, [arrangement, tokens, scheduler]);
}
