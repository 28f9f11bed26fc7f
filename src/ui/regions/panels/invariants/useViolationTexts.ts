/** The sentences of violations in the user's language. */
import { formatViolation, type ViolationTexts } from '../../../../i18n/index.ts';
import { useMessages } from '../../../core/appContext.tsx';
import { formatClock } from '../../../core/format/formatTime.ts';

export function useViolationTexts(): ViolationTexts {
  return formatViolation(useMessages(), formatClock);
}
