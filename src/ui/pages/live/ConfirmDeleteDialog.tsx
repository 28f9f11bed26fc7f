/** Confirmation dialog for a bulk delete on the real cluster, showing how many keys are affected. */

import { useRef } from 'react';
import { Button } from '../../components/Button.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import { DialogActions } from '../../components/DialogActions.tsx';
import { useMessages } from '../../core/appContext.tsx';
import { useStore } from '../../core/hooks.ts';
import type { LiveClusterProps } from './liveCluster.ts';

export function ConfirmDeleteDialog({ live }: LiveClusterProps) {
  const messages = useMessages().live.confirmDelete;
  const cancel = useRef<HTMLButtonElement>(null);
  const question = useStore(live.state, (state) => state.confirmation);
  if (question === undefined) return undefined;
  const { count, range, answer } = question;
  return (
    <Dialog title={messages.title(count)} initialFocus={cancel} size="text" onClose={() => answer(false)}>
      <p>{messages.warning(range)}</p>
      <DialogActions>
        {/* The focus makes Enter cancel, the safe default. */}
        <Button ref={cancel} onClick={() => answer(false)}>
          {messages.no}
        </Button>
        <Button kind="primary" onClick={() => answer(true)}>
          {messages.yes(count)}
        </Button>
      </DialogActions>
    </Dialog>
  );
}
