/** Global keyboard shortcuts. They do not apply in a focused field, an open menu or a dialog. */
import { useEffect } from 'react';
import { type AppServices, useApp } from './appContext.tsx';
import { goToAnnotation } from './run/annotationNavigation.ts';

/** Listens on the window while the component is mounted. */
export function useKeyboardShortcuts(): void {
  const app = useApp();
  useEffect(() => {
    const focus = trackFocusOrigin();
    /** Playback keys go to playback even if a clicked control still has the focus, as a presenter expects. */
    const onKeyCapture = (event: KeyboardEvent) => {
      if (!focus.reached && PLAYBACK_KEYS.test(event.key) && handleShortcut(app, event, false)) {
        event.preventDefault();
        event.stopPropagation();
      } else focus.press(event);
    };
    const press = (event: KeyboardEvent) => {
      if (!event.defaultPrevented && handleShortcut(app, event)) event.preventDefault();
    };
    for (const type of POINTER_EVENTS) window.addEventListener(type, focus.point, true);
    window.addEventListener('focusin', focus.arrive);
    window.addEventListener('keydown', onKeyCapture, true);
    window.addEventListener('keydown', press);
    return () => {
      for (const type of POINTER_EVENTS) window.removeEventListener(type, focus.point, true);
      window.removeEventListener('focusin', focus.arrive);
      window.removeEventListener('keydown', onKeyCapture, true);
      window.removeEventListener('keydown', press);
    };
  }, [app]);
}

/** Play or pause, step back, step forward. */
const PLAYBACK_KEYS = /^( |ArrowLeft|ArrowRight)$/;
/** The pointer events during which the focus may move. */
const POINTER_EVENTS = ['pointerdown', 'mousedown', 'click'] as const;
/** Keys that move the focus. */
const NAVIGATION_KEYS = /^(Tab|Arrow.*|Home|End)$/;

/** Tracks whether the focused element was reached by keyboard (`reached`). If it was clicked, keys are not meant for it. */
function trackFocusOrigin() {
  /** What is moving the focus right now. Undefined: a navigation key or a script. */
  let cause: 'pointer' | 'key' | undefined;
  /** Sets `cause` until the event and its default action are over. */
  const during = (now: typeof cause) => {
    cause = now;
    setTimeout(() => {
      cause = undefined;
    });
  };
  const focus = {
    reached: true,
    point() {
      focus.reached = false;
      during('pointer');
    },
    press({ key }: { readonly key: string }) {
      during(NAVIGATION_KEYS.test(key) ? undefined : 'key');
    },
    arrive({ target, relatedTarget }: Pick<FocusEvent, 'target' | 'relatedTarget'>) {
      // Keep the previous value if a key opened or closed something, or if a dialog took or restored the focus.
      if (cause === 'key' || (cause === undefined && (isInDialog(target) || isInDialog(relatedTarget)))) return;
      focus.reached = cause === undefined;
    },
  };
  return focus;
}

function isInDialog(target: EventTarget | null): boolean {
  return target instanceof Element && target.closest('dialog') !== null;
}

/** The relevant part of a keyboard event; a plain object in tests. */
export type ShortcutEvent = Pick<KeyboardEvent, 'key' | 'shiftKey' | 'ctrlKey' | 'metaKey' | 'altKey' | 'target'>;

/**
 * Runs the shortcut for a key. Returns whether there is one.
 *
 * @param reached the target was focused by keyboard, so Space activates it
 */
export function handleShortcut(app: AppServices, event: ShortcutEvent, reached = true): boolean {
  const target = event.target instanceof Element ? event.target : undefined;
  if (isUndo(event)) {
    // A field with text has its own undo, and a dialog would hide the effect.
    const isTyped = target instanceof HTMLInputElement ? target.value !== '' : target?.closest('textarea, dialog') != null;
    if (!isTyped) app.actions.undo();
    return !isTyped;
  }
  if (event.ctrlKey || event.metaKey || event.altKey) return false;
  if (target?.closest('input, textarea, select, [contenteditable="true"], dialog') != null) return false;
  if (target?.closest('[role="menu"]') != null && (reached || event.key !== ' ')) return false;
  const { run } = app.runs.getState();
  const { guide } = app.pageState.getState();
  const done = () => {
    app.scheduler.wake();
    return true;
  };
  switch (event.key) {
    case ' ':
      if (reached && target?.closest('button, a, summary, [role="button"], [role="tab"], [role="option"]') != null) return false;
      if (run.state().playing) run.pause();
      else if (!guide?.navigate('play')) run.play();
      return done();
    case 'ArrowLeft':
      if (usesArrowKeys(target)) return false;
      if (!guide?.navigate('back')) run.stepBack();
      return done();
    case 'ArrowRight':
      if (usesArrowKeys(target)) return false;
      if (event.shiftKey || !guide?.navigate('on')) run.step(event.shiftKey ? 'row' : 'decision');
      return done();
    case 'PageUp':
    case 'PageDown':
      return (guide?.navigate(event.key === 'PageUp' ? 'back' : 'on') || goToAnnotation(run, event.key === 'PageUp')) && done();
    case 'm':
    case 'M':
      app.actions.editAnnotation();
      return done();
    case 'l':
    case 'L':
      run.backToLive();
      return done();
    case '/':
      app.pageState.getState().setTab('stage');
      app.pageState.getState().prompt?.focus();
      return true;
    case '?':
      app.overlay.getState().open('help');
      return true;
    case 'Escape':
      // The help dialog was requested, but its chunk has not loaded yet.
      if (app.overlay.getState().opened.help) app.overlay.getState().close('help');
      else if (app.stageTool.getState().mode !== 'none') app.stageTool.getState().leave();
      else if (app.selection.getState().selected !== undefined) app.selection.getState().select(undefined);
      // Return to live before closing a panel if the timeline has the focus.
      else if (
        !run.state().atLive &&
        (target?.closest('[data-region="timeline"]') != null || app.panels.getState().open.length === 0)
      ) {
        run.backToLive();
        return done();
      } else app.panels.getState().closeNewest();
      return true;
    default:
      return app.panels.getState().toggleByKey(event.key);
  }
}

function isUndo({ key, ctrlKey, metaKey, altKey, shiftKey }: ShortcutEvent): boolean {
  return (ctrlKey || metaKey) && !altKey && !shiftKey && key.toLowerCase() === 'z';
}

/** Whether the target is in a widget that uses the arrow keys itself. */
function usesArrowKeys(target: Element | undefined): boolean {
  return (
    target?.closest('[role="grid"], [role="tablist"], [role="listbox"], [role="group"][data-walk], [data-arrows="own"]') != null
  );
}
