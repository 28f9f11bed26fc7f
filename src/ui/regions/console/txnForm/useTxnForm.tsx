/**
 * Shows the lazy-loaded txn form in place of the console's panes, until it is run or closed, or something else uses the console.
 */
import { type ReactNode, useLayoutEffect } from 'react';
import { flushSync } from 'react-dom';
import { parseEtcdctlLine, wantsInput } from '../../../../console/index.ts';
import { CloseButton } from '../../../components/Button.tsx';
import { ChunkError } from '../../../components/ChunkError.tsx';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import type { ConsoleStore, Consoles, ConsoleTab } from '../../../core/consoles/consoles.ts';
import { usePageState } from '../../../core/hooks.ts';
import { lazyComponent } from '../../../core/lazy/lazyComponent.tsx';
import type { TxnFormProps } from './TxnForm.tsx';

const TxnForm = lazyComponent<TxnFormProps>(async () => (await import('./TxnForm.tsx')).TxnForm, LoadError);

function LoadError({ onClose }: TxnFormProps) {
  return (
    <>
      <ChunkError />
      <CloseButton label={useMessages().txnForm.close} onClick={onClose} />
    </>
  );
}

function activeTabOf({ tabs, active }: Consoles): ConsoleTab | undefined {
  return tabs.find(({ client }) => client === active);
}

/** @returns undefined while the form is closed */
export function useTxnForm(store: ConsoleStore, focusInput: () => void): ReactNode {
  const { arrangement, pageState, runs } = useApp();
  const isOpen = usePageState(({ txnForm }) => txnForm !== undefined);

  useLayoutEffect(() => {
    if (!isOpen) return;
    const { active, shell, activateForInput, setOpen } = store.getState();
    const session = shell(active)?.state();
    // The form replaces a `txn` that is waiting for its lines.
    const isReadingTxn =
      session !== undefined && wantsInput(session) && parseEtcdctlLine(session.running?.line ?? '')?.name === 'txn';
    if (isReadingTxn && runs.getState().run.state().atLive) shell(active)?.interrupt();
    activateForInput();
    setOpen(true);
    const hide = () => pageState.setState({ txnForm: undefined });
    const subscriptions = [
      store.subscribe((now, before) => {
        const [next, last] = [now, before].map((consoles) => activeTabOf(consoles)?.session);
        if (next?.input !== last?.input || next?.nextCommand !== last?.nextCommand) hide();
      }),
      arrangement.subscribe(({ isConsoleOpen }) => !isConsoleOpen && hide()),
      runs.subscribe((now, before) => now.run !== before.run && hide()),
    ];
    return () => {
      for (const unsubscribe of subscriptions) unsubscribe();
    };
  }, [isOpen, arrangement, pageState, runs, store]);

  if (!isOpen) return undefined;
  const close = (): void => {
    flushSync(() => pageState.setState({ txnForm: undefined }));
    focusInput();
  };
  const run = (command: string): void => {
    close();
    store.getState().submit(store.getState().active, command);
  };
  const tab = activeTabOf(store.getState());
  return <TxnForm member={tab?.member ?? 1} endpoints={tab?.session.env.ETCDCTL_ENDPOINTS} onRun={run} onClose={close} />;
}
