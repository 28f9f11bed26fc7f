/** The sentences of explanations in the user's language. */
import { useMemo } from 'react';
import { formatWhy, type WhyTexts } from '../../../../../i18n/index.ts';
import { useMessages } from '../../../../core/appContext.tsx';
import { formatClock } from '../../../../core/format/formatTime.ts';

export function useWhyTexts(): WhyTexts {
  const messages = useMessages();
  return useMemo(() => formatWhy(messages, formatClock), [messages]);
}
