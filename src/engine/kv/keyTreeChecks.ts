/** Measures the cost of a search in the key index. Used by tests and benchmarks. */
import type { Bytes } from '../../base/index.ts';
import { abbreviateKey, childAt, childIndex, childPrefixLength, type KeyNode, lowerBound, sizeOf } from './keyNode.ts';

/** The cost of one key lookup. */
export interface SearchCost {
  /** Nodes visited, including the leaf. */
  readonly nodes: number;
  /** Comparisons of abbreviated or full keys. */
  readonly comparisons: number;
  /** Comparisons that had to read a full key. */
  readonly keys: number;
}

export function searchCost(root: KeyNode, key: Bytes): SearchCost {
  let cost: SearchCost = { nodes: 0, comparisons: 0, keys: 0 };
  let node = root;
  let shared = 0;
  while (node.children !== undefined) {
    const index = childIndex(node, key, shared);
    cost = withSearch(cost, node, key, shared, 1, index + 1);
    shared = childPrefixLength(node, index, shared);
    node = childAt(node, index);
  }
  return withSearch(cost, node, key, shared, 0, lowerBound(node, key, shared));
}

/** Adds a binary search in one node that began at `from` and ended at `found`. */
function withSearch(cost: SearchCost, node: KeyNode, key: Bytes, shared: number, from: number, found: number): SearchCost {
  const { abbreviations, skip } = node;
  const number = abbreviateKey(key, skip);
  let { comparisons, keys } = cost;
  let low = from;
  let high = sizeOf(node);
  while (low < high) {
    const middle = (low + high) >>> 1;
    comparisons++;
    if (skip > shared || abbreviations[middle] === number) keys++;
    if (middle < found) low = middle + 1;
    else high = middle;
  }
  return { nodes: cost.nodes + 1, comparisons, keys };
}
