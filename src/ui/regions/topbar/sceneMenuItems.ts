/** The lazy-loaded items of the cluster menu: example scenes, and the toggle for external clients. */
import { externalClientsMessages, type Messages, tutorialMessages } from '../../../i18n/index.ts';
import { loadScene, SCENES } from '../../../lessons/index.ts';
import type { MenuItem } from '../../components/Menu.tsx';
import type { AppServices } from '../../core/appContext.tsx';
import { localize } from '../../features/annotations/annotationHelpers.ts';
import { canOpenPorts, openPortBridge } from '../../features/externalClients/portBridge.ts';
import { importRun } from '../../persistence/importExport/importRun.ts';
import { isLocalHost } from '../../persistence/importExport/runLink.ts';

export function sceneMenuItems(app: AppServices, messages: Messages): readonly MenuItem[] {
  const { language } = app.settings.getState();
  return SCENES.map(({ id, title, text }, i) => ({
    id,
    text: localize(language, title),
    note: localize(language, text).replaceAll('`', ''),
    chosen: undefined,
    choose: () => void openScene(app, id, localize(language, title)),
    ...(i === 0 ? { heading: tutorialMessages(messages).scenes } : {}),
  }));
}

/** Empty unless the page is served by the local server. */
export async function externalClientMenuItems(app: AppServices, messages: Messages): Promise<readonly MenuItem[]> {
  const { open, openNote } = externalClientsMessages(messages);
  // A hosted page has no local server, so it does not probe for one.
  if (!isLocalHost(window.location.hostname) || !(await canOpenPorts())) return [];
  const { portBridge } = app.pageState.getState();
  const choose = () =>
    portBridge === undefined ? void openPortBridge(app).catch(app.actions.reportChunkError) : portBridge.close();
  return [{ id: 'outside', text: open, note: openNote, chosen: portBridge !== undefined, isToggle: true, choose }];
}

/** Replaces the current run with a scene, with Undo. */
export async function openScene(app: AppServices, id: string, title: string, isGuided = false): Promise<void> {
  try {
    const run = { ...(await loadScene(id)), title };
    importRun(app, '', { ok: true, value: { run, ignored: [] } }, { isGuided, isScene: true });
  } catch {
    app.actions.reportChunkError();
  }
}
