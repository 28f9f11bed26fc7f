/** Decides where a lesson continues after a reload, or after Undo, Back or Forward has restored one of its runs. Pure. */
import { type Activity, FILE_LESSON_ID, isReadOnly } from '../../../core/stores/activity.ts';
import type { LessonPosition } from '../../../core/tabStore.ts';
import { type LessonState, lastStepOf } from './lessonState.ts';
import { isCurrentVersion } from './lessonVersion.ts';

/** 'link': a reload with a link to another run. */
export type ResumeCause = 'reload' | 'link' | 'restore';

export interface ResumeSource {
  readonly cause: ResumeCause;
  readonly position: LessonPosition | undefined;
}

/**
 * A restored run has its position in its activity. After a reload the tab's position is newer, because it is written synchronously.
 * It may be of another lesson, though: a page with `?seed=` has a run of its own, but shares the tab's position.
 */
export function resumeSource(cause: ResumeCause, activity: Activity, ofTab: LessonPosition | undefined): ResumeSource {
  const place = activity.type === 'lesson' ? activity.position : undefined;
  const isOtherLesson = cause === 'reload' && place !== undefined && place.id !== ofTab?.id;
  if (cause !== 'restore' && !isOtherLesson && place?.id !== FILE_LESSON_ID) return { cause, position: ofTab };
  return { cause: 'restore', position: place && { ...place, isAway: false } };
}

export interface ResumeFacts extends ResumeSource {
  /** The lesson at that position. Undefined: it is unknown, or failed to load. */
  readonly loaded: LessonState | undefined;
  /** The activity of the run on the page. */
  readonly activity: Activity;
  /** That run has the scenario and the actions of the position's scene. */
  readonly isUnmodified: boolean;
  readonly isEdited: boolean;
  /** The user has since asked to open something else. */
  readonly isSuperseded: boolean;
}

export type ResumeDecision =
  /** The run stays without the lesson. With 'release', it becomes the user's own. */
  | { readonly type: 'close' | 'release' }
  /** 'enter': in the run on the page. 'reopen': in a new run. The offers close the lesson, and show a button that reopens it. */
  | { readonly type: 'enter' | 'reopen' | 'offer' | 'offerUpdate'; readonly target: LessonState };

export function decideResume(facts: ResumeFacts): ResumeDecision {
  const { cause, position, loaded, activity, isUnmodified, isEdited, isSuperseded } = facts;
  if (position === undefined || loaded === undefined) return { type: 'close' };
  // A file's lesson is read from its own run, and a branch lacks the later actions.
  if (position.id === FILE_LESSON_ID) return isReadOnly(activity) ? { type: 'enter', target: loaded } : { type: 'release' };
  const where = activity.type === 'lesson' ? activity.where : undefined;
  const target = position.step === 'challenge' || where === 'challenge' ? { ...loaded, at: lastStepOf(loaded) } : loaded;
  const reopen: ResumeDecision = isSuperseded ? { type: 'close' } : { type: 'reopen', target };
  if (cause === 'link') return { type: 'offer', target };
  if (isOutdated(loaded, activity)) {
    const holdsWork = cause === 'restore' ? isEdited : where === 'branch';
    return holdsWork ? { type: 'offerUpdate', target } : reopen;
  }
  if (where === 'branch' || where === 'challenge')
    return { type: 'enter', target: { ...target, where, doneTaskCount: position.doneTaskCount ?? 0 } };
  const isSameVersion = isCurrentVersion(loaded.lesson, position.version);
  // Starting an assignment over moves its lessons back to their first question.
  if (target.at === position.step) {
    if (cause === 'restore' && (isSameVersion || isUnmodified))
      return { type: 'enter', target: { ...target, where: where ?? 'between' } };
    if (isSameVersion && isUnmodified) return { type: 'enter', target };
  }
  return position.isAway && !isSuperseded ? { type: 'offer', target } : reopen;
}

/** Whether the run on the page is a scene of another version of the lesson, or a branch of one. A challenge has its own rules. */
function isOutdated({ lesson, assigned }: LessonState, activity: Activity): boolean {
  if (assigned !== undefined || activity.type !== 'lesson' || activity.where === 'challenge') return false;
  return !isCurrentVersion(lesson, activity.position?.version);
}
