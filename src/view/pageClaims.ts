/** Collects the claims of everything that the page would show for a frame. */

import type { Claim, WithClaims } from './availability/index.ts';
import { diagnoseRequest } from './diagnosis/index.ts';
import { nowOf } from './explain/now.ts';
import { explain } from './explainHeadline.ts';
import { electionObstacleOf } from './facts/electionObstacle.ts';
import type { Frame } from './frame/frame.ts';
import { groupLabelOf } from './groupLabels.ts';
import { quorumStatusOf } from './quorumStatus/index.ts';

export function claimsOf(frame: Frame): readonly Claim[] {
  const { leaderStatus, activity, why } = explain(frame);
  const card = quorumStatusOf(frame);
  const labels = frame.islands.length < 2 ? [] : frame.islands.map((island) => groupLabelOf(frame, island));
  const hints = frame.members.flatMap((member) => (['write', 'read'] as const).map((kind) => diagnoseRequest(frame, member, kind)));
  const cardParts = [
    card.type === 'condition' ? [card.leaderStatus, card.why] : [],
    'remedies' in card ? card.remedies : [],
    'entries' in card ? card.entries : [],
  ].flat();
  const parts = [
    leaderStatus,
    activity,
    why,
    nowOf(frame).tolerance,
    card,
    ...cardParts,
    electionObstacleOf(frame),
    ...labels,
    ...hints,
  ];
  return parts.filter(isClaiming).flatMap(({ claims }) => claims);
}

function isClaiming<Part extends object | undefined>(part: Part): part is Part & WithClaims {
  return part !== undefined && 'claims' in part;
}
