/** Opens the txn form in the console's place. */
import type { PageStateStore } from '../stores/pageState.ts';

export { isTxnSketch } from '../../../console/index.ts';

/** @param sketch prefills the form. Without one, or with a bare `txn…`, the form keeps its draft */
export function openTxnForm(app: { readonly pageState: PageStateStore }, sketch = ''): void {
  app.pageState.setState({ txnForm: { sketch } });
}
