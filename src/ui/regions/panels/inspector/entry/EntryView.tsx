/** The inspector's view of one log entry. */
import type { ReactNode } from 'react';

export function EntryView({ term, index }: { readonly term: number; readonly index: number }): ReactNode {
  return <p>{`${term}:${index}`}</p>;
}
