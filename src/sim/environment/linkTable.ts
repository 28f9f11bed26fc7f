/**
 * Link tables: flat arrays with one item per directed pair of members. Defines their layout, and connectivity queries on a table of
 * cut links.
 */
import { MAX_MEMBERS, SECOND, type SimTime } from '../run/scenario.ts';

/** How long a cut takes to end a connection (docs/compatibility.md), and how long etcd waits for the response to a snapshot. */
export const PEER_TIMEOUT: SimTime = 5 * SECOND;

/** Position of a directed link in a link table. Both ordinals are 1 … {@link MAX_MEMBERS}. */
export function linkIndex(from: number, to: number): number {
  return (from - 1) * MAX_MEMBERS + (to - 1);
}

/** One position for both directions between two members. */
export function pairIndex(a: number, b: number): number {
  return linkIndex(Math.min(a, b), Math.max(a, b));
}

/** A link table over all slots, including members that have yet to join. Index it with {@link linkIndex}. */
export function linkTable<T>(value: (from: number, to: number) => T): T[] {
  const table: T[] = [];
  for (let from = 1; from <= MAX_MEMBERS; from++) {
    for (let to = 1; to <= MAX_MEMBERS; to++) table.push(value(from, to));
  }
  return table;
}

/**
 * Whether messages from one member to another are lost.
 *
 * @param cut a link table, true for a cut link
 */
export function isCut(cut: readonly boolean[], from: number, to: number): boolean {
  return cut[linkIndex(from, to)] === true;
}

/** Whether messages get through in both directions, which two members need in order to cooperate. */
export function isLinked(cut: readonly boolean[], a: number, b: number): boolean {
  return !isCut(cut, a, b) && !isCut(cut, b, a);
}

/** Groups members that are connected over two-way links. Groups, and the members in each, are sorted by ordinal. */
export function connectedComponents(cut: readonly boolean[], members: readonly number[]): number[][] {
  const unvisited = new Set([...members].sort((a, b) => a - b));
  const components: number[][] = [];
  for (const first of unvisited) {
    unvisited.delete(first);
    const component = [first];
    for (const current of component) {
      for (const other of unvisited) {
        if (!isLinked(cut, current, other)) continue;
        unvisited.delete(other);
        component.push(other);
      }
    }
    components.push(component.sort((a, b) => a - b));
  }
  return components;
}
