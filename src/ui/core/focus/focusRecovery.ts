/**
 * Keeps the focus from falling to the body. When the focused element is removed, hidden or disabled, its nearest visible ancestor
 * takes the focus, and Tab continues from there. Unlike a neighbouring control, an ancestor does nothing on a repeated Enter.
 */

const RECOVERED = 'data-recovered-focus';

/** No control has the focus, so a component may take it. */
export function isFocusFree({ activeElement, body }: Document = document): boolean {
  return activeElement === null || activeElement === body || activeElement.hasAttribute(RECOVERED);
}

/** The attributes by which a control is recognized in another layout, the most specific first. */
const IDENTIFIERS = ['data-action', 'data-cluster-action', 'data-stage-member', 'data-answer', 'aria-label'];

/** The focused element that a smaller layout has hidden, such as the lesson editor. */
let hiddenByLayout: HTMLElement | undefined;

/** Calls a function that may replace the layout, and moves the focus and the selected text to the same control in the new one. */
export function keepFocus(replaceLayout: () => void): void {
  const before = document.activeElement;
  replaceLayout();
  if (hiddenByLayout !== undefined && isUsable(hiddenByLayout)) {
    hiddenByLayout.focus();
    hiddenByLayout = undefined;
    return;
  }
  if (before instanceof HTMLElement && before.isConnected && before.closest('[hidden]')) hiddenByLayout = before;
  const name = IDENTIFIERS.find((each) => before?.hasAttribute(each));
  if (before === null || before.isConnected || name === undefined) return;
  const restore = (): void => {
    const same = document.querySelector<HTMLElement>(
      `${before.localName}[${name}="${CSS.escape(before.getAttribute(name) ?? '')}"]`,
    );
    same?.focus({ preventScroll: true });
    if (isTextField(before) && isTextField(same)) same.setSelectionRange(before.selectionStart, before.selectionEnd);
  };
  restore();
  // The stage is drawn once it has been measured.
  requestAnimationFrame(() => requestAnimationFrame(() => isFocusFree() && restore()));
}

function isTextField(element: Element | null): element is HTMLInputElement | HTMLTextAreaElement {
  return (element instanceof HTMLInputElement || element instanceof HTMLTextAreaElement) && element.selectionStart !== null;
}

export function installFocusRecovery(root: HTMLElement): void {
  /** The element that was focused last, then its ancestors. */
  let path: readonly Element[] = [];
  let request = 0;
  // Not every browser fires `focusout` on a removed or disabled element.
  const observer = new MutationObserver(scheduleCheck);

  function track(elements: readonly Element[]): void {
    path = elements;
    observer.disconnect();
    for (const element of path) observer.observe(element, { childList: true, attributeFilter: ['disabled', 'hidden', 'inert'] });
  }

  /** Waits for a frame, in which a component may move the focus itself. */
  function scheduleCheck(): void {
    cancelAnimationFrame(request);
    request = requestAnimationFrame(check);
  }

  function check(): void {
    const [last, ...ancestors] = path;
    if (last === undefined || !document.activeElement?.matches('body, :disabled, [hidden], [hidden] *, [inert] *')) return;
    track([]);
    // The user has clicked the background, or is in the page around this frame.
    if (isUsable(last) || (window.parent !== window && !document.hasFocus())) return;
    // A popup's ancestors do not include the root.
    for (const ancestor of [...ancestors, root]) if (tryFocus(ancestor)) return;
  }

  window.addEventListener('focusin', (event) => track(event.composedPath().filter((target) => target instanceof Element)), true);
  window.addEventListener('focusout', scheduleCheck, true);
}

function isUsable(element: Element): boolean {
  const isVisible = element.getClientRects().length > 0 && getComputedStyle(element).visibility === 'visible';
  return isVisible && element.closest(':disabled, [inert]') === null;
}

/** Focuses a container, which is focusable only until the focus leaves it. */
function tryFocus(container: Element): boolean {
  if (!(container instanceof HTMLElement) || container.matches('html, body') || container.offsetHeight === 0) return false;
  const wasFocusable = container.hasAttribute('tabindex') || container.tabIndex >= 0;
  const reset = (): void => {
    if (document.activeElement === container) return; // also if only the window has lost the focus
    container.removeEventListener('blur', reset);
    container.removeAttribute(RECOVERED);
    if (!wasFocusable) container.removeAttribute('tabindex');
  };
  if (!wasFocusable) container.tabIndex = -1;
  container.setAttribute(RECOVERED, '');
  container.addEventListener('blur', reset);
  container.focus({ preventScroll: true });
  reset();
  return document.activeElement === container;
}
