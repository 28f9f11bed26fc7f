/** Messages of the image export dialog. */

export const imageExport = {
  part: 'Content',
  parts: { stop: 'This step', whole: 'Whole view', stage: 'Cluster', log: 'Raft log', store: 'Store', timeline: 'Timeline' },
  theme: 'Theme',
  size: 'Size',
  range: {
    legend: (newest: number) => `Log indexes (1 to ${newest})`,
    from: 'From',
    to: 'To',
    automatic: 'auto',
    outside: (newest: number) => `Enter whole numbers from 1 to ${newest}.`,
    reversed: 'The first index is greater than the last.',
    tooMany: (max: number) => `An image holds at most ${max} indexes.`,
  },
  pixels: (width: number, height: number) => `${width} × ${height}`,
  copy: 'Copy',
  copied: 'Copied',
  png: 'Save as PNG',
  svg: 'Save as SVG',
  svgNote: 'SVG stays sharp at any size, and you can edit its shapes and text in a vector editor.',
  failed: 'This browser cannot create an image of that size.',
  notCaptured: 'The image could not be created. Reload the page and try again.',
};
