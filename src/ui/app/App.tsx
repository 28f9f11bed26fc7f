/** The root component: applies theme and language, and picks the layout (desktop with all regions, phone with tabs, or embed). */
import { LazyMotion, MotionConfig } from 'framer-motion';
import { useEffect, useState } from 'react';
import { loadWords, type Words } from '../../i18n/index.ts';
import styles from './App.module.css';
import { readAddress } from './urlParams.ts';
import { Dialogs } from './Overlays.tsx';
import { type House, HouseProvider, useHouse, useWords, WordsProvider } from '../core/appContext.tsx';
import { useDoubleClicks } from '../core/useDoubleClickGuard.ts';
import { useChosenSizes } from '../components/ResizeHandle.tsx';
import { hasPicture, PHONE, useDesk, useGeneration, useMedia, useRun, useRunState, useSettings } from '../core/hooks.ts';
import { usePageKeys } from '../core/keyboardShortcuts.ts';
import { wearLanguage, wearLetter, wearTheme } from '../core/theme/applyTheme.ts';
import { DARK } from '../core/theme/mediaQueries.ts';
import { onDemand } from '../core/lazy/lazyComponent.tsx';
import { Legend } from '../regions/log/Legend.tsx';
import { ReplicatedLog } from '../regions/log/ReplicatedLog.tsx';
import { NeededNow } from '../regions/quorum/QuorumStatus.tsx';
import { InspectTab, KeysTab } from '../regions/panels/PhoneTabs.tsx';
import { PhoneTransport, Tabs } from '../regions/phone/PhoneBars.tsx';
import { Rail } from '../regions/panels/sidebar/PanelRail.tsx';
import { Side } from '../regions/panels/sidebar/Sidebar.tsx';
import { useShownPanels, useSideLayout } from '../regions/panels/sidebar/useShownPanels.ts';
import { DropTarget } from '../features/openRun/FileDropTarget.tsx';
import { Stage } from '../regions/stage/Stage.tsx';
import { Statement } from '../regions/headline/Headline.tsx';
import { TimelineBar } from '../regions/timeline/TimelineBar.tsx';
import { TopBar } from '../regions/topbar/TopBar.tsx';

/** Lazy-loaded: the shell and etcdctl are large, and are not needed until the cluster is on screen. */
const Prompt = onDemand(() => import('../regions/console/ConsolePane.tsx').then((module) => module.Prompt), ChunkError);

/** Lazy-loaded: few pages are embedded. */
const Embedded = onDemand(() => import('../pages/embed/EmbedPage.tsx').then((module) => module.Embedded), ChunkError);

/** Loads framer-motion's animation features after the first paint. */
const loadMotion = () => import('../core/lazy/motionFeatures.ts').then((module) => module.domAnimation);

/** @param messages in the user's language, or in English if those failed to load */
export function App({ app, messages }: { readonly app: House; readonly messages: Words }) {
  return (
    <HouseProvider app={app}>
      <Layout first={messages} />
    </HouseProvider>
  );
}

/** Applies the settings and installs the global listeners, then renders the layout that fits the window. */
function Layout({ first }: { readonly first: Words }) {
  const messages = useLoadedMessages(first);
  useAppliedTheme();
  useChosenSizes();
  usePageKeys();
  useDoubleClicks();
  const phone = useMedia(PHONE);
  const [embed] = useState(() => readAddress(window.location.search).embed);
  // Used as a key, so that a new cluster remounts the layout and resets all component state.
  const generation = useGeneration();
  return (
    <WordsProvider words={messages}>
      <LazyMotion features={loadMotion} strict>
        <MotionConfig reducedMotion="user">
          {embed !== undefined ? (
            <Embedded key={generation} embed={embed} />
          ) : phone ? (
            <Phone key={generation} />
          ) : (
            <Desktop key={generation} />
          )}
          <Dialogs />
          <DropTarget />
        </MotionConfig>
      </LazyMotion>
    </WordsProvider>
  );
}

function Desktop() {
  const starting = useStarting();
  const layout = useSideLayout();
  const shown = useShownPanels();
  const panels = shown.length === 0 ? 'none' : layout;
  return (
    <div className={styles.desk} data-starting={starting}>
      <TopBar />
      <main className={styles.main} data-panels={panels}>
        <StageArea />
        <Side />
        <Rail />
      </main>
      <TimelineBar />
    </div>
  );
}

function Phone() {
  const tab = useDesk((desk) => desk.tab);
  const starting = useStarting();
  return (
    <div className={styles.phone} data-starting={starting}>
      <TopBar />
      <main className={styles.holder}>
        <div className={styles.tab} data-tab={tab} role="tabpanel" id="tab-panel" aria-labelledby={`tab-${tab}`}>
          {tab === 'stage' && <StageArea />}
          {tab === 'log' && (
            <section className={styles.column}>
              <ReplicatedLog />
              <NeededNow />
              <Legend />
            </section>
          )}
          {tab === 'time' && <TimelineBar tall />}
          {tab === 'keys' && <KeysTab />}
          {tab === 'inspect' && <InspectTab />}
        </div>
      </main>
      <PhoneTransport />
      <Tabs />
    </div>
  );
}

function StageArea() {
  const starting = useStarting();
  return (
    <section className={styles.stage}>
      <Statement />
      <div className={styles.cluster} inert={starting}>
        <Stage />
      </div>
      <div className={styles.prompt}>
        <Prompt />
      </div>
    </section>
  );
}

function ChunkError() {
  return <p role="alert">{useWords().panels.missing}</p>;
}

/**
 * True until the first trace rows arrive, which may never happen. Meanwhile the members are drawn but inert, and the other regions
 * are empty.
 */
function useStarting(): boolean {
  const run = useRun();
  return useRunState(() => !hasPicture(run));
}

function useLoadedMessages(first: Words): Words {
  const language = useSettings((settings) => settings.language);
  const [messages, setWords] = useState(first);
  useEffect(() => {
    let current = true;
    wearLanguage(document.documentElement, language);
    loadWords(language).then(
      (loaded) => {
        if (current) setWords(loaded);
      },
      // The chunk failed to load (offline): keep the current messages.
      (error: unknown) => console.warn('etcdscope: translations could not be loaded', error),
    );
    return () => {
      current = false;
    };
  }, [language]);
  return messages;
}

function useAppliedTheme(): void {
  const theme = useSettings((settings) => settings.theme);
  const hall = useSettings((settings) => settings.hall);
  const phone = useMedia(PHONE);
  const prefersDark = useMedia(DARK);
  const { tokens, scheduler } = useHouse();
  // biome-ignore lint/correctness/useExhaustiveDependencies: the applied theme also depends on `phone` and `prefersDark`
  useEffect(() => {
    wearTheme(document.documentElement, { theme, hall }, tokens);
    wearLetter(document.documentElement, tokens);
    scheduler.invalidate();
  }, [theme, hall, phone, prefersDark, tokens, scheduler]);
  useEffect(() => {
    // Size tokens depend on the window's width and height.
    const refresh = () => {
      tokens.refresh();
      scheduler.invalidate();
    };
    window.addEventListener('resize', refresh);
    return () => window.removeEventListener('resize', refresh);
  }, [tokens, scheduler]);
}
