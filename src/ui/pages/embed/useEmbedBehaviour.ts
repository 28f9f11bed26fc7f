/** Embed mode: pauses playback off screen, and captures no keys or touches from the host page until activated. */
import { type RefObject, useEffect, useState } from 'react';
import { useApp } from '../../core/appContext.tsx';

/** @returns whether `content` receives touches: true from a tap on it until the frame loses focus */
export function useEmbedBehaviour(content: RefObject<HTMLElement | null>): boolean {
  usePauseOffScreen(true);
  const [isActive, setActive] = useState(false);
  useEffect(() => {
    const { current } = content;
    const activate = () => setActive(true);
    const deactivate = () => setActive(false);
    current?.addEventListener('click', activate);
    window.addEventListener('blur', deactivate);
    window.addEventListener('mousedown', preventFocus, true);
    return () => {
      current?.removeEventListener('click', activate);
      window.removeEventListener('blur', deactivate);
      window.removeEventListener('mousedown', preventFocus, true);
    };
  }, [content]);
  return isActive;
}

/** Keeps a click from focusing the iframe, so that arrow keys still turn the host's slides. Form fields and Tab still focus it. */
function preventFocus(event: MouseEvent): void {
  const isTyping = event.target instanceof Element && event.target.closest('input, textarea, select') !== null;
  if (!isTyping) event.preventDefault();
}

export function usePauseOffScreen(isEnabled: boolean): void {
  const { runs, scheduler } = useApp();
  useEffect(() => {
    if (!isEnabled) return;
    let isAutoPaused = false;
    const observer = new IntersectionObserver((entries) => {
      const { run } = runs.getState();
      // A busy page receives several changes at once, oldest first.
      const isVisible = entries.at(-1)?.isIntersecting === true;
      if (!isVisible && run.state().playing) {
        run.pause();
        isAutoPaused = true;
      } else if (isVisible && isAutoPaused) {
        isAutoPaused = false;
        run.play();
      }
      scheduler.wake();
    });
    observer.observe(document.documentElement);
    return () => observer.disconnect();
  }, [isEnabled, runs, scheduler]);
}
