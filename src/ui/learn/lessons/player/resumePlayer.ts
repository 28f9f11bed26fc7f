/** Gathers the facts for `decideResume`, and carries out its decision. */
import { runWithChallenge } from '../../../../lessons/index.ts';
import type { Run } from '../../../../workers/index.ts';
import type { AppServices } from '../../../core/appContext.tsx';
import { FILE_LESSON_ID, FREE } from '../../../core/stores/activity.ts';
import { beginOpenRequest } from '../../../session/openRequests.ts';
import { closeGuidedRun } from '../../../session/replaceRun.ts';
import { lessonOfRun } from './fileLesson.ts';
import type { LessonLibrary } from './lessonLibrary.ts';
import { type LessonState, sceneOf, stateAt, withEarlierAnswers } from './lessonState.ts';
import type { Dispatch } from './performEffect.ts';
import type { LessonStore } from './playerState.ts';
import { decideResume, type ResumeCause, type ResumeDecision, type ResumeSource, resumeSource } from './resumeDecision.ts';
import { isUnmodifiedScene } from './sceneRun.ts';
import { saveLessonPosition } from './storedPosition.ts';

interface Player {
  readonly store: LessonStore;
  readonly library: LessonLibrary;
  readonly dispatch: Dispatch;
}

export async function resumePlayer(app: AppServices, player: Player, cause: ResumeCause, signal: AbortSignal): Promise<void> {
  const before = app.runs.getState();
  const source = resumeSource(cause, before.activity, app.tab.getState().lesson);
  const stored = await loadState(player.library, source, before.run);
  const { run, activity, clusterKey } = app.runs.getState();
  const { current, previous } = player.store.getState();
  if (current !== undefined) return;
  const hasEnded = before.activity.type === 'lesson' && activity.type !== 'lesson';
  if (clusterKey !== before.clusterKey || hasEnded) return saveLessonPosition(app, undefined);
  const { openedFrom, isTakenOver = false, isAutoplay = false } = source.position ?? {};
  const controls = cause === 'reload' && { isTakenOver, isAutoplay };
  const loaded = stored && { ...withEarlierAnswers(stored, previous), openedFrom, ...controls };
  const scene = loaded && sceneOf(loaded);
  const decision = decideResume({
    ...source,
    loaded,
    activity,
    isUnmodified: scene !== undefined && isUnmodifiedScene(run, scene),
    isEdited: app.recent.getState().infoOf(run).isEdited,
    isSuperseded: signal.aborted,
  });
  carryOut(app, decision, player.dispatch);
}

async function loadState(library: LessonLibrary, { cause, position }: ResumeSource, run: Run): Promise<LessonState | undefined> {
  if (position === undefined) return undefined;
  const step = position.step === 'challenge' ? 0 : position.step;
  if (position.id === FILE_LESSON_ID && cause === 'restore') return stateAt(lessonOfRun(run), undefined, step, position.chosen);
  return library.has(position.id) ? library.load({ ...position, step }) : undefined;
}

function carryOut(app: AppServices, decision: ResumeDecision, dispatch: Dispatch): void {
  const { run, activity, setActivity } = app.runs.getState();
  if (decision.type === 'reopen') {
    dispatch({ type: 'open', target: decision.target, start: {} });
  } else if (decision.type === 'enter') {
    const { lesson, where } = decision.target;
    // A run that an earlier release has saved does not hold its challenge.
    if (where === 'challenge' && lesson.challenge !== undefined)
      run.setAnnotations({ challenge: runWithChallenge(lesson.challenge).challenge, ...run.state().annotations });
    dispatch({ type: 'enter', target: decision.target, seeks: false });
  } else {
    saveLessonPosition(app, undefined);
    if (decision.type === 'release') setActivity(FREE);
    else if (activity.type === 'lesson') closeGuidedRun(app);
    if ('target' in decision) offerReturn(app, decision.target, decision.type === 'offerUpdate', dispatch);
  }
}

/** Adds a button to the toast about the run that has opened in place of the lesson. */
function offerReturn(app: AppServices, target: LessonState, isUpdated: boolean, dispatch: Dispatch): void {
  const { current, show } = app.toasts.getState();
  show({
    text: (messages) => (isUpdated ? messages.lessons.updated : (current?.text(messages) ?? messages.persistence.opened('', []))),
    undo() {
      beginOpenRequest(app);
      dispatch({ type: 'open', target, start: {} });
    },
    button: (messages) => messages.lessons.backToLesson,
    tone: 'done',
  });
}
