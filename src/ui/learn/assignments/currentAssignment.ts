/** Opens and leaves the tab's assignment, and gives components its session. */

import { useSyncExternalStore } from 'react';
import { createStore } from 'zustand/vanilla';
import { type Assignment, digestOf, lessonOfDocument } from '../../../assignments/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { beginOpenRequest } from '../../session/openRequests.ts';
import { leaveGuidedRuns } from '../../session/replaceRun.ts';
import { loadLessonPlayer } from '../lessons/openLesson.ts';
import { playReceivedLesson } from '../lessons/ownLessons.ts';
import { type AssignmentSession, type AssignmentState, createAssignmentSession } from './assignmentSession.ts';

const current = createStore<{ readonly session: AssignmentSession | undefined }>(() => ({ session: undefined }));

/** Starts the assignment mode. The run on the page stays until a task is opened. Undefined: it failed or was superseded. */
export async function enterAssignment(
  app: AppServices,
  assignment: Assignment,
  signal?: AbortSignal,
): Promise<AssignmentSession | undefined> {
  const player = await loadLessonPlayer(app);
  if (signal?.aborted) return undefined;
  const before = current.getState().session;
  if (player === undefined || before?.digest === digestOf(assignment)) return before;
  before?.close();
  const session = createAssignmentSession(app, player, assignment);
  current.setState({ session });
  return session;
}

/** Shows the tasks of homework, or plays a shared lesson. */
export async function openAssignment(app: AppServices, assignment: Assignment, signal = beginOpenRequest(app)): Promise<void> {
  const lesson = lessonOfDocument(assignment);
  if (lesson !== undefined) await playReceivedLesson(app, lesson, signal);
  else (await enterAssignment(app, assignment, signal))?.showTasks();
}

/** Returns to the run that the first task replaced. */
export async function leaveAssignment(app: AppServices): Promise<void> {
  const signal = beginOpenRequest(app);
  const hadTask = current.getState().session?.close();
  app.overlay.getState().close('assignmentTasks');
  current.setState({ session: undefined });
  if (hadTask) await leaveGuidedRuns(app, signal);
}

export function useAssignmentSession(): AssignmentSession | undefined {
  return useSyncExternalStore(current.subscribe, current.getState).session;
}

export function useAssignmentState({ store }: AssignmentSession): AssignmentState {
  return useSyncExternalStore(store.subscribe, store.getState);
}
