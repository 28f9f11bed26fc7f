/** Begins a class at the first stop of its content, and ends it where the teacher was before. */
import { flushSync } from 'react-dom';
import type { AppServices } from '../../core/appContext.tsx';
import { seekOrPlayTo } from '../../core/run/annotationNavigation.ts';
import { FILE_LESSON_ID } from '../../core/stores/activity.ts';
import { ORIGINAL_BRANCH } from '../../core/stores/branches.ts';
import { beginOpenRequest } from '../../session/openRequests.ts';
import { leaveGuidedRuns } from '../../session/replaceRun.ts';
import { openTrackedLesson } from '../lessons/loadingLessons.ts';
import { loadLessonPlayer } from '../lessons/openLesson.ts';
import type { PlayedLesson } from '../lessons/player/assignedLesson.ts';
import { DEFAULT_MINUTES } from './classDuration.ts';
import { classRecord, type StoredClass } from './storedClass.ts';

/**
 * A running class continues with the new content.
 * @param lesson omitted: the run's notes
 * @returns the class's channel name
 */
export function beginClass(app: AppServices, lesson?: string | PlayedLesson): string {
  const { overlay, pageState, settings } = app;
  // A closing editor may open its own lesson, so that has to happen first.
  flushSync(() => overlay.getState().close('lessonEditor'));
  const stored = classRecord.read() ?? createClass(app);
  classRecord.write(stored);
  settings.getState().setPresentationMode(true);
  // Answers from a rehearsal must not be revealed to the class.
  pageState.setState({ answered: new Map() });
  overlay.getState().open('projector');
  void (lesson === undefined ? showFirstNote(app) : openTrackedLesson(app, lesson, { step: 0 }));
  return stored.name;
}

function createClass({ branches, recent, runs, settings }: AppServices): StoredClass {
  const { run, activity } = runs.getState();
  const origin = {
    runId: recent.getState().infoOf(run).id,
    branch: branches.getState().tree?.present ?? ORIGINAL_BRANCH,
    ...(!run.state().atLive && { playhead: run.playhead() }),
  };
  return {
    name: crypto.getRandomValues(new Uint32Array(2)).join('-'),
    begunAt: Date.now(),
    minutes: DEFAULT_MINUTES,
    wasLarge: settings.getState().isPresentationMode,
    votes: {},
    ...((activity.type !== 'lesson' || activity.position?.id === FILE_LESSON_ID) && { origin }),
  };
}

async function showFirstNote(app: AppServices): Promise<void> {
  const { run, activity } = app.runs.getState();
  if (activity.type === 'lesson') {
    const player = await loadLessonPlayer(app);
    // A branch lacks the later stops.
    return activity.where === 'branch' ? player?.open(player.store.getState().current?.lesson) : player?.playCurrentRun();
  }
  // After a reload, the beginning of a long run is still being replayed.
  if (run.state().missing !== undefined) await run.verifyReplay();
  seekOrPlayTo(run, run.state().annotations.marks[0]?.at ?? 0);
  app.scheduler.wake();
}

export async function endClass(app: AppServices, { origin, wasLarge }: StoredClass): Promise<void> {
  const { run, activity } = app.runs.getState();
  const { infoOf, loadManager } = app.recent.getState();
  const branches = app.branches.getState();
  const signal = beginOpenRequest(app);
  const leaveLesson = async () => (activity.type === 'lesson' ? leaveGuidedRuns(app, signal) : undefined);
  classRecord.write(undefined);
  app.settings.getState().setPresentationMode(wasLarge);
  app.overlay.getState().close('projector');
  if (origin === undefined) await leaveLesson();
  else if (origin.runId !== infoOf(run).id) await (await loadManager())?.revisit(origin.runId, signal, leaveLesson);
  else if (origin.branch === (branches.tree?.present ?? ORIGINAL_BRANCH)) run.seek(origin.playhead ?? run.live());
  else (await branches.loadManager())?.switchTo(origin.branch, origin.playhead);
  app.scheduler.wake();
}
