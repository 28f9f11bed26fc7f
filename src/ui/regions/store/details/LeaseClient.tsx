/** The name of the client that a lease was granted to, as the start of the lease's note. */
import { leaseClient } from '../../../../view/index.ts';
import { useClientName } from '../../../core/appContext.tsx';
import { useTimedFrame } from '../../../core/hooks.ts';

/** @param time when the lease existed, if not now; an id can be granted again */
export function LeaseClient({ id, time }: { readonly id: string; readonly time?: number }) {
  const clientName = useClientName();
  const client = useTimedFrame((frame) => leaseClient(frame, id, time));
  return client === undefined ? undefined : `${clientName(client)} · `;
}
