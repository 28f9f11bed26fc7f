/** Makes room for the labels of walls, islands and faults at the expense of the members' labels. */
import type { Messages } from '../../../i18n/index.ts';
import type { Frame } from '../../../view/index.ts';
import type { StageLayout } from './geometry/layout.ts';
import { lesserDetails } from './geometry/layoutTypes.ts';
import { memberSizes } from './geometry/memberBounds.ts';
import { memberLabeller } from './geometry/memberLabels.ts';
import { avoidWalls } from './geometry/wallPosition.ts';
import { type FaultLabel, placeFaultLabels } from './links/placeFaultLabels.ts';
import { placePartition } from './walls/usePartitionViews.ts';

/** The most detailed layout among those that drop the fewest labels. No member moves. */
export function fitLabels(
  ring: StageLayout,
  frame: Pick<Frame, 'islands' | 'walls'>,
  faults: readonly FaultLabel[],
  messages: Pick<Messages['stage'], 'groupAbility'>,
  hasIslandLabels = true,
): StageLayout {
  const attempt = (stage: StageLayout) => {
    const layout = avoidWalls(stage, frame.walls);
    const { walls, islands, captions } = placePartition(frame, layout, messages, hasIslandLabels);
    const lines = walls.map(({ segment }) => segment);
    const droppedFaults = faults.length - placeFaultLabels(faults, layout, lines, captions).length;
    // A label of a wall or an island outweighs all labels of faults.
    return {
      layout,
      cost: (walls.length + (hasIslandLabels ? islands.length : 0) - captions.length) * (faults.length + 1) + droppedFaults,
    };
  };
  let best = attempt(ring);
  for (const detail of lesserDetails(best.layout.detail)) {
    if (best.cost === 0) break;
    const relabelled = memberLabeller({ ...ring, ...memberSizes(ring.radius, ring.scale, detail, ring.clientLines) })([]);
    const next = relabelled && attempt({ ...ring, ...relabelled });
    if (next !== undefined && next.cost < best.cost) best = next;
  }
  return best.layout;
}
