/** Names the challenge or drill in the document's title, also on a phone's tabs that do not show its task. */
import { DRILLS } from '../../../lessons/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import { useLanguage, useRunState } from '../../core/hooks.ts';
import { useTitlePart } from '../../core/rendering/useTitlePart.ts';

export function ChallengeTitle(): undefined {
  const texts = useMessages().challenge;
  const language = useLanguage();
  // The run keeps its title in the language in which it was opened.
  const runTitle = useRunState(({ annotations }) => annotations.title);
  const drill = DRILLS.find(({ title }) => Object.values(title).includes(runTitle));
  useTitlePart('challenge', drill?.title[language] ?? texts.region);
}
