/** Publishes the player's position to the page, which derives its arrangement from it. */

import { deepEqual, isShortText } from '../../../base/index.ts';
import { INTRO_ID } from '../../../lessons/index.ts';
import { type Action, expandControls, type PicturePart, type Run } from '../../../workers/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { type LessonView, type Subject, subjectOf, viewOfSubject } from '../../core/views/subject.ts';
import { localize } from '../../regions/annotations/annotationHelpers.ts';
import { buttonOf, isHandedOver, isInScene, type LessonState } from './player/lessonState.ts';
import type { LessonStore } from './player/playerState.ts';
import { stepAfter, stepAt, subjectAt, usesStore } from './player/steps.ts';
import { storeNeedsOf } from './storeNeeds.ts';

export function publishLessonView({ pageState, runs, scheduler }: AppServices, store: LessonStore): void {
  function update(): void {
    const { current } = store.getState();
    const lessonView = current && lessonViewOf(current, drawnStepOf(current, runs.getState().run));
    if (!deepEqual(lessonView, pageState.getState().lessonView)) pageState.setState({ lessonView });
  }
  store.subscribe(({ current }, { current: before }) => {
    update();
    if (current?.where === before?.where && current?.at === before?.at && current?.lesson === before?.lesson) return;
    if (before !== undefined && current?.steps !== before.steps) pageState.setState({ showsControls: false });
    const step = current?.where === 'step' ? current.steps[current.at] : undefined;
    pageState.setState({ stepAction: current && actionOf(current), lessonStop: step?.type === 'end' ? undefined : step });
  });
  runs.subscribe(update);
  // Seeking can pass a step without changing the lesson's state.
  scheduler.register(() => store.getState().current?.where === 'between' && update(), 'publish');
}

/** @param drawnStep the index of the step whose parts are drawn */
export function lessonViewOf(current: LessonState, drawnStep: number): LessonView {
  const { lesson, steps, at } = current;
  // The headline reports the student's actions, but the introduction has yet to teach its words.
  const hasHeadline = (current.isTakenOver || current.where === 'branch') && lesson.id !== INTRO_ID;
  const phase = phaseOf(current);
  return {
    key: `${lesson.id} ${at}`,
    phase,
    subject: subjectIn(current),
    hasOutline: phase === 'stop' && steps[at]?.type !== 'end',
    keptStoreMember: keptStoreMember(current, Math.min(at, steps.length - 2)),
    isStoreNext: subjectAt(steps, at + 1)?.region === 'store',
    storeNeeds: storeNeedsOf(current, steps[at]?.scene),
    requestsFrom: phase === 'stop' || phase === 'playing' ? previousStopTime(steps, drawnStep) : 0,
    parts: [...partsAt(current, drawnStep), ...(hasHeadline ? (['headline'] as const) : [])],
    hasShortCaptions: phase !== 'challenge' && phase !== 'handedOver' && hasShortCaptions(current),
    isLongStep: current.where === 'step' && steps[at]?.type !== 'caption',
  };
}

/** A scene's first stop shows a request only of its last second, since the earlier ones set the scene up; µs. */
const FIRST_STOP_SPAN = 1_000_000;

/** Stops at one instant have the same picture, so they count as one. */
function previousStopTime(steps: LessonState['steps'], index: number): number {
  const { scene, at = 0 } = steps[index] ?? {};
  return steps.findLast((step) => step.scene === scene && step.at < at)?.at ?? at - FIRST_STOP_SPAN;
}

/** Decided for the whole lesson and by its English text, so that the type does not change from step to step. */
function hasShortCaptions({ steps }: LessonState): boolean {
  return steps.every((step) => step.type !== 'caption' || isShortText(localize('en', step.mark.text)));
}

function phaseOf(current: LessonState): LessonView['phase'] {
  if (isHandedOver(current)) return 'handedOver';
  if (current.where === 'branch' || current.where === 'challenge') return current.where;
  return current.isTakenOver ? 'takenOver' : current.where === 'step' ? 'stop' : 'playing';
}

function subjectIn({ where, lesson, steps, at }: LessonState): Subject | undefined {
  // The challenge keeps the Store if the lesson has used it, unless it names its own view.
  if (where === 'challenge')
    return lesson.challenge?.show === undefined && usesStore(steps) ? subjectOf({ show: { view: 'store' } }) : undefined;
  if (steps[at]?.type !== 'end') return subjectAt(steps, at);
  const last = subjectAt(steps, at - 1);
  return last?.region === 'stage' ? undefined : last;
}

/**
 * The Store stays for the stops of its scene that are about the cluster, until one needs its place for the log or the list.
 */
function keptStoreMember(current: LessonState, at: number): number | undefined {
  const { steps } = current;
  const subject = subjectAt(steps, at);
  if (subject?.region === 'store') return subject.show?.member ?? 0;
  const needsPlace = viewOfSubject(subject) !== undefined || partsAt(current, at).some((part) => part === 'log' || part === 'card');
  return needsPlace || at <= 0 || steps[at - 1]?.scene !== steps[at]?.scene ? undefined : keptStoreMember(current, at - 1);
}

/** The current step, or the one that playback is approaching. */
function drawnStepOf(current: LessonState, run: Run): number {
  const { where, steps, at } = current;
  const { phase, playing } = run.state();
  if (where === 'step' || !isInScene(current) || phase === 'starting') return at;
  return (playing ? undefined : stepAt(steps, at, run.playhead())) ?? stepAfter(steps, at, run.playhead());
}

/** The ending keeps the parts of the last stop. */
function partsAt({ steps }: LessonState, at: number): readonly PicturePart[] {
  const step = steps[Math.min(at, steps.length - 2)];
  const stop = step?.type === 'end' ? undefined : step?.type === 'explain' ? (step.mark.reveal ?? step.mark) : step?.mark;
  return expandControls(stop?.draw);
}

/** The action that the step's button names: the first one after it. */
function actionOf(current: LessonState): Action | undefined {
  const { lesson, steps, at } = current;
  const step = steps[at];
  if (step === undefined || buttonOf(current) === undefined) return undefined;
  return lesson.scenes[step.scene]?.journal.find((entry) => entry.at >= step.at)?.action;
}
