/** The placeholder for a view whose query has not returned yet, or has found nothing. */

import { QueryPending } from '../../shared/QueryPending.tsx';
import { InspectorView } from './InspectorView.tsx';
import { useInspectorTexts } from './useInspectorTexts.ts';

export function Pending({ isMissing }: { readonly isMissing: boolean }) {
  const texts = useInspectorTexts();
  return isMissing ? (
    <InspectorView title={texts.missing} />
  ) : (
    <InspectorView title="">
      <QueryPending />
    </InspectorView>
  );
}
