/** The output of `logs`, as text and as JSON. */
import { memberName } from '../../base/index.ts';
import type { Figure, FigureVerdict, TermStep, Terms } from '../../figures/index.ts';
import {
  describeBallot,
  describeReason,
  describeStep,
  describeVerdict,
  describeVerdictLimits,
  ENGLISH,
  plural,
} from '../../i18n/index.ts';

export function jsonReport(figure: Figure, verdict: FigureVerdict): object {
  const logs = figure.logs.map((log, i) => (figure.unknown?.[i] ? null : log));
  const head = {
    possible: verdict.possible ?? null,
    reason: describeReason(ENGLISH, verdict),
    members: logs.length,
    logs,
    ...(figure.commands && { commands: figure.commands }),
  };
  if (verdict.possible === undefined) return head;
  if (!verdict.possible) return { ...head, rule: verdict.rule };
  const { history, needsLaterTerm } = verdict;
  if (verdict.safety === undefined) return { ...head, needsLaterTerm, history };
  const { candidacies, safety } = verdict;
  const electable = candidacies.filter(({ canWin }) => canWin).map(({ member }) => member);
  return { ...head, electable, safe: safety.prefix.length, needsLaterTerm, history, losses: safety.losses };
}

export function textReport(figure: Figure, verdict: FigureVerdict): string {
  const nameOf = (member: number) => figure.names?.[member - 1] || memberName(member);
  const describeSteps = (steps: readonly TermStep[]) =>
    steps.flatMap((step) => [
      `  ${describeStep(ENGLISH, step, nameOf)}`,
      `    ${step.logs.map((log) => log.join(' ') || '-').join(' / ')}`,
    ]);
  // The logs as they were read: `111 4` has two entries, and `1 1 2` without quotes is three logs.
  const describeEntry = (term: number, command: string | undefined) => (command ? `${term}(${command})` : term);
  const describeLog = (log: Terms, i: number) => log.map((term, at) => describeEntry(term, figure.commands?.[i]?.[at])).join(' ');
  const logs = figure.logs.map((log, i) =>
    figure.unknown?.[i]
      ? `${nameOf(i + 1)}: ? (unknown)`
      : `${nameOf(i + 1)}: ${describeLog(log, i) || '-'} (${plural(log.length, 'entry', 'entries')})`,
  );
  const lines = [...logs, '', describeVerdict(ENGLISH, figure, verdict)];
  if (verdict.possible === false && verdict.rule.cells.length > 0) {
    lines.push(`See ${verdict.rule.cells.map(({ member, index }) => `${nameOf(member)} at index ${index}`).join(', ')}.`);
  }
  if (verdict.possible) lines.push(...describeSteps(verdict.history));
  const limits = describeVerdictLimits(ENGLISH, verdict);
  if (limits !== undefined) lines.push('', limits);
  if (verdict.safety === undefined) return lines.join('\n');
  lines.push('', 'The next election:');
  for (const { member, canWin, ballots } of verdict.candidacies) {
    lines.push(`  ${nameOf(member)} ${canWin ? 'can' : 'cannot'} win.`);
    lines.push(...ballots.map((ballot) => `    ${describeBallot(ENGLISH, ballot, nameOf)}`));
  }
  const { prefix, losses } = verdict.safety;
  lines.push(
    '',
    prefix.length === 0 ? 'No entry is safe.' : `Safe up to index ${prefix.length}: ${prefix.join(' ')}`,
    'An entry is safe if every possible future leader has it, after all members restart with no message in flight.',
    'That is not the same as committed.',
  );
  for (const { index, term, future } of losses) {
    lines.push('', `The entry of term ${term} at index ${index} can be lost, with all that follow it:`, ...describeSteps(future));
  }
  return lines.join('\n');
}
