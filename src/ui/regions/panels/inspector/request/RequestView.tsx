/** The inspector's view of one client request. */
import type { ReactNode } from 'react';

export function RequestView({ call }: { readonly call: number }): ReactNode {
  return <p>{call}</p>;
}
