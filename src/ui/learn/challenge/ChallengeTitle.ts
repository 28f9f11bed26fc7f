/** The title of the current challenge or drill. */
import { DRILLS, LESSONS } from '../../../lessons/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import { useLanguage, useRunState } from '../../core/hooks.ts';
import { useTitlePart } from '../../core/rendering/useTitlePart.ts';

/** Names the challenge or drill in the document's title, also on a phone's tabs that do not show its task. */
export function ChallengeTitle(): undefined {
  const texts = useMessages().challenge;
  const isDrill = useIsDrill();
  const title = useChallengeTitle();
  useTitlePart('challenge', (isDrill && title) || texts.region);
}

/** Empty if there is none. A drill shows only a built-in title, which names the symptom; any other might name the cause. */
export function useChallengeTitle(): string {
  const language = useLanguage();
  const isDrill = useIsDrill();
  // The run keeps its title in the language in which it was opened. In an assignment it has both.
  const runTitle = useRunState(({ annotations }) => annotations.title);
  const builtIn = [...DRILLS, ...LESSONS].find(({ title: { en, zh } }) => [en, zh, `${en} · ${zh}`].includes(runTitle));
  return builtIn?.title[language] ?? (isDrill ? '' : runTitle);
}

function useIsDrill(): boolean {
  return useRunState(({ annotations }) => annotations.challenge?.story !== undefined);
}
