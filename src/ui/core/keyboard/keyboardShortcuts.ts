/**
 * Dispatches key presses to the table of shortcuts. It listens on `window`, and sees each press twice: before
 * and after the focused element. Its state is per module, like the window that it listens on.
 */

import { useLayoutEffect, useRef } from 'react';
import { type AppServices, useApp } from '../appContext.tsx';
import { isKeyboardFocus, recordKeyPress, trackFocusOrigin } from '../focus/focusOrigin.ts';
import { trackInput } from '../rendering/recentInput.ts';
import { shortcutKeyOf } from './keyEvents.ts';
import { type ComponentShortcut, isOnPage, type KeyPress, SHORTCUTS, type Shortcut } from './shortcutTable.ts';
import { areKeysEnabled } from './singleKeyShortcuts.ts';

/** Undefined on the pages without a cluster (live page, presenter notes), which have only their components' shortcuts. */
let mountedApp: AppServices | undefined;
/** The newest first. */
let bindings: readonly { readonly id: ComponentShortcut; readonly handle: (press: KeyPress) => unknown }[] = [];
let heldKey: string | undefined;

/** Enables the shortcuts that act on the app while the component is mounted. */
export function useKeyboardShortcuts(): void {
  const app = useApp();
  useLayoutEffect(() => {
    listen();
    mountedApp = app;
    return () => {
      mountedApp = undefined;
    };
  }, [app]);
}

/** Supplies a shortcut's handler while `isEnabled`. Returning false passes the key on. The latest `handler` is called. */
export function useShortcut(id: ComponentShortcut, handler: (press: KeyPress) => unknown, isEnabled = true): void {
  const latest = useRef(handler);
  useLayoutEffect(() => {
    latest.current = handler;
  });
  useLayoutEffect(() => {
    if (!isEnabled) return;
    listen();
    const binding = { id, handle: (press: KeyPress) => latest.current(press) };
    bindings = [binding, ...bindings];
    return () => {
      bindings = bindings.filter((other) => other !== binding);
    };
  }, [id, isEnabled]);
}

/** Returns a function that says whether `key` is down. */
export function useHeldKey(key: string): () => boolean {
  useLayoutEffect(listen, []);
  return () => heldKey === key;
}

/** Idempotent, because the browser ignores a listener that it has already. */
function listen(): void {
  trackFocusOrigin();
  trackInput();
  window.addEventListener('keydown', onKeyDown, true);
  window.addEventListener('keydown', onKeyDown);
  window.addEventListener('keyup', onKeyUp, true);
}

function onKeyDown(event: KeyboardEvent): void {
  const isCapturing = event.eventPhase === Event.CAPTURING_PHASE;
  if (isCapturing) {
    heldKey = event.key;
    recordKeyPress(event.key);
  }
  if (event.defaultPrevented || !handleShortcut(mountedApp, event, isCapturing)) return;
  event.preventDefault();
  event.stopPropagation();
}

function onKeyUp(): void {
  heldKey = undefined;
}

/** The relevant part of a keyboard event; a plain object in tests. */
type ShortcutEvent = Pick<KeyboardEvent, 'key' | 'shiftKey' | 'ctrlKey' | 'metaKey' | 'altKey' | 'target'> & {
  readonly code?: string;
};

/** Runs the first shortcut that accepts the key in this phase of the event. Returns whether there is one. */
export function handleShortcut(app: AppServices | undefined, event: ShortcutEvent, isCapturing = false): boolean {
  if (event.altKey) return false;
  const key = shortcutKeyOf(event);
  const target = event.target instanceof Element ? event.target : undefined;
  // A code editor has a use for every key, and its shadow root hides that it is a field.
  if (target?.hasAttribute('data-code-editor')) return false;
  const press = { key, typed: event.key, shiftKey: event.shiftKey, target, isKeyboardFocus: isKeyboardFocus() };
  const isKeyEnabled = app === undefined || areKeysEnabled(app.settings.getState(), key);
  return SHORTCUTS.some(
    ({ key: pattern, ctrl = false, isLocal = false, when = isOnPage, capture, run }) =>
      pattern?.test(key) &&
      (isKeyEnabled || ctrl || isLocal) &&
      ctrl === (event.ctrlKey || event.metaKey) &&
      (!isCapturing || capture?.(press)) &&
      when(press) &&
      runHandler(run, app, press),
  );
}

function runHandler(run: Shortcut['run'], app: AppServices | undefined, press: KeyPress): boolean {
  if (typeof run !== 'function') return bindings.some(({ id, handle }) => id === run && handle(press) !== false);
  if (app === undefined || run(app, press) === false) return false;
  app.scheduler.wake();
  return true;
}
