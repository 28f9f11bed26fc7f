/** Waits for a prompt to mount: the console is lazy-loaded, and a new cluster or layout remounts it. */
import type { PageStateStore, PromptHandle } from '../stores/pageState.ts';

/** @param use called once, during the render in which the prompt registers */
export function onNextPrompt(pageState: PageStateStore, use: (prompt: PromptHandle) => void): void {
  const unsubscribe = pageState.subscribe(({ prompt }, before) => {
    if (prompt === undefined || prompt === before.prompt) return;
    unsubscribe();
    use(prompt);
  });
}
