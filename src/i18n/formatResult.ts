/** Puts a command's result into words. No view has a wording of its own. */
import type { CommandResult, Frame } from '../view/index.ts';
import type { Messages } from './en/messages.ts';

export interface ResultTexts {
  /** A label beside the command. */
  readonly short: string;
  /** Stands alone. */
  readonly full: string;
}

export function formatResult(messages: Messages, result: CommandResult, frame?: Pick<Frame, 'members'>): ResultTexts {
  const [short, ...sentences] = messages.results.describe(result, frame?.members[result.member - 1]?.name ?? `n${result.member}`);
  return { short, full: sentences.filter(Boolean).join(messages.diagnoses.sentenceSeparator) };
}
