/** The mark for members without a machine has a place on every stage, where it covers no member. */
import { expect, test } from 'vitest';
import { isClear } from '../../../../src/ui/regions/stage/geometry/labelPlacer.ts';
import { layoutStage } from '../../../../src/ui/regions/stage/geometry/layout.ts';
import { initialConfig } from '../../../../src/view/index.ts';
import { planAround } from './plans.ts';

test.for([
  { width: 390, height: 260 },
  { width: 500, height: 480 },
  { width: 680, height: 450 },
])('on a stage of $width × $height', (box) => {
  for (const members of [1, 2, 3, 5, 7, 9]) {
    const layout = layoutStage(members, box);
    expect(planAround(layout).unplacedMark).toBeUndefined();
    const { unplacedMark, labels } = planAround(layout, { config: { ...initialConfig(members), unplacedVoters: 2 } });
    expect(unplacedMark && isClear(layout, [], unplacedMark), `${members} members`).toBe(true);
    expect(labels).toContain(unplacedMark);
  }
});
