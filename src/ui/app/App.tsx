/** The root component: provides the services, applies theme and language, and renders the banners, the layout and the dialogs. */

import { LazyMotion, MotionConfig } from 'framer-motion';
import { useEffect, useMemo, useState } from 'react';
import { type Messages, nameClients, withNeutralRules } from '../../i18n/index.ts';
import { AnnouncerRegion } from '../components/AnnouncerRegion.tsx';
import { ErrorBoundary, SaveRunContext } from '../components/ErrorBoundary.tsx';
import { FillPromptContext } from '../components/proposal/ProposedCommand.tsx';
import { useApplyRegionSizes } from '../components/ResizeHandle.tsx';
import { fillPrompt } from '../core/actions/fillPrompt.ts';
import { AppProvider, type AppServices, MessagesProvider, useApp } from '../core/appContext.tsx';
import { PageDisclosure, useDisclosure, useIsOperatorView } from '../core/disclosureContext.tsx';
import { useLanguage, useMedia, useRunState, useSettings } from '../core/hooks.ts';
import { useKeyboardShortcuts } from '../core/keyboard/keyboardShortcuts.ts';
import { useLoadedMessages } from '../core/lazy/useLoadedMessages.ts';
import { useClickGuard } from '../core/pointer/useClickGuard.ts';
import { useTitlePart } from '../core/rendering/useTitlePart.ts';
import { FollowNewestPut } from '../core/selection/followedKey.ts';
import { type Slots, SlotsContext } from '../core/slots.ts';
import { applyFontWidth, applyTheme } from '../core/theme/applyTheme.ts';
import { DARK, FORCED_COLORS } from '../core/theme/mediaQueries.ts';
import { UnsafeBanner } from '../learn/lab/UnsafeBanner.tsx';
import { WelcomeBar } from '../learn/welcome/Welcome.tsx';
import { ActivityBanners } from './ActivityViews.tsx';
import { EventAnnouncements } from './EventAnnouncements.tsx';
import { FileDropTarget } from './files/FileDropTarget.tsx';
import { openUserFiles } from './files/openUserFiles.ts';
import { DesktopColumns } from './layouts/desktop/DesktopLayout.tsx';
import { Workspace } from './layouts/Workspace.tsx';
import { Overlays } from './Overlays.tsx';
import { LessonEditorSlot } from './overlayTable.tsx';
import { PageSummary } from './summary/PageSummary.tsx';
import { readUrlParams } from './urlParams.ts';
import { ViolationAlert } from './ViolationAlert.tsx';

export const SLOTS: Slots = { DesktopColumns, loadMenus: () => import('./commands/menuItems.ts'), openFiles: openUserFiles };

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
                <Page initialMessages={messages} />
              </PageDisclosure>
            </ErrorBoundary>
          </MessagesProvider>
        </SaveRunContext>
      </SlotsContext>
    </AppProvider>
  );
}

/** Applies the settings and installs the global listeners. */
function Page({ initialMessages }: { readonly initialMessages: Messages }) {
  const language = useLanguage();
  const loaded = useLoadedMessages(language, initialMessages);
  const { switches } = useDisclosure();
  const clients = useRunState(({ annotations }) => annotations.clients);
  const messages = useMemo((): Messages => {
    const base = switches ? loaded : withNeutralRules(loaded);
    if (clients === undefined) return base;
    const names = new Map(clients.map(({ client, name }) => [client, typeof name === 'string' ? name : name[language]]));
    return { ...base, clientName: nameClients(loaded, names) };
  }, [loaded, switches, clients, language]);
  useTitlePart('default', messages.chrome.pageTitle);
  useAppliedTheme();
  useApplyRegionSizes();
  useKeyboardShortcuts();
  useClickGuard();
  const [embed] = useState(() => readUrlParams(window.location.search).embed);
  const isOperatorView = useIsOperatorView();
  const fill = usePromptFiller(embed === undefined || embed.parts.includes('console') || isOperatorView);
  return (
    <MessagesProvider messages={messages}>
      <FillPromptContext value={fill}>
        <LazyMotion features={loadMotion} strict>
          <MotionConfig reducedMotion="user">
            <ErrorBoundary isBanner>
              <PageSummary isEmbedded={embed !== undefined} />
            </ErrorBoundary>
            {switches && (
              <ErrorBoundary isBanner>
                <UnsafeBanner hasLab={embed === undefined} />
              </ErrorBoundary>
            )}
            <ErrorBoundary isBanner>
              <WelcomeBar />
            </ErrorBoundary>
            <Workspace embed={embed} editor={<LessonEditorSlot />} />
            {!isOperatorView && (
              <ErrorBoundary isBanner>
                <ViolationAlert />
              </ErrorBoundary>
            )}
            <ActivityBanners />
            <Overlays />
            <FollowNewestPut />
            <FileDropTarget />
            <ErrorBoundary isBanner>
              <EventAnnouncements />
            </ErrorBoundary>
            <AnnouncerRegion />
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

function useAppliedTheme(): void {
  const theme = useSettings((settings) => settings.theme);
  const isPresentationMode = useSettings((settings) => settings.isPresentationMode);
  const prefersDark = useMedia(DARK);
  const hasForcedColors = useMedia(FORCED_COLORS);
  const { tokens, scheduler } = useApp();
  // biome-ignore lint/correctness/useExhaustiveDependencies: the applied theme also depends on the media queries
  useEffect(() => {
    applyTheme(document.documentElement, { theme, isPresentationMode }, tokens);
    applyFontWidth(document.documentElement, tokens);
    scheduler.invalidate();
  }, [theme, isPresentationMode, prefersDark, hasForcedColors, tokens, scheduler]);
}
