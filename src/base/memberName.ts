/** Names a member wherever the user reads or types its name. `npm run tidy` rejects copies of this function. */

/**
 * The name depends only on the ordinal. A scenario's `naming` changes only what etcd itself reports, as in `member list`.
 *
 * @param ordinal 0 or undefined stands for no member, whose name is empty
 */
export function memberName(ordinal: number | undefined): string {
  return ordinal ? `n${ordinal}` : '';
}
