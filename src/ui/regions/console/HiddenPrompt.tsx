/** Runs the commands of buttons in an embed that has no console. It draws nothing. */
import { useConsoles } from './useConsoles.ts';
import { usePromptHandle } from './usePromptHandle.ts';

export function HiddenPrompt() {
  usePromptHandle(useConsoles().store, undefined);
  return undefined;
}
