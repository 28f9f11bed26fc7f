/** Opens built-in content by kind and id, from a menu, a list or a URL parameter (`?lesson=`, `?drill=`, `?scene=`, `?lab=`). */

import { DRILLS, LESSONS, loadDrill, loadLabRun, loadScene, SCENES } from '../../lessons/index.ts';
import { isUnsafeSwitch } from '../../workers/index.ts';
import type { AppServices } from '../core/appContext.tsx';
import { SCENE } from '../core/stores/activity.ts';
import type { ContentLink } from '../core/stores/overlay.ts';
import { openSaved } from '../session/importRun.ts';
import { openChallenge } from './challenge/openChallenge.ts';
import { openMystery } from './lab/mystery/openMystery.ts';
import { followFirstKey } from './lessons/followFirstKey.ts';
import { openLesson } from './lessons/openLesson.ts';

/** @param requestedId an id in lower case @returns false if there is no such content */
type Open = (app: AppServices, requestedId: string) => Promise<boolean>;

const CONTENT: Readonly<Record<ContentLink['kind'], Open>> = {
  lesson: fromList(LESSONS, (app, { id }) => openLesson(app, id)),
  scene: fromList(SCENES, async (app, { id, title }) => {
    openSaved(app, { ...(await loadScene(id)), title: title[languageOf(app)] }, { activity: { type: 'scene', task: id } });
  }),
  drill: fromList(DRILLS, async (app, { id }) => {
    const { title, story, challenge } = await loadDrill(id);
    openChallenge(app, { ...challenge, story, run: { ...challenge.run, title: title[languageOf(app)] } }, { activity: SCENE });
  }),
  async lab(app, name) {
    const mystery = /^mystery(?:-(\d+))?$/.exec(name);
    if (mystery !== null) return openMystery(app, Number(mystery[1] ?? 1));
    if (!isUnsafeSwitch(name)) return false;
    const { run, title } = await loadLabRun(name);
    openSaved(app, { ...run, title: title[languageOf(app)] }, { activity: SCENE });
    followFirstKey(app, run);
    return true;
  },
};

/** The id is matched without regard to case and character width. An unknown one opens a dialog with the list. */
export async function openContent(app: AppServices, link: ContentLink): Promise<void> {
  try {
    const isKnown = await CONTENT[link.kind](app, link.id.normalize('NFKC').trim().toLowerCase());
    if (!isKnown) app.overlay.getState().open('unknownLink', link);
  } catch {
    app.actions.reportChunkError();
  }
}

function fromList<Summary extends { readonly id: string }>(
  summaries: readonly Summary[],
  open: (app: AppServices, summary: Summary) => Promise<void>,
): Open {
  return async (app, requestedId) => {
    const summary = summaries.find(({ id }) => id.toLowerCase() === requestedId);
    if (summary !== undefined) await open(app, summary);
    return summary !== undefined;
  };
}

function languageOf({ settings }: AppServices): 'en' | 'zh' {
  return settings.getState().language;
}
