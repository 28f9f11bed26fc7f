/** In a branch that lacks the later annotations, offers the way back to them. */

import { Banner, BannerText } from '../../components/Banner.tsx';
import { Button } from '../../components/Button.tsx';
import { findAnnotatedBranch, returnToAnnotatedBranch } from '../../core/actions/annotatedBranch.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useBranches, useRun, useRunState } from '../../core/hooks.ts';
import { useKeptFlag } from '../../core/keptState.ts';

export function BackToNotesBanner() {
  const messages = useMessages().annotations;
  const app = useApp();
  const run = useRun();
  const [isClosed, close] = useKeptFlag('backToNotes.isClosed', run);
  // Subscribes to the inputs of `findAnnotatedBranch`.
  useBranches(({ marksByBranch }) => marksByBranch);
  useRunState(({ annotations }) => annotations);
  const branch = findAnnotatedBranch(app);
  if (branch === undefined || isClosed) return undefined;
  return (
    <Banner
      variant="compact"
      aria-label={messages.back}
      buttons={
        <Button kind="primary" onClick={() => returnToAnnotatedBranch(app, branch)}>
          {messages.back}
        </Button>
      }
      close={{ label: messages.stay, onClick: close }}
    >
      <BannerText>{messages.inOtherBranch}</BannerText>
    </Banner>
  );
}
