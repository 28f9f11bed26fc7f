/** Opens built-in content by kind and id, from a menu, a list or a URL parameter (`?lesson=`, `?drill=`, `?scene=`, `?lab=`). */

import { isOwnLessonId } from '../../base/index.ts';
import { DRILLS, LESSONS, loadLabRun, loadScene, SCENES } from '../../lessons/index.ts';
import { isUnsafeSwitch } from '../../workers/index.ts';
import type { AppServices } from '../core/appContext.tsx';
import { SCENE } from '../core/stores/activity.ts';
import type { ContentLink } from '../core/stores/overlay.ts';
import { openSaved } from '../session/importRun.ts';
import { beginOpenRequest } from '../session/openRequests.ts';
import { openBuiltInChallenge } from './challenge/openChallenge.ts';
import { openMystery } from './lab/mystery/openMystery.ts';
import { openLesson } from './lessons/openLesson.ts';
import { followFirstKey } from './lessons/player/followFirstKey.ts';

/**
 * @param requestedId an id in lower case
 * @returns false if there is no such content
 */
type Open = (app: AppServices, requestedId: string, signal: AbortSignal) => Promise<boolean>;

const CONTENT: Readonly<Record<ContentLink['kind'], Open>> = {
  lesson: fromList(LESSONS, (app, { id }, signal) => openLesson(app, id, {}, signal)),
  scene: fromList(SCENES, async (app, { id, title }, signal) => {
    const scene = await loadScene(id);
    if (signal.aborted) return;
    openSaved(app, { ...scene, title: title[languageOf(app)] }, { activity: { type: 'scene', task: id }, signal });
  }),
  drill: fromList(DRILLS, (app, { id }, signal) => openBuiltInChallenge(app, { kind: 'drill', id }, signal)),
  async lab(app, name, signal) {
    const mystery = /^mystery(?:-(\d+))?$/.exec(name);
    if (mystery !== null) return openMystery(app, Number(mystery[1] ?? 1), signal);
    if (!isUnsafeSwitch(name)) return false;
    const { run, title } = await loadLabRun(name);
    if (signal.aborted) return true;
    openSaved(app, { ...run, title: title[languageOf(app)] }, { activity: SCENE });
    followFirstKey(app, run);
    return true;
  },
};

/** The id is matched without regard to case and character width. An unknown one opens a dialog with the list. */
export async function openContent(app: AppServices, link: ContentLink, signal = beginOpenRequest(app)): Promise<void> {
  try {
    const isKnown =
      link.kind === 'lesson' && isOwnLessonId(link.id)
        ? await (await import('./lessons/ownLessons.ts')).openStoredLesson(app, link.id, signal)
        : await CONTENT[link.kind](app, link.id.normalize('NFKC').trim().toLowerCase(), signal);
    if (!isKnown) app.overlay.getState().open('unknownLink', link);
  } catch {
    app.actions.reportChunkError();
  }
}

function fromList<Summary extends { readonly id: string }>(
  summaries: readonly Summary[],
  open: (app: AppServices, summary: Summary, signal: AbortSignal) => Promise<void>,
): Open {
  return async (app, requestedId, signal) => {
    const summary = summaries.find(({ id }) => id.toLowerCase() === requestedId);
    if (summary !== undefined) await open(app, summary, signal);
    return summary !== undefined;
  };
}

function languageOf({ settings }: AppServices): 'en' | 'zh' {
  return settings.getState().language;
}
