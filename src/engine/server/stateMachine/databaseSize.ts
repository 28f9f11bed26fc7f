/**
 * Models the size that the store would have as a bbolt database file. Each change copies the B+tree's last leaf to new pages, and
 * the old pages become reusable two changes later. Leaves split by size but keep at least two pairs, so up to four large values are
 * rewritten with each new one and the file grows faster than its contents. See etcd-io/bbolt:node.go (spill, splitIndex).
 */

const PAGE_SIZE = 4096;
/** Pages of an empty database: two of meta data, the free list, and the buckets' roots. */
const EMPTY_PAGES = 5;
/** etcd fills key pages to 90%. */
const PAGE_FILL = 0.9 * PAGE_SIZE;
/** Bytes of a page header and of each pair's header. */
const PAGE_HEADER = 16;
const PAIR_HEADER = 16;
/** Minimum number of pairs in each half of a split leaf. */
const MIN_PAIRS = 2;

/** Estimates the file size in bytes for pairs that total `storedSize` bytes. */
export function databaseSize(storedSize: number): number {
  return PAGE_SIZE * (EMPTY_PAGES + Math.ceil(storedSize / PAGE_FILL));
}

/** The page layout of a database file. Immutable. */
export interface DatabaseFile {
  /** Total pages. Only defragmentation reduces it. */
  readonly pages: number;
  /** Lengths of the contiguous runs of free pages. */
  readonly free: readonly number[];
  /** Runs released by the last change, which the next change cannot reuse yet. */
  readonly pending: readonly number[];
  /** Sizes in bytes of the pairs in the last leaf. */
  readonly leaf: readonly number[];
  /** Whether there are several leaves. Their branch node takes two pages: one in use and one for its next copy. */
  readonly hasBranch: boolean;
}

/** The only leaf of an empty file is one of its initial pages. */
const EMPTY_FILE: DatabaseFile = { pages: EMPTY_PAGES, free: [], pending: [], leaf: [], hasBranch: false };

export function fileSize({ pages }: DatabaseFile): number {
  return PAGE_SIZE * pages;
}

/** Bytes of the pages that are not free. */
export function usedSize({ pages, free }: DatabaseFile): number {
  return PAGE_SIZE * free.reduce((rest, run) => rest - run, pages);
}

/**
 * The layout of a file written in one transaction.
 * @param sizes the stored size of each pair in bytes, in order
 */
export function createDatabaseFile(sizes: readonly number[]): DatabaseFile {
  return addPairs(EMPTY_FILE, sizes);
}

/** Appends pairs in one transaction. */
export function addPairs(file: DatabaseFile, sizes: readonly number[]): DatabaseFile {
  const leaves = splitLeaf([...file.leaf, ...sizes.map((size) => PAIR_HEADER + size)]);
  const before = pagesOf(file.leaf);
  const free = [...file.free, ...file.pending];
  let { pages } = file;
  let isInPlace = false;
  leaves.forEach((leaf, i) => {
    const wanted = pagesOf(leaf);
    // Every transaction rewrites single pages anyway, so one spare page is always available.
    if (i === 0 && before === 1 && wanted === 1) isInPlace = true;
    else if (!takeRun(free, wanted)) pages += wanted;
  });
  const hasBranch = file.hasBranch || leaves.length > 1;
  if (hasBranch && !file.hasBranch && !takeRun(free, 2)) pages += 2;
  return { pages, free, pending: isInPlace ? [] : [before], leaf: leaves.at(-1) ?? [], hasBranch };
}

/**
 * The layout after a compaction. Freed pages are treated as one contiguous run.
 * @param sizes the sizes of the remaining pairs
 */
export function compactDatabaseFile(file: DatabaseFile, sizes: readonly number[]): DatabaseFile {
  const defragmented = createDatabaseFile(sizes);
  if (file.pages <= defragmented.pages) return defragmented;
  return { ...defragmented, pages: file.pages, free: [file.pages - defragmented.pages] };
}

function pagesOf(leaf: readonly number[]): number {
  return Math.ceil(leaf.reduce((sum, size) => sum + size, PAGE_HEADER) / PAGE_SIZE);
}

/** Allocates pages from the smallest run that is large enough. bbolt takes any such run. */
function takeRun(free: number[], wanted: number): boolean {
  let best = -1;
  for (const [i, run] of free.entries()) if (run >= wanted && run < (free[best] ?? Number.POSITIVE_INFINITY)) best = i;
  const run = free[best];
  if (run === undefined) return false;
  free.splice(best, 1);
  if (run > wanted) free.push(run - wanted);
  return true;
}

function splitLeaf(pairs: readonly number[]): readonly (readonly number[])[] {
  const leaves: number[][] = [];
  let rest = pairs.reduce((sum, size) => sum + size, PAGE_HEADER);
  let from = 0;
  while (pairs.length - from > 2 * MIN_PAIRS && rest >= PAGE_SIZE) {
    let to = from;
    let size = PAGE_HEADER;
    for (; to < pairs.length - MIN_PAIRS - 1; to++) {
      const next = pairs[to] ?? 0;
      if (to - from >= MIN_PAIRS && size + next > PAGE_FILL) break;
      size += next;
    }
    leaves.push(pairs.slice(from, to));
    rest -= size - PAGE_HEADER;
    from = to;
  }
  return [...leaves, pairs.slice(from)];
}
