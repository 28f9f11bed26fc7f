/** The page's stores in a window that a test can resize, with ways to put a lesson's stop on it without playing the lesson. */
import { onTestFinished, vi } from 'vitest';
import type { Lesson } from '../../../../src/lessons/index.ts';
import { createAppServices } from '../../../../src/ui/core/appContext.tsx';
import { FREE } from '../../../../src/ui/core/stores/activity.ts';
import { createSettings } from '../../../../src/ui/core/stores/settings.ts';
import { type LessonState, lessonActivity, stateAt } from '../../../../src/ui/learn/lessons/player/lessonState.ts';
import { lessonViewOf } from '../../../../src/ui/learn/lessons/publishLessonView.ts';
import { createSceneRun } from '../../inlineRun.ts';

export const LAPTOP = { width: 1366, height: 657 };
export const TALL = { width: 1366, height: 900 };
export const WIDE = { width: 1920, height: 1100 };
export const PHONE = { width: 390, height: 664 };

export function openRun() {
  const run = createSceneRun('open');
  onTestFinished(run.dispose);
  return run;
}

/** @param storage `value` holds the stored settings */
export function visit(size = LAPTOP, storage: { value?: unknown } = {}, run = openRun()) {
  const root = {
    dataset: {},
    ownerDocument: {
      defaultView: {
        get innerWidth() {
          return size.width;
        },
        get innerHeight() {
          return size.height;
        },
        getComputedStyle: () => ({ fontSize: '16px' }),
      },
    },
  } as unknown as HTMLElement;
  vi.stubGlobal('requestAnimationFrame', () => 0);
  const settings = createSettings({
    read: () => storage.value,
    write: (value) => {
      storage.value = JSON.parse(JSON.stringify(value));
    },
  });
  const app = createAppServices(root, settings, run, () => run);
  return {
    ...app,
    dispatch: app.arrangement.dispatch,
    shown: app.arrangement.getState,
    resize(next: typeof size) {
      size = next;
      app.arrangement.refresh(true);
    },
    /** In the order of the player, which changes its state before the run's activity. */
    goTo(lesson: Lesson, at: number, position: Partial<LessonState> = {}) {
      const state: LessonState = { ...stateAt(lesson, undefined, at, []), where: 'step', ...position };
      app.pageState.setState({ lessonView: lessonViewOf(state, state.at) });
      app.runs.getState().setActivity(lessonActivity(state));
    },
    leave() {
      app.runs.getState().setActivity(FREE);
      app.pageState.setState({ lessonView: undefined });
    },
  };
}
