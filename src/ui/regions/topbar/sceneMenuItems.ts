/** The lazy-loaded items of the cluster menu: example scenes, and the toggle for external clients. */
import { outsideWords, tutorialWords, type Words } from '../../../i18n/index.ts';
import { loadScene, SCENES } from '../../../lessons/index.ts';
import type { House } from '../../core/appContext.tsx';
import type { Choice } from '../../components/Menu.tsx';
import { arrive } from '../../persistence/importExport/importRun.ts';
import { isLocal } from '../../persistence/importExport/runLink.ts';
import { sayIn } from '../../features/annotations/annotationHelpers.ts';
import { hasDoor, openDoor } from '../../features/externalClients/portBridge.ts';

export function sceneChoices(app: House, messages: Words): readonly Choice[] {
  const { language } = app.settings.getState();
  return SCENES.map(({ id, title, text }, i) => ({
    id,
    text: sayIn(language, title),
    note: sayIn(language, text).replaceAll('`', ''),
    chosen: undefined,
    choose: () => void openScene(app, id, sayIn(language, title)),
    ...(i === 0 ? { heading: tutorialWords(messages).scenes } : {}),
  }));
}

/** Empty unless the page is served by the local server. */
export async function doorChoices(app: House, messages: Words): Promise<readonly Choice[]> {
  const { open, openNote } = outsideWords(messages);
  // A hosted page has no local server, so it does not probe for one.
  if (!isLocal(window.location.hostname) || !(await hasDoor())) return [];
  const { outside } = app.desk.getState();
  const choose = () => (outside === undefined ? void openDoor(app).catch(app.acts.missPart) : outside.close());
  return [{ id: 'outside', text: open, note: openNote, chosen: outside !== undefined, alone: true, choose }];
}

/** Replaces the current run with a scene, with Undo. */
export async function openScene(app: House, id: string, title: string, isGuided = false): Promise<void> {
  try {
    const run = { ...(await loadScene(id)), title };
    arrive(app, '', { ok: true, value: { run, ignored: [] } }, isGuided);
  } catch {
    app.acts.missPart();
  }
}
