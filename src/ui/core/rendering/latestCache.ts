/** The equivalent of `useMemo` for painters, which run outside React. */
import { shallow } from 'zustand/vanilla/shallow';

/** Returns a function that calls `compute` only if `inputs` differ from those of its previous call. */
export function createLatestCache<Value>(): (inputs: readonly unknown[], compute: () => Value) => Value {
  let latest: { readonly inputs: readonly unknown[]; readonly value: Value } | undefined;
  return (inputs, compute) => {
    if (latest === undefined || !shallow(latest.inputs, inputs)) latest = { inputs, value: compute() };
    return latest.value;
  };
}
