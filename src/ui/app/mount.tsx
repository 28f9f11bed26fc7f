/** Creates the app services around a first run and renders the app into an element. */
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import '../components/styles/tokens.css';
import '../components/styles/base.css';
import '../components/styles/subject.css';
import { loadMessages } from '../../i18n/index.ts';
import type { Run } from '../../workers/index.ts';
import { type AppServices, createAppServices } from '../core/appContext.tsx';
import { fontStore } from '../core/fonts/fontStore.ts';
import { lazyService } from '../core/lazy/lazyService.ts';
import type { StartRun } from '../core/stores/runs.ts';
import { browserLanguage, createSettings, type SettingsStore } from '../core/stores/settings.ts';
import { applyFontWidth, applyLanguage, applyRegionSizes, applyTheme } from '../core/theme/applyTheme.ts';
import { fixScale } from '../core/theme/windowSize.ts';
import type { EmbedOptions } from '../pages/embed/embedParams.ts';
import { WEB_STORAGE } from '../persistence/storage.ts';
import { App } from './App.tsx';
import { readUrlParams } from './urlParams.ts';

const loadBranchManager = lazyService(async (app) =>
  (await import('../session/branches/branchManager.ts')).createBranchManager(app),
);

interface MountedApp {
  readonly app: AppServices;
  /** Renders the app once `ready` has resolved and the language has loaded. */
  render(ready?: Promise<unknown>): Promise<void>;
}

export function mount(element: HTMLElement, first: Run, start: StartRun, settings: SettingsStore): MountedApp {
  const page = document.documentElement;
  const isEmbedded = readUrlParams(window.location.search).embed !== undefined;
  if (isEmbedded) fixScale(page);
  const app = createAppServices(page, settings, first, start, isEmbedded);
  app.branches.setState({ loadManager: () => loadBranchManager(app) });
  // The build dispatches this for every dynamic import that rejects, so a chunk is reported even if its importer can do without it.
  window.addEventListener('vite:preloadError', app.actions.reportChunkError);
  element.classList.add('page-column');
  const root = createRoot(element);
  const loadingMessages = loadMessages(settings.getState().language).catch(() => loadMessages('en'));
  // Without any language the app cannot render, so `public/begin.js` shows the error.
  loadingMessages.catch(reportError);
  async function render(ready?: Promise<unknown>): Promise<void> {
    const [messages] = await Promise.all([loadingMessages, ready]);
    // Apply language, theme and sizes before the first render, so that nothing flashes.
    const initialSettings = settings.getState();
    applyLanguage(page, initialSettings.language);
    applyTheme(page, initialSettings, app.tokens);
    applyFontWidth(page, app.tokens);
    applyRegionSizes(page, initialSettings.sizes);
    fontStore.subscribe(() => {
      app.tokens.refresh();
      applyFontWidth(page, app.tokens);
      app.scheduler.invalidate();
    });
    // Synchronous, so that no frame is painted between rendering and removing the first-paint placeholder.
    flushSync(() => root.render(<App app={app} messages={messages} />));
    document.getElementById('opening')?.remove();
  }
  return { app, render };
}

/**
 * Settings persisted in localStorage; the language defaults to the browser's.
 * @param embed overrides them without saving
 */
export function browserSettings(embed?: EmbedOptions): SettingsStore {
  const storage = WEB_STORAGE.settings;
  const language = browserLanguage();
  if (embed === undefined) return createSettings(storage, {}, language);
  const { theme, language: embedLanguage } = embed;
  const fixed = { ...(theme && { theme }), ...(embedLanguage && { language: embedLanguage }) };
  return createSettings({ ...storage, write: () => false }, fixed, language);
}
