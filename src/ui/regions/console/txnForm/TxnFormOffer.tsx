/**
 * The button in a hint about a txn, which opens the form. The hint's own text cannot offer it, because other consoles have none.
 */
import { type Hint, txnSketchOf } from '../../../../console/index.ts';
import { ProposedCommand } from '../../../components/proposal/ProposedCommand.tsx';
import { useMessages } from '../../../core/appContext.tsx';
import styles from '../output/Scrollback.module.css';

interface TxnFormOfferProps {
  readonly hint: Hint;
  /** The lines that the hint's command has read. */
  readonly input: readonly string[];
  readonly isTabStop: boolean;
}

export function TxnFormOffer({ hint, input, isTabStop }: TxnFormOfferProps) {
  const { open } = useMessages().txnForm;
  const sketch = txnSketchOf(hint, input);
  if (sketch === undefined) return undefined;
  return (
    <span className={styles.offer}>
      <ProposedCommand line={sketch} label={open} isTabStop={isTabStop} opensTxnForm />
    </span>
  );
}
