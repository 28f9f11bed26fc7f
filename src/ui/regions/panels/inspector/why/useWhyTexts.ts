/** The sentences of explanations in the user's language, with the names of the current run's members. */
import { useMemo } from 'react';
import { formatWhy, type WhyTexts } from '../../../../../i18n/index.ts';
import { useMessages } from '../../../../core/appContext.tsx';
import { formatClock } from '../../../../core/format/formatTime.ts';
import { useRun } from '../../../../core/hooks.ts';

export function useWhyTexts(): WhyTexts {
  const messages = useMessages();
  const run = useRun();
  return useMemo(
    () => formatWhy(messages, (member) => run.publishedFrame().members[member - 1]?.name ?? `n${member}`, formatClock),
    [messages, run],
  );
}
