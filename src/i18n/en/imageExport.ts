/** Messages of the image export dialog. */
import { lazyGroup } from './lazyGroup.ts';

export const imageExport = {
  part: 'What',
  parts: { whole: 'Whole view', stage: 'Stage', log: 'Log', timeline: 'Timeline' },
  theme: 'Theme',
  size: 'Size',
  range: {
    legend: (newest: number) => `Log indexes (1 to ${newest})`,
    from: 'From',
    to: 'To',
    outside: (newest: number) => `Enter whole numbers from 1 to ${newest}.`,
    reversed: 'The first index is greater than the last.',
    tooMany: (most: number) => `An image holds at most ${most} indexes.`,
  },
  pixels: (width: number, height: number) => `${width} × ${height}`,
  copy: 'Copy',
  copied: 'Copied',
  png: 'Save as PNG',
  svg: 'Save as SVG',
  svgNote: 'SVG is sharp at any size, and its shapes and texts can be changed in a drawing program.',
  failed: 'This browser has no room for a picture of that size.',
  close: 'Close',
};

export const imageExportMessages = lazyGroup('imageExport', imageExport);
