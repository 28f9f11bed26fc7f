/** Continues a lesson from a stored position: after a reload, or when one of its runs is restored. */

import type { Run } from '../../../workers/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { FREE, isReadOnly } from '../../core/stores/activity.ts';
import { closeGuidedRun } from '../../session/replaceRun.ts';
import { FILE_LESSON_ID, lessonOfRun } from './fileLesson.ts';
import type { LessonLibrary } from './lessonLibrary.ts';
import { type LessonState, type LessonStore, lastStepOf, sceneOf, stateAt } from './lessonState.ts';
import { isCurrentVersion } from './lessonVersion.ts';
import { isUnmodifiedScene } from './sceneRun.ts';
import { loadLessonPosition, offerReturnToLesson, saveLessonPosition } from './storedPosition.ts';

export interface LessonResumer {
  /** Resumes the tab's lesson after a reload. If the page has opened another run, only offers to return to it. */
  resume(hasLink: boolean): Promise<void>;
  /** Continues the lesson that the activity of a restored run names, or closes it if that is not possible. */
  restore(): Promise<void>;
}

interface PlayerInternals {
  readonly store: LessonStore;
  readonly library: LessonLibrary;
  readonly playedRuns: WeakSet<Run>;
  openScene(state: LessonState, step: number): Promise<void>;
  enter(state: LessonState): void;
  rememberViews(): void;
}

export function createLessonResumer(app: AppServices, player: PlayerInternals): LessonResumer {
  const { runs } = app;
  const { store, library, playedRuns, openScene, enter, rememberViews } = player;
  /** The lesson that was open last. Its answers stay if one of its earlier runs is restored. */
  let closed: LessonState | undefined;
  store.subscribe(({ current }, before) => {
    if (current === undefined) closed = before.current;
  });

  /** Whether the run on the page is a scene of another version of the lesson, or a branch of one. A challenge has its own rules. */
  function isOutdated({ lesson, assigned }: LessonState): boolean {
    const { activity } = runs.getState();
    if (assigned !== undefined || activity.type !== 'lesson' || activity.where === 'challenge') return false;
    return !isCurrentVersion(lesson, activity.position?.version);
  }

  /** Leaves the user's work on the page, without the lesson, whose steps no longer fit it. */
  function keepOutdatedRun(state: LessonState): void {
    closeGuidedRun(app);
    offerReturnToLesson(
      app,
      () => void openScene(state, state.at),
      (messages) => messages.lessons.updated,
    );
  }

  /** A file's lesson is read from its own run. A branch lacks the later actions, and stays without the lesson. */
  function resumeFile(): boolean {
    const { run, activity, setActivity } = runs.getState();
    if (activity.type !== 'lesson' || activity.position?.id !== FILE_LESSON_ID) return false;
    const { step, chosen } = activity.position;
    rememberViews();
    if (isReadOnly(activity)) enter(stateAt(lessonOfRun(run), undefined, step, chosen));
    else setActivity(FREE);
    return true;
  }

  async function restore(): Promise<void> {
    if (resumeFile()) return;
    const { activity: restored, clusterKey } = runs.getState();
    const position = restored.type === 'lesson' ? restored.position : undefined;
    const later = closed?.lesson.id === position?.id ? (closed?.chosen ?? []) : [];
    const loaded = position && library.has(position.id) ? await library.load(position) : undefined;
    const { run, activity, clusterKey: keyNow } = runs.getState();
    if (keyNow !== clusterKey || activity.type !== 'lesson' || store.getState().current !== undefined) return;
    if (loaded === undefined) return closeGuidedRun(app);
    const state = loaded.assigned ? loaded : { ...loaded, chosen: new Map([...later, ...loaded.chosen]) };
    if (isOutdated(state)) return app.recent.getState().infoOf(run).isEdited ? keepOutdatedRun(state) : openScene(state, state.at);
    const scene = sceneOf(state);
    // Starting an assignment over moves its lessons back to their first question.
    const isCurrent = scene !== undefined && state.at === position?.step && (playedRuns.has(run) || isUnmodifiedScene(run, scene));
    if (isReadOnly(activity) && !isCurrent) return openScene(state, state.at);
    rememberViews();
    enter({ ...(activity.where === 'challenge' ? atEnd(state) : state), where: activity.where });
  }

  async function resume(hasLink: boolean): Promise<void> {
    const position = loadLessonPosition();
    if (position === undefined || resumeFile()) return;
    const { id, step, isAway } = position;
    if (!library.has(id)) return saveLessonPosition(undefined);
    const { clusterKey } = runs.getState();
    const loaded = await library.load({ ...position, step: step === 'challenge' ? 0 : step });
    const current = loaded && step === 'challenge' ? atEnd(loaded) : loaded;
    if (current === undefined || clusterKey !== runs.getState().clusterKey) return;
    const scene = sceneOf(current);
    const isScene =
      step !== 'challenge' &&
      scene !== undefined &&
      isCurrentVersion(current.lesson, position.version) &&
      isUnmodifiedScene(runs.getState().run, scene);
    const { activity } = runs.getState();
    const offer = () => offerReturnToLesson(app, () => void openScene(current, current.at));
    if (hasLink) offer();
    // A page with `?seed=` has a run of its own, but shares the tab's position.
    else if (activity.type === 'lesson' && (activity.position?.id ?? id) !== id) await restore();
    else if (isOutdated(current)) await (isReadOnly(activity) ? openScene(current, current.at) : keepOutdatedRun(current));
    else if (activity.type === 'lesson' && !isReadOnly(activity)) enter({ ...current, where: activity.where });
    else if (isScene) enter({ ...current, where: 'between' });
    else if (isAway) offer();
    else await openScene(current, current.at);
  }

  return { resume, restore };
}

function atEnd(state: LessonState): LessonState {
  return { ...state, at: lastStepOf(state) };
}
