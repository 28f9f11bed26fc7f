/**
 * Keeps forms working in a sandboxed frame. Without `allow-forms`, the browser fires no `submit` event, so the page dispatches it.
 */

/** A page cannot read the sandbox flags of a frame from another origin, so every frame is treated as sandboxed. */
export function isInFrame(): boolean {
  return window.parent !== window.self;
}

/** Like `form.requestSubmit()`, for a form that is handled by script. */
export function submitForm(form: HTMLFormElement | null): void {
  if (form?.noValidate || form?.reportValidity()) form.dispatchEvent(new Event('submit', { bubbles: true, cancelable: true }));
}

export function enableFormsInFrame(): void {
  if (!isInFrame()) return;
  function submit(event: Event, form: HTMLFormElement | null): void {
    if (form === null || event.defaultPrevented) return;
    event.preventDefault();
    submitForm(form);
  }
  window.addEventListener('click', (event) => {
    const button = event.target instanceof Element ? event.target.closest('button') : null;
    if (button?.type === 'submit') submit(event, button.form);
  });
  // If the form has a submit button, Enter clicks it.
  window.addEventListener('keypress', (event) => {
    const { key, target } = event;
    if (key === 'Enter' && target instanceof HTMLInputElement && !target.form?.querySelector('[type="submit"]'))
      submit(event, target.form);
  });
}
