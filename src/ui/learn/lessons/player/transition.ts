/** The lesson player's state machine: a state and an event give the next state and its effects. Pure. */
import { unreachable } from '../../../../base/index.ts';
import { isHandedOver, isInScene, type LessonState, lastStepOf, returnsToEnding, withEarlierAnswers } from './lessonState.ts';
import type { LessonEvent, Load, Playback, PlayerEffect, PlayerEvent, PlayerState, Transition } from './playerState.ts';
import { stepAfter, stepAt, stepBefore } from './steps.ts';

/** Until then a repeated press waits for the run that is starting. Afterwards it starts another. */
export const LOAD_TIMEOUT_MS = 10_000;

type OpenState = PlayerState & { readonly current: LessonState };
type EventOf<Type> = Extract<PlayerEvent, { readonly type: Type }>;

export function transition(before: PlayerState, event: PlayerEvent, playback: Playback): Transition {
  const { state, effects } = handle(before, event, playback);
  const { current } = state;
  if (current === before.current) return { state, effects };
  const saved = to(state, ...effects, { type: 'savePosition', state: current });
  return current && isProgress(before, current, event) ? also(saved, { type: 'saveProgress', state: current }) : saved;
}

/** A link or a reload must not overwrite the step that the user has reached. */
function isProgress(before: PlayerState, current: LessonState, event: PlayerEvent): boolean {
  if (current.steps[current.at]?.type === 'end' || event.type === 'choose') return true;
  const start = event.type === 'loaded' ? event.load.start : undefined;
  if (start !== undefined) return start.step !== undefined && !start.isPreview;
  return event.type !== 'enter' && event.type !== 'open' && current.at !== before.current?.at;
}

function handle(state: PlayerState, event: PlayerEvent, playback: Playback): Transition {
  switch (event.type) {
    case 'open':
      return event.start.isPreview && isOpen(state) && showsSceneOf(state.current, event.target)
        ? goTo(change(state, { isAutoplay: false }), event.target.at, playback, false)
        : load(state, { target: event.target, start: event.start }, playback);
    case 'enter': {
      const entered = { ...state, current: event.target, skip: undefined };
      return event.seeks ? show(entered, event.target.at, playback) : follow(entered, playback);
    }
    case 'loaded':
      return event.load === state.load ? showLoaded(state, event) : to(state, { type: 'discardRun', opened: event.opened });
    case 'loadAborted':
      return to(event.load === state.load ? { ...state, load: undefined } : state);
    default:
      return isOpen(state) ? handleInLesson(state, event, playback) : to(state);
  }
}

function showsSceneOf(current: LessonState, { lesson, steps, at }: LessonState): boolean {
  return current.lesson === lesson && isInScene(current) && steps[current.at]?.scene === steps[at]?.scene;
}

function handleInLesson(state: OpenState, event: LessonEvent, playback: Playback): Transition {
  const { current } = state;
  switch (event.type) {
    case 'next':
      return next(state, event.isPresenter, playback);
    case 'back':
      return back(state, playback);
    case 'review':
      return review(state, event.step, playback);
    case 'choose':
      return choose(state, event, playback);
    case 'setAutoplay': {
      if (!isInScene(current)) return to(state);
      const changed = change(state, { isAutoplay: event.isAutoplay });
      return event.isAutoplay ? to(changed) : to(changed, { type: 'pause' });
    }
    case 'takeOver':
      return takeOver(state, playback);
    case 'taskDone':
      return to(change(state, { doneTaskCount: current.doneTaskCount + 1 }));
    case 'startChallenge':
      if (current.lesson.challenge === undefined) return to(state);
      return loadInLesson(state, { at: current.at, where: 'challenge', doneTaskCount: 0 }, playback);
    case 'returnToLesson':
      if (isInScene(current)) return to(change(state, { isTakenOver: false }));
      if (isHandedOver(current)) return loadScene(state, current.at - 1, playback, { doneTaskCount: 0 });
      return current.where === 'branch' && event.hasLessonBranch
        ? to(state, { type: 'showLessonBranch' })
        : loadScene(state, current.at, playback);
    case 'playbackChanged':
      return follow(state, playback);
    case 'skipped': {
      if (event.skip !== state.skip) return to(state);
      const arrived = { ...state, skip: undefined };
      return current.at === event.skip.step ? follow(arrived, playback) : show(arrived, current.at, playback);
    }
    case 'branchShown':
      return followBranch({ ...state, load: openingOf(state), skip: undefined }, event.isLessonBranch, playback);
    case 'close':
      return to({ current: undefined, previous: current, load: openingOf(state) });
    default:
      return unreachable(event);
  }
}

function next(state: OpenState, isPresenter: boolean, playback: Playback): Transition {
  if (!canNavigate(state, playback) || state.skip !== undefined) return to(state);
  const { assigned, steps, at, where, chosen, isAutoplay } = state.current;
  const shown = where === 'step' ? steps[at]?.type : undefined;
  if (shown === 'end') return to(state);
  if (returnsToEnding(state.current)) return goTo(state, steps.length - 1, playback, false);
  const mayPass = assigned === undefined && (isPresenter || isAutoplay);
  if (shown === 'ask' && !chosen.has(at) && !mayPass) return to(state, { type: 'focusAnswers' });
  return goTo(state, stepAfter(steps, at, playback.playhead), playback, !playback.playing);
}

function back(state: OpenState, playback: Playback): Transition {
  if (!canNavigate(state, playback)) return to(state);
  const { steps, at } = state.current;
  const step = state.skip === undefined ? stepBefore(steps, at, playback.playhead) : Math.max(0, at - 1);
  return goTo(change(state, { isAutoplay: false }), step, playback, false);
}

/** Asks a question again, in a new run, because the ending's may have been handed over. In homework, the first answer stays. */
function review(state: OpenState, step: number, playback: Playback): Transition {
  const { current } = state;
  const chosen = new Map(current.chosen);
  if (current.assigned === undefined) chosen.delete(step);
  return loadInLesson(change(state, { isAutoplay: false }), { at: step, where: 'between', chosen, reviewed: step }, playback);
}

/** A press while another lesson or the challenge is starting was meant for that one. */
function canNavigate(state: OpenState, playback: Playback): boolean {
  const awaited = awaitedLoad(state, playback);
  const isLeaving = awaited?.start !== undefined || awaited?.target.where === 'challenge';
  return isInScene(state.current) && playback.phase !== 'starting' && !isLeaving;
}

/** @param plays whether a later step of this scene is reached by playing instead of jumping */
function goTo(state: OpenState, requested: number, playback: Playback, plays: boolean): Transition {
  const { steps, at } = state.current;
  const step = Math.min(requested, lastStepOf(state.current));
  const goal = steps[step];
  if (goal === undefined) return to(state);
  if (goal.scene !== steps[at]?.scene || playback.phase === 'failed') return loadScene(state, step, playback);
  const inScene = change({ ...state, load: undefined }, { isTakenOver: false });
  return plays && goal.at > playback.playhead ? to(inScene, { type: 'play' }) : show(inScene, step, playback);
}

/** Jumps to a step of the current scene. During a skip, the jump follows it. */
function show(state: OpenState, step: number, { live }: Playback): Transition {
  const time = state.current.steps[step]?.at ?? 0;
  const underWay = change(state, { at: step, where: 'between' });
  if (state.skip !== undefined) return to(underWay);
  if (time <= live) return arrive(state, step, { type: 'seek', time });
  const skip = { step, time };
  return to({ ...underWay, skip }, { type: 'skip', skip });
}

function arrive(state: OpenState, at: number, ...effects: readonly PlayerEffect[]): Transition {
  const reviewed = state.current.steps[at]?.type === 'end' ? undefined : state.current.reviewed;
  const handedOver = change(state, { at, reviewed, where: 'branch', isAutoplay: false, isTakenOver: false });
  if (isHandedOver(handedOver.current)) return to(handedOver, ...effects, { type: 'play' });
  return to(change(state, { at, reviewed, where: 'step' }), ...effects);
}

/** Takes the position from the playhead, which the scrubber and the step keys also move. */
function follow(state: OpenState, playback: Playback): Transition {
  const { current } = state;
  const { steps, at } = current;
  if (!isInScene(current) || playback.phase !== 'ready' || state.skip !== undefined) return to(state);
  const last = lastStepOf(current);
  const limit = steps[last];
  if (limit?.type === 'ask' && limit.scene === steps[at]?.scene && playback.playhead > limit.at) return show(state, last, playback);
  const found = playback.playing ? undefined : stepAt(steps, at, playback.playhead);
  return found === undefined ? to(change(state, { where: 'between' })) : arrive(state, found);
}

function followBranch(state: OpenState, isLessonBranch: boolean, playback: Playback): Transition {
  const { current } = state;
  if (current.where === 'challenge') return to(state);
  if (isLessonBranch && !isHandedOver(current)) return show(state, current.at, playback);
  // Always a new position, so that the branch's activity is written from it.
  const branched = to({ ...state, current: { ...current, where: 'branch', isAutoplay: false, isTakenOver: false } });
  return current.where === 'branch' ? branched : also(branched, { type: 'nameLessonBranch', state: current });
}

/** During playback, the student gets the step that it is approaching. */
function takeOver(state: OpenState, playback: Playback): Transition {
  if (!canNavigate(state, playback)) return to(state);
  const { steps, at, where } = state.current;
  const taken = change({ ...state, load: undefined }, { isTakenOver: true, isAutoplay: false });
  if (where === 'step' || state.skip !== undefined) return to(taken);
  const step = Math.min(stepAfter(steps, at, playback.playhead), lastStepOf(state.current));
  return show(taken, steps[step]?.scene === steps[at]?.scene ? step : at, playback);
}

/** Locks in an answer and plays its result. In homework, the first answer is final. */
function choose(state: OpenState, { answer, committed }: EventOf<'choose'>, playback: Playback): Transition {
  const { current } = state;
  const step = current.steps[current.at];
  if (current.where !== 'step' || step?.type !== 'ask' || step.mark.answers[answer] === undefined) return to(state);
  const chosen = new Map([...current.chosen, [current.at, answer], ...(committed ?? [])]);
  const played = next(change(state, { chosen }), false, playback);
  const focused = also(played, { type: 'focusNext' });
  return committed?.has(current.at) === false ? also(focused, { type: 'commitAnswer', state: current, answer }) : focused;
}

function loadScene(state: OpenState, at: number, playback: Playback, changes?: Partial<LessonState>): Transition {
  const awaited = awaitedLoad(state, playback);
  const isRepeated = awaited?.target.at === at && awaited.target.where === 'between' && awaited.start === undefined;
  return isRepeated ? to(state) : loadInLesson(state, { ...changes, at, where: 'between' }, playback);
}

function loadInLesson(state: OpenState, changes: Partial<LessonState>, playback: Playback): Transition {
  return load(state, { target: { ...state.current, ...changes }, changes }, playback);
}

function load(state: PlayerState, request: Omit<Load, 'sinceMs'>, { nowMs }: Playback): Transition {
  const started = { ...request, sinceMs: nowMs };
  // The user's own run plays until it is replaced, so that it plays again afterwards.
  const pause = isOpen(state) ? [{ type: 'pause' } as const] : [];
  return to({ ...state, load: started }, ...pause, { type: 'load', load: started });
}

function showLoaded(state: PlayerState, { load, opened }: EventOf<'loaded'>): Transition {
  const current = positionAfter(state, load);
  return to({ current }, { type: 'showRun', opened, state: current });
}

/** The user may have answered a question or stopped autoplay while the run started. */
function positionAfter({ current, previous }: PlayerState, { target, start, changes }: Load): LessonState {
  if (start?.step === 'stored') return withEarlierAnswers(target, current ?? previous);
  if (start !== undefined || current === undefined) return target;
  return { ...current, ...changes, isTakenOver: false, isAutoplay: current.isAutoplay && isInScene(target) };
}

function awaitedLoad({ load }: PlayerState, { nowMs }: Playback): Load | undefined {
  return load !== undefined && nowMs - load.sinceMs < LOAD_TIMEOUT_MS ? load : undefined;
}

/** The load of another lesson, which does not depend on the open one. */
function openingOf({ load }: PlayerState): Load | undefined {
  return load?.start === undefined ? undefined : load;
}

function isOpen(state: PlayerState): state is OpenState {
  return state.current !== undefined;
}

/** Returns the same object if nothing changes, so that nothing is rendered or stored. */
function change(state: OpenState, part: Partial<LessonState>): OpenState {
  const isSame = Object.entries(part).every(([name, value]) => Reflect.get(state.current, name) === value);
  return isSame ? state : { ...state, current: { ...state.current, ...part } };
}

function to(state: PlayerState, ...effects: readonly PlayerEffect[]): Transition {
  return { state, effects };
}

function also({ state, effects }: Transition, effect: PlayerEffect): Transition {
  return to(state, ...effects, effect);
}
