import { ENGLISH, formatHeadline } from '../../src/i18n/index.ts';
import type { ClusterActivity, Explanation } from '../../src/view/index.ts';

/** The large line that states a fact, for tests that are not about its wording. */
export function statementOf(activity: ClusterActivity): string {
  return formatHeadline(ENGLISH, { activity, leaderStatus: { type: 'noLeaderYet' }, why: { type: 'none' } }).statement;
}

/** The large line of a command that a fault or an election holds up. */
export function waitingStatement(command: string): string {
  return statementOf({ type: 'command', command, call: 1, phase: 'asked', completes: 'uncertain', claims: [] });
}

/** Both lines of the headline. */
export function headlineText(explanation: Explanation, messages = ENGLISH, isSimple = false): string {
  const { statement, reason } = formatHeadline(messages, explanation, isSimple);
  return [statement, reason].filter(Boolean).join(messages.diagnoses.sentenceSeparator);
}
