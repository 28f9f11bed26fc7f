/**
 * Lays out the stage: the members, then the walls, and then the labels of walls, islands and faults. The result is the stage's
 * plan, which the layers only draw. The clients' cards are a second step, because they change more often.
 */

import type { Messages } from '../../../../i18n/index.ts';
import { type Frame, memoize, type UnplacedMembers, unplacedMembersOf } from '../../../../view/index.ts';
import type { Drawn } from '../../../core/views/drawnParts.ts';
import { chooseLayout, type LayoutRequest } from '../geometry/chooseLayout.ts';
import { maximizeButtonRect } from '../geometry/labelPlacer.ts';
import { placedOrdinals, type StageLayout, withLabels } from '../geometry/layout.ts';
import type { Rect, Segment } from '../geometry/primitives.ts';
import { faultLabelsOf, type LinkFacts } from './faultTexts.ts';
import { moveButtonRects } from './moveButtonRects.ts';
import { type PlacedFaultLabel, placeFaultLabels } from './placeFaultLabels.ts';
import { type IslandLabelKind, type PartitionFacts, type PlacedPartition, placePartition } from './placePartition.ts';
import { type PlacedPastNote, placePastNote } from './placePastNote.ts';
import { placeUnplacedMembers, type UnplacedMark } from './placeUnplacedMembers.ts';

export type NetworkFacts = PartitionFacts & LinkFacts & { readonly unplaced: UnplacedMembers };

/** The parts of a frame that the plan depends on. Messages and elections do not change them. */
export function networkFactsOf(frame: Frame): NetworkFacts {
  const { cut, walls, islands, environment } = frame;
  const { rules, latencies } = frame.faults;
  const groups = islands.map(({ label, members, needed, hasQuorum }) => ({ label, members, needed, hasQuorum }));
  return { cut, walls, islands: groups, faults: { rules, latencies }, environment, unplaced: unplacedMembersOf(frame) };
}

export interface RingRequest extends LayoutRequest {
  /** See `withLabels`. */
  readonly hasValues: boolean;
  readonly down: readonly number[];
  /** The room for a list of clients below the members, and on each side of them; px. */
  readonly listHeight: number;
  readonly listWidth: number;
}

export interface StageRequest {
  readonly members: RingRequest;
  readonly network: NetworkFacts;
  readonly messages: Messages;
  readonly drawn: Drawn;
  readonly showsMoveButtons: boolean;
  readonly isPhone: boolean;
  readonly hasPastNote?: boolean;
  /** Cards that have no room merge or stand apart from their members, so that the members need not shrink for a list. */
  readonly mayMergeCards: boolean;
}

export interface StagePlan extends Pick<StageRequest, 'mayMergeCards'>, Pick<PlacedPartition, 'cutLinks'> {
  readonly layout: StageLayout;
  /** The cards and the labels of messages avoid these walls, and these labels and buttons. */
  readonly walls: readonly Segment[];
  readonly labels: readonly Rect[];
  readonly listHeight: number;
  readonly hasList: boolean;
  readonly pastNote: PlacedPastNote | undefined;
  readonly partition: PlacedPartition;
  readonly faultLabels: readonly PlacedFaultLabel[];
  readonly unplaced: UnplacedMembers;
  readonly unplacedMark: UnplacedMark | undefined;
}

/** The console names the sides by their letters, so a picture with a console names them too. */
export function islandLabelKindOf({ quorum, prompt }: Drawn): IslandLabelKind {
  if (quorum) return 'status';
  return prompt ? 'name' : 'none';
}

/** @param layout replaces the members' final positions while they move */
export function planStage(request: StageRequest, layout = placeMembers(request.members)): StagePlan {
  const { network, messages, drawn, showsMoveButtons, mayMergeCards } = request;
  const { listHeight, listWidth, charWidth } = request.members;
  const pastNote = request.hasPastNote ? placePastNote(layout, messages, charWidth, request.isPhone) : undefined;
  const taken = pastNote === undefined ? [] : [pastNote];
  // The search for a label's place is too slow for each frame of a transition.
  const labelKind = layout.isMoving ? 'none' : islandLabelKindOf(drawn);
  const partition = placePartition(network, layout, messages.stage, labelKind, listHeight > 0, taken);
  const { lines: walls, cutLinks } = partition;
  const labels = [...taken, ...partition.captions, ...(showsMoveButtons ? moveButtonRects(layout) : [])];
  if (!request.isPhone) labels.push(maximizeButtonRect(layout));
  const { unplaced } = network;
  const unplacedMark = placeUnplacedMembers(
    unplaced.voters + unplaced.learners,
    messages.unplacedMembers.captions,
    layout,
    walls,
    labels,
  );
  if (unplacedMark !== undefined) labels.push(unplacedMark);
  const faultLabels = placeFaultLabels(faultLabelsOf(network, placedOrdinals(layout), messages, drawn), layout, walls, labels);
  labels.push(...faultLabels);
  return {
    layout,
    listHeight,
    hasList: listHeight + listWidth > 0,
    pastNote,
    partition,
    faultLabels,
    unplaced,
    unplacedMark,
    walls,
    labels,
    cutLinks,
    mayMergeCards,
  };
}

/** Memoized, so that the members and the canvas are not drawn again when only a wall or a label changes. */
const placeMembers = memoize(({ listHeight, listWidth, hasValues, down, ...request }: RingRequest): StageLayout => {
  const box = { width: request.box.width, height: request.box.height - listHeight };
  const besideList = { box: { ...box, width: box.width - 2 * listWidth }, hasRevisions: false, hasClientList: true };
  const ring = chooseLayout(listHeight + listWidth > 0 ? { ...request, ...besideList } : request);
  const members = ring.members.map((member) => ({ ...member, x: member.x + listWidth }));
  return withLabels({ ...ring, box, members }, hasValues, down);
});
