/** Builds plans of the stage for its tests. */
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { DEFAULT_DRAWN } from '../../../../src/ui/core/views/drawnParts.ts';
import { placedOrdinals, type StageLayout } from '../../../../src/ui/regions/stage/geometry/layout.ts';
import { networkFactsOf, planStage } from '../../../../src/ui/regions/stage/plan/planStage.ts';
import type { Frame } from '../../../../src/view/index.ts';
import { quietFrame } from '../../../view/buildFrame.ts';

/** The plan of a frame around members that are placed already. */
export function planAround(layout: StageLayout, frame: Partial<Frame> = {}) {
  const ring = { ordinals: placedOrdinals(layout), side: [], box: layout.box, base: 56, charWidth: 1 };
  const members = { ...ring, hasValues: true, down: [], listHeight: 0, listWidth: 0 };
  const network = networkFactsOf({ ...quietFrame(layout.members.length, 1), ...frame });
  return planStage(
    { members, network, messages: ENGLISH, drawn: DEFAULT_DRAWN, showsMoveButtons: false, isPhone: false, mayMergeCards: false },
    layout,
  );
}
