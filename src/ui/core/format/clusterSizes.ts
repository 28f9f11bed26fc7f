/** The cluster sizes that the page offers for a new cluster. */
export const CLUSTER_SIZES: readonly number[] = [1, 3, 5, 7, 9];
