/** A `<details>` element that stays open or closed across a reload. */
import type { ComponentProps } from 'react';
import { useKeptState } from '../core/keptState.ts';

/** `stateName` is that of `useKeptState`, and `open` is only the initial state. */
export function KeptDetails({ stateName, open = false, ...props }: ComponentProps<'details'> & { readonly stateName: string }) {
  const [isOpen, setOpen] = useKeptState(stateName, open);
  return <details {...props} open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)} />;
}
