/** Delays a change of layout until it cannot move a control that the user is about to press. */

const REST_MS = 1_500;

/** Calls back once the pointer has been still for a while, unpressed and away from controls. @returns a function that cancels this */
export function whenPointerRests(callback: () => void): () => void {
  const listeners = new AbortController();
  let timer = setTimeout(check, REST_MS);

  function restart(): void {
    clearTimeout(timer);
    timer = setTimeout(check, REST_MS);
  }

  function check(): void {
    // On a touch screen, `:hover` stays on whatever was tapped last.
    const hovered = matchMedia('(hover: hover)').matches ? ', :is(button, [role="button"]):hover' : '';
    if (document.querySelector(`:active, [role="menu"]${hovered}`) === null) callback();
    else restart();
  }

  for (const type of ['pointermove', 'pointerup'])
    window.addEventListener(type, restart, { capture: true, signal: listeners.signal });
  return () => {
    clearTimeout(timer);
    listeners.abort();
  };
}
