/** The button that leads from a built-in challenge or drill to the next one in Practice. */
import { Button } from '../../components/Button.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useLanguage } from '../../core/hooks.ts';
import { type ChallengeEntry, challengeAfter } from './builtInChallenges.ts';
import { openBuiltInChallenge } from './openChallenge.ts';

export function NextChallengeButton({ current, isPrimary }: { readonly current: ChallengeEntry; readonly isPrimary: boolean }) {
  const app = useApp();
  const texts = useMessages().challenge;
  const language = useLanguage();
  const next = challengeAfter(current);
  if (next === undefined) return undefined;
  const open = () => void openBuiltInChallenge(app, next).catch(app.actions.reportChunkError);
  return (
    <Button kind={isPrimary ? 'primary' : undefined} data-action="nextChallenge" title={next.title[language]} onClick={open}>
      {texts.next[next.kind]}
    </Button>
  );
}
