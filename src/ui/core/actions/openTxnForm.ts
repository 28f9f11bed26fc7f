/** Opens the txn form in the console's place. */
import type { AppServices } from '../appContext.tsx';

export { isTxnSketch } from '../../../console/index.ts';

/** @param sketch prefills the form. Without one, or with a bare `txn…`, the form keeps its draft */
export function openTxnForm(app: AppServices, sketch = ''): void {
  app.pageState.setState({ txnForm: { sketch } });
}
