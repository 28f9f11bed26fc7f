/** Gives handlers that outlive a render, such as those of a drag, the value of the latest render. */
import { useLayoutEffect, useRef } from 'react';

export function useLatest<Value>(value: Value): { readonly current: Value } {
  const latest = useRef(value);
  useLayoutEffect(() => {
    latest.current = value;
  });
  return latest;
}
