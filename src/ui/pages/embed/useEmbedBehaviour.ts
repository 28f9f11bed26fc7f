/** Embed mode: pauses playback off screen, and captures no keys or touches from the host page until activated. */
import { useEffect, useRef, useState } from 'react';
import { useApp } from '../../core/appContext.tsx';
import './touchGuard.css';

/** @returns the props of the page's `<main>`, whose content receives touches from a tap on it until the frame loses focus */
export function useEmbedBehaviour(isEmbedded: boolean) {
  usePauseOffScreen(isEmbedded);
  const content = useRef<HTMLElement>(null);
  const [isActive, setActive] = useState(false);
  useEffect(() => {
    if (!isEmbedded) return;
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
  }, [isEmbedded]);
  return isEmbedded ? { ref: content, 'data-held': isActive } : {};
}

/** Keeps a click from focusing the iframe, so that arrow keys still turn the host's slides. Form fields and Tab still focus it. */
function preventFocus(event: MouseEvent): void {
  const isTyping = event.target instanceof Element && event.target.closest('input, textarea, select') !== null;
  if (!isTyping) event.preventDefault();
}

function usePauseOffScreen(isEnabled: boolean): void {
  const { runs, scheduler } = useApp();
  useEffect(() => {
    if (!isEnabled) return;
    let isAutoPaused = false;
    const observer = new IntersectionObserver((entries) => {
      const { run } = runs.getState();
      // A busy page receives several changes at once, oldest first.
      const isVisible = entries.at(-1)?.isIntersecting === true;
      if (!isVisible && run.state().playing && !run.state().isWaitingToStart) {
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
