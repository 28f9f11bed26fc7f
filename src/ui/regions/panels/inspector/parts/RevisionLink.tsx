/** A link from a revision to its bars in the Store. */
import { useApp, useMessages } from '../../../../core/appContext.tsx';
import { showRevisionInStore } from '../../../../core/selection/storeNavigation.ts';
import { LinkButton } from './parts.tsx';

export function RevisionLink({ revision }: { readonly revision: number }) {
  const app = useApp();
  const { show } = useMessages().storeDetails.version;
  return <LinkButton onClick={() => showRevisionInStore(app, revision)}>{show(revision)}</LinkButton>;
}
