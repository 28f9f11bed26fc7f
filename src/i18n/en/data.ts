/** Messages of the table of data. */

const keys = (count: number) => `+${count} ${count === 1 ? 'key' : 'keys'}`;

export const data = {
  title: 'Data',
  label: 'Data on each member',
  empty: 'There are no keys. A put adds its key here.',
  noKey: 'no key',
  /** The member lacks a key that another member has. */
  missing: 'missing',
  /** The same in a narrow cell, below a header that says "old". */
  missingShort: 'no key',
  states: { wiped: 'wiped', notStarted: 'not started' },
  /** Counts the keys without a row. It must fit above the keys. */
  otherKeys(count: number, differing: number | undefined): string {
    if (differing === undefined) return keys(count);
    if (differing === 0) return `${keys(count)}, ${count === 1 ? 'equal' : 'all equal'}`;
    return count === 1 ? `${keys(count)}, differs` : `${keys(count)}, ${differing} ${differing === 1 ? 'differs' : 'differ'}`;
  },
  /** The accessible name of a cell. */
  cell: (key: string, name: string, content: string) => `${key} on ${name}: ${content}`,
  openStore: (name: string) => `Show ${name}’s keys`,
};
