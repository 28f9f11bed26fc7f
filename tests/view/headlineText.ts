import { ENGLISH, formatHeadline } from '../../src/i18n/index.ts';
import type { Explanation } from '../../src/view/index.ts';

/** Both lines of the headline. */
export function headlineText(explanation: Explanation, messages = ENGLISH, isSimple = false): string {
  const { statement, reason } = formatHeadline(messages, explanation, isSimple);
  return [statement, reason].filter(Boolean).join(messages.diagnoses.sentenceSeparator);
}
