/** Performs the lesson player's effects on the page, and reports their results as events. */
import { unreachable } from '../../../../base/index.ts';
import { openSavedRun } from '../../../../workers/index.ts';
import type { AppServices } from '../../../core/appContext.tsx';
import { ORIGINAL_BRANCH } from '../../../core/stores/branches.ts';
import { whenStarted } from '../../../core/stores/runs.ts';
import { importSessions } from '../../../persistence/importExport/importSessions.ts';
import { localize } from '../../../regions/annotations/annotationHelpers.ts';
import { currentOpenRequest } from '../../../session/openRequests.ts';
import { replaceRun } from '../../../session/replaceRun.ts';
import { followFirstKey } from './followFirstKey.ts';
import { isInScene, lessonActivity, sceneOf } from './lessonState.ts';
import type { Load, PlayerEffect, PlayerEvent } from './playerState.ts';
import { runAt } from './sceneRun.ts';
import { questionSteps } from './steps.ts';
import { saveLessonPosition, saveLessonProgress } from './storedPosition.ts';

export type Dispatch = (event: PlayerEvent) => void;

export function performEffect(app: AppServices, effect: PlayerEffect, dispatch: Dispatch): unknown {
  const { run } = app.runs.getState();
  const { loadManager, tree } = app.branches.getState();
  switch (effect.type) {
    case 'play':
      return run.play();
    case 'pause':
      return run.pause();
    case 'seek':
      return run.seek(effect.time);
    case 'skip':
      run.backToLive();
      return run.advanceTo(effect.skip.time).finally(() => dispatch({ type: 'skipped', skip: effect.skip }));
    case 'load':
      return startRun(app, effect.load, dispatch);
    case 'showRun':
      return showRun(app, effect);
    case 'discardRun':
      return effect.opened.run.dispose();
    case 'showLessonBranch':
      return loadManager().then((manager) => manager?.switchTo(ORIGINAL_BRANCH));
    case 'nameLessonBranch': {
      const name = localize(app.settings.getState().language, effect.state.lesson.title);
      return tree && loadManager().then((manager) => manager?.rename(ORIGINAL_BRANCH, name));
    }
    case 'focusAnswers':
      return document.querySelector<HTMLElement>('[data-answer]')?.focus();
    case 'focusNext':
      // The options are about to disappear, and would take the keyboard focus with them.
      if (!document.activeElement?.matches('[data-answer]')) return undefined;
      return document.querySelector<HTMLElement>('[data-action="nextInLesson"]')?.focus({ preventScroll: true });
    case 'commitAnswer': {
      const { assigned, steps, at } = effect.state;
      return assigned?.commit(questionSteps(steps).indexOf(at), effect.answer);
    }
    case 'savePosition':
      return saveLessonPosition(app, effect.state);
    case 'saveProgress':
      return saveLessonProgress(effect.state);
    default:
      return unreachable(effect);
  }
}

async function startRun(app: AppServices, load: Load, dispatch: Dispatch): Promise<void> {
  const signal = currentOpenRequest(app);
  const source = runAt(load.target, !load.start?.isPreview);
  if (source === undefined) return dispatch({ type: 'loadAborted', load });
  const run = openSavedRun(source.run, source.examples);
  const abort = () => {
    dispatch({ type: 'loadAborted', load });
    run.dispose();
  };
  signal.addEventListener('abort', abort);
  await whenStarted(run);
  signal.removeEventListener('abort', abort);
  if (signal.aborted) return;
  if (run.state().phase === 'failed') {
    abort();
    return app.actions.reportChunkError();
  }
  const sessions = isInScene(load.target) ? importSessions(source.run.consoles) : undefined;
  dispatch({ type: 'loaded', load, opened: { run, sessions } });
}

function showRun(app: AppServices, { opened, state }: Extract<PlayerEffect, { type: 'showRun' }>): void {
  replaceRun(app, { ...opened, activity: lessonActivity(state), signal: currentOpenRequest(app) });
  const scene = sceneOf(state);
  if (scene === undefined || !isInScene(state)) return;
  followFirstKey(app, scene);
  if (opened.run.playhead() < (state.steps[state.at]?.at ?? 0)) opened.run.play();
}
