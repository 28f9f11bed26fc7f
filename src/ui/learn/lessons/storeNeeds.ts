/** Reads from a scene's journal and stops how much room its Store needs, so that the Store has one place throughout the scene. */
import type { Action } from '../../../workers/index.ts';
import { MAX_MEMBERS_ABOVE_LOG } from '../../core/arrangement/desktopLayout.ts';
import type { LessonView } from '../../core/views/subject.ts';
import type { LessonState } from './player/lessonState.ts';
import { subjectAt } from './player/steps.ts';

type Request = Extract<Action, { readonly type: 'call' }>['request'];

/**
 * Counts a line for each key, two for each watch, and room for a txn's compare. The result is undefined if the Store needs the full
 * height.
 */
export function storeNeedsOf({ lesson, steps }: LessonState, sceneIndex = 0): LessonView['storeNeeds'] {
  const scene = lesson.scenes[sceneIndex];
  if (scene === undefined || scene.scenario.snapshot !== undefined) return undefined;
  const hasLongLog = scene.scenario.members > MAX_MEMBERS_ABOVE_LOG;
  const needsHeight = steps.some((step, at) => {
    const subject = step.scene === sceneIndex ? subjectAt(steps, at) : undefined;
    return subject?.region === 'store' && (subject.details !== undefined || (subject.needsLog && hasLongLog));
  });
  if (needsHeight || scene.journal.some(({ action }) => action.type === 'workload')) return undefined;
  const calls = scene.journal.flatMap(({ action }) => (action.type === 'call' ? action : []));
  const keys = new Set(calls.flatMap(({ request }) => keysPutBy(request)));
  // The watch of a `lock` or `elect` command has no lane.
  const watchers = new Set(calls.flatMap(({ text, client }) => (text.startsWith('watch') ? client : [])));
  const lines = keys.size + 2 * watchers.size + 1.5 * Number(calls.some(({ request }) => request.type === 'txn'));
  return { lines, hasClients: scene.marks.some(({ draw }) => draw?.includes('clients') ?? true) };
}

export function keysPutBy(request: Request | Extract<Request, { readonly type: 'txn' }>['success'][number]): readonly string[] {
  if (request.type === 'txn') return [...request.success, ...request.failure].flatMap(keysPutBy);
  return request.type === 'put' ? [request.key] : [];
}
