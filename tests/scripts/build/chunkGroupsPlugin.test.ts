// Assigning modules to the chunks of their groups.
import { expect, it } from 'vitest';
import { assignModules } from '../../../scripts/build/chunkGroupsPlugin.ts';

it('gives a module to the first tier that imports it, and there to its only group or to the shared chunk', () => {
  const tiers = [
    { groups: { page: ['react'] } },
    { shared: 'common', groups: { console: ['react', 'parser', 'store'], lessons: ['store', 'player'] } },
    { groups: { panels: ['parser', 'store', 'keys'] } },
  ];
  expect(Object.fromEntries(assignModules(tiers, (entries) => entries))).toEqual({
    react: 'page',
    parser: 'console',
    store: 'common',
    player: 'lessons',
    keys: 'panels',
  });
});
