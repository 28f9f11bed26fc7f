/** The sentences of violations in the user's language, with the names of the current run's members. */
import { formatViolation, type ViolationTexts } from '../../../../i18n/index.ts';
import { useMessages } from '../../../core/appContext.tsx';
import { formatClock } from '../../../core/format/formatTime.ts';
import { useRun } from '../../../core/hooks.ts';

export function useViolationTexts(): ViolationTexts {
  const run = useRun();
  return formatViolation(useMessages(), (member) => run.publishedFrame().members[member - 1]?.name ?? `n${member}`, formatClock);
}
