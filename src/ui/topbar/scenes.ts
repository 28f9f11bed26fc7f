/** The lazy-loaded items of the cluster menu: example scenes, and the toggle for external clients. */
import { outsideWords, tutorialWords, type Words } from '../../i18n/index.ts';
import { loadScene, SCENES } from '../../lessons/index.ts';
import type { House } from '../frame/context.tsx';
import type { Choice } from '../frame/Menu.tsx';
import { arrive } from '../kept/arrive.ts';
import { isLocal } from '../kept/link.ts';
import { sayIn } from '../marks/say.ts';
import { hasDoor, openDoor } from '../outside/door.ts';

export function sceneChoices(house: House, words: Words): readonly Choice[] {
  const { language } = house.settings.getState();
  return SCENES.map(({ id, title, text }, i) => ({
    id,
    text: sayIn(language, title),
    note: sayIn(language, text).replaceAll('`', ''),
    chosen: undefined,
    choose: () => void openScene(house, id, sayIn(language, title)),
    ...(i === 0 ? { heading: tutorialWords(words).scenes } : {}),
  }));
}

/** Empty unless the page is served by the local server. */
export async function doorChoices(house: House, words: Words): Promise<readonly Choice[]> {
  const { open, openNote } = outsideWords(words);
  // A hosted page has no local server, so it does not probe for one.
  if (!isLocal(window.location.hostname) || !(await hasDoor())) return [];
  const { outside } = house.desk.getState();
  const choose = () => (outside === undefined ? void openDoor(house).catch(house.acts.missPart) : outside.close());
  return [{ id: 'outside', text: open, note: openNote, chosen: outside !== undefined, alone: true, choose }];
}

/** Replaces the current run with a scene, with Undo. */
export async function openScene(house: House, id: string, title: string, isGuided = false): Promise<void> {
  try {
    const run = { ...(await loadScene(id)), title };
    arrive(house, '', { ok: true, value: { run, ignored: [] } }, isGuided);
  } catch {
    house.acts.missPart();
  }
}
