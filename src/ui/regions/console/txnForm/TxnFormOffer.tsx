/** The button after a hint about a txn, which opens the form. The hint's own text cannot offer it, because other consoles have none. */
import { type Hint, txnSketchOf } from '../../../../console/index.ts';
import { ProposedCommand } from '../../../components/proposal/ProposedCommand.tsx';
import { useMessages } from '../../../core/appContext.tsx';

export function TxnFormOffer({ hint, isTabStop }: { readonly hint: Hint; readonly isTabStop: boolean }) {
  const { open } = useMessages().txnForm;
  const sketch = txnSketchOf(hint);
  if (sketch === undefined) return undefined;
  return (
    <>
      {' '}
      <ProposedCommand line={sketch} label={open} isTabStop={isTabStop} opensTxnForm />
    </>
  );
}
