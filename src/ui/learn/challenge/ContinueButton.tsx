/** The button that leads on from a passed challenge or a finished lesson. */
import { Button } from '../../components/Button.tsx';
import { useMessages } from '../../core/appContext.tsx';
import { useLanguage } from '../../core/hooks.ts';
import type { Continuation } from './challengeSession.ts';

export function ContinueButton({ next, isPrimary = true }: { readonly next: Continuation; readonly isPrimary?: boolean }) {
  const label = next.label(useMessages(), useLanguage());
  if (next.run === undefined) return <span>{label}</span>;
  return (
    <Button kind={isPrimary ? 'primary' : undefined} data-action={next.id} onClick={next.run}>
      {label}
    </Button>
  );
}
