/** The table of all keyboard shortcuts that do not belong to one focused widget. The help dialog lists its labelled rows. */

import type { Messages } from '../../../i18n/index.ts';
import { clickBack, clickForward } from '../actions/annotationClicker.ts';
import { focusConsole } from '../actions/focusConsole.ts';
import { holdKey } from '../actions/heldKeys.ts';
import type { AppServices } from '../appContext.tsx';
import { MAXIMIZABLE_REGIONS, PANEL_KEYS, PANELS, STORE_DETAILS } from '../views/viewIds.ts';

export interface KeyPress {
  /** See `shortcutKeyOf`. */
  readonly key: string;
  /** The key as the layout has it. */
  readonly typed: string;
  readonly shiftKey: boolean;
  readonly target: Element | undefined;
  /** The target was focused by keyboard, not by a click. */
  readonly isKeyboardFocus: boolean;
}

type RemoteKey = 'Next' | 'Back' | 'Blank' | 'Unblank' | 'FullScreen' | 'Escape';

/** The shortcuts whose handler a component supplies, with `useShortcut`. */
export type ComponentShortcut = 'backFromCause' | 'chooseAnswer' | `class${RemoteKey}` | 'notesReveal';

export interface Shortcut {
  /** Matches {@link KeyPress.key}. Omitted: a widget handles the keys itself, and the row is only listed in the help. */
  readonly key?: RegExp;
  /** Needs Ctrl or Cmd. All other shortcuts need Ctrl, Cmd and Alt to be up. */
  readonly ctrl?: true;
  /** It acts only in a focused widget or a modal state, so it stays on when single-key shortcuts are switched off. */
  readonly isLocal?: true;
  /** Default: {@link isOnPage}. */
  readonly when?: (press: KeyPress) => boolean;
  /** Whether it runs before the focused element, which then never sees the key. Default: after it, unless it used the key. */
  readonly capture?: (press: KeyPress) => boolean;
  /** The keys separated by spaces, and the name of their description. */
  readonly help?: readonly [keys: string, text: keyof Messages['help']['shortcuts']];
  /** Returning false passes the key on to the next row. */
  readonly run?: ComponentShortcut | ((app: AppServices, press: KeyPress) => unknown);
}

const ESCAPE = /^Escape$/;
const LETTER = /^[a-z]$/;
const always = () => true;
const FIELDS = 'input, textarea, select, [contenteditable="true"]';

/** By priority: a key goes to the first row that matches and does not return false. */
export const SHORTCUTS: readonly Shortcut[] = [
  // Any key ends a class's blank screen, and does nothing else. Shift is only the first half of a remote's Shift+F5.
  { key: /^(?!Shift$)/, isLocal: true, when: always, capture: always, run: 'classUnblank' },
  {
    key: /^k$/,
    ctrl: true,
    when: (press) => !press.shiftKey && !isIn(press, '[role="menu"]'),
    capture: (press) => !hasTextAfterCaret(press),
    help: ['Ctrl K', 'search'],
    run: openPalette,
  },
  // While a dialog or the prompt loads, only the browser's function keys act.
  { key: /^(?!F\d)/, isLocal: true, when: isOutsideDialogs, capture: always, run: (_, { typed }) => holdKey(typed) },
  { key: /^z$/, ctrl: true, when: isOutsideDialogs, capture: always, run: () => holdKey('Undo') },
  // The keys of a presentation remote, in both windows of a class.
  { key: /^PageDown$/, when: isRemotePageKey, capture: always, run: 'classNext' },
  { key: /^PageUp$/, when: isRemotePageKey, capture: always, run: 'classBack' },
  { key: /^Arrow(Right|Down)$/, when: isRemoteArrow, capture: hasPointerFocus, run: 'classNext' },
  { key: /^Arrow(Left|Up)$/, when: isRemoteArrow, capture: hasPointerFocus, run: 'classBack' },
  { key: /^[b.]$/, when: (press) => !isIn(press, FIELDS), capture: always, run: 'classBlank' },
  { key: /^F5$/, when: always, capture: always, run: 'classFullScreen' },
  { key: /^ $/, when: isSpaceFree, capture: hasPointerFocus, help: ['Space', 'play'], run: togglePlayback },
  { key: /^ $/, when: (press) => isIn(press, '[data-space-plays]'), run: playIfPaused },
  { key: /^ArrowLeft$/, when: areArrowsFree, capture: hasPointerFocus, help: ['← →', 'step'], run: stepBack },
  { key: /^ArrowRight$/, when: areArrowsFree, capture: hasPointerFocus, help: ['Shift →', 'stepEvent'], run: stepForward },
  // A remote also works in a lesson or among notes, unless the user has tabbed to a list or a slider that has a use for them.
  {
    key: /^Page(Up|Down)$/,
    when: isRemotePageKey,
    capture: hasPointerFocus,
    help: ['PgUp PgDn', 'goToAnnotation'],
    run: pressClicker,
  },
  { help: ['↓ ↑', 'goToMarker'] },
  // A letter that is also a shortcut of the page chooses an answer only while the question has the focus.
  { key: LETTER, isLocal: true, when: (press) => isIn(press, '[data-question]'), run: 'chooseAnswer' },
  { key: /^m$/, help: ['M', 'annotate'], run: (app) => app.actions.editAnnotation() },
  { key: /^\/$/, when: (press) => !isTyping(press), help: ['/', 'focusConsole'], run: (app) => focusConsole(app) },
  { help: ['Ctrl \\', 'otherConsole'] },
  { key: /^s$/, help: ['S', 'toggleStore'], run: (app) => app.arrangement.dispatch({ type: 'toggleView', view: 'store' }) },
  { key: /^[1-3]$/, help: ['1 – 3', 'toggleStoreDetails'], run: toggleStoreDetails },
  { key: /^\d$/, help: ['4 – 6', 'togglePanel'], run: togglePanel },
  { key: /^r$/, help: ['R', 'again'], run: playAgain },
  { key: /^l$/, help: ['L', 'backToLive'], run: (app) => app.runs.getState().run.backToLive() },
  { key: /^z$/, ctrl: true, when: isUndoFree, help: ['Ctrl Z', 'undo'], run: (app) => app.actions.undo() },
  { key: /^i$/, help: ['I', 'toggleInspector'], run: togglePanel },
  { key: /^Backspace$/, help: ['Backspace', 'backFromCause'], run: 'backFromCause' },
  { key: /^t$/, help: ['T', 'toggleTimeline'], run: (app) => app.arrangement.dispatch({ type: 'toggleView', view: 'timeline' }) },
  { key: /^f$/, help: ['F', 'maximize'], run: toggleMaximized },
  { key: LETTER, when: (press) => !isIn(press, `${FIELDS}, [role="menu"]`), help: ['A B C', 'chooseAnswer'], run: 'chooseAnswer' },

  // Esc leaves one thing at a time. Tooltips, menus and dialogs close by themselves, before these rows.
  { key: ESCAPE, run: ({ stageTool }) => stageTool.getState().mode !== 'none' && stageTool.getState().leave() },
  // A remote's start button sends F5 and Esc in turn, which must neither close a stop's view nor jump to the end of the run.
  { key: ESCAPE, when: (press) => isOnPage(press) && isEscapeFree(press), capture: isInConsoleOrPanel, run: 'classEscape' },
  { key: ESCAPE, run: closeWhy },
  { key: ESCAPE, run: ({ selection }) => selection.getState().selected !== undefined && selection.getState().select(undefined) },
  // Before the console and a panel, which would close on Esc.
  { key: ESCAPE, when: isEscapeFree, capture: isInConsoleOrPanel, run: restoreLayout },
  { key: ESCAPE, help: ['Esc', 'leave'], run: returnToLive },
  { key: ESCAPE, run: closePanelOrDetails },

  { key: /^\?$/, help: ['?', 'help'], run: (app) => app.overlay.getState().open('help') },

  // The presenter notes.
  { key: /^Enter$/, when: (press) => !isIn(press, 'input, button'), run: 'notesReveal' },
];

function isIn({ target }: KeyPress, selector: string): boolean {
  return target?.closest(selector) != null;
}

function isOutsideDialogs(press: KeyPress): boolean {
  return !isIn(press, 'dialog');
}

function isTyping(press: KeyPress): boolean {
  return isIn(press, `${FIELDS}, dialog`);
}

/** The focus is not in a field, a dialog or a menu. */
export function isOnPage(press: KeyPress): boolean {
  return !isTyping(press) && !isIn(press, '[role="menu"]');
}

/** Playback keys go to playback even if a clicked control still has the focus, as a presenter expects. */
function hasPointerFocus(press: KeyPress): boolean {
  return !press.isKeyboardFocus;
}

function isSpaceFree(press: KeyPress): boolean {
  const controls = 'button, a, summary, [role="button"], [role="tab"], [role="option"], [role="menu"]';
  return !isTyping(press) && (hasPointerFocus(press) || !isIn(press, controls));
}

function areArrowsFree(press: KeyPress): boolean {
  const widgets = '[role="grid"], [role="tablist"], [role="group"][data-walk], [data-arrows="own"]';
  const movesInList = /Up|Down/.test(press.key) && isIn(press, '[role="listbox"]');
  return isOnPage(press) && !isIn(press, widgets) && !movesInList;
}

/** With Shift, the page keys scroll the console. */
function isRemotePageKey(press: KeyPress): boolean {
  return !press.shiftKey && isOutsideDialogs(press);
}

/** With Shift, the arrows still step through the run. */
function isRemoteArrow(press: KeyPress): boolean {
  return !press.shiftKey && areArrowsFree(press);
}

/** A field with text has its own undo, and a dialog would hide the effect. */
function isUndoFree(press: KeyPress): boolean {
  const { target, shiftKey } = press;
  return !shiftKey && (target instanceof HTMLInputElement ? target.value === '' : !isIn(press, 'textarea, dialog'));
}

/** Popups and dialogs have their own use for Esc. */
function isEscapeFree(press: KeyPress): boolean {
  const openTerm = '[data-glossary-term="open"]';
  return !isIn(press, `dialog, [role="dialog"], [role="menu"], ${openTerm}, [data-branch] input`);
}

function isInConsoleOrPanel(press: KeyPress): boolean {
  return isIn(press, '[data-maximizable="console"], [data-maximizable="panel"]');
}

/** @returns whether a region was maximized */
function restoreLayout({ arrangement }: AppServices): boolean {
  if (arrangement.getState().maximized === undefined) return false;
  arrangement.dispatch({ type: 'set', maximized: undefined });
  return true;
}

/** Restores the layout, or maximizes the region with the keyboard focus, else the one under the pointer, else the stage. */
function toggleMaximized(app: AppServices, { target, isKeyboardFocus }: KeyPress): void {
  if (restoreLayout(app)) return;
  const focused = isKeyboardFocus ? target?.closest('[data-maximizable]') : undefined;
  const name = (focused ?? document.querySelector('[data-maximizable]:hover'))?.getAttribute('data-maximizable');
  app.arrangement.dispatch({ type: 'toggleMaximized', region: MAXIMIZABLE_REGIONS.find((region) => region === name) ?? 'stage' });
}

function toggleStoreDetails({ arrangement }: AppServices, { key }: KeyPress): void {
  const details = STORE_DETAILS[Number(key) - 1];
  if (details !== undefined) arrangement.dispatch({ type: 'toggleStoreDetails', details });
}

/** @returns whether a panel has this shortcut */
function togglePanel({ arrangement }: AppServices, { key }: KeyPress): boolean {
  const panel = PANELS.find((each) => PANEL_KEYS[each] === key.toUpperCase());
  if (panel !== undefined) arrangement.dispatch({ type: 'togglePanel', panel });
  return panel !== undefined;
}

/** @returns whether Why? was open */
function closeWhy({ arrangement }: AppServices): boolean {
  const { beforeWhy, panels } = arrangement.getState();
  if (beforeWhy === undefined || !panels.includes('inspector')) return false;
  arrangement.dispatch({ type: 'closePanel', panel: 'inspector' });
  return true;
}

function closePanelOrDetails({ arrangement }: AppServices): void {
  const panel = arrangement.getState().panels.at(-1);
  arrangement.dispatch(panel === undefined ? { type: 'set', storeDetails: undefined } : { type: 'closePanel', panel });
}

/** In the console, Ctrl-K deletes such text as in a shell. */
function hasTextAfterCaret({ target }: KeyPress): boolean {
  return target instanceof HTMLInputElement && (target.selectionStart ?? target.value.length) < target.value.length;
}

function openPalette({ overlay }: AppServices): void {
  overlay.getState().open('palette', overlay.getState().opened.palette ?? { query: '' });
}

export function togglePlayback({ pageState, runs }: AppServices): void {
  const { run } = runs.getState();
  if (run.state().playing) run.pause();
  else if (!pageState.getState().navigateLesson('play')) run.play();
}

function playIfPaused(app: AppServices): boolean {
  const { playing } = app.runs.getState().run.state();
  if (!playing) togglePlayback(app);
  return !playing;
}

/** Not in an open challenge, whose attempt a replay could turn into a branch. */
export function playAgain({ pageState, runs }: AppServices): boolean {
  return pageState.getState().challengeActions === undefined && runs.getState().run.replayLastAction();
}

export function stepBack({ pageState, runs }: AppServices): void {
  if (!pageState.getState().navigateLesson('back')) void runs.getState().run.goToStep('previous');
}

export function stepForward({ pageState, runs }: AppServices, { shiftKey }: Pick<KeyPress, 'shiftKey'>): void {
  const { run } = runs.getState();
  if (shiftKey) run.step('row');
  else if (!pageState.getState().navigateLesson('next')) void run.goToStep('next');
}

function pressClicker(app: AppServices, { key }: KeyPress): boolean {
  const { navigateLesson, editedAnnotation } = app.pageState.getState();
  if (navigateLesson(key === 'PageUp' ? 'back' : 'forward')) return true;
  if (app.runs.getState().activity.type === 'lesson' || editedAnnotation !== undefined) return false;
  return key === 'PageUp' ? clickBack(app) : clickForward(app);
}

/** Returns to live, but lets an open panel close first unless the timeline has the focus. */
function returnToLive({ arrangement, runs }: AppServices, press: KeyPress): boolean {
  const { run } = runs.getState();
  if (run.state().atLive || (arrangement.getState().panels.length > 0 && !isIn(press, '[data-region="timeline"]'))) return false;
  run.backToLive();
  return true;
}
